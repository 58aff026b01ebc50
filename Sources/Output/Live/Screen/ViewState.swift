import Model

/// What the user has chosen to see.
public struct ViewState: Hashable, Sendable {
  /// What a key asks the program to do.
  public enum Action: Hashable, Sendable {
    case quit
    case saveReport
  }

  /// What fills the screen.
  public enum Page: Hashable, Sendable {
    case overview
    case incident
    case lines
    case help
  }

  public private(set) var page = Page.overview
  /// The events at the moment when the list was paused; nil if it is not.
  public private(set) var frozen: [LiveEvent]?
  /// The number of events after the selected one.
  public private(set) var distance = 0
  /// Whether the selected event is shown with its whole line.
  private(set) var isExpanded = false
  /// The tracked id of the incident that the user chose; nil for the current one.
  private(set) var chosenID: String?
  /// The incidents and the status that the view has seen.
  private var seen: Set<String> = []
  private var seenStatus: VerdictStatus?
  package var isASCII = false
  /// The component whose events are shown; nil for all.
  public private(set) var component: String?
  /// By how many lines the page is scrolled.
  private(set) var scrolledLines = 0
  /// The program's answer to the last key, or a warning.
  public var message: String?

  public init() {}

  /// Turns to new trouble; an outage also closes other pages.
  package mutating func follow(_ state: LiveState) {
    let (ids, status) = (Set(state.incidents.map(\.id)), state.report?.verdict.status)
    let isWorse = status != seenStatus && (status == .outage || status == .degraded && seenStatus != .outage)
    defer { (seen, seenStatus) = (ids, status) }
    guard isWorse || !ids.isSubset(of: seen) else { return }
    (chosenID, scrolledLines) = (nil, 0)
    if isWorse, status == .outage { open(.overview) }
  }

  /// Handles a key, and returns what the program has to do if the view cannot do it itself.
  public mutating func press(_ key: Key, in state: LiveState, on size: ScreenSize) -> Action? {
    // A message takes room from the page that the user has just read.
    let read = LiveScreen(state: state, view: self, size: size)
    message = nil
    if page != .lines, let first = firstLine(after: key, on: read) {
      scrolledLines = first
      return nil
    }
    switch key {
    case .character("q") where page == .overview: return .quit
    case .character("q"), .escape: leave()
    case .character("s"): return .saveReport
    case .character("?"), .character("h"): open(.help)
    case .character(" "), .character("p"): togglePause(state)
    case .character("i"): open(.incident)
    case .character("l"): open(.lines)
    case .character("n"): chooseIncident(1, state)
    case .character("N"): chooseIncident(-1, state)
    case .character("c"): chooseComponent(state)
    case .up, .character("k"): scroll(1, state)
    case .down, .character("j"): scroll(-1, state)
    case .pageUp: scroll(10, state)
    case .pageDown: scroll(-10, state)
    case .home: scroll(LiveState.recentLimit * 2, state)
    case .end, .character("G"): resume()
    case .enter, .character("e"): expand(state)
    case .character: return nil
    }
    return nil
  }

  /// The events to show, the newest last.
  public func events(of state: LiveState) -> [LiveEvent] {
    let all = frozen ?? state.recent
    guard let component else { return all }
    return all.filter { $0.event.component.name == component }
  }

  /// The index in the report of the incident to show; nil if there is none.
  func incidentIndex(in state: LiveState) -> Int? {
    let chosen = state.incidents.first { $0.id == chosenID && !$0.isWithdrawn }
    return state.report?.incidents.firstIndex { $0.id == chosen?.incident.id } ?? state.currentIndex
  }

  // MARK: - Keys

  /// Where a key scrolls a long page to; nil for other keys.
  private func firstLine(after key: Key, on screen: LiveScreen) -> Int? {
    let (long, room) = (screen.longPage, screen.room)
    let limit = long.scrollLimit(room: room)
    let first = min(scrolledLines, limit)
    let wanted: Int? =
      switch key {
      case .up, .character("k"): first - 1
      case .down, .character("j"): first + 1
      case .pageUp: first - max(1, room - 1)
      case .character(" ") where page == .overview: nil
      case .pageDown, .character(" "): long.nextPage(from: first, room: room)
      case .home: 0
      case .end, .character("G"): limit
      case .character, .enter, .escape: nil
      }
    return wanted.map { max(0, min($0, limit)) }
  }

  /// Opens a page, or goes back if it is open.
  private mutating func open(_ wanted: Page) {
    page = page == wanted ? .overview : wanted
    scrolledLines = 0
    resume()
  }

  private mutating func leave() {
    if page == .overview { chosenID = nil }
    open(.overview)
  }

  private mutating func togglePause(_ state: LiveState) {
    page = .lines
    if frozen == nil { frozen = state.recent } else { resume() }
  }

  private mutating func resume() {
    frozen = nil
    distance = 0
    isExpanded = false
  }

  private mutating func scroll(_ lines: Int, _ state: LiveState) {
    if frozen == nil { frozen = state.recent }
    distance = max(0, min(distance + lines, events(of: state).count - 1))
  }

  private mutating func expand(_ state: LiveState) {
    page = .lines
    if frozen == nil { frozen = state.recent }
    isExpanded.toggle()
  }

  private mutating func chooseIncident(_ step: Int, _ state: LiveState) {
    guard let incidents = state.report?.incidents, !incidents.isEmpty else {
      message = "There is no incident yet."
      return
    }
    scrolledLines = 0
    if page != .incident { open(.overview) }
    let index = incidentIndex(in: state) ?? (step > 0 ? -1 : 0)
    let next = (index + step + incidents.count) % incidents.count
    let tracked = state.incidents.first { $0.incident.id == incidents[next].id && !$0.isWithdrawn }
    chosenID = next == state.currentIndex ? nil : tracked?.id
  }

  private mutating func chooseComponent(_ state: LiveState) {
    page = .lines
    let names = Set((frozen ?? state.recent).map(\.event.component.name)).sorted()
    component = component.map { current in names.first { $0 > current } } ?? names.first
    distance = 0
    message = component.map { "Showing only lines of \($0)." } ?? "Showing lines of all components."
  }
}
