import Model

/// Why writes failed although nothing was down: a server answered them with an error.
///
/// Only a server that was reached can send such an error, so neither a proxy nor the network is to blame.
public struct Refusal: Hashable, Sendable {
  public enum Reason: Hashable, Sendable {
    case transactionIDs, memory, descriptors, processes, connections, diskSpace, storage, corruption, login
    /// The leader itself, not a standby that was reached by mistake.
    case readOnly
    /// An error that says nothing about the cluster, such as one of a statement.
    case other
  }

  public let reason: Reason
  /// The lines with the error, in time order.
  let lines: [Occurrence]
  /// Whether no line shows that the leader ever accepted writes; Patroni calls it the leader before that.
  private var mayBePromoting = false

  /// How PostgreSQL's errors begin, in lower case; farther on they may quote a client's data.
  private static let beginnings: [(reason: Reason, texts: [String])] = [
    (.transactionIDs, ["database is not accepting commands"]), (.memory, ["out of memory"]),
    (.connections, ["sorry, too many clients", "remaining connection slots"]),
    (.corruption, ["invalid page in block", "missing chunk number", "could not read block"]),
    (.login, ["password authentication failed", "no pg_hba.conf entry"]), (.other, ["canceling statement"]),
  ]
  /// How the errors begin that end with the words of the server's operating system, and these words.
  private static let ofSystem = ["open file", "read ", "write ", "extend file", "fsync ", "fork "].map {
    "could not " + $0
  }
  private static let systemErrors: [(reason: Reason, text: StaticString)] = [
    (.memory, ": cannot allocate memory"), (.descriptors, ": too many open files"),
    (.diskSpace, ": no space left on device"), (.storage, ": read-only file system"),
    (.storage, ": input/output error"),
  ]
  /// What errors say that may have arisen on the way to the server, or because it was not ready.
  private static let ofConnections: [StaticString] = [
    "connect", "closed", "terminat", "timeout", "timed out", "login", "eof", "reset", "pipe", "socket", "ssl", "host",
    "route", "conn crashed", "server", "database system", "i/o",
  ]

  /// Nil if anything else went wrong, or if most of the errors are about connections.
  init?(_ draft: IncidentDraft, _ observations: Observations) {
    let shortages = draft.disturbances.filter { $0.kind != .client }
    if let first = shortages.first {
      let kinds: [Disturbance.Kind: Reason] = [
        .transactionIDsExhausted: .transactionIDs, .descriptorsExhausted: .descriptors,
      ]
      let lines = shortages.flatMap(\.evidence)
      guard let reason = kinds[first.kind], shortages.allSatisfy({ $0.kind == first.kind }),
        lines.allSatisfy({ $0.role == .server }),
        first.member.map({ observations.serverState(of: $0, at: first.start) }) != .recovery
      else { return nil }
      (self.reason, self.lines) = (lines.allSatisfy { $0.reason == "processes" } ? .processes : reason, lines)
      return
    }
    let window = draft.trouble
    let leader = observations.leadership.leader(at: draft.start)
    let isReadOnly = observations.writableLeader(at: draft.start).map {
      observations.isAloneInRefusingWrites($0, in: window)
    }
    let failures = observations.occurrences.of(.clientWriteFailed, in: window)
    let groups = Dictionary(grouping: failures) { Self.reason(of: $0, isLeaderReadOnly: isReadOnly ?? false) }
    guard let most = groups.first(where: { $0.value.count * 2 > failures.count }), let reason = most.key else {
      return nil
    }
    // Statements also time out on a primary that hangs.
    let primary = leader.map { PrimaryAttestation(leader: $0, window: window, observations: observations) }
    guard reason != .other || primary?.isWell == true || most.value.allSatisfy(\.isStatementError) else { return nil }
    (self.reason, lines) = (reason, most.value)
    let span = leader.flatMap { observations.servers[$0]?.spans.last(upTo: draft.start) }
    mayBePromoting = span?.began == nil && observations.clients.writesSucceeded.last(upTo: draft.start) == nil
  }

  private static func reason(of failure: Occurrence, isLeaderReadOnly: Bool) -> Reason? {
    if failure.reason == "read_only" { return isLeaderReadOnly ? .readOnly : nil }
    guard let error = failure[.error]?.prefix(300).lowercased() else { return nil }
    // libpq puts its own words and the level in front.
    var message = error[...]
    if error.hasPrefix("connection to server"), let end = error.firstRange(of: " failed: ") {
      message = error[end.upperBound...]
    }
    message = message.trimmingPrefix("fatal:").trimmingPrefix("error:").drop { $0 == " " }
    if ofSystem.contains(where: message.hasPrefix), let known = systemErrors.first(where: { error.holds($0.text) }) {
      return known.reason
    }
    if let known = beginnings.first(where: { $0.texts.contains(where: message.hasPrefix) }) { return known.reason }
    return ofConnections.contains { error.holds($0) } ? nil : .other
  }

  /// Nil where the error does not tell it: a pooler may refuse a login, too.
  var kind: IncidentKind? {
    switch reason {
    case .transactionIDs, .memory, .descriptors, .processes, .connections, .diskSpace: .saturation
    case .storage, .corruption, .readOnly: .primaryOutage
    case .login, .other: nil
    }
  }

  /// The incident's title; `primary` is the name of the primary if a line tells it.
  func title(primary: String?, isFailing: Bool) -> String {
    switch reason {
    case .login: "Clients' logins were refused"
    case .other: "Clients got errors"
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
    case .connections: "free connection slots"
    case .diskSpace: "free disk space"
    case .memory, .descriptors, .processes, .storage, .corruption, .readOnly: "the primary to accept writes again"
    }
  }

  var explanation: String {
    let error = lines.first?[.error]?.prefix(200) ?? ""
    return switch reason {
    case .transactionIDs: "PostgreSQL had used up its transaction IDs, as old tables had not been vacuumed."
    case .memory: "PostgreSQL ran out of memory: \(error)."
    case .descriptors: "PostgreSQL could not open any more files."
    case .processes: "PostgreSQL could not start any more processes."
    case .connections: "Connection slots ran out."
    case .diskSpace: "The disk was full."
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
      case .other: nil
      }
    return code.map { code in
      var cause = Hypothesis(code, member: member, component: reason == .storage ? "host" : "postgresql")
      cause.support(reason != .readOnly ? 0.9 : mayBePromoting ? 0.35 : 0.6, by: lines.ends) { explanation }
      return cause
    }
  }
}

extension Occurrence {
  private static let statementErrors: [StaticString] = [
    "deadlock detected", "could not serialize access", "duplicate key value", "violates ", "syntax error at",
    "due to lock timeout", "value too long for", "invalid input syntax", "division by zero",
  ]

  /// Whether a client's error is about its own statement, which only a server that accepts writes can answer.
  var isStatementError: Bool { self[.error].map { Self.statementErrors.contains(where: $0.holds) } ?? false }
}
