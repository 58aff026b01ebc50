public import Postgres

/// Records the outcome of each write as the client saw it.
public struct Ledger: Hashable, Sendable {
  public enum Entry: Hashable, Sendable {
    case acknowledged(id: Int, number: Int)
    /// The server refused the write, or there was no connection to send it on.
    case refused
    case unknown
  }

  /// One entry per attempt; the first attempt has the number 1.
  public private(set) var entries: [Entry] = []
  public private(set) var acknowledged = 0
  public private(set) var refused = 0
  public private(set) var unknown = 0
  public private(set) var reads = 0
  public private(set) var failedReads = 0
  /// Failed operations since the last successful write.
  private var failures = 0
  /// The number in the next row's text.
  private var number = 1

  public init() {}

  /// The row to write next.
  ///
  /// A refused write keeps its text for the next attempt, so that the numbers count the rows that may be in the table.
  public func nextRow(of run: String) -> MonitorRow {
    MonitorRow(run: run, attempt: entries.count + 1, data: Self.text(number))
  }

  public static func text(_ number: Int) -> String { "Test data #\(number)" }

  /// Records the outcome of a write; the first success after failures returns how many there were.
  public mutating func note(_ write: Result<Int, PostgresError>) -> Int? {
    switch write {
    case .success(let id):
      entries.append(.acknowledged(id: id, number: number))
      acknowledged += 1
      number += 1
      defer { failures = 0 }
      return failures > 0 ? failures : nil
    case .failure(.interrupted):
      entries.append(.unknown)
      unknown += 1
      number += 1
    case .failure:
      entries.append(.refused)
      refused += 1
    }
    failures += 1
    return nil
  }

  public mutating func note(_ read: Result<TableContent, PostgresError>) {
    reads += 1
    guard case .failure = read else { return }
    failedReads += 1
    failures += 1
  }
}
