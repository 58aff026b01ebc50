package import Platform
import Reading
import SystemPackage

extension ScratchFolder {
  /// The copy that `keepStandardInput` makes.
  package var standardInput: String { "\(path)/stdin" }

  /// Replaces standard input by a copy in a file, so that it can be read more than once.
  package mutating func keepStandardInput() throws {
    do {
      let blocks = try ByteStream("-")
      try write(to: "stdin") { try blocks.next() }
      try System.readStandardInput(from: standardInput)
    } catch let error as FileError {
      throw Failure("cannot read standard input: \(error).")
    }
  }

  /// A file of this folder, which can be read as long as the folder exists.
  borrowing func file(_ name: String) throws -> ArchivedFile {
    let path = "\(path)/\(name)"
    return ArchivedFile(name: name, size: Int(try System.call { try FilePath(path).stat().size })) { part in
      try System.withFile(path, .readOnly) { file in
        var (bytes, count) = ([UInt8](repeating: 0, count: part.count), 0)
        while count < part.count {
          let more = try bytes.withUnsafeMutableBytes {
            try file.read(fromAbsoluteOffset: Int64(part.lowerBound + count), into: .init(rebasing: $0[count...]))
          }
          guard more > 0 else { throw Errno.ioError }
          count += more
        }
        return bytes
      }
    }
  }
}
