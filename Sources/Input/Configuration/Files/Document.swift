import Algorithms
public import Model
import Parsers

/// A file, or a part of a pasted text, that configures one of the programs; its content tells which.
public struct Document: Sendable {
  public enum Kind: String, CaseIterable, Sendable {
    case patroni, compose, haproxy, pgbouncer, etcd, postgresql, repmgr
    /// What `patronictl show-config` prints, or `patroni.dynamic.json`.
    case cluster
    /// `PATRONI_…` and `ETCD_…` variables, and etcd's flags, in a unit or a file of their own.
    case environment
    /// The same in a script, which may compute them.
    case script
    /// `pg_hba.conf`.
    case access
  }

  public enum Origin: Sendable {
    /// The user has named it, which says that it is in force.
    case named
    case found
    /// Found under the name of a backup.
    case copy
  }

  public let path: String
  /// Its path from the root, by which it is compared with others and with mounts.
  var location: String
  var origin = Origin.named
  /// Its place in a longer file.
  var firstLine = 1
  public let kind: Kind
  /// Why it could not be read, with `path:line`.
  public internal(set) var problem: String?
  /// Whether some values are filled in later.
  public internal(set) var hasPlaceholders = false
  /// Whether it has the keys of its kind only at other levels, as the variables of a playbook do.
  public private(set) var isLookalike = false
  var settings = Settings()
  /// Without comments and empty lines.
  let lines: [Setting]
  /// The configurations that it assigns to variables or writes.
  private(set) var embedded: [Document] = []
  var isEmbedded = false
  /// Set if it is the value of one.
  var variable: String?
  /// The `id` of each document that it includes.
  var includedFiles: [String] = []
  var missingFiles: [Omission] = []
  /// On the host that it comes from.
  private(set) var patroniVersion: String?

  var isDockerfile: Bool { path.isDockerfileName }
  var id: String { "\(location):\(firstLine):\(kind.rawValue)" }

  /// No configuration is larger, in bytes.
  public static let largest = 256 << 10
  /// Aliases in YAML can multiply without bound.
  private static let mostValues = 20_000

  init(_ kind: Kind, path: String, settings: Settings, lines: [Setting] = []) {
    (self.kind, self.path, self.settings, self.lines) = (kind, path, settings, lines)
    location = path.resolved(in: "")
  }

  /// A relative path starts from `folder`.
  public func located(in folder: String, origin: Origin) -> Document {
    var document = self
    (document.location, document.origin) = (path.resolved(in: folder), origin)
    document.embedded = embedded.map { $0.located(in: folder, origin: origin) }
    return document
  }

  public static func all(on host: HostFacts) -> [Document] {
    host.files.sorted { $0.key < $1.key }.compactMap { path, text in
      var document = Document(text, path: path)
      // What Docker has shown is in force, whatever its name.
      if host.containers == nil { document?.origin = Origin(foundAt: path.fileName[...]) }
      document?.patroniVersion = host.patroniVersion
      return document
    }
  }

  /// A file that is too large; nil unless its beginning or its name is that of a configuration.
  public init?(beginning text: String, path: String) {
    let start = Document(String(decoding: text.utf8.prefix(Self.largest / 8), as: UTF8.self), path: path)
    let isSettings = path.isYAMLName || [".cfg", ".ini", ".conf"].contains(where: path.hasSuffix)
    let named = Kind.allCases.first { isSettings && path.fileName.contains($0.rawValue) }
    guard let kind = start.flatMap({ $0.isLookalike ? nil : $0.kind }) ?? named else { return nil }
    self.init(kind, path: path, settings: Settings())
    problem = "\(path): it is larger than \(Self.largest >> 10) KiB, and is not read"
  }

