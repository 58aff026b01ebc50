import Reporting

/// A line of the screen, which escapes its text and is never wider than the screen.
public struct ScreenLine: Hashable, Sendable {
  /// The line without styles.
  public private(set) var text = ""
  /// The line with escape sequences for its styles.
  public private(set) var painted = ""
  /// The columns that are left.
  private(set) var room: Int
  var isASCII: Bool

  /// An empty line of at most `width` columns.
  init(width: Int, isASCII: Bool) {
    room = max(0, width)
    self.isASCII = isASCII
  }

  func escaped(_ raw: String) -> String { visible(raw, ascii: isASCII) }

  /// Adds text, escaped and cut to the room that is left.
  mutating func add(_ raw: String, _ style: Style = .plain) {
    let piece = escaped(raw).cut(to: room, ellipsis: escaped("…"))
    room -= DisplayWidth.of(piece)
    text += piece
    painted += style.paint(piece)
  }

  /// Adds text, cut or padded to `width` columns, and a blank.
  mutating func add(_ raw: String, column width: Int, _ style: Style = .plain) {
    add(escaped(raw).cut(to: min(width, room), ellipsis: escaped("…")).padded(to: min(width + 1, room)), style)
  }

  /// Adds text at the right edge, if it fits.
  mutating func add(right raw: String, _ style: Style = .plain) {
    let gap = room - DisplayWidth.of(escaped(raw))
    guard gap >= 1 else { return }
    add(String(repeating: " ", count: gap))
    add(raw, style)
  }
}
