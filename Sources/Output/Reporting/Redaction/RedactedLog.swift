/// Redacts the lines of one log in their order, since a statement may have several.
public struct LogRedactor: Sendable {
  private let redactor: Redactor
  /// By the service of Docker Compose, whose lines are mixed with those of the others.
  private var statements: [ArraySlice<UInt8>: StatementMask.Open] = [:]
  private var openColumn: Int?
  private var settings = PastedSettings()

  public init(_ redactor: Redactor = Redactor(plan: RedactionPlan())) { self.redactor = redactor }

  public mutating func redacted(_ line: String) -> String {
    let masked = masked(ByteText(line)) ?? line
    return redactor.unknownWords?.hidden(in: masked, isLog: true) ?? masked
  }

  /// Nil if the line has nothing to hide.
  public mutating func changed(_ line: ArraySlice<UInt8>) -> [UInt8]? {
    masked(ByteText(line)).flatMap { $0 == String(decoding: line, as: UTF8.self) ? nil : Array($0.utf8) }
  }

  private mutating func masked(_ line: ByteText) -> String? {
    let wasInColumn = openColumn != nil
    let masked = maskedMessage(line)
    // The lines of a statement or of a column only look like settings.
    guard redactor.hidesSecrets, openColumn == nil, statements.isEmpty || statements[Self.service(of: line)] == nil
    else {
      return masked
    }
    var text = line
    let found = settings.replacements(in: text)
    text.replace(found)
    return found.isEmpty || wasInColumn ? masked : redactor.redacted(text.text)
  }

  private mutating func maskedMessage(_ text: ByteText) -> String? {
    // A record that was cut off must not take the lines of other programs for its column.
    if openColumn != nil, text.at(4) == .hyphen, (statements[[]] ?? .init()).isEnded(by: text, from: 0) {
      (openColumn, statements[[]]) = (nil, nil)
    }
    let isCSV = openColumn != nil || QuotedField.isCSVLog(text)
    guard isCSV || !statements.isEmpty || redactor.hidesNames || KeywordFinder.all.firstIndex(in: text, from: 0) != nil
    else { return nil }
    let service = isCSV ? [] : Self.service(of: text)
    let redacted = redactor.redacted(text, statement: &statements[service], openColumn: openColumn)
    // Behind a collector's prefix, the next line would not begin within the column.
    guard openColumn != nil || isCSV && text.at(23) == .blank && text.at(19) == .dot else { return redacted }
    let last = QuotedField.all(in: text, openColumn: openColumn).last
    openColumn = last?.range.upperBound == text.count ? last?.column : nil
    if openColumn == nil { statements[service] = nil }
    return redacted
  }

  private static func service(of line: ByteText) -> ArraySlice<UInt8> {
    let end = line.upTo([.blank, .tab, .quote], from: 0, within: 128)
    return line.at(line.skipping([.blank], from: end)) == UInt8(ascii: "|") ? line.bytes[..<end] : []
  }
}

extension Redactor {
  /// The line with its service name of Docker Compose in a column of this width.
  public static func aligned(_ line: String, width: Int) -> String {
    guard let name = composeName(line), let bar = line.firstIndex(of: "|") else { return line }
    return name + String(repeating: " ", count: max(0, width - name.count)) + " " + line[bar...]
  }

  /// The service name in front of a line of `docker compose logs`.
  public static func composeName(_ line: String) -> String? {
    guard let bar = line.firstIndex(of: "|") else { return nil }
    let column = line[..<bar]
    let name = column.prefix { $0 != " " }
    let isName = !name.isEmpty && name.allSatisfy { $0.isLetter || $0.isNumber || "-_.".contains($0) }
    return isName && column.dropFirst(name.count).allSatisfy { $0 == " " } ? String(name) : nil
  }
}
