import Algorithms
import Model

/// Why writes failed although nothing was down: a server answered them with an error.
///
/// Only a server that was reached can send such an error, so neither a proxy nor the network is to blame.
public struct Refusal: Hashable, Sendable {
  public enum Reason: Hashable, Sendable {
    case transactionIDs, memory, descriptors, processes, connections, diskSpace, storage, corruption, login
    /// The leader itself, not a standby that was reached by mistake.
    case readOnly
    /// Commits waited for a synchronous standby.
    case synchronousStandby
    /// An error that says nothing about the cluster, such as one of a statement.
    case other
  }

  public let reason: Reason
  /// The lines with the error, in time order.
  let lines: [Occurrence]
  /// Whether no line shows that the leader ever accepted writes; Patroni calls it the leader before that.
  private var mayBePromoting = false

  /// The first one that fits counts: a block that cannot be read may be the disk's fault.
  private static let reasons: KeyValuePairs<Trait, Reason> = [
    .outOfMemory: .memory, .outOfDescriptors: .descriptors, .outOfSpace: .diskSpace, .storageFailed: .storage,
    .outOfTransactionIDs: .transactionIDs, .outOfConnections: .connections, .dataDamaged: .corruption,
    .loginRefused: .login, .statementCanceled: .other,
  ]

  /// Nil if anything else went wrong, or if most of the errors are about connections.
  init?(_ draft: IncidentDraft, _ observations: Observations) {
    let shortages = draft.disturbances.filter { $0.kind != .client }
    // Sessions that wait fill a pooler, too.
    let mayBeWait: Bool = shortages.allSatisfy { [.waitingCommits, .poolerFailing, .poolExhausted].contains($0.kind) }
    if mayBeWait, draft.has(.waitingCommits) {
      (reason, lines) = (.synchronousStandby, draft.all(.waitingCommits).flatMap(\.evidence))
      return
    }
    if mayBeWait, let leader = observations.conditions.writableLeader(at: draft.start),
      let waits = observations.tracks.episode(.abandonedCommit, of: leader, in: draft.trouble),
      waits.first.at < draft.start + ClientTime.timeout
    {
      (reason, lines) = (.synchronousStandby, waits.evidence)
      return
    }
    if let first = shortages.first {
      let kinds: [Disturbance.Kind: Reason] = [
        .transactionIDsExhausted: .transactionIDs, .descriptorsExhausted: .descriptors,
      ]
      let lines = shortages.flatMap(\.evidence)
      guard let reason = kinds[first.kind], shortages.allSatisfy({ $0.kind == first.kind }),
        lines.allSatisfy({ $0.role == .server }),
        first.member.map({ observations.tracks.serverState(of: $0, at: first.start) }) != .recovery
      else { return nil }
      (self.reason, self.lines) = (lines.allSatisfy { $0.reason == .processes } ? .processes : reason, lines)
      return
    }
    // Of several outages, the one that lasts or else the longest gives the incident its cause, and so its title.
    let longest = draft.outages.map(\.window).max { $0.seconds ?? .infinity < $1.seconds ?? .infinity }
    let window = (draft.outages.count > 1 ? longest : nil) ?? draft.trouble
    let leader = observations.tracks.leadership.leader(at: draft.start)
    let isReadOnly = observations.conditions.writableLeader(at: draft.start).map {
      observations.conditions.isAloneInRefusingWrites($0, in: window)
    }
    let failures = Array(observations.tracks.clients.writesFailed.within(window)) + draft.errors.within(window)
    let groups = Dictionary(grouping: failures) { Self.reason(of: $0, isLeaderReadOnly: isReadOnly ?? false) }
    guard let most = groups.first(where: { $0.value.count * 2 > failures.count }), let reason = most.key else {
      return nil
    }
    // Statements also time out on a primary that hangs.
    let primary = leader.flatMap { observations.tracks.server(ofLeader: $0, throughout: window) }
    guard reason != .other || primary == .primary || most.value.allSatisfy(\.isStatementError) else { return nil }
    (self.reason, lines) = (reason, most.value)
    let span = leader.flatMap { observations.tracks.servers[$0]?.changes.last(upTo: draft.start) }
    mayBePromoting = span?.began == nil && observations.tracks.clients.writesSucceeded.last(upTo: draft.start) == nil
  }

  private static func reason(of failure: Occurrence, isLeaderReadOnly: Bool) -> Reason? {
    if failure.reason == .readOnly { return isLeaderReadOnly ? .readOnly : nil }
    // "FATAL: the database system is starting up" refuses a login, too, but is no fault of the login.
    let reasons = Self.reasons.filter { $0.key != .loginRefused || failure.isRefusedLogin }
    if let known = reasons.first(where: { failure.shows($0.key) }) { return known.value }
    if failure.isAnswerOfServer { return .other }
    return failure[.error] == nil || failure.shows(.connectionError) ? nil : .other
  }

