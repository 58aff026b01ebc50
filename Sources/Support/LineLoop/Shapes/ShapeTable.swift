/// Numbers the shapes that a log repeats, so that what is proven for a shape need not be found again for each line.
///
/// A proof costs as much as some dozen lines, so a shape gets one only after it has been seen that often. The table
/// therefore changes costs, and never results.
public struct ShapeTable: Sendable {
  public struct Limits: Hashable, Sendable {
    /// The lines that pass before the table is made, as small inputs would not pay for it.
    var firstLines: Int
    var sightings: UInt8
    /// A power of two; a full table is emptied.
    var shapes: Int

    public static let usual = Limits(firstLines: 2000, sightings: 32, shapes: 4096)
    /// For tests: the first proves every shape at once, and the second also forgets it soon.
    public static let eager = Limits(firstLines: 0, sightings: 1, shapes: 4096)
    public static let tiny = Limits(firstLines: 0, sightings: 1, shapes: 4)
    public static let off = Limits(firstLines: .max, sightings: 1, shapes: 4)

    /// For a stage whose proof costs only as much as a few lines.
    public var forCheapProofs: Limits {
      Limits(firstLines: firstLines / 8, sightings: min(sightings, 4), shapes: shapes)
    }
  }

  /// What an answer depends on besides the line.
  public struct Context: Equatable, Sendable {
    /// The stages have different answers.
    public enum Stage: UInt64, Sendable { case framing, sifter, parser, client }

    fileprivate let words: (UInt64, UInt64)

    /// `named` is the component that the framing names, or -1.
    @inline(__always)
    public init(_ stage: Stage, _ memory: HeadMemory, named: Int32) {
      let name: UInt64 = UInt64(truncatingIfNeeded: named &+ 1) &<< 2 | stage.rawValue
      words = (memory.recent, memory.others | name &<< 48)
    }

    @inline(__always)
    public static func == (left: Self, right: Self) -> Bool { left.words == right.words }
  }

  public enum Lookup: Sendable {
    case known(Int)
    case unknown
    /// The caller should prove the line's `shape`, and `add` it.
    case due
  }

  private struct Entry: Sendable {
    let hash: UInt64
    let context: Context
    let length: Int32
    let firstRow: Int32
    let identifiers: Range<Int32>
    /// The lines with its hash that may still fail to fit, as on another day, before it is proven anew.
    var patience: Int32
    /// How often it has been; its patience grows with that, since two shapes may share a hash for good.
    let renewals: Int32
  }

  /// A shape without an entry; one that is seen more often displaces it.
  private struct Candidate: Sendable {
    var tag: UInt16 = 0
    var sightings: UInt8 = 0
  }

  private let limits: Limits
  private var lines: Int = 0
  /// An open hash table with the numbers of the entries, counted from 1.
  private var places: [UInt16] = []
  private var candidates: [Candidate] = []
  private var entries: [Entry] = []
  private var rows: [ShapeRow] = []
  private var identifiers: [Range<Int32>] = []

  /// It is below the reach of signs and traits, so that they see all of a shape.
  public static var longestLine: Int { 1000 }
  private static var mostRenewals: Int32 { 8 }
  /// Rows of sixteen bytes, on average.
  private static var rowsOfShape: Int { 16 }

  public init(_ limits: Limits) { self.limits = limits }

  /// The line must not be empty.
  public mutating func find(_ line: Span<UInt8>, _ context: Context) -> Lookup {
    guard line.count <= Self.longestLine, !places.isEmpty || begin() else { return .unknown }
    let hash: UInt64 = Self.hash(of: line, context)
    guard let number = number(of: hash) else { return sight(hash) }
    let entry: Entry = entries[number]
    guard Int(entry.length) == line.count, entry.context == context, line.fits(rows.span, from: Int(entry.firstRow))
    else {
      return miss(number)
    }
    guard !entry.identifiers.isEmpty else { return .known(number) }
    let own: Range<Int> = Int(entry.identifiers.lowerBound)..<Int(entry.identifiers.upperBound)
    return Self.hasIdentifiers(line, at: identifiers.span.extracting(own)) ? .known(number) : miss(number)
  }

  /// The shape to prove for a line that is `due`; it has an identifier where the line differs from an earlier shape.
  public func shape(of line: Span<UInt8>, _ context: Context) -> Shape {
    var shape = Shape(line)
    guard let number = number(of: Self.hash(of: line, context)), case let entry = entries[number],
      Int(entry.length) == line.count
    else { return shape }
    for index in entry.identifiers { shape.widen(at: Int(identifiers[Int(index)].lowerBound)) }
    for position in line.indices {
      let start: Int = Self.start(ofRow: position / 16, length: line.count)
      let earlier: UInt8 = rows[Int(entry.firstRow) + position / 16].byte(at: position - start)
      if earlier != line[position], !earlier.isDigit || !line[position].isDigit { shape.widen(at: position) }
    }
    return shape
  }

