import Model

/// Detects the framing of each line: the prefix or JSON object that a collector has added.
///
/// In ambiguous cases, the framing of earlier lines decides.
struct Framer: Sendable {
  /// The framing of the last framed line.
  var current = Framing.plain
  /// Its index in `LinePattern.known`.
  private var latest = 0
  /// The last width of Compose's prefix; it changes when a longer name appears.
  private var width = 0
  /// Hosts and pods whose prefix is proven (2) or possible (1).
  private var names: [UInt64: Int] = [:]
  /// Some collectors strip line feeds, so a missing one marks a split record only if others have one.
  private(set) var hasLineFeeds = false
  private var stamps = StampReader()

  private static let mostEqualRows = 12

  /// Whether it would read a line as a new framer does.
  var isBlank: Bool { current == .plain && width == 0 && names.isEmpty && !hasLineFeeds }

  mutating func dropUnprovenNames() { names = names.filter { $0.value > 1 } }

  /// Limited, so that hostile input cannot fill the memory.
  private mutating func note(_ name: UInt64, as certainty: Int) {
    if names.count < 1024 || names[name] != nil { names[name] = certainty }
  }

  mutating func recognise(_ bytes: Span<UInt8>, _ range: Range<Int>) -> FramedLine? {
    var line = LineCursor(range)
    guard line.skipBlanks(bytes) <= LineShape.deepestIndent, !isComponentTime(bytes, line) else { return nil }
    let found =
      line.peek(bytes) == UInt8(ascii: "{") ? object(bytes, line) : fetched(bytes, line) ?? prefix(bytes, line, range)
    if let found { current = found.framing }
    return found
  }

  /// Components print a fraction or a zone after `YYYY-MM-DD hh:mm:ss`; Docker Desktop's prefix has a second date.
  private func isComponentTime(_ bytes: Span<UInt8>, _ line: LineCursor) -> Bool {
    guard bytes.looksLike("0000-00-00 ", at: line.at, end: line.end) else { return false }
    guard line.peek(bytes, 19) == .blank else { return true }
    return !bytes.looksLike("0000-00-00", at: line.at + 20, end: line.end)
      && (current != .dockerTimestamps || LineShape.isRecord(bytes, line.at..<line.end))
  }

  /// An `Origin` and a time.
  private mutating func fetched(_ bytes: Span<UInt8>, _ line: LineCursor) -> FramedLine? {
    guard bytes.has("[from name=", at: line.at, end: line.end) else { return nil }
    let close = bytes.firstIndex(of: UInt8(ascii: "]"), from: line.at, to: min(line.end, line.at + 2500))
    guard bytes.has("] ", at: close, end: line.end),
      var found = LinePattern.arrival.match(bytes, LineCursor(close + 2..<line.end), &stamps)
    else { return nil }
    let unit = (line.at + 6..<close).last { bytes.has(" unit=", at: $0, end: close) }
    (found.framing, found.nameKind, found.name) = (.kubectl, .origin, line.at + 6..<(unit ?? close))
    if let unit { found.identifier = unit + 6..<close }
    return found
  }

  private mutating func object(_ bytes: Span<UInt8>, _ line: LineCursor) -> FramedLine? {
    guard var found = ObjectPattern.match(bytes, line.at..<line.end, &stamps) else { return nil }
    let end = found.payload.upperBound
    hasLineFeeds = hasLineFeeds || bytes.has("\\n", at: end - 2, end: end) && bytes[end - 3] != .backslash
    if !hasLineFeeds { (found.stream, found.goesOn) = (0, false) }
    return found
  }

