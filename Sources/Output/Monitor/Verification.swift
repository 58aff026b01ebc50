/// Compares the rows in the table with what the server had confirmed.
public struct Verification: Hashable, Sendable {
  /// A confirmed write that is missing.
  public struct Lost: Hashable, Sendable {
    public var id: Int
    public var data: String
  }

  /// A write that is in the table more than once.
  public struct Duplicated: Hashable, Sendable {
    public var ids: [Int]
    public var data: String
  }

  /// A row whose write was never confirmed.
  public struct Phantom: Hashable, Sendable {
    public var id: Int
    public var data: String
    public var reason: Reason

    public enum Reason: String, CaseIterable, Sendable {
      /// The connection broke or timed out before the response, so the row is legitimate.
      case unknownOutcome = "unknown_outcome"
      /// The server had said that it refused the write.
      case refused
      /// The client never sent the write.
      case neverSent = "never_sent"
    }
  }

  /// Confirmed writes that are in the table.
  public private(set) var found = 0
  public private(set) var lost: [Lost] = []
  public private(set) var duplicated: [Duplicated] = []
  public private(set) var phantoms: [Phantom] = []

  public init(_ ledger: Ledger, with stored: StoredRows) {
    let rows = Dictionary(grouping: stored.rows, by: \.attempt)
    for (index, entry) in ledger.entries.enumerated() {
      classify(entry, rows[index + 1] ?? [])
    }
    for row in stored.rows where row.attempt < 1 || row.attempt > ledger.entries.count {
      phantoms.append(Phantom(id: row.id, data: row.data, reason: .neverSent))
    }
  }

  private mutating func classify(_ entry: Ledger.Entry, _ rows: [StoredRows.Row]) {
    if rows.count > 1 { duplicated.append(Duplicated(ids: rows.map(\.id), data: rows[0].data)) }
    switch entry {
    case .acknowledged(let id, let number):
      if rows.isEmpty { lost.append(Lost(id: id, data: Ledger.text(number))) } else { found += 1 }
    case .refused: phantoms += rows.map { Phantom(id: $0.id, data: $0.data, reason: .refused) }
    case .unknown: phantoms += rows.map { Phantom(id: $0.id, data: $0.data, reason: .unknownOutcome) }
    }
  }

  /// Writes of unknown outcome that are in the table.
  var committedUnknown: Int { phantoms.count { $0.reason == .unknownOutcome } }

  /// Whether every confirmed write is there once, and no refused one.
  public var isClean: Bool {
    lost.isEmpty && duplicated.isEmpty && committedUnknown == phantoms.count
  }
}
