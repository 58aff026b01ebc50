import Platform
import Reading

/// The lines of a log that go into a bundle, read part by part; omitted ones are empty.
struct KeptLines: ~Copyable {
  private(set) var filter: LineFilter
  private(set) var bytesRead = 0

  private let path: String
  private let blocks: ByteStream
  private var isAtEnd = false

  /// `ranges` are sorted line numbers; the first line of the log has the number `first`.
  init(of path: String, keeping ranges: [ClosedRange<Int>], first: Int = 1, withheld: UsedLines.Withheld? = nil) throws
  {
    self.path = path
    filter = LineFilter(keeping: ranges, first: first, longestLine: FileContents.longestLine(in: path))
    filter.withheld = withheld
    do { blocks = try ByteStream(path) } catch { throw Self.failure(path, error) }
  }

  /// The next whole lines; nil at the end.
  mutating func next() throws -> [UInt8]? {
    guard !isAtEnd else { return nil }
    do {
      if let block = try blocks.next() {
        bytesRead += block.count
        filter.take(block)
      } else {
        isAtEnd = true
      }
    } catch {
      throw Self.failure(path, error)
    }
    return filter.release(isLast: isAtEnd)
  }

  private static func failure(_ path: String, _ error: FileError) -> Failure {
    Failure("\(path): \(error). A bundle needs the complete log.")
  }
}
