import Platform

/// The reader closed standard output (`failscope events | head`), which is not an error.
struct ReaderGone: Error {}

enum StandardOutput {
  /// Throws `ReaderGone` if nobody reads any more, `Failure` if writing fails.
  static func write(_ text: String) throws {
    try write(Array(text.utf8))
  }

  static func write(_ bytes: [UInt8]) throws {
    do {
      try System.write(bytes, to: System.standardOutput)
    } catch {
      if error.isBrokenPipe { throw ReaderGone() }
      throw Failure("cannot write to standard output: \(error). The result is incomplete.")
    }
  }

  /// Runs code that prints, and goes on if the reader is gone, so that the exit status can still be set.
  static func whileRead(_ body: () throws -> Void) throws {
    do { try body() } catch is ReaderGone {}
  }

  /// A writable pipe takes this many bytes without blocking (`PIPE_BUF` on Linux).
  private static let pipeBlock = 4096

  /// Writes a text to a slow reader, but stops if a signal asks the program to end.
  ///
  /// Throws `ReaderGone` if nobody reads any more or a signal arrived, `Failure` if writing fails.
  static func writeUntilStopped(_ text: String) throws {
    let bytes = Array(text.utf8)
    var written = 0
    while written < bytes.count {
      while !System.isWritable(System.standardOutput, seconds: 0.1) {
        if SignalQueue.isEndWanted { throw ReaderGone() }
      }
      let end = min(bytes.count, written + pipeBlock)
      try write(Array(bytes[written..<end]))
      written = end
    }
  }
}

/// Buffers lines for standard output.
struct LineOutput {
  private static let blockSize = 1 << 16
  private var block = ""

  /// Adds a line, which must not contain a line break.
  mutating func write(line: String) throws {
    block += line
    block += "\n"
    if block.utf8.count >= Self.blockSize { try flush() }
  }

  mutating func flush() throws {
    try StandardOutput.write(block)
    block = ""
  }
}
