public import Model
import Reading

/// A shareable incident: its log lines, the report, and the options that reproduce it.
public struct CaseBundle: Sendable {
  public var manifest: CaseManifest
  public var report: Report
  /// Omitted lines are empty.
  public var logs: [ArchivedFile]

  public init(manifest: CaseManifest, report: Report, logs: [ArchivedFile]) {
    self.manifest = manifest
    self.report = report
    self.logs = logs
  }

  private static let folder = "failscope-bundle/"
  private static let manifestName = folder + "manifest.json"
  private static let reportName = folder + "report.json"
  private static let logFolder = folder + "logs/"

  /// The compressed archive; equal bundles give equal bytes.
  public func archived() throws -> [UInt8] {
    let entries = [try Self.file(Self.manifestName, of: manifest), try Self.file(Self.reportName, of: report)]
    let logs = logs.map { ArchivedFile(name: Self.logFolder + $0.name, size: $0.size, read: $0.read) }
    // Level 9 makes a log a sixth smaller than level 3, and takes seven times as long.
    var archive = Zstandard(level: logs.reduce(0) { $0 + $1.size } < 16 << 20 ? 9 : 3)
    try TarArchive(entries: entries + logs).write { archive.add($0) }
    archive.add([], isLast: true)
    guard !archive.isFailed else { throw CaseError.compression }
    return archive.bytes
  }

  private static func file(_ name: String, of value: some Encodable) throws(CaseError) -> ArchivedFile {
    var text: [UInt8] = []
    do { try json(value) { text += $0 } } catch { throw .content("report.json") }
    return ArchivedFile(name: name, bytes: text[...])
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
      logs.append(ArchivedFile(name: name, size: entry.size, read: entry.read))
    }
  }

  private static func value<Value: Decodable>(_ name: String, in archive: TarArchive) throws(CaseError) -> Value {
    guard let entry = archive.entries.first(where: { $0.name == name }),
      let value = try? Value(json: entry.read(0..<entry.size))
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
