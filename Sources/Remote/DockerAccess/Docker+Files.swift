import Reading
import Configuration
import Model

/// Reads files with `docker cp`, which runs nothing in a container, and so works on stopped and paused ones.
extension Docker {
  struct File {
    let path: String
    let header: TarHeader
    var bytes: [UInt8] = []

    var text: String { String(decoding: bytes, as: UTF8.self) }
  }

  /// A small file, or the files directly in a folder; empty if there is no such path.
  ///
  /// Each copy pushes an event out of Docker's memory, so what comes from one mount, or `isOfImage`, is copied once.
  func files(at path: String, in container: Container, isOfImage: Bool = false) throws -> [File] {
    let mount = container.mounts.filter { (path + "/").hasPrefix($0.key + "/") }.max { $0.key.count < $1.key.count }
    let origin = mount?.value ?? (isOfImage ? container.inspection["Image"]?.string : nil) ?? ""
    let key = "\(origin.isEmpty ? container.id : origin) \(mount?.key ?? "") \(path)"
    let files = try commonFiles[key] ?? copies(at: path, in: container)
    commonFiles[key] = files
    return files
  }

  private func copies(at path: String, in container: Container) throws -> [File] {
    var files: [File] = []
    try copy(path, from: container, limit: 4 << 20) { name, header in
      guard header.size <= Document.largest, files.count < 32 else {
        guard [".yml", ".yaml", ".cfg", ".ini", ".json"].contains(where: (name ?? path).hasSuffix) else { return nil }
        throw DockerError("it has more than \(Document.largest >> 10) KiB in a file, or more than 32 files")
      }
      files.append(File(path: name.map { "\(path)/\($0)" } ?? path, header: header))
      return { files[files.count - 1].bytes += $0 }
    }
    return files.sorted { $0.path < $1.path }
  }

  /// In seconds since 1970, without reading the file to its end; nil if there is none.
  func lastChange(of path: String, in container: Container) throws -> Int? {
    struct Found: Error { let time: Int }
    do {
      try copy(path, from: container, limit: 1 << 20) { _, header in throw Found(time: header.changedAt) }
      return nil
    } catch let found as Found { return found.time }
  }

  typealias Sink = (ArraySlice<UInt8>) throws -> Void

  /// `open` gets each regular file with its name in the folder, nil for `path` itself, and says where its bytes go.
  ///
  /// Nothing is unpacked, so neither names nor links in the archive can lead anywhere.
  func copy(_ path: String, from container: Container, limit: Int, open: (String?, TarHeader) throws -> Sink?) throws {
    var (pending, records, sink) = ([UInt8](), [UInt8](), Sink?.none)
    var (content, padding) = (0, 0)
    func begin(_ block: ArraySlice<UInt8>) throws {
      guard let header = TarHeader(block: block) else { throw DockerError("its archive is damaged") }
      let parts = (TarHeader.path(inRecords: records[...]) ?? header.name).split(separator: "/").map(String.init)
      (content, padding, records, sink) = (header.size, -header.size & 511, [], nil)
      if header.type == TarHeader.extendedType, header.size < 65536 {
        sink = { records += $0 }
      } else if header.isRegularFile, parts.count <= 2, !parts.contains("..") {
        sink = try open(parts.dropFirst().first.map { String($0.prefix(255)) }, header)
      }
    }
    do {
      try run(["cp", "--follow-link", "\(container.id):\(path)", "-"], limit: limit) { bytes in
        var rest = (pending + bytes)[...]
        while content > 0 ? !rest.isEmpty : rest.count >= padding + 512 {
          let piece = content > 0 ? rest.prefix(content) : rest.dropFirst(padding).prefix(512)
          rest = rest[piece.endIndex...]
          if content > 0 {
            content -= piece.count
            try sink?(piece)
          } else {
            padding = 0
            if piece.contains(where: { $0 != 0 }) { try begin(piece) }
          }
        }
        pending = Array(rest)
      }
    } catch let error as DockerError where error.isMissingFile { return }
    if content > 0 { throw DockerError("its archive breaks off") }
  }
}
