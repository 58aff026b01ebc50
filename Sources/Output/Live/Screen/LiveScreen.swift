import Diagnosis
import Model
import Reporting

public struct ScreenSize: Hashable, Sendable {
  public var columns: Int
  public var rows: Int

  public init(columns: Int, rows: Int) {
    self.columns = max(20, columns)
    self.rows = max(6, rows)
  }
}

/// The screen of a live run, which depends only on the state, the view and the size.
public final class LiveScreen {
  let state: LiveState
  let view: ViewState
  let size: ScreenSize
  /// The log time that the screen describes: that of the last line if the logs are stale.
  let now: Instant?
  /// As of `now`, with the incident to show.
  private let report: Report?
  /// On the current incident, whichever is shown.
  private let current: FirstScreen?
  private let options: TerminalOptions

  public init(state: LiveState, view: ViewState, size: ScreenSize) {
    self.state = state
    self.view = view
    self.size = size
    now = state.staleness == nil ? [state.now, state.latest].compactMap { $0 }.max() : state.latest
    let options = TerminalOptions(width: size.columns, color: true, ascii: view.isASCII, isBrief: true)
    var report = state.report?.grown(to: now, with: state.outlook?.pendingPhases ?? [:])
    report?.chosenIncident = state.currentIndex
    current = report.map { FirstScreen($0, options: options) }
    report?.chosenIncident = view.incidentIndex(in: state)
    (self.report, self.options) = (report, options)
  }

  /// The lines of the screen, one for each row.
  public var lines: [ScreenLine] {
    let room = room
    let body =
      view.page == .lines ? EventsPanel(screen: self).lines(room) : longPage.part(from: view.scrolledLines, room: room)
    return head + (body + Array(repeating: line(), count: room)).prefix(room) + footer
  }

  /// The rows between the head and the footer.
  var room: Int { size.rows - head.count - footer.count }

  /// What does not scroll; on a low screen, the chain does.
  private var head: [ScreenLine] { title + (isChainFixed && [.overview, .lines].contains(view.page) ? chain : []) }

  private var isChainFixed: Bool { title.count + chain.count <= size.rows / 2 - 1 }

  private var chain: [ScreenLine] {
    let links = state.outlook.map { ChainPanel(screen: self, chain: $0.chain).lines } ?? []
    let problems = state.sourceProblems.joined(separator: "; ")
    let warning = problems.isEmpty ? [] : wrapped("Logs: \(problems)", to: size.columns, limit: 2)
    let rows = links + warning.map { line($0, .warning) }
    return rows.isEmpty ? [line()] : [line()] + rows + [line()]
  }

