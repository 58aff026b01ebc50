import Model

extension [ClusterStory] {
  /// The chart of each cluster, and below it each event with its line.
  package func fullText(_ options: TerminalOptions) -> String {
    var page = TerminalPage(options: options)
    for story in self {
      let title: String = story.states.name ?? story.states.members.joined(separator: ", ")
      if let chart = story.chart { page.chart(chart, title: title.isEmpty ? "Timeline" : title) }
      page.section(.timeline(story.rows, phases: story.phases, title: "Events", store: story.store))
      guard story.rows.isEmpty else { continue }
      page.blank()
      page.paragraph("No line tells of a change.")
    }
    if isEmpty { page.paragraph("No line with a time shows the state of a cluster.") }
    return page.text
  }
}

extension TerminalPage {
  fileprivate mutating func chart(_ chart: Chart, title: String) {
    let period: ClosedRange<Instant> = chart.axis.period
    let length: String = durationText(period.upperBound.seconds(since: period.lowerBound))
    heading(title, note: "\(period.lowerBound.dateAndTime), \(length)")
    let margin: Int = min(width * 2 / 5, (chart.bands + chart.marks).map { visible($0.name).width }.max() ?? 0)
    let grid = ChartGrid(axis: chart.axis, columns: width - margin - 1, page: self)
    line(Run(blanks(margin + 1) + grid.scale(chart.ticks), .faint))
    for band in chart.bands { line([Run(name(of: band, margin) + " ")] + grid.states(of: band)) }
    if !chart.marks.isEmpty { blank() }
    for band in chart.marks { line([Run(name(of: band, margin) + " "), grid.marks(of: band)]) }
    blank()
    paragraph(grid.legend(of: chart), style: .faint)
  }

  /// A long name loses its middle, as members' names differ at their ends.
  private func name(of band: Chart.Band, _ columns: Int) -> String {
    let end: Substring = band.name.suffix(max(0, columns / 2 - ellipsis.count))
    return cell(band.name.count > columns ? "\(band.name.prefix(columns / 2))\(ellipsis)\(end)" : band.name, columns)
  }
}

/// Puts the pieces of a chart into the columns of a terminal.
private struct ChartGrid {
  let axis: ChartAxis
  let columns: Int
  let page: TerminalPage

  private func column(_ share: Double) -> Int { min(columns - 1, Int(share * Double(columns))) }

  private func range(of piece: Chart.Piece) -> ClosedRange<Int> {
    let first: Int = column(axis.share(of: piece.from))
    return first...max(first, column(axis.share(of: piece.to)))
  }

  /// Each time begins at its column; one in the minute of the time before it is only its seconds.
  func scale(_ ticks: [Instant]) -> String {
    var (text, minute) = ("", "")
    for tick in ticks {
      let clock: String = coarseClockText(tick)
      let label: String = clock.dropLast(3) == minute ? String(clock.suffix(3)) : clock
      let place: Int = column(axis.share(of: tick))
      let start: Int = tick == axis.period.upperBound ? columns - label.count : place
      guard start >= text.count + (text.isEmpty ? 0 : 1), start + label.count <= columns else { continue }
      (text, minute) = (text + blanks(start - text.count) + label, String(clock.dropLast(3)))
    }
    var cells = [Character](text + blanks(columns - text.count))
    for place in axis.skipShares.map(column)
    where cells[max(0, place - 1)...min(columns - 1, place + 1)].allSatisfy({ $0 == " " }) {
      cells[place] = Character(Fill.skip.sign(page.options))
    }
    return String(cells)
  }

  /// Where several pieces share a column, trouble is drawn, so that a short outage in a long log stays visible.
  func states(of band: Chart.Band) -> [Run] {
    var owners = [Int?](repeating: nil, count: columns)
    for (index, piece) in band.pieces.enumerated() {
      for place in range(of: piece) where owners[place].map({ band.pieces[$0].style }) != .critical {
        owners[place] = index
      }
    }
    var (rest, runs) = (owners[...], [Run]())
    while let owner = rest.first {
      let length: Int = rest.prefix { $0 == owner }.count
      rest.removeFirst(length)
      let piece: Chart.Piece? = owner.map { band.pieces[$0] }
      let fill: String = (piece.map { Fill($0.style) } ?? .unknown).sign(page.options)
      let label: VisibleText? = piece?.shownLabels.map { page.visible($0) }.first { $0.width < length }
      let text: String = fill + (label?.text ?? "") + repeated(fill, length - 1 - (label?.width ?? 0))
      runs.append(Run(text, piece?.style ?? .faint))
    }
    return runs
  }

  /// A label follows its bar, or stands in it or before it, wherever there is room.
  func marks(of band: Chart.Band) -> Run {
    var cells = [String](repeating: " ", count: columns)
    let fill: String = Fill.phase.sign(page.options)
    for piece in band.pieces {
      for place in range(of: piece) { cells[place] = fill }
      if piece.isOpen { cells[range(of: piece).upperBound] = Fill.open.sign(page.options) }
    }
    for piece in band.pieces {
      let bar: ClosedRange<Int> = range(of: piece)
      for label in piece.shownLabels.map({ page.visible(" \($0) ") }) {
        // Before a bar, a label could be taken for that of an earlier one.
        let rooms: [(start: Int, sign: String)] =
          [(bar.upperBound + 1, " "), (bar.lowerBound + 1, fill)]
          + (band.pieces.count == 1 ? [(bar.lowerBound - label.width, " ")] : [])
        let room = rooms.first { start, sign in
          start >= 0 && start + label.width <= columns && cells[start..<start + label.width].allSatisfy { $0 == sign }
        }
        guard let start = room?.start else { continue }
        cells.replaceSubrange(
          start..<start + label.width,
          with: [label.text] + [String](repeating: "", count: label.width - 1)
        )
        break
      }
    }
    return Run(cells.joined(), band.pieces.contains { $0.style == .critical } ? .critical : .warning)
  }

  func legend(of chart: Chart) -> String {
    let pieces: [Chart.Piece] = chart.bands.flatMap(\.pieces)
    var fills = Set(pieces.map { Fill($0.style) } + [.unknown])
    if chart.marks.flatMap(\.pieces).contains(where: \.isOpen) { fills.insert(.open) }
    if !axis.skips.isEmpty { fills.insert(.skip) }
    let items: [String] = Fill.allCases.filter(fills.contains).map { "\($0.sign(page.options)) \($0.rawValue)" }
    return (items + (pieces.contains(where: \.isPresumed) ? ["? presumed"] : [])).joined(separator: ", ")
  }
}

/// A band can be read without colours; the raw values are the legend.
private enum Fill: String, CaseIterable {
  case good = "leads or works"
  case plain = "runs"
  case changing = "impaired"
  case broken = "fails"
  case unknown = "not in the log"
  case phase
  case open = "no end in the log"
  case skip = "time shortened"

  init(_ style: Style) {
    let fills: [Style: Fill] = [.good: .good, .critical: .broken, .warning: .changing]
    self = fills[style] ?? .plain
  }

  func sign(_ options: TerminalOptions) -> String {
    switch self {
    case .good: options.ascii ? "=" : "═"
    case .plain: options.ascii ? "-" : "─"
    case .changing: options.ascii ? "~" : "░"
    case .broken: options.ascii ? "#" : "█"
    case .unknown: options.ascii ? "." : "·"
    case .phase: options.ascii ? "*" : "■"
    case .open: options.ascii ? ">" : "▶"
    case .skip: options.ascii ? "/" : "≈"
    }
  }
}
