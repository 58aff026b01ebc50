import Model

/// What holds for all lines of a shape in the log of a service without a parser.
struct ClientShape {
  private(set) var traits = ShapeTraits()
  private(set) var time = PlacedTime()
  private(set) var template = LineTemplate()
  /// False if the time and the template must be read in each line.
  private(set) var hasWords: Bool = false
  /// Nil if a hole may complete a literal that decides it.
  var need: LineNeed?
  /// False if no line has a driver's error or psql's answer.
  var mayHaveMessage: Bool = true

  /// So many digits may be a time in seconds since 1970.
  private static let shortestEpoch: Int = 10

  init() {}

  init(_ shape: inout Shape, among groups: LiteralSearch.Groups, _ finder: inout TraitFinder) {
    traits = finder.traits(of: shape, among: groups)
    var stamps = StampReader()
    let own = ClientLine.words(in: shape.line.span, seeksTime: true, &stamps)
    let isAlike: Bool = shape.specimens.allSatisfy { specimen in
      let other = ClientLine.words(in: specimen.span, seeksTime: true, &stamps)
      return other.time?.range == own.time?.range && other.template.isAlike(own.template)
    }
    guard isAlike, own.time != nil || shape.longestNumber < Self.shortestEpoch,
      let time = PlacedTime(LineTime(own.time?.stamp), at: own.time?.range ?? 0..<0, pinning: &shape)
    else { return }
    (self.time, template, hasWords) = (time, own.template, true)
  }
}
