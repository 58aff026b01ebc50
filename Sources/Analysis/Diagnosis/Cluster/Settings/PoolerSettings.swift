import Model

// PgBouncer's times, inferred from its failed connection attempts.

extension SettingsReader {
  var poolerSettings: [ObservedSetting] { [connectTimeout, loginRetry, queryWaitTimeout].compactMap { $0 } }

  /// `server_connect_timeout`: the age of a connection that was closed because of it, in whole seconds.
  private var connectTimeout: ObservedSetting? {
    let closed = tracks.poolers.serverClosed.first {
      $0.reason == .connectTimeout && ($0.seconds(.ageSeconds) ?? 0) >= 1
    }
    guard let closed, let age = closed.seconds(.ageSeconds), age < 1e6 else { return nil }
    return observations.inferred(.serverConnectTimeout, "\(Int(age))", from: max(1, age - 1), to: age + 1, by: [closed])
  }

  /// The connections of one pooler to one database as one user.
  private struct Pool: Hashable {
    var source: SourceID
    var database: String
    var user: String

    init(of line: Occurrence) {
      source = line.source
      database = line[.database] ?? ""
      user = line[.user] ?? ""
    }
  }

  /// One connection attempt of a pool; `failedAfter` is nil if it may have served a client.
  private struct Attempt {
    var began: Instant
    var failedAfter: Double?
    var by: Occurrence

    func precedes(_ other: Attempt) -> Bool { (began, by.index) < (other.began, other.by.index) }
  }

  /// `server_login_retry`: the shortest time from the beginning of a failed attempt to the next attempt of the pool.
  private var loginRetry: ObservedSetting? {
    var least: (seconds: Double, lines: [Occurrence])?
    let failures = failedAttemptsOfPools
    guard !failures.isEmpty else { return nil }
    let failed = Set(failures.joined().map(\.began))
    let successes = Dictionary(
      grouping: tracks.poolers.serverConnected.filter { !failed.contains($0.at) },
      by: Pool.init
    )
    for attempts in failures {
      let connections = successes[Pool(of: attempts[0].by)] ?? []
      for (position, attempt) in attempts.enumerated() {
        let other = position + 1 < attempts.count ? attempts[position + 1] : nil
        let served = connection(after: attempt, among: connections)
        guard let failedAfter = attempt.failedAfter,
          let next = [other, served].compactMap({ $0 }).min(by: { $0.precedes($1) })
        else { continue }
        let seconds = next.began.seconds(since: attempt.began)
        // If the attempt hung for longer than the pause, the pause cannot be seen.
        guard seconds > failedAfter + Slack.answer, seconds < Self.longestPause else { continue }
        if least.map({ seconds < $0.seconds }) ?? true { least = (seconds, [attempt.by, next.by]) }
      }
    }
    guard let least else { return nil }
    let upper = least.seconds + Self.connectionDelay
    let value = upper >= 1 ? "\(Int(upper.rounded(.down)))" : nil
    // The real value may be lower: an attempt needs a waiting client, and the pooler's next check of its pools.
    let lower = max(0, least.seconds - Slack.printedAge)
    return observations.inferred(.serverLoginRetry, value, from: lower, to: upper, by: least.lines)
  }

  /// An attempt is logged when it has connected, so a slow one shortens the pause after it by up to so many seconds.
  private static let connectionDelay = 0.1
  /// After a longer pause, an attempt is no retry, in seconds.
  private static let longestPause = 300.0

  /// The failed attempts of each pool in time order.
  private var failedAttemptsOfPools: [[Attempt]] {
    let pools = Dictionary(grouping: tracks.poolers.failedAttempts) { Pool(of: $0.by) }
    return pools.values.sorted { $0[0].by.index < $1[0].by.index }.map { failures in
      failures.map { failure in
        let isRefusal = failure.by.reason != .crashed || isRefused(after: failure.by)
        return Attempt(began: failure.began, failedAfter: isRefusal ? failure.seconds : nil, by: failure.by)
      }.sorted { $0.precedes($1) }
    }
  }

  /// The next of a pool's successful connections.
  private func connection(after attempt: Attempt, among connections: [Occurrence]) -> Attempt? {
    let reach = Window(from: attempt.began, to: attempt.began + Self.longestPause)
    return connections.within(reach).lazy.map { Attempt(began: $0.at, by: $0) }.first(where: attempt.precedes)
  }

  /// Whether the pooler reported failing logins right after this connection broke; else it may have served a client.
  private func isRefused(after line: Occurrence) -> Bool {
    guard let next = tracks.poolers.clientsFailed.after(index: line.index).first else { return false }
    return next.reason == .serverLogin && next.at.seconds(since: line.at) < Slack.report
  }

  /// `query_wait_timeout`: at most the age of a client that was disconnected because of it.
  private var queryWaitTimeout: ObservedSetting? {
    let clients = tracks.poolers.clientsFailed.filter { $0.reason == .waitTimeout }
    let ages = clients.compactMap { line in line.seconds(.ageSeconds).map { (age: $0, line: line) } }
    return ages.filter { $0.age >= 1 }.min { $0.age < $1.age }.map { age, line in
      observations.inferred(.queryWaitTimeout, from: 1, to: age + 1, by: [line])
    }
  }
}
