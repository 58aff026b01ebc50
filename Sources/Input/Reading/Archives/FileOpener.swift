/// Opens files, including split ones and those in archives: `ticket.zip/logs/pg1.log`.
final class FileOpener {
  /// The deepest nesting of archives that is read.
  static let deepest = 3

  /// Kept open, because the next file usually comes later in the same archive.
  private var latest: (path: String, reader: ArchiveReader)?

  func open(_ path: String) throws(FileError) -> any ByteSource {
    do throws(FileError) {
      return try openWhole(path)
    } catch {
      guard let split = SplitFile(path: path), split.status != nil else { throw error }
      return try JoinedParts(split)
    }
  }

  /// Opens a file that is stored in one piece.
  func openWhole(_ path: String) throws(FileError) -> any ByteSource {
    do throws(FileError) {
      return try OpenFile(path)
    } catch {
      guard let archive = Self.archive(in: path) else { throw error }
      let inside = String(path.dropFirst(archive.count + 1))
      if let latest, latest.path == archive, let found = try Self.find(inside, in: latest.reader) { return found }
      let reader = try ArchiveReader(try open(archive))
      latest = (archive, reader)
      if let found = try Self.find(inside, in: reader) { return found }
      throw FileError(reason: "the archive \(archive) has no such file", help: "check the path")
    }
  }

  /// The first regular file on a path; nil if there is none.
  private static func archive(in path: String) -> String? {
    var archive = path
    while let slash = archive.lastIndex(of: "/") {
      archive = String(archive[..<slash])
      guard let kind = try? FileStatus(archive).kind, kind != .insideArchive else { continue }
      return kind == .regular ? archive : nil
    }
    return nil
  }

  private static func find(_ path: String, in reader: ArchiveReader, depth: Int = 1) throws(FileError) -> ArchiveReader?
  {
    while try reader.next() {
      if reader.path == path { return reader }
      guard path.hasPrefix(reader.path + "/"), depth < deepest else { continue }
      let inner = try ArchiveReader(reader)
      return try find(String(path.dropFirst(reader.path.count + 1)), in: inner, depth: depth + 1)
    }
    return nil
  }
}
