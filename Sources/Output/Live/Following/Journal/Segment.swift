import Model
import Reading

/// A record in a segment: a line of text with the number of its input, followed by its bytes, if it has any.
enum JournalRecord {
  /// The input that has this number in the file.
  case input(InputIdentity)
  /// The file from which the input's next bytes are.
  case file(String)
  /// `offset` is the position after the bytes in their file.
  case bytes(offset: Int?, [UInt8])
  /// Bytes that differ from those in the file, whose last ones are `tail`.
  case masked(offset: Int?, [UInt8], tail: [UInt8])
  /// A position from an earlier segment, and the last bytes before it.
  case place(offset: Int?, [UInt8])
  /// The input's file has ended, and another one follows.
  case end

  func encoded(number: Int) -> [UInt8] {
    switch self {
    case .input(let identity):
      let program = identity.program.map { "\t" + Self.escaped($0) } ?? ""
      return Array("input\t\(number)\t\(Self.escaped(identity.path))\t\(Self.escaped(identity.name))\(program)\n".utf8)
    case .file(let path): return Array("file\t\(number)\t\(Self.escaped(path))\n".utf8)
    case .bytes(let offset, let bytes): return Self.encoded("bytes", number, offset, bytes)
    case .masked(let offset, let bytes, let tail):
      return Self.encoded("masked", number, offset, bytes + tail, more: "\t\(tail.count)")
    case .place(let offset, let bytes): return Self.encoded("place", number, offset, bytes)
    case .end: return Array("end\t\(number)\n".utf8)
    }
  }

  private static func encoded(_ word: String, _ number: Int, _ offset: Int?, _ bytes: [UInt8], more: String = "")
    -> [UInt8]
  {
    let head =
      "\(word)\t\(number)\t\(offset.map(String.init) ?? "-")\t\(bytes.count)\t\(checksum(of: bytes[...]))\(more)\n"
    return Array(head.utf8) + bytes + [0x0A]
  }

  /// FNV-1a, to detect records damaged by a power cut.
  static func checksum(of bytes: ArraySlice<UInt8>) -> String {
    let checksum = bytes.withUnsafeBytes {
      $0.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
    }
    return String(checksum, radix: 16)
  }

  private static func escaped(_ text: String) -> String {
    text.replacing("%", with: "%25").replacing("\t", with: "%09").replacing("\n", with: "%0A")
  }

  private static func unescaped(_ text: String) -> String {
    text.replacing("%0A", with: "\n").replacing("%09", with: "\t").replacing("%25", with: "%")
  }

  /// Parses the record at `position` and advances past it; nil if it is incomplete or damaged.
  static func parse(_ all: [UInt8], at position: inout Int) -> (number: Int, record: JournalRecord)? {
    guard let feed = all[position...].firstIndex(of: 0x0A) else { return nil }
    let line = String(decoding: all[position..<feed], as: UTF8.self)
    let words = line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
    guard words.count >= 2, let number = Int(words[1]) else { return nil }
    position = feed + 1
    switch (words[0], words.count) {
    case ("input", 4...5):
      let texts = words.map(unescaped)
      let program = texts.count == 5 ? texts[4] : nil
      return (number, .input(InputIdentity(path: texts[2], index: 0, name: texts[3], program: program)))
    case ("file", 3): return (number, .file(unescaped(words[2])))
    case ("bytes", 5), ("place", 5), ("masked", 6):
      guard let count = Int(words[3]), (0..<all.count - position).contains(count), all[position + count] == 0x0A,
        checksum(of: all[position..<position + count]) == words[4]
      else { return nil }
      let bytes = Array(all[position..<position + count])
      let offset = Int(words[2])
      position += count + 1
      if words[0] == "masked" {
        return UInt16(words[5]).map {
          (number, .masked(offset: offset, bytes.dropLast(Int($0)), tail: bytes.suffix(Int($0))))
        }
      }
      return (number, words[0] == "bytes" ? .bytes(offset: offset, bytes) : .place(offset: offset, bytes))
    case ("end", 2): return (number, .end)
    default: return nil
    }
  }
}

/// A file of the journal.
enum Segment {
  /// The first line of each file: the format and its version.
  static let head = Array("failscope.lines/1\n".utf8)

  static func name(_ number: Int) -> String { number.digits(10) + ".lines" }

  static func number(of name: String) -> Int? {
    name.hasSuffix(".lines") ? Int(name.dropLast(6)) : nil
  }

  /// The files in a folder, the oldest first.
  static func names(in folder: String) -> [String] {
    ((try? FileContents.names(inFolder: folder)) ?? []).filter { number(of: $0) != nil }
  }
}
