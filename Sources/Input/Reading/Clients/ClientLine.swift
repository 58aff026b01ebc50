import Model

/// A line that `OutsideLog` reads.
struct ClientLine {
  let text: LineText
  /// Its own time is that of its head, until the log has looked for another.
  var reading: LineReading
  /// The role of the program whose head it has.
  let role: ComponentRole?
  private var traits: LineTraits
  private(set) var template = LineTemplate()
  private var time = LineTime()
  /// Whether `time` and `template` are known from its shape.
  private var hasWords: Bool = false

  @inline(__always)
  init(_ text: LineText, _ reading: LineReading, role: ComponentRole?, _ traits: LineTraits) {
    (self.text, self.reading, self.role, self.traits) = (text, reading, role, traits)
  }

  @inline(__always)
  init(_ text: LineText, _ reading: LineReading, role: ComponentRole?, of shape: borrowing ClientShape) {
    (self.text, self.reading, self.role, traits) = (text, reading, role, shape.traits.traits(of: text.bytes.span))
    guard shape.hasWords, let known = shape.time.time(in: text.bytes.span) else { return }
    (time, template, hasWords) = (known, shape.template, true)
  }

  /// Finds its template, and its time unless its head has given one.
  @inline(__always)
  mutating func findWords(seeksTime: Bool, _ stamps: inout StampReader) {
    if !hasWords || !seeksTime && time.kind != .none { readWords(seeksTime: seeksTime, &stamps) }
    if reading.own.kind == .none { reading.own = time }
  }

  @inline(never)
  private mutating func readWords(seeksTime: Bool, _ stamps: inout StampReader) {
    let found = Self.words(in: text.bytes.span, seeksTime: seeksTime, &stamps)
    (time, template, hasWords) = (LineTime(found.time?.stamp), found.template, false)
  }

  /// The template with the line's own first number, which few lines need.
  var countedTemplate: LineTemplate {
    var counted: LineTemplate = template
    if hasWords { counted.takeCounter(of: text.bytes.span) }
    return counted
  }

  var isIndented: Bool { text.bytes[0].isBlank }

  @inline(__always)
  mutating func has(_ trait: Trait, _ finder: inout TraitFinder) -> Bool { traits.has(trait, in: text, &finder) }

  @inline(__always)
  func mayHave(_ trait: Trait) -> Bool { traits.mayHave(trait) }

  @inline(__always)
  func value(of trait: Trait, _ finder: inout TraitFinder) -> String? { traits.value(of: trait, in: text, &finder) }

  /// Its time, and its template without that time.
  static func words(in line: Span<UInt8>, seeksTime: Bool, _ stamps: inout StampReader) -> (
    time: LooseTime?, template: LineTemplate
  ) {
    let time: LooseTime? = seeksTime ? LooseTime(in: line, &stamps) : nil
    return (time, LineTemplate(line, without: time?.range))
  }
}