  /// Nil if the text is no configuration; `firstLine` is its place in a longer file.
  public init?(_ text: String, path: String, firstLine: Int = 1, isEmbedded: Bool = false) {
    guard text.utf8.count <= Self.largest else { return nil }
    if let extracted = Document(extract: text, path: path) {
      self = extracted
      return
    }
    let isScript = text.hasPrefix("#!") || !isEmbedded && (path.hasSuffix(".sh") || path.isDockerfileName)
    guard isScript || Kind.mayBe(text, path: path) else { return nil }
    let masked = Template.masked(text)
    let lines = masked.enumerated().compactMap { index, line -> Setting? in
      let bare =
        (line.split(separator: " #", omittingEmptySubsequences: false).first ?? "").split(separator: "\t#").first?
        .trimmed ?? ""
      return bare.isEmpty || bare.hasPrefix("#") || bare.hasPrefix(";")
        ? nil : Setting("", bare, path: path, line: firstLine + index)
    }
    guard let kind = isScript ? .script : Kind.of(lines.map(\.text), path: isEmbedded ? "" : path) else {
      return nil
    }
    self.init(kind, path: path, settings: Settings(), lines: lines)
    (self.firstLine, self.isEmbedded) = (firstLine, isEmbedded)
    hasPlaceholders = kind != .script && lines.contains { $0.value == nil }
    switch kind {
    case .patroni, .cluster, .compose, .etcd:
      readYAML(masked.joined(separator: "\n"))
      isLookalike = !Self.topKeys[kind, default: ""].words.contains { key in
        problem == nil ? settings.has(key) : masked.contains { $0.hasPrefix(key + ":") || $0.hasPrefix("{\"\(key)\"") }
      }
      if problem != nil, path.fileName.hasPrefix("patroni.") { isLookalike = false }
    case .pgbouncer, .postgresql, .repmgr: settings = Self.assignments(in: lines)
    case .environment, .script:
      guard !isEmbedded, !text.hasPrefix("#!") || masked[0].contains("sh") else { return nil }
      settings = Environment.settings(in: lines)
      embedded = assignedParts(in: masked) + writtenParts(in: masked, line: firstLine)
      func mentions(_ word: String) -> Bool { lines.contains { $0.text.contains(word) } }
      let edits = mentions("sed ") && mentions("patroni")
      let copies =
        isDockerfile && ["COPY ", "ADD "].contains(where: mentions)
        && Launch.Program.allCases.map(\.rawValue).contains(where: mentions)
      if isScript, settings.isEmpty, embedded.isEmpty, !edits, !copies { return nil }
    case .haproxy, .access: break
    }
  }

  private static let topKeys: [Kind: String] = [
    .patroni:
      "scope restapi bootstrap watchdog.mode tags.nofailover postgresql.data_dir etcd.host etcd.hosts etcd.url etcd3 consul.host consul.url",
    .cluster:
      "ttl loop_wait retry_timeout postgresql.parameters postgresql.use_pg_rewind synchronous_mode failsafe_mode",
    .compose: "services", .etcd: "initial-cluster advertise-client-urls listen-client-urls",
  ]

  mutating func readYAML(_ text: String) {
    var (found, room) = ([Setting](), Self.mostValues)
    func visit(_ node: YAMLNode, _ keys: [String], line: Int) {
      room -= 1
      guard room > 0, keys.count < 20 else { return }
      if let value = node.scalar {
        let isEmpty = ["", "~", "null"].contains(value)
        if !isEmpty {
          found.append(Setting(keys.joined(separator: "."), value, path: path, line: firstLine - 1 + line))
        }
      }
      for (index, item) in (node.sequence ?? []).enumerated() {
        visit(item, keys + ["\(index)"], line: item.location.line)
      }
      for merged in node["<<"].map({ $0.sequence ?? [$0] })?.reversed() ?? [] { visit(merged, keys, line: line) }
      for (key, value) in node.mapping ?? [] where key.scalar != "<<" {
        // A value named `command` would be hidden, but that of a container holds the flags of etcd.
        let name = kind == .compose && key.scalar == "command" ? "arguments" : key.scalar ?? ""
        // The name of a service may have dots, but no slashes.
        visit(value, keys + [keys == ["services"] ? name.replacing(".", with: "/") : name], line: key.location.line)
      }
    }
    do {
      visit(try YAMLComposer.root(of: text, file: path, allowsRepeatedKeys: true), [], line: 1)
      if room > 0 {
        settings = Settings(found)
      } else {
        problem = "\(path): there are more than \(Self.mostValues) values"
      }
    } catch {
      let reason =
        hasPlaceholders && path.isTemplateName
        ? "this template cannot be read; audit the file that it makes" : error.reason
      problem = "\(path):\(firstLine - 1 + max(1, error.location.line)): \(reason)"
    }
  }

  /// `key = value`; the entries of PgBouncer's `[databases]` are taken apart.
  static func assignments(in lines: [Setting]) -> Settings {
    var section = ""
    return Settings(
      lines.flatMap { line -> [Setting] in
        if line.text.hasPrefix("[") { section = line.text }
        guard let (key, value) = line.text.assignment, section != "[users]" else { return [] }
        guard section == "[databases]" else { return [line.with(key: key.lowercased(), text: value)] }
        let name = "databases.\(key.replacing(".", with: "_"))"
        let parts = value.replacing(" = ", with: "=").words.compactMap(\.assignment).map {
          line.with(key: "\(name).\($0)", text: $1)
        }
        return [line.with(key: name + ".name", text: key)] + parts
      }
    )
  }
}

extension String {
  var assignment: (key: String, value: String)? {
    firstIndex(of: "=").map {
      (self[..<$0].unquoted, self[$0...].dropFirst().trimmed.trimmingSuffix { $0 == "," }.unquoted)
    }
  }
}
