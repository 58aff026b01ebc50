public import Model

/// A shareable incident: its log lines, the report, and the options that reproduce it.
public struct CaseBundle: Hashable, Sendable {
  /// A log in which omitted lines are empty.
  public struct Log: Hashable, Sendable {
    public var name: String
    public var bytes: [UInt8]

    public init(name: String, bytes: [UInt8]) {
      self.name = name
      self.bytes = bytes
    }
  }

  public var manifest: CaseManifest
  public var report: Report
  public var logs: [Log]

  public init(manifest: CaseManifest, report: Report, logs: [Log]) {
    self.manifest = manifest
    self.report = report
    self.logs = logs
  }

  private static let folder = "failscope-bundle/"
  private static let manifestName = folder + "manifest.json"
  private static let reportName = folder + "report.json"
  private static let logFolder = folder + "logs/"

  /// Whether decompressed bytes are the start of a bundle, not of another archive.
  public static func begins(with head: [UInt8]) -> Bool {
    head.count >= 262 && head[257..<262].elementsEqual("ustar".utf8) && head.starts(with: manifestName.utf8)
  }

  /// The compressed archive; equal bundles give equal bytes.
  public func archived() throws(CaseError) -> [UInt8] {
    guard let manifest = try? json(manifest), let report = try? json(report) else { throw .content("report.json") }
    let entries = [
      TarArchive.Entry(name: Self.manifestName, bytes: Array(manifest.utf8)),
      TarArchive.Entry(name: Self.reportName, bytes: Array(report.utf8)),
    ]
    let logs = logs.map { TarArchive.Entry(name: Self.logFolder + $0.name, bytes: $0.bytes) }
    // Level 9 makes a log a sixth smaller than level 3, and takes seven times as long.
    var archive = Zstandard(level: logs.reduce(0) { $0 + $1.bytes.count } < 16 << 20 ? 9 : 3)
    try TarArchive(entries: entries + logs).write { archive.add($0) }
    archive.add([], isLast: true)
    guard !archive.isFailed else { throw .compression }
    return archive.bytes
  }

  /// Reads a decompressed archive.
  ///
  /// Throws `CaseError` if it is damaged or of another version.
  public init(archive bytes: [UInt8]) throws(CaseError) {
    let archive = try TarArchive(bytes: bytes)
    manifest = try Self.value(Self.manifestName, in: archive)
    guard manifest.schema == CaseManifest.schema else { throw .version(manifest.schema) }
    report = try Self.value(Self.reportName, in: archive)
    logs = []
    for name in manifest.logs {
      guard let entry = archive.entries.first(where: { $0.name == Self.logFolder + name }) else { throw .content(name) }
      logs.append(Log(name: name, bytes: entry.bytes))
    }
  }

  private static func value<Value: Decodable>(_ name: String, in archive: TarArchive) throws(CaseError) -> Value {
    guard let entry = archive.entries.first(where: { $0.name == name }), let value = try? Value(json: entry.bytes)
    else { throw .content(name) }
    return value
  }
}

public enum CaseError: Error, Hashable, CustomStringConvertible {
  case truncated
  case damaged
  /// The name of a file is too long or leads out of the folder.
  case name(String)
  case compression
  /// The bundle's format, which this version cannot read.
  case version(String)
  /// The name of a missing or damaged file.
  case content(String)

  public var description: String {
    switch self {
    case .truncated: "the archive is incomplete"
    case .damaged: "the archive is damaged"
    case .name(let name): "'\(name)' is no valid file name in an archive"
    case .compression: "compression failed"
    case .version(let schema): "its format is '\(schema)', but this version of failscope reads '\(CaseManifest.schema)'"
    case .content(let name): "the file '\(name)' in it is missing or damaged"
    }
  }
}
