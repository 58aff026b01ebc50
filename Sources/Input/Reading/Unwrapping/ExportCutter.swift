/// Cuts an export between its rows into parts that can each be read alone.
struct ExportCutter {
  struct Part {
    var text: [UInt8]
    /// The line feeds in the parts before it.
    let linesBefore: Int
  }

  let form: Wrapping.Form
  var pending: [UInt8]
  private(set) var lines = 0

  /// Longer values before a list are no labels of its rows.
  private static let longestLabels = 16 << 10

  /// The whole rows of `pending`; nil if there is no place to cut.
  mutating func take() -> Part? {
    guard let (end, opening) = cut(), end > opening.count else { return nil }
    let part = Part(text: Array(pending[..<end]), linesBefore: lines)
    part.text.span.forEach(of: 0x0A, in: 0..<end) { _ in lines += 1 }
    pending.replaceSubrange(..<end, with: opening)
    return part
  }

  /// `opening` repeats what stands around the next row.
  private func cut() -> (end: Int, opening: [UInt8])? {
    switch form {
    case .encoded: return nil
    case .json: return cutJSON()
    case .table(let separator, _):
      var (end, next) = (0, 0)
      while next < pending.count {
        end = next
        Cell.row(of: pending.span, &next, separator: separator) { _ in }
      }
      return (end, [])
    case .lines(let patterns):
      var stamps = StampReader()
      return pending.lines.dropLast().last { line in
        patterns.contains { $0.match(pending.span, LineCursor(line), &stamps) != nil }
      }.map { ($0.lowerBound, []) }
    case .fields: return pending.lines.last { pending[$0].starts(with: pending.prefix(4)) }.map { ($0.lowerBound, []) }
    }
  }

  /// After the outermost object or list that ends in the second half and is an element of a list.
  private func cutJSON() -> (end: Int, opening: [UInt8])? {
    let bytes = pending.span
    var (open, around, end, place) = ([Int](), [Int](), 0, 0)
    while place < bytes.count, open.count < 64 {
      switch bytes[place] {
      case .quote:
        repeat {
          place = bytes.firstIndex(
            of: .quote,
            or: .backslash,
            from: min(bytes.count, place + (bytes[place] == .backslash ? 2 : 1)),
            to: bytes.count
          )
        } while place < bytes.count && bytes[place] == .backslash
      case UInt8(ascii: "{"), UInt8(ascii: "["): open.append(place)
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        _ = open.popLast()
        guard place > bytes.count / 2, place < bytes.count - 64,
          open.last.map({ bytes[$0] == UInt8(ascii: "[") }) ?? true,
          end == 0 || open.count <= around.count
        else { break }
        end = place + 1
        if around != open { around = open }
      default: break
      }
      place += 1
    }
    // The next part must not begin its list with a comma.
    if end > 0, let next = (end..<bytes.count).first(where: { bytes[$0] > .blank }), bytes[next] == UInt8(ascii: ",") {
      end = next + 1
    }
    let opening = zip(around, around.dropFirst() + [end]).flatMap { start, inner in
      pending[start..<(pending[start] == UInt8(ascii: "[") ? start + 1 : inner)]
    }
    return opening.count > Self.longestLabels ? nil : (end, opening.map { $0 == 0x0A ? .blank : $0 })
  }
}