  /// Nil where the error does not tell it: a pooler may refuse a login, too.
  var kind: IncidentKind? {
    switch reason {
    case .transactionIDs, .memory, .descriptors, .processes, .connections, .diskSpace: .saturation
    case .storage, .corruption, .readOnly, .synchronousStandby: .primaryOutage
    case .login, .other: nil
    }
  }

  /// Whether the primary refused writes, and not connections or single statements.
  var isOfPrimary: Bool { [.transactionIDs, .memory, .diskSpace, .storage, .corruption, .readOnly].contains(reason) }

  /// The incident's title; `primary` is the name of the primary if a line tells it.
  func title(primary: String?, isFailing: Bool) -> String {
    switch reason {
    case .login: "Clients' logins were refused"
    case .other: "Clients got errors"
    case .synchronousStandby: "Commits \(isFailing ? "wait" : "waited") for a synchronous standby"
    case .connections: "Connections exhausted"
    case .descriptors: "Too many open files" + (primary.map { " on \($0)" } ?? "")
    case .processes: "Too many processes" + (primary.map { " on \($0)" } ?? "")
    case .transactionIDs, .memory, .diskSpace, .storage, .corruption, .readOnly:
      "\(primary.map { "Primary \($0)" } ?? "The primary") \(isFailing ? "refuses" : "refused") writes"
    }
  }

  /// Completes "waiting for …".
  var waitingFor: String {
    switch reason {
    case .transactionIDs: "VACUUM to free transaction IDs"
    case .login: "clients' logins to be accepted"
    case .other: "the error to end"
    case .synchronousStandby: "a synchronous standby"
    case .connections: "free connection slots"
    case .diskSpace: "free disk space"
    case .memory, .descriptors, .processes, .storage, .corruption, .readOnly: DowntimeSegment.anyWrite
    }
  }

  var explanation: String {
    let error = (lines.first?[.error] ?? lines.first?.answerOfServer)?.prefix(200) ?? ""
    return switch reason {
    case .transactionIDs: "PostgreSQL had used up its transaction IDs, as old tables had not been vacuumed."
    case .memory: "PostgreSQL ran out of memory: \(error)."
    case .descriptors: "PostgreSQL could not open any more files."
    case .processes: "PostgreSQL could not start any more processes."
    case .connections: "Connection slots ran out."
    case .diskSpace: "The disk was full."
    case .synchronousStandby: "The primary was working, but no synchronous standby confirmed its commits."
    case .storage: "The disk or its file system failed: \(error)."
    case .corruption: "A file of the database is damaged: \(error)."
    case .login: "The login failed: \(error)."
    case .readOnly where mayBePromoting:
      "The leader itself refused writes: its promotion had not ended, or default_transaction_read_only is on."
    case .readOnly: "The leader itself refused writes as read-only, as it does with default_transaction_read_only."
    case .other: "Clients got this error: \(error)."
    }
  }

  /// Nil if the error names no cause that is known here.
  func hypothesis(about member: String?) -> Hypothesis? {
    let code: RootCauseCode? =
      switch reason {
      case .transactionIDs: .transactionWraparound
      case .memory: .outOfMemory
      case .descriptors, .processes, .connections: .connectionsExhausted
      case .diskSpace: .diskFull
      case .storage, .corruption: .dataCorruption
      case .login: .authenticationFailure
      case .readOnly: .configurationError
      case .other, .synchronousStandby: nil
      }
    return code.map { code in
      var cause = Hypothesis(code, member: member, component: reason == .storage ? "host" : "postgresql")
      cause.support(reason != .readOnly ? 0.9 : mayBePromoting ? 0.35 : 0.6, by: lines.ends) { explanation }
      return cause
    }
  }
}

extension IncidentFacts {
  /// Whether the clients' last failures are the database's own errors, so that they had reached it.
  package var areClientsAnswered: Bool {
    let failures: [Occurrence] = draft.outages.last.map { ($0.client?.failures ?? []) + $0.errors } ?? []
    let last: [Occurrence] = failures.max(count: Self.lastFailures) { $0.at < $1.at }
    return !last.isEmpty
      && last.allSatisfy { $0.isAnswerOfServer || !$0.shows(.connectionError) && $0.shows(.namesPostgres) }
  }

  private static let lastFailures: Int = 3
}

extension IncidentDraft {
  /// The failures in its outages of clients that log no writes, in time order.
  var errors: [Occurrence] { outages.flatMap(\.errors).sorted { $0.at < $1.at } }
}
