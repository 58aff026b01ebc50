import Model

/// The name of an input's source.
struct SourceName: Hashable {
  var name: String
  /// The program that the file's name suggests.
  var program: String?
  var pod: String?
  var viewer: LogViewer?
}

extension SourceName {
  /// Uses the stem, or with `isFolderTelling` the folder if the stem is only a program: `pg1/patroni.log`.
  init(file: LogFileName, isFolderTelling: Bool) {
    if let known = Self.container(of: file) ?? Self.node(in: file.stem) {
      self = known
      return
    }
    // The folder that names a node is the file's own, or the one around it (`pg1/patroni/current`).
    let path = file.folder.split(separator: "/").map(String.init)
    // A copy of a host's /var has it above that.
    let root = path.indices.dropLast().last { path[$0] == "var" && ["log", "lib"].contains(path[$0 + 1]) }
    let host = path.prefix(root ?? 0).suffix(1)
    let folders = host.isEmpty ? path.suffix(2) : root.map { path[$0 + 1] } == "log" ? host + path.suffix(2) : host
    let node =
      isFolderTelling && Self.isGeneric(file.stem) ? folders.last { $0 == "monitor" || !Self.isGeneric($0) } : nil
    name = node ?? [file.stem, file.folderName].first { !$0.isEmpty } ?? "log"
    program = Self.program(of: file)
  }

  /// Whether a name says nothing about the node.
  static func isGeneric(_ name: String) -> Bool {
    let lowercased = name.lowercased()
    // Debian names a server's log after its version and cluster: `postgresql-17-main`.
    return genericNames.contains(lowercased)
      || lowercased.hasSuffix("-main") && genericNames.contains(String(lowercased.prefix { !isSeparator($0) }))
  }

  private static let genericNames: Set<String> = [
    "", "patroni", "postgresql", "postgres", "pgbouncer", "haproxy", "etcd", "monitor", "repmgrd", "pg_autoctl",
    "current", "syslog",
    "messages", "daemon", "journal", "journald", "log", "logs", "pg_log", "pg_logs", "pglog", "main", "console",
    "stdout", "stderr", "output", "server", "var", "tmp", "data", "pgdata", "home", "gitlab", ".", "..",
  ]

  /// These occur beside a node's name: `pg1-patroni.log`, `patroni_pg1.log`.
  static let nodePrograms: Set<String> = ["patroni", "postgresql", "postgres", "repmgrd"]

  private static func isSeparator(_ character: Character) -> Bool {
    character == "-" || character == "_" || character == "."
  }

  /// The stem without trailing digits and separators: `pgbouncer` for `pgbouncer-1`.
  private static func program(of file: LogFileName) -> String? {
    let folder = file.folderName.lowercased()
    // runit keeps the log of one program in a folder.
    if file.stem == "current", nodePrograms.contains(folder) { return folder }
    let last = file.stem.lastIndex { !$0.isNumber && !isSeparator($0) }
    return last.map { String(file.stem[...$0]) }
  }

  /// Splits a stem such as `pg1-patroni` into node and program.
  private static func node(in stem: String) -> SourceName? {
    let words = stem.split(whereSeparator: isSeparator)
    guard words.count > 1, let first = words.first?.lowercased(), let last = words.last?.lowercased() else {
      return nil
    }
    let isLast = nodePrograms.contains(last)
    // Debian's `postgresql-17-main` names no node.
    guard isLast || nodePrograms.contains(first) && words[1].first?.isNumber != true else { return nil }
    let name = isLast ? stem.dropLast(last.count + 1) : stem.dropFirst(first.count + 1)
    guard !genericNames.contains(name.lowercased()) else { return nil }
    return SourceName(name: String(name), program: isLast ? last : first)
  }

  private static func container(of file: LogFileName) -> SourceName? {
    if let (pod, container) = file.podAndContainer { return PodName.source(pod: pod, container: container) }
    // Docker's `<id>-json.log` and the kubelet's `<pod>_<namespace>_<container>-<id>.log`.
    let parts = file.stem.split(separator: "-")
    if parts.count == 2, parts[1] == "json", isContainerID(parts[0]) { return Self(name: String(parts[0].prefix(12))) }
    let names = file.stem.split(separator: "_")
    guard names.count == 3, let id = parts.last, isContainerID(id) else { return nil }
    return PodName.source(pod: String(names[0]), container: String(names[2].dropLast(id.count + 1)))
  }

  private static func isContainerID(_ text: Substring) -> Bool {
    text.utf8.count == 64 && text.allSatisfy(\.isHexDigit)
  }
}
