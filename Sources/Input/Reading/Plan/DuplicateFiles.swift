/// Finds copies of a file, also earlier and shorter ones, whose lines would look like a second failure.
struct DuplicateFiles {
  private(set) var originals: [PlannedFile] = []
  /// Names the original of each copy.
  private(set) var diagnostics: [InputDiagnostic] = []

  init(_ files: [PlannedFile]) {
    var holders = [Int?](repeating: nil, count: files.count)
    // Without times, two nodes may well log the same text.
    let timed = files.indices.filter { files[$0].showsTime }
    // Sorted by content, a file directly precedes one that extends it, and sorting compares all neighbours.
    _ = timed.sorted { left, right in
      let (isBefore, isBeginning) = Self.compare(files[left], files[right])
      if isBeginning { holders[isBefore ? left : right] = isBefore ? right : left }
      return isBefore
    }
    for (index, file) in files.enumerated() {
      guard var holder = holders[index] else {
        originals.append(file)
        continue
      }
      while let next = holders[holder] { holder = next }
      let reason = "its lines are in \(files[holder].path) as well and are read once"
      diagnostics.append(InputDiagnostic(path: file.path, reason: reason, isLoss: false))
    }
  }

  /// `isBeginning` says that the earlier file is a prefix of the later one.
  private static func compare(_ one: PlannedFile, _ other: PlannedFile) -> (isBefore: Bool, isBeginning: Bool) {
    var (left, right) = (one.firstBytes.prefix(PlannedFile.leastSize), other.firstBytes.prefix(PlannedFile.leastSize))
    if left == right, left.count == PlannedFile.leastSize {
      do throws(FileError) {
        let (blocks, others) = (try ByteStream(one.path), try ByteStream(other.path))
        repeat {
          (left, right) = (try blocks.next() ?? [], try others.next() ?? [])
        } while left == right && !left.isEmpty
      } catch {
        return (one.path < other.path, false)
      }
    }
    guard left != right else {
      // A copy tends to have the longer name.
      return ((one.path.utf8.count, one.path) > (other.path.utf8.count, other.path), true)
    }
    let (shorter, longer) = left.count < right.count ? (left, right) : (right, left)
    let isBeginning = longer.starts(with: shorter) && !isInherited(shorter, before: longer.dropFirst(shorter.count))
    return (left.lexicographicallyPrecedes(right), isBeginning)
  }

  /// Whether the log of a running server goes on with a start, as on a member to which pg_rewind has copied it.
  private static func isInherited(_ shared: ArraySlice<UInt8>, before rest: ArraySlice<UInt8>) -> Bool {
    rest.prefix { $0 != UInt8(ascii: "\n") }.contains("starting PostgreSQL".utf8)
      && !shared.suffix(64).contains("is shut down".utf8)
  }
}
