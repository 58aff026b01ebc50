import Algorithms
import Model

/// The time axis of a chart, on which long times without a turn are shortened.
struct ChartAxis {
  let period: ClosedRange<Instant>
  /// The shortened times.
  private(set) var skips: [ClosedRange<Instant>] = []
  /// Instants with the drawn seconds before them; the axis is linear in between.
  private var knots: [(at: Instant, drawn: Double)]

  /// In seconds.
  private static let shortestSkip: Double = 60
  private static let margin: Double = 3

  /// No time of up to `seconds` is shortened, so that outages stay comparable.
  init(through turns: [Instant], within known: ClosedRange<Instant>, keeping seconds: Double) {
    let turns: [Instant] = turns.map { min(max($0, known.lowerBound), known.upperBound) }.sorted()
    let from: Instant = max(known.lowerBound, (turns.first ?? known.lowerBound) - Self.margin)
    let to: Instant = min(known.upperBound, (turns.last ?? known.upperBound) + Self.margin)
    period = from...to
    let longest: Double = max(Self.shortestSkip, seconds)
    knots = [(from, 0)]
    for (start, end) in ([from] + turns + [to]).adjacentPairs() where start < end {
      let length: Double = end.seconds(since: start)
      if length > longest { skips.append(start...end) }
      knots.append((end, knots[knots.count - 1].drawn + (length > longest ? longest / 3 : length)))
    }
  }

  /// The position of an instant, from 0 to 1.
  func share(of instant: Instant) -> Double {
    let next: Int = knots.partitioningIndex { $0.at > instant }
    guard next > 0 else { return 0 }
    guard next < knots.count else { return 1 }
    let (before, after) = (knots[next - 1], knots[next])
    let part: Double = instant.seconds(since: before.at) / after.at.seconds(since: before.at)
    return (before.drawn + part * (after.drawn - before.drawn)) / knots[knots.count - 1].drawn
  }

  /// The middle of each shortened time.
  var skipShares: [Double] { skips.map { (share(of: $0.lowerBound) + share(of: $0.upperBound)) / 2 } }

  /// Nil if it lies outside.
  func clamped(_ piece: Chart.Piece) -> Chart.Piece? {
    guard piece.from <= period.upperBound, piece.to >= period.lowerBound else { return nil }
    var part: Chart.Piece = piece
    (part.from, part.to) = (max(piece.from, period.lowerBound), min(piece.to, period.upperBound))
    return part
  }

  /// Without the bands that are left empty.
  func clamped(_ bands: [Chart.Band]) -> [Chart.Band] {
    bands.map { Chart.Band(name: $0.name, pieces: $0.pieces.compactMap(clamped)) }.filter { !$0.pieces.isEmpty }
  }
}
