import Algorithms
import Model

/// How much a line says about a failed attempt.
///
/// Of the lines about one attempt, the one that says most stands for it.
enum FailureDetail: Int, Comparable {
  /// "could not save the order"
  case ownWords
  /// "Connection is not available, request timed out after 30000ms"
  case poolTimeout
  /// "server closed the connection unexpectedly"
  case connection
  /// "Connection to haproxy:5000 refused"
  case address
  /// "FATAL: the database system is shutting down", "FATAL: password authentication failed"
  case serversWords

  init(of failure: Event) {
    if failure.shows(.serverUnavailable) || failure.isAnswerOfServer {
      self = .serversWords
    } else if failure.kind == .clientFailed {
      self = .ownWords
    } else if failure.shows(.poolTimeout) {
      self = .poolTimeout
    } else {
      self = failure.shows(.namesPort) ? .address : .connection
    }
  }

  static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension [Event] {
  /// A pool retries ever more slowly, so the reason of its timeout may be this old, in milliseconds.
  private static let oldestReason: Int64 = 300_000
  /// A driver finds its connection closed this soon after the server has said why, in milliseconds.
  private static let closing: Int64 = 1000

  /// One client's lines, without the failures for which a line beside them says more.
  var withDecidingFailures: [Event] {
    let failures: [Int] = indices.filter { self[$0].kind.isClientFailure }
    let details: [FailureDetail] = failures.map { FailureDetail(of: self[$0]) }
    var isKept: [Bool] = map { _ in true }
    // Failures in the application's own words may stand between two errors of its driver.
    var lastError: Int?
    for later in failures.indices where details[later] > .ownWords {
      for earlier in [later - 1, lastError].compacted() where earlier >= 0 && details[later] > details[earlier] {
        if self[failures[later]].explains(self[failures[earlier]]) { isKept[failures[earlier]] = false }
      }
      lastError = later
    }
    let reasons: [Int] = zip(failures, details).filter { place, detail in
      detail > .poolTimeout && (!self[place].isAnswerOfServer || self[place].isRefusedLogin)
    }.map(\.0)
    var endedSession: Event?
    for (place, detail) in zip(failures, details) where isKept[place] {
      let failure: Event = self[place]
      if failure.isAnswerOfServer, failure.shows(.sessionEnded) { endedSession = failure }
      if detail == .connection, endedSession?.isWithin(Self.closing, of: failure) == true { isKept[place] = false }
      if detail == .poolTimeout, reason(near: place, among: reasons)?.isRefusedLogin == true { isKept[place] = false }
    }
    return zip(self, isKept).filter(\.1).map(\.0)
  }

  /// The last reason before a pool's timeout, or else the next one.
  private func reason(near place: Int, among reasons: [Int]) -> Event? {
    let next: Int = reasons.partitioningIndex { $0 > place }
    return [reasons[..<next].last, reasons[next...].first].compacted().map { self[$0] }.first {
      $0.isWithin(Self.oldestReason, of: self[place])
    }
  }
}

extension Event {
  /// By the line's own clock, else by its collector's.
  var time: Int64? { (stamp ?? outer)?.milliseconds }

  /// Lines without times are taken to be near each other.
  fileprivate func isWithin(_ milliseconds: Int64, of other: Event) -> Bool {
    guard let time, let otherTime = other.time else { return true }
    return abs(time - otherTime) <= milliseconds
  }

  /// Whether this failure is about the same attempt as the one just before it.
  fileprivate func explains(_ earlier: Event) -> Bool {
    guard isWithin(AttemptCounter.moment, of: earlier) else { return false }
    var stamps = StampReader()
    let continuesRecord: Bool = LooseTime(in: text.utf8.span, &stamps) == nil
    if continuesRecord { return time != nil || earlier.kind != .clientFailed || isAnswerOfServer }
    // Another thread may log the error of its own statement in the same moment.
    let isOfStatement: Bool = reason == .readOnly || isAnswerOfServer && !isRefusedLogin && !shows(.sessionEnded)
    return earlier.kind != .clientFailed && !isOfStatement
  }
}
