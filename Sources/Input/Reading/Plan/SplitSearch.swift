import Model

/// Finds the files that `split` has cut into parts.
///
/// Hosts and rotated logs are numbered, too. Where the names could be theirs, the contents must show a cut.
struct SplitSearch {
  private(set) var files: [SplitFile] = []
  /// Names the parts that are missing between others.
  private(set) var diagnostics: [InputDiagnostic] = []

  /// So many parts in a row may be missing before the rest is taken for other files.
  private static let longestGap = 3
  private static let logEndings: [String] = [".log", ".txt", ".csv", ".json", ".out"]
  private static let packedEndings: [String] = [".gz", ".zst", ".xz", ".bz2", ".tgz", ".tar", ".zip", ".7z"]

  init(among paths: [String]) {
    let all = Set(paths)
    var taken: Set<String> = []
    for path in all.sorted() where !taken.contains(path) {
      guard var file = Self.beginning(at: path) else { continue }
      while file.counters.count < SplitFile.mostParts, let next = Self.next(in: file, among: all) {
        file.counters.append(next)
      }
      taken.formUnion(file.parts)
      let missing = Self.missingPart(of: file, among: all)
      guard file.counters.count > 1 || missing != nil, file.status != nil,
        Self.isNamedAsParts(file) || Self.isCutBySize(file)
      else { continue }
      if file.counters.count > 1 { files.append(file) }
      if let missing {
        diagnostics.append(
          InputDiagnostic(path: missing, reason: "this part of a split file is missing", help: "add it")
        )
      }
    }
  }

  /// The paths with that of the whole file in place of its parts.
  func joining(_ paths: [String]) -> [String] {
    let parts = Set(files.flatMap(\.parts))
    let wholes = Dictionary(files.map { ($0.part($0.counters[0]), $0.path) }) { first, _ in first }
    return paths.compactMap { parts.contains($0) ? wholes[$0] : $0 }
  }

  /// Nil unless the name, or what precedes its extensions, ends in a first counter such as `aa`, `00` or `001`.
  private static func beginning(at path: String) -> SplitFile? {
    guard let name = path.split(separator: "/").last else { return nil }
    for end in [name.endIndex] + name.indices.reversed().filter({ name[$0] == "." }).prefix(2) {
      let stem = name[..<end]
      let digits = stem.utf8.reversed().prefix(while: \.isDigit).count
      let letters = stem.reversed().prefix { $0 == "a" }.count
      let before = stem.dropLast(letters)
      // The prefix may end in the same letter, as `replica` does.
      let isInWord = before.last?.isLetter == true && before != "x"
      let counter = stem.suffix(digits > 0 ? digits : isInWord ? min(2, letters) : letters)
      guard (2...6).contains(counter.count), Int(counter) ?? 0 <= 1 else { continue }
      return SplitFile(
        prefix: String(path[..<counter.startIndex]),
        suffix: String(path[end...]),
        counters: [String(counter)]
      )
    }
    return nil
  }

  private static func next(in file: SplitFile, among paths: Set<String>) -> String? {
    let last = file.counters[file.counters.count - 1]
    return [false, true].compactMap { SplitFile.counter(after: last, widens: $0) }.first {
      paths.contains(file.part($0))
    }
  }

  private static func missingPart(of file: SplitFile, among paths: Set<String>) -> String? {
    let following = Array(
      sequence(first: file.counters[file.counters.count - 1]) { SplitFile.counter(after: $0) }.dropFirst()
        .prefix(longestGap + 1)
    )
    return following.map(file.part).contains(where: paths.contains) ? file.part(following[0]) : nil
  }

  /// Whether neither hosts nor the pieces of a rotated log have such names.
  private static func isNamedAsParts(_ file: SplitFile) -> Bool {
    let (first, name) = (file.counters[0], beforeCounter(of: file))
    let (isFromStart, isLog) = (!first.hasSuffix("1"), logEndings.contains { name.hasSuffix($0) })
    if LogFileName.withoutPartWord(name) != name { return isFromStart || file.suffix.isEmpty }
    guard file.suffix.isEmpty else { return first.hasSuffix("a") && (name == "x" || isLog) }
    if first.hasSuffix("a") || packedEndings.contains(where: { name.hasSuffix($0) }) { return true }
    let isRotated = LogFileName(path: file.part(first)).piece != .current
    return isFromStart && !isRotated && (name == "x" || isLog)
  }

  private static func beforeCounter(of file: SplitFile) -> Substring {
    LogFileName.withoutSeparators(file.prefix.split(separator: "/", omittingEmptySubsequences: false).last ?? "")
  }

  /// Whether the parts but the last have one size, and one of them ends within a line that the next one goes on with.
  private static func isCutBySize(_ file: SplitFile) -> Bool {
    let parts = file.parts
    let sizes = parts.map { (try? FileStatus($0).size) ?? 0 }
    // `split -n` gives the remainder to the last part, or one byte of it to each of the first.
    guard file.suffix.isEmpty || logEndings.contains(file.suffix), parts.count > 1, sizes[0] > 1,
      sizes.dropLast().allSatisfy({ abs($0 - sizes[0]) <= 1 }), sizes[sizes.count - 1] < sizes[0] + parts.count
    else { return false }
    let isOneLog = logEndings.contains { beforeCounter(of: file).hasSuffix($0) }
    return parts.indices.dropLast().contains { index in
      guard bytes(of: parts[index], from: sizes[index] - 1) != [0x0A] else { return false }
      // The pasted log of a host may lack its last line feed, too.
      return isOneLog || beginsWithRecord(parts[0]) && !beginsWithRecord(parts[index + 1])
    }
  }

  private static func beginsWithRecord(_ path: String) -> Bool {
    let text = bytes(of: path, from: 0)
    guard let line = text.lines.first else { return false }
    return LineShape.isRecord(text.span, line) || LineShape.record(in: text.span, line) != nil
  }

  private static func bytes(of path: String, from offset: Int) -> [UInt8] {
    guard let file = try? OpenFile(path), file.seek(to: Int64(offset), from: 0) != nil else { return [] }
    var bytes = [UInt8](repeating: 0, count: PlannedFile.leastSize)
    let count = bytes.withUnsafeMutableBytes { try? file.read(into: $0) }
    return Array(bytes.prefix(count ?? 0))
  }
}
