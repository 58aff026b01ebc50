public import Model
import Platform

/// What one host has sent, as files in a folder that is named after it.
public struct HostCopy {
  /// The address or file that it came from.
  public let title: String
  public internal(set) var facts: HostFacts
  public var name: String { facts.name }
  /// Its logs below the scratch folder, and on the host.
  public private(set) var files: [(local: String, remote: String)] = []
  /// The name of its zone, if it has one, and the offset.
  public private(set) var zones: [String] = []

  /// Its clock at the start, in seconds since 1970.
  private(set) var clock: Double?
  var clockNote: String?
  private(set) var (bytes, isOver) = (0, false)
  private var (refused, failures) = ([String](), [String]())
  /// Settings and data directories that may not be read, which costs no known line.
  private var closed: [String] = []
  /// Set if it may reach further back than the journal.
  private var syslog: String?
  /// The configurations that have not arrived whole.
  private var cut: [String] = []
  /// The file that the next bytes belong to; it is made with the first of them.
  private var open: (local: String, remote: String)?

  /// The same for a configuration, which stays in memory.
  private var configuration: (path: String, bytes: [UInt8])?

  private static let (mostBytes, mostFiles) = (4 << 30, 1000)
  private static let (mostConfigurations, largestConfiguration) = (32, 256 << 10)

  init(title: String, facts: HostFacts) { (self.title, self.facts) = (title, facts) }

  /// Whether the script has begun to run there.
  package var hasAnswered: Bool { clock != nil }

  /// What did not arrive, and the cure.
  public var losses: [String] {
    let all = obstacles(refusing: files.isEmpty ? refused + closed : refused)
    return all.isEmpty && files.isEmpty ? ["it has no log of that time; check --since"] : all
  }

  public var notes: [String] {
    let settings = "Some settings of \(name) are unknown: \(HostConnection.refusal(of: closed.distinct))."
    return [
      clockNote, closed.isEmpty || !refused.isEmpty || files.isEmpty ? nil : settings,
      syslog.map { "The journal of \(name) begins within the period; \($0) may have earlier lines, and is not read." },
    ].compactMap(\.self)
  }

  /// The same for an audit.
  public var lossesOfConfiguration: [String] {
    let all =
      obstacles(refusing: refused + closed)
      + cut.map {
        "\($0) is not read to its end: the limits are \(Self.mostConfigurations) files of \(Self.largestConfiguration >> 10) KiB"
      }
    return all.isEmpty && facts.files.isEmpty ? ["no configuration was found on it"] : all
  }

  private func obstacles(refusing paths: [String]) -> [String] {
    failures + (paths.isEmpty ? [] : [HostConnection.refusal(of: paths.distinct)])
  }

  mutating func fail(_ reason: String) { failures.append(reason) }

  mutating func end(because reason: String) {
    if !isOver { failures.append(bytes > 0 ? "only a part arrived: \(reason)" : reason) }
    isOver = true
  }

  /// `taken` are the names of the other hosts.
  mutating func take(_ part: HostReply.Part, taken: [String], into folder: inout ScratchFolder) {
    guard !isOver else { return }
    guard bytes < Self.mostBytes,
      [files.count, refused.count, closed.count, failures.count, cut.count].reduce(0, +) < Self.mostFiles
    else {
      return end(because: "it sends more than 4 GiB or \(Self.mostFiles) files; choose a shorter time")
    }
    switch part {
    case .mark(let word, let value): note(word, String(value.prefix(300)), taken: taken)
    case .bytes(let more):
      bytes += more.count
      if let held = configuration?.bytes.count { configuration?.bytes += more.prefix(Self.largestConfiguration - held) }
      guard let open else { return }
      if files.last?.local != open.local { files.append(open) }
      do { try folder.append(more, to: open.local) } catch { end(because: "\(error); set TMPDIR to another folder") }
    }
  }

  private mutating func note(_ word: String, _ value: String, taken: [String]) {
    open = nil
    if let (path, bytes) = configuration.take() { facts.files[path] = String(decoding: bytes, as: UTF8.self) }
    switch word {
    case "host" where files.isEmpty && !taken.contains(value): facts.name = value.asHostName ?? name
    case "zone":
      zones = value.split(separator: " ").reversed().map(String.init).filter { !$0.contains(".") && $0.first != "/" }
    case "clock": clock = UInt32(value).map(Double.init)
    case "version":
      facts.patroniVersion = value.firstMatch(of: #/[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}/#).map { String($0.0) }
    case "refused": refused.append(value)
    case "closed": closed.append(value)
    case "earlier": syslog = value
    case "configuration" where facts.files.count < Self.mostConfigurations:
      configuration = ("\(title)/\(value.trimmingPrefix("/"))", [])
    case "configuration", "cut": cut.append(value)
    case "log":
      // The oldest file comes first, and rotated files count backwards.
      let kind = LogKind(path: value)
      open = ("\(name)/\(kind.program)/\(kind.program).\(kind.ending).\(2 * Self.mostFiles - files.count)", value)
    case "end": isOver = true
    default: if let loss = HostConnection.loss(word, of: value) { failures.append(loss) }
    }
  }
}
