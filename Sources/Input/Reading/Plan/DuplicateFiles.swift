/// Finds copies of a file, also earlier and shorter ones, whose lines would look like a second failure.
struct DuplicateFiles {
  private(set) var originals: [PlannedFile] = []
  /// Names the original of each copy.
  private(set) var diagnostics: [InputDiagnostic] = []

  init(_ files: [PlannedFile]) {
    var holders = [Int?](repeating: nil, count: files.count)
    // Without times, two nodes may well log the same text.
    let timed = files.indices.filter { files[$0].showsTime }
    let beforeStart = Self.pathsBeforeStart(among: files)
    // Sorted by content, a file directly precedes one that extends it, and sorting compares all neighbours.
    _ = timed.sorted { left, right in
      let (isBefore, isBeginning) = Self.compare(files[left], files[right], beforeStart: beforeStart)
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

  /// The files whose folders go on with a server's start, as after pg_basebackup has copied a data directory.
  private static func pathsBeforeStart(among files: [PlannedFile]) -> Set<String> {
    func folder(_ file: PlannedFile) -> [Substring] { file.path.split(separator: "/").dropLast() }
    let byPath = files.sorted { $0.path < $1.path }
    let pairs = zip(byPath, byPath.dropFirst()).filter { file, next in
      folder(file) == folder(next) && beginsWithStart(next.firstBytes[...])
    }
    return Set(pairs.map(\.0.path))
  }

  /// `isBeginning` says that the earlier file is a prefix of the later one.
  private static func compare(_ one: PlannedFile, _ other: PlannedFile, beforeStart: Set<String>) -> (
    isBefore: Bool, isBeginning: Bool
  ) {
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
      // A copy tends to have the longer name. Of two numbered members, it is with the one that started afterwards.
      func rank(_ path: String) -> (Int, String, Int, String) {
        (path.utf8.count, path.filter { !$0.isNumber }, beforeStart.contains(path) ? 1 : 0, path)
      }
      return (rank(one.path) > rank(other.path), true)
    }
    let (shorter, longer) = left.count < right.count ? (left, right) : (right, left)
    let isBeginning = longer.starts(with: shorter) && !isInherited(shorter, before: longer.dropFirst(shorter.count))
    return (left.lexicographicallyPrecedes(right), isBeginning)
  }

  /// Whether the log of a running server goes on with a start, as on a member to which pg_rewind has copied it.
  private static func isInherited(_ shared: ArraySlice<UInt8>, before rest: ArraySlice<UInt8>) -> Bool {
    beginsWithStart(rest) && !shared.suffix(64).contains("is shut down".utf8)
  }

  private static func beginsWithStart(_ log: ArraySlice<UInt8>) -> Bool {
    log.prefix { $0 != UInt8(ascii: "\n") }.contains("starting PostgreSQL".utf8)
  }
}