  private mutating func prefix(_ bytes: Span<UInt8>, _ line: LineCursor, _ range: Range<Int>) -> FramedLine? {
    let first = line.peek(bytes)
    for turn in -1..<LinePattern.known.count {
      // The last pattern is tried first, unless it is only a time, with which longer patterns begin.
      let index = turn < 0 ? latest : turn
      let pattern = LinePattern.known[index]
      guard pattern.mayBegin(with: first), turn >= 0 || pattern.text.count > 3 else { continue }
      guard var found = pattern.match(bytes, line, &stamps) else { continue }
      if found.isAnnouncement, found.framing == .stern {
        // stern says which pods it follows before it prints their lines.
        note(bytes.key(found.name.prefix { bytes[$0] != .blank }), as: 2)
        return nil
      }
      guard isPlausible(found, bytes, range) else { continue }
      // `--timestamps` puts a time between the name and the line.
      if found.outer == nil,
        bytes.looksLike("0000-00-00T", at: found.payload.lowerBound, end: found.payload.upperBound),
        let time = LinePattern.arrival.match(bytes, LineCursor(found.payload), &stamps),
        isPlausible(time, bytes, found.payload)
      {
        (found.outer, found.time, found.payload) = (time.outer, time.time, time.payload)
        found.fractionDigits = time.fractionDigits
        if found.framing == .compose { found.framing = .composeTimestamps }
      }
      latest = index
      return found
    }
    return nil
  }

  /// Sentences, tables and components' own lines can look like a prefix.
  private mutating func isPlausible(_ found: FramedLine, _ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    let payload = LineCursor(found.payload)
    let isRecord = LineShape.looksLikeRecord(bytes, found.payload)
    switch found.framing {
    case .compose:
      // A row of a table begins with a name and a bar, too.
      let width = payload.at - line.lowerBound
      let isAlike = width == self.width || bytes[line.lowerBound] != .blank && !hasBar(bytes, found.payload)
      let hasLevel = (["INFO: ", "WARNING: ", "ERROR: ", "LOG: ", "FATAL: "] as [StaticString]).contains {
        bytes.has($0, at: payload.at, end: payload.end)
      }
      // A client's lines may look like nothing, and come first.
      let name = bytes.key(found.name, kind: 2)
      let seen =
        current == .plain && isAlike && found.name.contains { bytes[$0].isLetter } ? names[name, default: 0] + 1 : 0
      if seen > 0 { note(name, as: seen) }
      guard
        isRecord || (hasLevel || seen > Self.mostEqualRows) && isAlike
          || isAlike && (current == .compose || current == .composeTimestamps)
      else {
        return false
      }
      self.width = width
    case .dockerTimestamps where found.fractionDigits < 7:
      return LineShape.beginsWithDate(bytes, found.payload) || LineShape.isRecord(bytes, found.payload)
        || bytes.has("{\"", at: payload.at, end: payload.end)
        || current == .dockerTimestamps && found.outer?.zoneOffset == nil
    case .dockerTimestamps:
      // `docker events` prints nine digits, too, but is no collector.
      return !bytes.range(found.payload, beginsWith: "container ", "network ", "volume ", "image ")
    case .journaldISO where found.fractionDigits > 6: return false
    case .journaldShort: return found.outer != nil || found.hasProcessID
    case .journaldISO, .svlogd:
      // `Lock owner: pg2` has the shape of a host and a program.
      guard found.nameKind == .host else { return true }
      let host = bytes.key(found.name, kind: 1)
      guard isRecord || found.hasProcessID else { return names[host] != nil }
      note(host, as: 2)
    case .stern: return isPod(found, bytes, isRecord: isRecord)
    default: break
    }
    return true
  }

  private func hasBar(_ bytes: Span<UInt8>, _ text: Range<Int>) -> Bool {
    text.prefix(256).contains { bytes.has(" | ", at: $0, end: text.upperBound) }
  }

  /// Two words are a pod and its container after an announcement, with a controller's suffix, or if they repeat.
  private mutating func isPod(_ found: FramedLine, _ bytes: Span<UInt8>, isRecord: Bool) -> Bool {
    let pod = found.name.prefix { bytes[$0] != .blank }
    let seen = names[bytes.key(pod)] ?? 0
    if seen > 1 { return true }
    let isComposite = pod.contains { !bytes[$0].isLetter && bytes[$0] != UInt8(ascii: ".") }
    // Digits alone are a collector's time or a line's number.
    guard isRecord, isComposite, pod.contains(where: { bytes[$0].isLetter }) else { return false }
    let dash = pod.last { bytes[$0] == UInt8(ascii: "-") }
    let isNumbered = dash.map { (($0 + 1)..<pod.upperBound).contains { bytes[$0].isDigit } } ?? false
    note(bytes.key(pod), as: isNumbered || current == .stern ? 2 : seen + 1)
    return isNumbered || current == .stern || seen > 0
  }
}
