/// Finds copies of a file, also earlier and shorter ones, whose lines would look like a second failure.
struct DuplicateFiles {
  private(set) var originals: [PlannedFile] = []
  /// Names the original of each copy.
  private(set) var diagnostics: [InputDiagnostic] = []

  init(_ files: [PlannedFile]) {
    var holders = [Int?](repeating: nil, count: files.count)
    var isEqual = [Bool](repeating: false, count: files.count)
    // Without times, two nodes may well log the same text.
    let timed = files.indices.filter { files[$0].showsTime }
    let successors = Self.successors(among: files)
    // After pg_basebackup has copied a data directory, its folder of logs goes on with a server's start.
    let beforeStart = Set(
      successors.filter { Self.beginsWithStart(files[$1].firstBytes[...]) }.map { files[$0.key].path }
    )
    // Sorted by content, a file directly precedes one that extends it, and sorting compares all neighbours.
    _ = timed.sorted { left, right in
      let (isBefore, overlap) = Self.compare(files[left], files[right], beforeStart: beforeStart)
      let (copy, holder) = isBefore ? (left, right) : (right, left)
      if overlap != .none { (holders[copy], isEqual[copy]) = (holder, overlap == .equal) }
      return isBefore
    }
    var kept = Array(files.indices)
    var equals: [Int: [Int]] = [:]
    for index in files.indices {
      var isEqualToKept = true
      while let next = holders[kept[index]] {
        isEqualToKept = isEqualToKept && isEqual[kept[index]]
        kept[index] = next
      }
      if isEqualToKept { equals[kept[index], default: []].append(index) }
    }
    let authors = Self.authors(of: equals, kept: kept, successors: successors, files)
    for (index, file) in files.enumerated() {
      let holder = authors[kept[index]] ?? kept[index]
      guard holder != index else {
        originals.append(file)
        continue
      }
      let reason = "its lines are in \(files[holder].path) as well and are read once"
      diagnostics.append(InputDiagnostic(path: file.path, reason: reason, isLoss: false))
    }
  }

  /// For each file, the next one of its folder.
  private static func successors(among files: [PlannedFile]) -> [Int: Int] {
    func folder(_ index: Int) -> [Substring] { files[index].path.split(separator: "/").dropLast() }
    let byPath = files.indices.sorted { files[$0].path < files[$1].path }
    return Dictionary(uniqueKeysWithValues: zip(byPath, byPath.dropFirst()).filter { folder($0) == folder($1) })
  }

  /// The original of each group of equal files; the key is the file that the sort has kept.
  ///
  /// pg_rewind copies a whole folder, so a log belongs to the same member as the next log that was copied.
  private static func authors(of equals: [Int: [Int]], kept: [Int], successors: [Int: Int], _ files: [PlannedFile])
    -> [Int: Int]
  {
    var authors: [Int: Int] = [:]
    let shared = kept.enumerated().filter { $0.offset != $0.element }.flatMap { [$0.offset, $0.element] }
    let later = Set(shared.compactMap { successors[$0] })
    func name(_ index: Int) -> (Substring, Int) { (files[index].path.split(separator: "/").last ?? "", index) }
    for (first, group) in equals.filter({ $0.value.count > 1 }).sorted(by: { name($0.key) > name($1.key) }) {
      // The oldest log may have come back from a standby that got it with its base backup.
      guard later.contains(first) else { continue }
      let next = Dictionary(grouping: group.filter { successors[$0] != nil }) { successors[$0].map { kept[$0] } ?? $0 }
      authors[first] = group.first { file in
        guard let own = successors[file], next[kept[own], default: []].count > 1 else { return false }
        return authors[kept[own]] ?? kept[own] == own
      }
    }
    return authors
  }

  private enum Overlap {
    case none
    /// The earlier file is a prefix of the later one.
    case beginning
    case equal
  }

  private static func compare(_ one: PlannedFile, _ other: PlannedFile, beforeStart: Set<String>) -> (
    isBefore: Bool, overlap: Overlap
  ) {
    var (left, right) = (one.firstBytes.prefix(PlannedFile.leastSize), other.firstBytes.prefix(PlannedFile.leastSize))
    if left == right, left.count == PlannedFile.leastSize {
      do throws(FileError) {
        let (blocks, others) = (try ByteStream(one.path), try ByteStream(other.path))
        repeat {
          (left, right) = (try blocks.next() ?? [], try others.next() ?? [])
        } while left == right && !left.isEmpty
      } catch {
        return (one.path < other.path, .none)
      }
    }
    guard left != right else {
      // A copy tends to have the longer name. Of two numbered members, it is with the one that started afterwards.
      func rank(_ path: String) -> (Int, String, Int, String) {
        (path.utf8.count, path.filter { !$0.isNumber }, beforeStart.contains(path) ? 1 : 0, path)
      }
      return (rank(one.path) > rank(other.path), .equal)
    }
    let (shorter, longer) = left.count < right.count ? (left, right) : (right, left)
    let isBeginning = longer.starts(with: shorter) && !isInherited(shorter, before: longer.dropFirst(shorter.count))
    return (left.lexicographicallyPrecedes(right), isBeginning ? .beginning : .none)
  }

  /// Whether the log of a running server goes on with a start, as on a member to which pg_rewind has copied it.
  private static func isInherited(_ shared: ArraySlice<UInt8>, before rest: ArraySlice<UInt8>) -> Bool {
    beginsWithStart(rest) && !shared.suffix(64).contains("is shut down".utf8)
  }

  private static func beginsWithStart(_ log: ArraySlice<UInt8>) -> Bool {
    log.prefix { $0 != UInt8(ascii: "\n") }.contains("starting PostgreSQL".utf8)
  }
}
