public import Model

/// Selects the lines to keep in a bundle: the first and last ones, and those around the lines that the report cites.
public struct Excerpt: Sendable {
  /// At the start of a log, components print their versions and settings.
  private static let head = 200
  private static let tail = 50
  /// Lines kept before and after each other kept line, since a message may have several lines.
  private static let margin = 5

  private let sources: [Source]
  private let places: [[EventPlace]]
  /// For each input, the lines that the report cites.
  private var cited: [Int: Set<Int>] = [:]
  /// The times of the lines that incidents cite, in order.
  private var shown: [Instant] = []

  /// `sources` are those of the analysis; `places` are those of all its events, in parts and in any order.
  public init(report: Report, sources: [Source], places: [[EventPlace]]) throws {
    (self.sources, self.places) = (sources, places)
    let inputs = Dictionary(grouping: sources, by: \.name).mapValues { $0.map(\.input) }
    // As a `JSONValue`, all incidents at once would take several times the size of their text.
    for incident in report.incidents { cite(try JSONValue(encoding: incident), inputs) }
    var shown: [Instant] = []
    forEachPlace { input, place in
      if cited[input]?.contains(place.line) == true { shown.append(place.at) }
    }
    self.shown = shown.sorted()
    var rest = report
    rest.incidents = []
    cite(try JSONValue(encoding: rest), inputs)
  }

  /// For each input, the numbers of the lines to keep, with `context` seconds around each incident.
  ///
  /// `counts` are the inputs' numbers of lines. `isBrief` leaves out lines that are cited only outside of incidents.
  public func lines(counts: [Int], context: Double, isBrief: Bool) -> [[ClosedRange<Int>]] {
    let windows = Self.joined(shown.map { $0.advanced(bySeconds: -context)...$0.advanced(bySeconds: context) })
    // For each input, its first and last line within each window.
    var spans = [[Int: ClosedRange<Int>]](repeating: [:], count: counts.count)
    forEachPlace { input, place in
      guard spans.indices.contains(input), let window = Self.position(of: place.at, in: windows) else { return }
      let span = spans[input][window] ?? place.line...place.line
      spans[input][window] = min(span.lowerBound, place.line)...max(span.upperBound, place.line)
    }
    return counts.enumerated().map { input, count in
      var ranges = [1...Self.head, max(1, count - Self.tail)...max(1, count)] + spans[input].values
      if !isBrief { ranges += cited[input, default: []].map { $0...$0 } }
      let widened = ranges.map { max(1, $0.lowerBound - Self.margin)...$0.upperBound + Self.margin }
      let existing = widened.filter { $0.lowerBound <= count }.map { $0.clamped(to: 1...count) }
      return Self.joined(existing.sorted { $0.lowerBound < $1.lowerBound })
    }
  }

  private func forEachPlace(_ body: (_ input: Int, EventPlace) -> Void) {
    for place in places.joined() where sources.indices.contains(place.source.index) {
      body(sources[place.source.index].input, place)
    }
  }

  /// Notes the lines that a part of the report cites; `inputs` are those of the sources with each name.
  private mutating func cite(_ part: JSONValue, _ inputs: [String: [Int]]) {
    switch part {
    case .object(let members):
      if let source = part["source"]?.string, let line = part["line"]?.integer {
        for input in inputs[source] ?? [] { cited[input, default: []].insert(line) }
      }
      for member in members { cite(member.value, inputs) }
    case .array(let elements): for element in elements { cite(element, inputs) }
    case .null, .boolean, .integer, .number, .string: break
    }
  }

  /// Which of the sorted windows contains an instant.
  private static func position(of instant: Instant, in windows: [ClosedRange<Instant>]) -> Int? {
    var (low, high) = (0, windows.count)
    while low < high {
      let middle = (low + high) / 2
      if windows[middle].contains(instant) { return middle }
      if instant < windows[middle].lowerBound { high = middle } else { low = middle + 1 }
    }
    return nil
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
