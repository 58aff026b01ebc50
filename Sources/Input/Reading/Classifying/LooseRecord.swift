package import Model

/// A known message in a pasted line, behind a prefix that nothing describes, or without its head.
package struct LooseRecord {
  package let offset: Int
  /// The name under which the rest of the line is understood.
  package let program: String?
  package let time: Stamp?

  package var isBare: Bool { program?.hasSuffix(Self.bareMark) ?? false }

  /// Ends the name of a program whose lines have no head; no framing gives a name with a line feed.
  static let bareMark = "\n"
  fileprivate static let reach = 200
  /// A shorter text may be anybody's words.
  fileprivate static let shortest = (prefix: 10, message: 18)
  /// The programs whose messages are unlike those of others.
  fileprivate static let programs = ["patroni", "postgresql", "haproxy", "pgbouncer", "etcd"]
}

extension LineExplainer {
  /// If a head fits the line, only another program's may fit it better.
  package mutating func looseRecord(in line: String, hasHead: Bool) -> LooseRecord? {
    let bytes = Array(line.utf8.prefix(Recognizer.maximumLength))
    var end = bytes.count
    while end > 0, bytes[end - 1].isBlank { end -= 1 }
    guard end > 0, !bytes[0].isBlank, bytes[0] != UInt8(ascii: "{") else { return nil }
    var record: LooseRecord?
    bytes.span.withLine(0, end) { text in
      for offset in hasHead ? [0] : Self.beginnings(in: bytes[..<end]) where record == nil {
        guard let reading = reading(of: text.part(offset..<end), hasPrefix: offset > 0) else { continue }
        var stamps = StampReader()
        let time = reading.hasTime ? nil : LooseTime(in: bytes.span.extracting(first: offset), &stamps)?.stamp
        record = LooseRecord(offset: offset, program: reading.program, time: time)
      }
    }
    return record
  }

  /// Where words begin, up to where the line becomes a sentence or an exception, which only quote a message.
  private static func beginnings(in line: ArraySlice<UInt8>) -> [Int] {
    var (offsets, plainWords) = ([Int](), 0)
    for word in line.prefix(LooseRecord.reach).split(whereSeparator: \.isBlank) {
      if plainWords == 0 || offsets.count > plainWords || word.first?.isDigit == true {
        offsets.append(word.startIndex)
      }
      guard !word.contains(where: { $0.isOne(of: "`'\"") }), !word.suffix(5).elementsEqual("rror:".utf8) else { break }
      offsets += word.indices.dropFirst().filter {
        line[$0 - 1].isOne(of: ":|]>,;") && (line[$0].isLetter || line[$0...].starts(with: "20".utf8))
      }
      let isPlain = word.dropLast().allSatisfy(\.isLetter) && word.contains { $0.isLetter && !$0.isCapital }
      plainWords = isPlain && word.last?.isLetter == true ? plainWords + 1 : 0
      if plainWords > 1 { break }
    }
    return offsets
  }

  private mutating func reading(of text: LineText, hasPrefix: Bool) -> (program: String?, hasTime: Bool)? {
    var source = SourceState()
    if hasPrefix, text.bytes[0].isDigit || text.bytes[0].isOne(of: "[{<"),
      case let found = recognizer.recognize(text, &source, named: -1),
      found.head >= 0, found.level >= 0, recognizer.role(of: found.component).isOfCluster,
      found.isClaimed || found.stamp != nil
    {
      return (nil, found.stamp != nil)
    }
    guard text.bytes[0].isLetter, text.count >= LooseRecord.shortest.message else { return nil }
    for name in LooseRecord.programs {
      guard let component = recognizer.catalogue.components.firstIndex(where: { $0.component.name == name }) else {
        continue
      }
      if text.bytes[1].isCapital, case let found = recognizer.recognize(text, &source, named: component),
        found.component == component, found.level >= 0, isTelling(found, mayBeQuoted: true)
      {
        return (name, false)
      }
      if isTelling(recognizer.bare(text, of: component), mayBeQuoted: hasPrefix) {
        return (name + LooseRecord.bareMark, false)
      }
    }
    return nil
  }

  /// Clients print the errors that a server or a pooler sends them.
  private func isTelling(_ found: Recognition, mayBeQuoted: Bool) -> Bool {
    guard found.isClaimed, case let rule = recognizer.dispatcher.rule(of: found.slot), rule.message.pattern != nil
    else { return false }
    let prefix = rule.message.literals.prefixes.filter(found.text.bytes.starts).map(\.count).max() ?? 0
    let isFixed = prefix >= LooseRecord.shortest.prefix || prefix > 0 && rule.message.event != nil
    guard [.server, .pooler].contains(rule.component.role) else {
      return isFixed || found.level >= 0 && rule.message.event != nil
    }
    let sent: [EventKind] = [
      .serverRefusedSession, .serverEndedSession, .serverRefusedWrite, .replicationConflict, .poolerClientFailed,
    ]
    guard let kind = rule.message.event else { return false }
    return isFixed && !(mayBeQuoted && (sent.contains(kind) || kind.rawValue.hasPrefix("fault.")))
  }
}