  /// Returns its number, which may have been that of another shape.
  public mutating func add(_ shape: Shape, _ context: Context) -> Int {
    if entries.count == limits.shapes || rows.count > limits.shapes * Self.rowsOfShape { removeAll() }
    let hash: UInt64 = Self.hash(of: shape.line.span, context)
    let ranges: [Range<Int32>] = shape.identifiers.map { Int32($0.lowerBound)..<Int32($0.upperBound) }
    let renewals: Int32 = number(of: hash).map { min(entries[$0].renewals + 1, Self.mostRenewals) } ?? 0
    let entry = Entry(
      hash: hash,
      context: context,
      length: Int32(shape.line.count),
      firstRow: Int32(rows.count),
      identifiers: Int32(identifiers.count)..<Int32(identifiers.count + ranges.count),
      patience: Int32(limits.sightings) << (renewals / 2),
      renewals: renewals
    )
    identifiers += ranges
    rows += Self.rows(of: shape)
    if let number = number(of: hash) {
      entries[number] = entry
      return number
    }
    entries.append(entry)
    places[place(of: hash)] = UInt16(entries.count)
    return entries.count - 1
  }

  @inline(never)
  private mutating func begin() -> Bool {
    lines &+= 1
    guard lines > limits.firstLines else { return false }
    removeAll()
    candidates = Array(repeating: Candidate(), count: 4 * limits.shapes)
    return true
  }

  private mutating func removeAll() {
    (places, entries, rows, identifiers) = (Array(repeating: 0, count: 4 * limits.shapes), [], [], [])
  }

  /// Where a hash is, or the empty place where it belongs.
  @inline(__always)
  private func place(of hash: UInt64) -> Int {
    var place: Int = Int(truncatingIfNeeded: hash &>> 32) & (places.count &- 1)
    while places[place] != 0, entries[Int(places[place]) &- 1].hash != hash {
      place = (place &+ 1) & (places.count &- 1)
    }
    return place
  }

  @inline(__always)
  private func number(of hash: UInt64) -> Int? {
    let number = Int(places[place(of: hash)])
    return number == 0 ? nil : number &- 1
  }

  @inline(never)
  private mutating func sight(_ hash: UInt64) -> Lookup {
    let place: Int = Int(truncatingIfNeeded: hash &>> 32) & (candidates.count &- 1)
    var candidate: Candidate = candidates[place]
    let tag = UInt16(truncatingIfNeeded: hash &>> 48)
    if candidate.sightings == 0 { candidate.tag = tag }
    candidate.sightings = candidate.tag == tag ? candidate.sightings &+ 1 : candidate.sightings &- 1
    let isDue: Bool = candidate.sightings >= limits.sightings
    candidates[place] = isDue ? Candidate() : candidate
    return isDue ? .due : .unknown
  }

  @inline(never)
  private mutating func miss(_ number: Int) -> Lookup {
    entries[number].patience &-= 1
    return entries[number].patience <= 0 ? .due : .unknown
  }

  // MARK: - Rows

  @inline(__always)
  private static func start(ofRow row: Int, length: Int) -> Int { max(0, min(row &* 16, length &- 16)) }

  private static func rows(of shape: Shape) -> [ShapeRow] {
    var kinds: [UInt8] = shape.symbols
    for position in shape.pinned { kinds[position] = .blank }
    return (0..<(kinds.count + 15) / 16).map { number in
      let start: Int = start(ofRow: number, length: kinds.count)
      var row = ShapeRow()
      for position in start..<min(start + 16, kinds.count) where kinds[position] != Shape.identifierMark {
        if kinds[position] == Shape.digitMark {
          row.expectDigit(at: position - start)
        } else {
          row.expect(shape.line[position], at: position - start)
        }
      }
      return row
    }
  }

  @inline(__always)
  private static func hash(of line: Span<UInt8>, _ context: Context) -> UInt64 {
    let sum: SIMD2<UInt64> = line.hashOfShape(seed: SIMD2(context.words.0, context.words.1))
    let product = (sum[0] ^ 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(by: sum[1] ^ 0xC2B2_AE3D_27D4_EB4F)
    return (product.high ^ product.low &+ UInt64(truncatingIfNeeded: line.count)) &* 0x9E37_79B9_7F4A_7C15
  }

  @inline(never)
  private static func hasIdentifiers(_ line: Span<UInt8>, at ranges: Span<Range<Int32>>) -> Bool {
    for index in ranges.indices {
      let (start, end) = (Int(ranges[index].lowerBound), Int(ranges[index].upperBound))
      let first: SIMD16<UInt8> = line.vector(at: start)
      let inside: UInt32 = ~(UInt32.max &<< UInt32(truncatingIfNeeded: min(16, end &- start)))
      guard first.hexDigitBits & inside == inside, first.digitBits & inside != 0,
        end &- start <= 16 || line.firstIndex(from: start &+ 16, to: end, where: { $0.hexDigitBits ^ 0xFFFF }) == end
      else { return false }
    }
    return true
  }
}

extension Array {
  /// Keeps the answers for a shape by its number.
  public mutating func store(_ answers: Element, forShape number: Int) {
    if number >= count { self += repeatElement(answers, count: number + 1 - count) }
    self[number] = answers
  }
}
