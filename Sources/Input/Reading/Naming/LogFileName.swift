import Model

/// A log file's name, split into the log's name and its place in the rotation.
struct LogFileName: Hashable {
  /// Older pieces sort first.
  enum Piece: Hashable, Comparable {
    /// Digits of a date and time.
    case dated(String)
    /// `-Mon`, which gives no order.
    case weekday
    /// `0.log`, `1.log` of a container that was restarted.
    case instance(Int)
    /// `.1`, `.2` … as -1, -2 …
    case rotated(Int)
    /// The file that is still written to, or one that is never rotated.
    case current
  }

  /// The folder as given, without a trailing slash; empty for the working directory.
  var folder: String
  /// The name without compression, rotation, date and extension: `postgresql`.
  var stem: String
  /// `log`, `csv` …; empty if there is none.
  var suffix = ""
  var piece = Piece.current

  init(path: String) {
    var parts = path.split(separator: "/").map(String.init)
    stem = parts.popLast() ?? path
    folder = (path.hasPrefix("/") ? "/" : "") + parts.list(separator: "/")
    if let braces = SplitFile.braces(in: stem[...]) {
      let whole = Self.withoutPartWord(Self.withoutSeparators(stem[..<braces.startIndex]))
      stem = String(whole.isEmpty ? "log" : whole) + String(stem[braces.endIndex...])
    }
    _ = cut([".gz", ".zst", ".zstd", ".xz", ".bz2", ".lz4"])
    // `app.log.1` and `app.log-20261123`, but not `app-20261123.log`, whose extension hides the date.
    cutNumber()
    if piece == .current { cutDate() }
    if piece == .current { cutUnixTime() }
    let endings = [".log", ".txt", ".csv", ".json", ".jsonl", ".ndjson", ".out", ".err", ".stdout", ".stderr"]
    suffix = String(cut(endings).dropFirst())
    if piece == .current { cutDate(isAll: true) }
    if piece == .current, cut(["-Mon", "-Tue", "-Wed", "-Thu", "-Fri", "-Sat", "-Sun"]) != "" { piece = .weekday }
    if podAndContainer != nil, let number = Int(stem) { (piece, stem) = (.instance(number), "") }
  }

  /// Pieces of one log have the same key.
  var key: String {
    if case .instance = piece { "\(folder)/\(stem).\(suffix)#" } else { "\(folder)/\(stem).\(suffix)" }
  }

  var folderName: String { folder.split(separator: "/").last.map(String.init) ?? "" }

  /// The kubelet keeps `/var/log/pods/<namespace>_<pod>_<uid>/<container>/<n>.log`.
  var podAndContainer: (pod: String, container: String)? {
    let folders = folder.split(separator: "/").suffix(2)
    let names = folders.first?.split(separator: "_") ?? []
    guard folders.count == 2, names.count == 3, stem.utf8.allSatisfy(\.isDigit) else { return nil }
    return (String(names[1]), folderName)
  }

  /// `pg1.log` for `pg1.log.part`, with which the parts of a split file may begin.
  static func withoutPartWord(_ prefix: Substring) -> Substring {
    let word = prefix.suffix(prefix.reversed().prefix(while: \.isLetter).count)
    let isPartWord = ["part", "chunk", "split", "piece"].contains(word.lowercased())
    return isPartWord ? withoutSeparators(prefix.dropLast(word.count)) : prefix
  }

  static func withoutSeparators(_ prefix: Substring) -> Substring {
    prefix.dropLast(prefix.reversed().prefix { "-_.".contains($0) }.count)
  }

  /// Removes and returns one of the endings; empty if there is none, or nothing before it.
  private mutating func cut(_ endings: [String]) -> String {
    let ending = endings.first { stem.hasSuffix($0) && stem.utf8.count > $0.utf8.count } ?? ""
    stem.removeLast(ending.count)
    return ending
  }

  /// Cuts off `.old`, `.bak` or up to four digits, `.1`.
  private mutating func cutNumber() {
    if cut([".old", ".bak"]) != "" { piece = .rotated(-1) }
    let digits = stem.split(separator: ".").dropFirst().last ?? ""
    guard piece == .current, (1...4).contains(digits.utf8.count), digits.utf8.allSatisfy(\.isDigit) else { return }
    piece = .rotated(-(Int(digits) ?? 0))
    stem.removeLast(digits.count + 1)
  }

  /// Removes a date such as `-2026-11-23_000000` or `.20261123`; with `isAll`, even if it is the whole name.
  private mutating func cutDate(isAll: Bool = false) {
    let bytes = Array(stem.utf8)
    let marks = Array("-_.:T+Z".utf8)
    let tail = (bytes.lastIndex { !$0.isDigit && !marks.contains($0) } ?? -1) + 1
    let start = (tail..<bytes.count).first { place in
      (place == 0 || !bytes[place - 1].isDigit) && Self.beginsWithDate(bytes[place...])
    }
    guard let start else { return }
    let end = (bytes[..<start].lastIndex { !marks.contains($0) } ?? -1) + 1
    guard end > 0 || isAll else { return }
    stem = String(decoding: bytes[..<end], as: UTF8.self)
    piece = .dated(String(decoding: bytes[start...].filter(\.isDigit), as: UTF8.self))
  }

  /// Removes what logrotate's `dateformat -%s` appends to the extension.
  private mutating func cutUnixTime() {
    let (digits, rest) = (stem.suffix(10), Self.withoutSeparators(stem.dropLast(10)))
    guard rest.hasSuffix(".log"), digits.utf8.allSatisfy(\.isDigit) else { return }
    (stem, piece) = (String(rest), .dated(String(digits)))
  }

  /// `YYYYMMDD` or `YYYY-MM-DD`.
  private static func beginsWithDate(_ bytes: ArraySlice<UInt8>) -> Bool {
    let parts = bytes.prefix(10).split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)
    let digits = parts.map(\.count) == [4, 2, 2] ? parts.reduce([], +) : bytes.prefix(8)
    guard digits.count == 8, digits.allSatisfy(\.isDigit) else { return false }
    let number = Int(String(decoding: digits, as: UTF8.self)) ?? 0
    return (1980...2099).contains(number / 10_000) && (1...12).contains(number / 100 % 100)
      && (1...31).contains(number % 100)
  }
}
