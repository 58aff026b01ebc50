import Reading
import Glibc

/// A temporary folder that only this user can read; it is deleted with this value.
struct ScratchFolder: ~Copyable {
  let path: String
  /// Files and folders to delete, in the order of their creation.
  private var contents: [String] = []

  /// Creates the folder in `$TMPDIR` or `/tmp`.
  init() throws(System.CallError) {
    var template = Array("\(System.temporaryFolder)/failscope-XXXXXX".utf8CString)
    guard mkdtemp(&template) != nil else { throw System.CallError(number: errno) }
    path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  deinit {
    for name in contents.reversed() where unlink(name) != 0 { rmdir(name) }
    rmdir(path)
  }

  /// Adds bytes to a file, which is created if it does not exist.
  mutating func append(_ bytes: [UInt8], to name: String) throws(System.CallError) {
    let path = "\(path)/\(name)"
    let descriptor =
      try contents.contains(path) ? System.checked(open(path, O_WRONLY | O_APPEND | O_CLOEXEC)) : create(name)
    defer { close(descriptor) }
    try System.write(bytes, to: descriptor)
  }

  mutating func write(to name: String, next: () throws -> ArraySlice<UInt8>?) throws {
    let descriptor = try create(name)
    defer { close(descriptor) }
    while let block = try next() { try System.write(Array(block), to: descriptor) }
  }

  /// The copy that `keepStandardInput` makes.
  var standardInput: String { "\(path)/stdin" }

  /// Replaces standard input by a copy in a file, so that it can be read more than once.
  mutating func keepStandardInput() throws {
    do {
      let blocks = try ByteStream("-")
      try write(to: "stdin") { try blocks.next() }
      try System.readStandardInput(from: standardInput)
    } catch let error as FileError {
      throw Failure("cannot read standard input: \(error).")
    }
  }

  /// Creates a file and the folders in its name, which must not contain `..`; the caller closes the descriptor.
  private mutating func create(_ name: String) throws(System.CallError) -> Int32 {
    var folder = path
    for part in name.split(separator: "/").dropLast() {
      folder += "/\(part)"
      if mkdir(folder, 0o700) == 0 {
        contents.append(folder)
      } else if errno != EEXIST {
        throw System.CallError(number: errno)
      }
    }
    let file = "\(path)/\(name)"
    let descriptor = try System.checked(open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600))
    contents.append(file)
    return descriptor
  }

  /// Runs `body` with this folder as the working directory.
  borrowing func inside<Result>(_ body: () throws -> Result) throws -> Result {
    let here = open(".", O_RDONLY | O_CLOEXEC)
    guard here >= 0, chdir(path) == 0 else { throw System.CallError(number: errno) }
    defer {
      fchdir(here)
      close(here)
    }
    return try body()
  }
}
