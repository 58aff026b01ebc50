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
    case help
  }

  public private(set) var page = Page.overview
  /// The events at the moment when the list was paused; nil if it is not.
  public private(set) var frozen: [LiveEvent]?
  /// The number of events after the selected one.
  public private(set) var distance = 0
  /// Whether the selected event is shown with its whole line.
  private(set) var isExpanded = false
  /// The index of the incident that is shown; nil for the latest open one, or the latest if none is open.
  private(set) var incidentIndex: Int?
  /// The component whose events are shown; nil for all.
  public private(set) var component: String?
  /// By how many lines the page is scrolled.
  private(set) var scrolledLines = 0
  /// The program's answer to the last key, or a warning.
  public var message: String?

  public init() {}

  /// Handles a key, and returns what the program has to do if the view cannot do it itself.
  public mutating func press(_ key: Key, in state: LiveState, on size: ScreenSize) -> Action? {
    // A message takes room from the page that the user has just read.
    let pageLength = LiveScreen(state: state, view: self, size: size).pageLength
    message = nil
    if page != .overview, let lines = Self.lines(for: key, page: pageLength) {
      let limit = LiveScreen(state: state, view: self, size: size).scrollLimit
      scrolledLines = max(0, min(min(scrolledLines, limit) + lines, limit))
      return nil
    }
    switch key {
    case .character("q") where page == .overview: return .quit
    case .character("q"), .escape: leave()
    case .character("s"): return .saveReport
    case .character("?"), .character("h"): open(.help)
    case .character(" "), .character("p"): togglePause(state)
    case .character("i"): open(.incident)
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

  /// The incident to show and its index; nil if there is none.
  public func incident(of state: LiveState) -> (index: Int, incident: TrackedIncident)? {
    let shown = state.incidents.filter { !$0.isWithdrawn }
    let index = incidentIndex ?? shown.lastIndex { !$0.isClosed } ?? shown.indices.last
    guard let index, shown.indices.contains(index) else { return nil }
    return (index, shown[index])
  }

  // MARK: - Keys

  /// By how many lines a key scrolls a long page, down if positive; nil for other keys.
  private static func lines(for key: Key, page: Int) -> Int? {
    switch key {
    case .up, .character("k"): -1
    case .down, .character("j"): 1
    case .pageUp: -page
    case .pageDown, .character(" "): page
    case .home: -100_000
    case .end, .character("G"): 100_000
    case .character, .enter, .escape: nil
    }
  }

  /// Opens a page, or goes back if it is open.
  private mutating func open(_ wanted: Page) {
    page = page == wanted ? .overview : wanted
    scrolledLines = 0
  }

  private mutating func leave() {
    if page == .overview { resume() } else { page = .overview }
  }

  private mutating func togglePause(_ state: LiveState) {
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
    if frozen == nil { frozen = state.recent }
    isExpanded.toggle()
  }

  private mutating func chooseIncident(_ step: Int, _ state: LiveState) {
    let count = state.incidents.count { !$0.isWithdrawn }
    guard count > 0 else {
      message = "There is no incident yet."
      return
    }
    scrolledLines = 0
    let index = incident(of: state)?.index ?? 0
    incidentIndex = ((index + step) % count + count) % count
  }

  private mutating func chooseComponent(_ state: LiveState) {
    let names = Set((frozen ?? state.recent).map(\.event.component.name)).sorted()
    component = component.map { current in names.first { $0 > current } } ?? names.first
    distance = 0
    message = component.map { "Showing only events of \($0)." } ?? "Showing events of all components."
  }
}