  var longPage: LongPage {
    var page = LongPage(blank: line())
    switch view.page {
    case .overview:
      if !isChainFixed { page.add(chain) }
      page.add(painted: rows)
      page.add(otherIncidents)
    case .incident:
      var full = options
      full.isBrief = false
      let text = report.map { terminal($0, options: full) } ?? ""
      page.add(painted: text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init))
    case .help: page.add(HelpPanel(screen: self).lines)
    case .lines: break
    }
    return page
  }

  private var rows: [String] {
    guard var report, let current else { return [] }
    if report.incidents.isEmpty { return current.rows(fitting: fits) }
    // An incident that is over must not push the steps for present trouble off the screen.
    if report.chosenIncident == nil {
      report.incidents = []
    } else if view.chosenID == nil {
      return current.rows(fitting: fits)
    }
    return FirstScreen(report, options: options).rows(fitting: fits)
  }

  /// The last row is kept for the hint that more follows.
  private func fits(_ rows: [String]) -> Bool {
    var page = LongPage(blank: line())
    page.add(painted: rows)
    return page.lines.count < room
  }

  /// They stand last, so that they never push the timeline off the screen.
  private var otherIncidents: [ScreenLine] {
    guard let report, report.incidents.count > (report.chosenIncident == nil ? 0 : 1) else { return [] }
    let rows = report.incidents.enumerated().reversed().filter { $0.offset != report.chosenIncident }.map {
      index,
      incident in
      var line = line()
      line.add("\(index + 1)", column: 3, .faint)
      line.add("\(incident.startedAt.dateAndTime)  ", .faint)
      line.add(StoreName(of: report).sentence(incident.title), incident.impact.isDataHarmed ? .critical : .plain)
      return line
    }
    let archived = state.archive.entries.count
    return [line(), line(report.chosenIncident == nil ? "Earlier incidents" : "Other incidents", .strong)] + rows
      + (archived > 0 ? [line("and \(countText(archived, "earlier incident")); s saves them all", .faint)] : [])
  }

  /// The state of the cluster, preceded by the age of the last line if the logs are stale.
  private var title: [ScreenLine] {
    guard let report, let current else { return headline("failscope", .strong, "waiting for lines") }
    let clock = size.columns < 60 ? nil : (state.now ?? now).map { "\($0.timeOfDay.prefix(8)) \(zoneName)" }
    guard let doubt = state.doubt else {
      return headline(current.word, report.verdict.status.style, current.title, clock: clock)
        + (countdown.map { headline("".padded(to: current.word.count), .plain, $0) } ?? [])
    }
    guard state.staleness != nil else { return headline("UNKNOWN", .warning, doubt, clock: clock) }
    return headline("OLD", .warning, doubt, clock: clock)
      + headline("At that time:", .faint, "\(current.word)  \(current.title)")
  }

  private var countdown: String? {
    guard let wait = state.outlook?.lockWait, wait.phase.to == nil, let holder = wait.phase.member, let now else {
      return nil
    }
    let left = wait.expiresAt.seconds(since: now).rounded(.up)
    return "\(holder)'s lock \(left > 0 ? "expires in about \(Self.wholeSeconds(left))" : "should have expired")"
      + (wait.assumedTTL.map { " if ttl is \(Self.wholeSeconds($0))" } ?? "") + "."
  }

  /// A word and what it means, in as many lines as that takes, with the time at the right.
  private func headline(_ word: String, _ style: Style, _ words: String, clock: String? = nil) -> [ScreenLine] {
    let indent = word.count + 2
    let width = size.columns - indent - (clock.map { $0.count + 1 } ?? 0)
    return wrapped(words, to: width, limit: max(1, size.rows / 6)).enumerated().map { index, part in
      var line = line()
      line.add(index == 0 ? word : "", column: indent - 1, style)
      line.add(part)
      if index == 0, let clock { line.add(right: clock, .faint) }
      return line
    }
  }

  /// What the keys do; a narrow screen drops those with the highest rank.
  private var keys: [(text: String, rank: Int)] {
    let own =
      view.page == .lines
      ? [("space pause", 2), ("↑↓ select", 3), ("e details", 4), ("c filter", 5)]
      : [("↑↓ scroll", 3), ("l log lines", 2), ("i full report", 4), ("n next", 5)]
    return [(view.page == .overview ? "q quit" : "q back", 0)] + own + [("s save", 6), ("? help", 1)]
  }

  private var footer: [ScreenLine] {
    let message = view.message.map { wrapped($0, to: size.columns, limit: 2).map { self.line($0, .strong) } } ?? []
    var line = line(view.frozen == nil ? "" : "PAUSED  ", .warning)
    var room = line.room + 2
    let shown = keys.sorted { $0.rank < $1.rank }.prefix { key in
      room -= key.text.count + 2
      return room >= 0
    }
    let last = shown.map(\.rank).max() ?? 0
    line.add(keys.filter { $0.rank <= last }.map(\.text).joined(separator: "  "), .faint)
    return message + [line]
  }

  /// Wraps text to at most `limit` lines, and cuts the last one.
  func wrapped(_ words: String, to width: Int, limit: Int) -> [String] {
    let parts = visible(line().escaped(words), wrappedTo: width)
    guard parts.count > limit else { return parts }
    return parts.prefix(limit - 1) + [parts[(limit - 1)...].joined(separator: " ").cut(to: width)]
  }

  /// A line as wide as the screen, to which more can be added.
  func line(_ text: String = "", _ style: Style = .plain) -> ScreenLine {
    var line = ScreenLine(width: size.columns, isASCII: view.isASCII)
    line.add(text, style)
    return line
  }

  /// A heading followed by a horizontal line.
  func heading(_ text: String, _ note: String = "") -> ScreenLine {
    var line = line(text, .strong)
    if !note.isEmpty { line.add("  \(note)", .faint) }
    line.add(" ")
    line.add(String(repeating: "─", count: max(0, line.room)), .faint)
    return line
  }

  private static func wholeSeconds(_ seconds: Double) -> String { "\(Int(max(0, min(seconds, 1e9)))) s" }
}
