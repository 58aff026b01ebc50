/// One alternative of a sign, a text by which a rule knows a trouble.
public struct TableSign: BitwiseCopyable, Sendable {
  public var scope: UInt64 = 0
  /// A line must have them in this order.
  public var fragments = TableList<TableList<UInt8>>()
  public var longest = TableList<UInt8>()
  public var rule: Int32 = 0
  /// Among the rule's signs; its `until` comes after them.
  public var position: Int16 = 0
  public var isAnchored: Bool = false

  /// Errors name their reason early, and a hostile line must not cost more than so many bytes.
  public static var reach: Int { 1024 }
  /// No more are found in one line.
  public static var most: Int { 32 }

  public init() {}
}

/// Some bytes of a sign's longest fragment; it has `step` keys in a row, so that a search can advance by so many bytes.
public struct SignKey: BitwiseCopyable, Sendable {
  /// The fragment's first bytes, which rule out most lines without a look at the sign.
  let beginning: UInt32
  let sign: UInt16
  let shift: UInt16

  public static var length: Int { 4 }
  public static var step: Int { 4 }
  public static var buckets: Int { 1 << 14 }

  public init(sign: UInt16, shift: UInt16, beginning: UInt32) {
    (self.sign, self.shift, self.beginning) = (sign, shift, beginning)
  }
}

/// Says which signs are sought: a bit for each program, and three more.
public enum SignScope {
  @inlinable public static var programs: UInt64 { (1 << 61) - 1 }
  @inlinable public static var users: UInt64 { 1 << 61 }
  @inlinable public static var reasons: UInt64 { 1 << 62 }
  @inlinable public static var graveReasons: UInt64 { 1 << 63 }

  @inlinable public static func program(_ component: Int32) -> UInt64 {
    1 &<< UInt64(truncatingIfNeeded: min(component, 60))
  }
}

/// Finds the signs of all rules in one pass over a line.
///
/// `message` is the position of the line's message, or nil if that is not known yet.
extension ParserTables {
  /// Their positions in `lists.signs`.
  public func signs(in line: Span<UInt8>, message: Int?, scope: UInt64) -> [Int32] {
    var found: [Int32] = []
    visitSigns(in: line.extracting(first: TableSign.reach), message: message, scope: scope) { sign in
      found.append(sign)
      return found.count < TableSign.most
    }
    return found
  }

  public func hasSign(in line: Span<UInt8>, message: Int?, scope: UInt64) -> Bool {
    var isFound: Bool = false
    visitSigns(in: line.extracting(first: TableSign.reach), message: message, scope: scope) { _ in
      isFound = true
      return false
    }
    return isFound
  }

  /// Searches the message with the end of its head, as a sign may begin with the level.
  public func hasSign(inMessageAt message: Int, of line: Span<UInt8>, scope: UInt64) -> Bool {
    let start: Int = max(0, message - "WARNING:  ".utf8.count)
    return scope != 0 && hasSign(in: line.extracting(droppingFirst: start), message: message - start, scope: scope)
  }

  /// Whether a message without an event is looked at in any case, and which signs make it worth a look otherwise.
  @inline(__always)
  public func attention(to slot: Int32, of component: Int32, level: Int32) -> (isNoticed: Bool, scope: UInt64) {
    let (bit, scope) = (
      UInt64(1) &<< UInt64(truncatingIfNeeded: level), SignScope.program(component) | SignScope.graveReasons
    )
    guard slot != TableMessage.noSlot else {
      return (group(Int(component)).noticedLevels & bit != 0, scope | SignScope.reasons)
    }
    let message: TableMessage = message(slot)
    return (message.noticedLevels & bit != 0, message.searchedLevels & bit == 0 ? 0 : scope)
  }

  /// It stops once `visit` returns false.
  @inline(__always)
  private func visitSigns(in line: Span<UInt8>, message: Int?, scope: UInt64, _ visit: (Int32) -> Bool) {
    for index in 0..<lists.unindexedSigns.count {
      let number: Int32 = self[lists.unindexedSigns, index]
      let sign: TableSign = self[lists.signs, Int(number)]
      if sign.scope & scope != 0, fits(sign, line, message: message), !visit(number) { return }
    }
    guard !lists.signKeys.isEmpty else { return }
    // A line that repeats a fragment must not have its sign tried again and again.
    var (tried, tries) = (InlineArray<128, UInt16>(repeating: 0), 0)
    forEachCandidate(in: line, from: 0, step: SignKey.step, starts: lists.signStarts) { position, place in
      let key: SignKey = self[lists.signKeys, place]
      let start: Int = position &- Int(key.shift)
      guard start >= 0, line.halfWord(at: start) == key.beginning else { return true }
      let sign: TableSign = self[lists.signs, Int(key.sign)]
      guard sign.scope & scope != 0, withItems(sign.longest, { line.has($0, at: start) }) else { return true }
      guard tries < tried.count else { return false }
      if (0..<tries).contains(where: { tried[$0] == key.sign }) { return true }
      tried[tries] = key.sign
      tries += 1
      return !fits(sign, line, message: message) || visit(Int32(key.sign))
    }
  }

  private func fits(_ sign: TableSign, _ line: Span<UInt8>, message: Int?) -> Bool {
    var (index, position) = (0, 0)
    while index < sign.fragments.count {
      let fragment: TableList<UInt8> = self[sign.fragments, index]
      guard let found = withItems(fragment, { line.firstIndex(of: $0, from: position) }) else { return false }
      let isMisplaced: Bool = index == 0 && sign.isAnchored && !Self.isBeginning(found, of: line, message: message)
      (index, position) = isMisplaced ? (index, found + 1) : (index + 1, found + fragment.count)
    }
    return true
  }

  /// Whether a message may begin here, or an error that it passes on.
  private static func isBeginning(_ position: Int, of line: Span<UInt8>, message: Int?) -> Bool {
    if message == nil || position == message || position == 0 { return true }
    guard position >= 3 else { return false }
    let hasLabel: Bool = line.has(": ", at: position - 2) || line.has("] ", at: position - 2)
    return hasLabel || line.has(":  ", at: position - 3) || line.has("\":\"", at: position - 3)
  }
}

extension Span<UInt8> {
  private static let errorLabels: [StaticString] = [
    "FATAL: ", "PANIC: ", "ERROR:  ", "pg_rewind: ", "pg_basebackup: ", "pg_ctl: ", "initdb: ",
  ]

  /// Where the text quotes an error of PostgreSQL or of its tools.
  ///
  /// Any program says `ERROR`, but only PostgreSQL with two blanks.
  public var quotedError: Int? {
    let text: Span<UInt8> = extracting(first: TableSign.reach)
    var colon: Int = -1
    while true {
      colon = text.firstIndex(of: .colon, from: colon + 1, to: text.count)
      guard colon + 3 <= text.count else { return nil }
      guard text[colon + 1] == .blank else { continue }
      for label in Self.errorLabels {
        let start: Int = colon - label.withUTF8Buffer { $0.firstIndex(of: .colon) ?? 0 }
        if text.has(label, at: start) { return start }
      }
    }
  }
}
