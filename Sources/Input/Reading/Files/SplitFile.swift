import Model

/// A file that `split` has cut into parts, which have one path together: `compose.log.{aa..ac}`.
///
/// A part may end within a line, a record or compressed data, so the parts are joined before anything reads them.
struct SplitFile {
  /// The path up to the counter, and the rest.
  let prefix: String
  let suffix: String
  /// In order.
  var counters: [String]

  static let mostParts = 10_000

  var parts: [String] { counters.map(part) }
  var path: String { part("{\(counters[0])..\(counters[counters.count - 1])}") }

  func part(_ counter: String) -> String { prefix + counter + suffix }

  /// The counter after `aa` or `00`; nil after the last one.
  ///
  /// Unless it is given a width, GNU's `split` `widens`: `zaaa` follows `yz`, and `9000` follows `89`.
  static func counter(after counter: String, widens: Bool = false) -> String? {
    var bytes = Array(counter.utf8)
    let (low, high): (UInt8, UInt8) =
      bytes.allSatisfy(\.isDigit) ? (UInt8(ascii: "0"), UInt8(ascii: "9")) : (UInt8(ascii: "a"), UInt8(ascii: "z"))
    guard bytes.allSatisfy({ low...high ~= $0 }), let place = bytes.lastIndex(where: { $0 != high }) else { return nil }
    bytes[place] += 1
    let isFull = widens && bytes[...place].allSatisfy { $0 == high }
    let rest = bytes.count - place - 1 + (isFull ? 2 : 0)
    return String(decoding: Array(bytes[...place]) + [UInt8](repeating: low, count: rest), as: UTF8.self)
  }

  /// The braces with the first and the last counter in a file's name.
  static func braces(in name: Substring) -> Substring? {
    guard let open = name.lastIndex(of: "{"), let close = name[open...].firstIndex(of: "}") else { return nil }
    return name[open...close].split(separator: ".").count == 2 ? name[open...close] : nil
  }
}

extension SplitFile {
  /// Nil unless the path's last name has a range of counters.
  init?(path: String) {
    guard let name = path.split(separator: "/").last, let braces = Self.braces(in: name) else { return nil }
    let ends = braces.dropFirst().dropLast().split(separator: ".").map(String.init)
    guard ends.count == 2 else { return nil }
    var counters = [ends[0]]
    while let latest = counters.last, latest != ends[1] {
      guard counters.count < Self.mostParts,
        let next = Self.counter(after: latest, widens: ends[1].count > ends[0].count)
      else { return nil }
      counters.append(next)
    }
    self.init(prefix: String(path[..<braces.startIndex]), suffix: String(path[braces.endIndex...]), counters: counters)
  }

  /// Nil unless all parts are regular files, or all may be in an archive.
  var status: FileStatus? {
    var whole: FileStatus?
    for part in parts {
      // Whoever checks where `path` leads would not see a link among the parts.
      guard let status = try? FileStatus(part), [.regular, .insideArchive].contains(status.kind),
        !FileStatus.isLink(part)
      else { return nil }
      if whole == nil { whole = status } else { whole?.size += status.size }
    }
    return whole
  }
}

/// The bytes of the parts, one after the other.
final class JoinedParts: ByteSource {
  private let opener = FileOpener()
  private var current: any ByteSource
  private var rest: ArraySlice<String>
  /// That of the first part, and so of the archive that holds the parts.
  let expansion: Expansion

  init(_ file: SplitFile) throws(FileError) {
    let parts = file.parts
    let first = try opener.openWhole(parts[0])
    current = first
    rest = parts.dropFirst()
    expansion = first.expansion
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    while true {
      let count = try current.read(into: buffer)
      if current is OpenFile, current.expansion !== expansion { expansion.read += count }
      guard count == 0, let next = rest.popFirst() else { return count }
      current = try opener.openWhole(next)
    }
  }
}
