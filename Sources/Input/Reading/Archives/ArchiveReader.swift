import CLoading

/// Streams an archive or a compressed file through libarchive, without unpacking it to disk.
final class ArchiveReader: ByteSource {
  static let sevenZip: [UInt8] = [0x37, 0x7A, 0xBC, 0xAF, 0x27, 0x1C]
  private let functions: archive_functions
  private let archive: OpaquePointer
  private let input: BufferedSource
  /// Set if the archive is a file, in which libarchive may seek.
  private let file: OpenFile?
  private var held: UnsafeMutableRawBufferPointer?
  /// The bytes handed out, and those charged to the budget, which include the files that were passed over.
  private var total = (written: 0, charged: 0)
  var expansion: Expansion { input.expansion }
  private(set) var (path, size): (String, Int64) = ("", 0)

  /// `isRaw` reads a single compressed file; otherwise `next` goes to the archive's first file.
  init(_ source: any ByteSource, isRaw: Bool = false) throws(FileError) {
    functions = try Self.library.get()
    guard let archive = functions.archive_read_new() else { throw FileError(reason: "out of memory") }
    self.archive = archive
    input = BufferedSource(source)
    file = source as? OpenFile
    let compressions = [
      functions.archive_read_support_filter_bzip2, functions.archive_read_support_filter_gzip,
      functions.archive_read_support_filter_lz4, functions.archive_read_support_filter_xz,
      functions.archive_read_support_filter_zstd,
    ]
    let formats = [
      functions.archive_read_support_format_7zip, functions.archive_read_support_format_tar,
      functions.archive_read_support_format_zip,
    ]
    for enable in compressions + (isRaw ? [functions.archive_read_support_format_raw] : formats) { _ = enable(archive) }
    if file == nil, try input.peek(6).starts(with: Self.sevenZip) {
      // A 7z has its index at the end, which a file inside an archive cannot seek.
      let room = UnsafeMutableRawBufferPointer.allocate(byteCount: 64 << 20 + 1, alignment: 16)
      held = room
      let count = ByteStream(input).fill(room)
      guard count < room.count else { throw .large7z }
      guard functions.archive_read_open_memory(archive, room.baseAddress, count) == ARCHIVE_OK else { throw fault }
      return
    }
    _ = functions.archive_read_set_callback_data(archive, Unmanaged.passUnretained(self).toOpaque())
    _ = functions.archive_read_set_read_callback(archive) { _, reader, target in
      reader.map { Unmanaged<ArchiveReader>.fromOpaque($0).takeUnretainedValue().feed(target) } ?? -1
    }
    if file?.seek(to: 0, from: 1) != nil {
      _ = functions.archive_read_set_seek_callback(archive) { _, reader, offset, origin in
        let file = reader.flatMap { Unmanaged<ArchiveReader>.fromOpaque($0).takeUnretainedValue().file }
        return file?.seek(to: offset, from: origin) ?? Int64(ARCHIVE_FATAL)
      }
    }
    guard functions.archive_read_open1(archive) == ARCHIVE_OK else { throw fault }
    if isRaw, try !next() { throw FileError(reason: "the compressed data is empty") }
  }

  deinit {
    _ = functions.archive_read_free(archive)
    held?.deallocate()
  }

  private static let library: Result<archive_functions, FileError> = {
    var words = [CChar](repeating: 0, count: 512)
    if let functions = archive_load("libarchive.so.13", &words, words.count) { return .success(functions.pointee) }
    let complaint = String(decoding: words.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    let reason = "libarchive, which reads archives, is missing: \(complaint)"
    let help = "install libarchive13 (Debian) or libarchive (Fedora), or unpack it and give the folder"
    return .failure(FileError(reason: reason, help: help))
  }()

  static func beginsZipOr7z(_ bytes: ArraySlice<UInt8>) -> Bool {
    bytes.starts(with: "PK\u{3}\u{4}".utf8) || bytes.starts(with: sevenZip)
  }

  /// Goes to the next regular file; false at the end of the archive.
  func next() throws(FileError) -> Bool {
    while true {
      try check()
      var entry: OpaquePointer?
      let result = functions.archive_read_next_header(archive, &entry)
      if result == ARCHIVE_EOF { return false }
      guard result >= ARCHIVE_WARN, let entry else { throw fault }
      guard functions.archive_entry_filetype(entry) == 0o100000 else { continue }
      let name = functions.archive_entry_pathname_utf8(entry) ?? functions.archive_entry_pathname(entry)
      // Nothing is written, but the name is shown and parsed.
      let parts = name.map { String(cString: $0) }?.split(separator: "/").filter { $0 != "." && $0 != ".." }
      (path, size) = (parts?.joined(separator: "/") ?? "nameless", Int64(functions.archive_entry_size(entry)))
      return true
    }
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    let count = functions.archive_read_data(archive, buffer.baseAddress, buffer.count)
    guard count >= 0 else { throw fault }
    total.written += count
    try check()
    return count
  }

  /// libarchive's read callback; the bytes must stay in place until its next call.
  private func feed(_ target: UnsafeMutablePointer<UnsafeRawPointer?>?) -> Int {
    // libarchive passes over a file in one call, however large it is.
    guard (try? check()) != nil, let bytes = try? input.peek() else { return -1 }
    input.drop(bytes.count)
    target?.pointee = bytes.baseAddress
    return bytes.count
  }

  private func check() throws(FileError) {
    // Without compression, the two positions are equal, however far libarchive seeks.
    let growth = functions.archive_filter_bytes(archive, 0) - functions.archive_filter_bytes(archive, -1)
    let unpacked = max(total.charged, total.written, Int(growth))
    expansion.written += unpacked - exchange(&total.charged, with: unpacked)
    if let excess = expansion.excess { throw excess }
  }

  private var fault: FileError {
    let words = functions.archive_error_string(archive).map { String(cString: $0) } ?? "it breaks off"
    let help = "unpack it, or copy it again if it is damaged"
    return expansion.excess ?? FileError(reason: "the archive cannot be read: \(words)", help: help)
  }
}
