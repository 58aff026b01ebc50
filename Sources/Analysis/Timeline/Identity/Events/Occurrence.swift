import Algorithms
public import Model

/// An event with its instant and the member on whose node it happened.
///
/// Outside this module it is evidence: its time and fields can be quoted, but neither its kind nor its text is known.
/// It holds only a reference to its log and an index, so copies are cheap.
public struct Occurrence: Hashable, Sendable {
  private let log: OccurrenceLog
  /// The position among all events in time order.
  public let index: Int

  init(_ index: Int, in log: OccurrenceLog) { (self.index, self.log) = (index, log) }

  /// The member whose agent, server or container the line is about; nil for proxies, poolers, DCS members and clients.
  public var member: String? { log.members[index] }
  var event: Event { log.events[index].event }
  @_spi(Story) public var kind: EventKind { log.events[index].event.kind }
  /// The role of the component that wrote the line.
  public var role: ComponentRole { log.events[index].event.role }
  public var at: Instant { log.events[index].at }
  public var earliest: Instant { log.events[index].earliest }
  public var latest: Instant { log.events[index].latest }
  var fields: Fields { log.events[index].event.fields }
  public var source: SourceID { log.events[index].event.source }
  public var component: Component { log.events[index].event.component }
  public var reason: Reason? { log.events[index].event.reason }
  public var statedRole: StatedRole? { log.events[index].event.statedRole }
  public var state: StatedState? { log.events[index].event.state }
  public var action: Action? { log.events[index].event.action }
  public var mode: Mode? { log.events[index].event.mode }
  public var lineNumber: Int { event.line }
  var matches: [RuleMatch] { log.events[index].event.matches }
  var record: Int? { log.events[index].event.record }
  var arrival: Int { log.events[index].event.arrival }
  /// Whether a trouble rule may match the line, or the line is a relevant warning or error.
  var mayShowTrouble: Bool {
    log.events[index].event.concernsRules || kind.routine.isRelevant && (event.level ?? .info) >= .warning
  }
  /// The line without its framing.
  @_spi(Story) public var text: String { log.events[index].event.text }
  /// The parser's name for the line.
  @_spi(Story) public var message: String { log.events[index].event.message }

  /// The width of the interval that contains the instant, in seconds.
  public var uncertainty: Double { log.events[index].uncertainty }
  /// Whether a server reports it about one of its standbys, not about itself.
  public var isSaidByUpstream: Bool { statedRole == .upstream }
  public var isStreaming: Bool { kind == .replicationStreaming }
  /// Whether a WAL receiver ended because its upstream lacks the slot or a timeline history file.
  public var isStreamRefused: Bool {
    // Both servers log `replication slot "pg1" does not exist`: the standby as FATAL, its upstream as ERROR.
    kind == .replicationSlotChanged ? reason == .missing && event.level == .fatal : reason == .noHistory
  }
  /// The time from the first of the lines that were folded into this one up to this line.
  package var foldedTime: Range<Instant>? {
    folded.map { Instant(milliseconds: at.milliseconds - max(0, $0.milliseconds))..<at }
  }
  /// Similar lines just before this one that were folded into it.
  public var folded: FoldedRun? { log.events[index].event.folded }
  /// Whether an agent or a server wrote it, not something that watches them.
  var isWrittenByMember: Bool { role == .agent || role == .server }
  /// False if only its order within its source is known.
  var isPlaced: Bool { log.events[index].isPlaced }
  /// Whether the line prints a time of its own.
  public var hasOwnTime: Bool { log.events[index].event.stamp != nil }

  /// The value of a field; nil if the line does not have it.
  public subscript(field: Field) -> String? { log.events[index].event[field] }

  public func shows(_ trait: Trait) -> Bool { log.events[index].event.shows(trait) }
  public func value(of trait: Trait) -> String? { log.events[index].event.traits[trait] }
  public func integer(_ field: Field) -> Int? { fields.integer(field) }

  /// The seconds in a field; nil if there are none or if no component can run for so long.
  public func seconds(_ field: Field) -> Double? {
    fields[field].flatMap { Double($0) }.flatMap { (0...1e8).contains($0) ? $0 : nil }
  }
  public func lsn(_ field: Field) -> LSN? { fields.lsn(field) }

  public static func == (left: Occurrence, right: Occurrence) -> Bool {
    left.index == right.index && left.log === right.log
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(index) }
}

/// All events of a log in time order, each with its member.
final class OccurrenceLog: Sendable {
  let events: [TimedEvent]
  let members: [String?]

  init(_ events: [TimedEvent], members: [String?]) { (self.events, self.members) = (events, members) }
}

extension [Occurrence] {
  /// Includes the similar lines that were folded into these.
  package var lineCount: Int { reduce(count) { $0 + ($1.folded?.count ?? 0) } }

  /// The number of clients behind lines of a pooler: PgBouncer logs each client twice, at the same moment.
  ///
  /// An address that returns later is another client's, because ports are used again.
  public var clients: Int {
    let kept: Int = Dictionary(grouping: self) { $0[.peer] ?? "\($0.index)" }.values.reduce(0) { total, lines in
      total + lines.chunked { $1.at <= $0.at + Slack.stamp }.count
    }
    return kept + (lineCount - count) / 2
  }

  /// The first and the last line, or the only one.
  public var ends: [Occurrence] { count > 2 ? [self[0], self[count - 1]] : self }
}

extension Occurrence {
  /// Whether the line is a service manager's, about the agent's unit.
  var isOfAgentUnit: Bool {
    guard role == .runtime, let name = self[.name] else { return false }
    if name == member, shows(.supervised) { return true }
    guard name.contains("patroni") else { return false }
    return reason == .unit || (kind == .runtimeStateChanged && member.map { name.contains($0) } != true)
  }

  /// Whether a proxy or a pooler starts.
  package var isStart: Bool { kind == .proxyStarting || kind == .poolerStarting }

  /// Whether a host boots here; the output of dmesg begins with the last boot, however long ago that was.
  var isBoot: Bool {
    kind == .runtimeStateChanged && self[.state] == "restarting" && self[.name] == "host"
      && (self[.process] == nil || event.outer != nil)
  }

  /// The name of a WAL segment without its timeline, which sorts by position.
  var segment: Substring? { self[.segment]?.dropFirst(8) }

  /// When a session through a proxy began, which is logged at its end.
  var sessionStart: Instant { at - Double(min(max(integer(.durationMilliseconds) ?? 0, 0), .init(Int32.max))) / 1000 }

  /// Whether a server has emptied its list of synchronous standbys, which releases every waiting commit.
  var clearsSynchronousStandbys: Bool {
    role == .server && self[.setting] == "synchronous_standby_names" && (self[.value] ?? "").isEmpty
  }

  /// Whether a signal killed only the agent; its server may still be running.
  public var isAgentKilled: Bool {
    kind == .runtimeExited && isOfAgentUnit && self[.signal].map { $0 != "15" } == true
  }

  /// Whether a rewind is needed and cannot run.
  ///
  /// Patroni's `Exception when working with leader` only says that the check for a rewind failed; Patroni retries it.
  public var isRewindRuledOut: Bool {
    kind == .rewindImpossible && (reason != .unreachable || self[.leader] != nil)
  }
}
