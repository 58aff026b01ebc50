import Model

/// One thing that had to happen before writes worked again.
struct Wait: Sendable {
  /// What is waited for; other waits refer to it by this name.
  enum Name: String, Hashable, Sendable {
    case fault
    case lockFree
    case election
    case promotion
    /// The new primary is lost before clients have reached it.
    case secondFault
    /// The DCS answers again.
    case store
    /// The agent notices that its server is down.
    case notice
    /// The server accepts writes again on the same member.
    case recovery
    case proxyStart
    case routing
    case poolerStart
    case pooling
    /// Clients' attempts no longer fail.
    case access
    case client
  }

  var name: Name
  /// The waits that must end before this one can.
  var after: [Name]
  /// Nil if the log does not show the end.
  var end: Instant?
  /// Completes "waiting for …".
  var waitingFor: String
  var explanation: String
  /// Settings that would shorten it.
  var settings: [SettingAdvice] = []
  var bound: WaitBound = .unsettable

  init(_ name: Name, after: [Name], until end: Instant?, _ waitingFor: String, _ explanation: () -> String) {
    self.name = name
    self.after = after
    self.end = end
    self.waitingFor = waitingFor
    self.explanation = Unnamed.capitalised(explanation())
  }

  /// The same wait with what determines its length, and settings that would shorten it.
  func bounded(_ bound: WaitBound = .unsettable, by settings: [SettingAdvice]) -> Wait {
    var wait = self
    (wait.bound, wait.settings) = (bound, settings)
    return wait
  }
}

/// What determines the length of a wait, so that it can be recalculated with other settings.
///
/// The formulas are those of Patroni 2.0 to 4.1 (`patroni/ha.py`, documentation of dynamic configuration), HAProxy 2.0
/// to 3.4 (`src/check.c`) and PgBouncer 1.12 to 1.25 (`src/objects.c`, `src/janitor.c`).
enum WaitBound: Hashable, Sendable {
  /// Nothing that a supported setting can change.
  case unsettable
  /// The lock expires `ttl` after its last renewal.
  case lockExpiry(LockExpiry)
  /// The agent acts once per `loop_wait`.
  case haLoop
  /// A crashed primary may recover for `primary_start_timeout`.
  case crashRecovery
  /// The DCS answers again; a leader that had not stepped down would not have waited for it.
  case storeOutage
  /// A WAL receiver gives up its attempt to resolve a name or to connect.
  case receiver(inNameLookup: Bool)
  /// `rise` successful checks, the first within `downinter`, the others `fastinter` apart.
  case checksUp
  /// The pooler's next attempt after a failed or hanging one.
  case poolRetry(PoolerAttempts)
  /// The client's next attempt.
  case clientRetry(rhythm: Double)

  /// The settings that affect the length.
  var settings: [SettingName] {
    switch self {
    case .unsettable: []
    case .lockExpiry: [.ttl, .loopWait]
    case .haLoop: [.loopWait]
    case .crashRecovery: [.primaryStartTimeout]
    case .storeOutage: [.failsafeMode, .retryTimeout]
    case .receiver: [.connectTimeout]
    case .checksUp: [.inter, .fastinter, .downinter, .rise]
    case .poolRetry: [.serverConnectTimeout, .serverLoginRetry]
    case .clientRetry: [.retryInterval]
    }
  }
}
