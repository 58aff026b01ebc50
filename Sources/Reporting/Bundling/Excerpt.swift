public import Model

/// Selects the lines to keep in a bundle: the first and last ones, and those around the lines that the report cites.
public struct Excerpt: Sendable {
  /// The line and time of an event.
  public struct EventPosition: Hashable, Sendable {
    public var input: Int
    public var line: Int
    public var at: Instant

    public init(input: Int, line: Int, at: Instant) {
      self.input = input
      self.line = line
      self.at = at
    }
  }

  /// At the start of a log, components print their versions and settings.
  private static let head = 200
  private static let tail = 50
  /// Lines kept before and after each other kept line, since a message may have several lines.
  private static let margin = 5

  private let report: Report
  private let sources: [Source]
  private let positions: [EventPosition]

  /// `positions` are in order of time; `sources` are those of the analysis.
  public init(report: Report, sources: [Source], positions: [EventPosition]) {
    self.report = report
    self.sources = sources
    self.positions = positions
  }

  /// The numbers of the lines to keep, with `context` seconds around each incident.
  ///
  /// `isBrief` leaves out lines that are cited only outside of incidents.
  public func lines(ofInput input: Int, count: Int, context: Double, isBrief: Bool) throws -> [ClosedRange<Int>] {
    var ranges = [1...max(1, Self.head), max(1, count - Self.tail)...max(1, count)]
    var windows = try windows(context: context)[...]
    // The first and last line within the current window.
    var range: ClosedRange<Int>?
    for position in positions where position.input == input {
      while let window = windows.first, window.upperBound < position.at {
        if let range { ranges.append(range) }
        range = nil
        windows.removeFirst()
      }
      guard let window = windows.first, window.contains(position.at) else { continue }
      range = min(range?.lowerBound ?? .max, position.line)...max(range?.upperBound ?? 0, position.line)
    }
    if let range { ranges.append(range) }
    if !isBrief { ranges += try cited(by: JSONValue(encoding: report), input: input).map { $0...$0 } }
    let widened = ranges.map { max(1, $0.lowerBound - Self.margin)...$0.upperBound + Self.margin }
    let existing = widened.filter { $0.lowerBound <= count }.map { $0.clamped(to: 1...count) }
    return Self.joined(existing.sorted { $0.lowerBound < $1.lowerBound })
  }

  /// The time spans around the lines that incidents cite.
  private func windows(context: Double) throws -> [ClosedRange<Instant>] {
    let incidents = try JSONValue(encoding: report.incidents)
    var cited: [Int: Set<Int>] = [:]
    for input in Set(sources.map(\.input)) { cited[input] = self.cited(by: incidents, input: input) }
    let shown = positions.filter { cited[$0.input]?.contains($0.line) == true }
    return Self.joined(shown.map { $0.at.advanced(bySeconds: -context)...$0.at.advanced(bySeconds: context) })
  }

  /// The lines of an input that a part of the report cites.
  private func cited(by part: JSONValue, input: Int) -> Set<Int> {
    let names = Set(sources.filter { $0.input == input }.map(\.name))
    var lines: Set<Int> = []
    func collect(_ value: JSONValue) {
      switch value {
      case .object(let members):
        if let source = value["source"]?.string, let line = value["line"]?.integer, names.contains(source) {
          lines.insert(line)
        }
        for member in members { collect(member.value) }
      case .array(let elements): elements.forEach(collect)
      case .null, .boolean, .integer, .number, .string: break
      }
    }
    collect(part)
    return lines
  }

  /// Merges overlapping ranges, which must be sorted by lower bound.
  private static func joined<Bound>(_ ranges: [ClosedRange<Bound>]) -> [ClosedRange<Bound>] {
    var result: [ClosedRange<Bound>] = []
    for range in ranges {
      if let last = result.last, range.lowerBound <= last.upperBound {
        result[result.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
      } else {
        result.append(range)
      }
    }
    return result
  }
}
