import Postgres

public struct MonitorRow: Hashable, Sendable {
  /// Marks the rows of one run, since several monitors may share the table.
  public var run: String
  /// The number of the attempt, from 1; unlike `data`, it is never used twice.
  public var attempt: Int
  /// The text for people; its number counts the writes that are not known to have failed.
  public var data: String
}

/// What a read found in the table.
public struct TableContent: Sendable {
  public var total: Int
  /// The row with the highest id; nil if there is none.
  public var latest: (id: Int, data: String)?
}

/// The rows of one run, as read back from the table.
public struct StoredRows: Hashable, Sendable {
  public struct Row: Hashable, Sendable {
    public var attempt: Int
    public var id: Int
    public var data: String
  }

  /// Sorted by attempt.
  public var rows: [Row] = []
  /// Whether a standby answered, which may lag behind.
  public var isFromStandby = false
}

extension StoredRows {
  /// Reads the result of the query in `MonitorClient.storedRows`.
  init(_ answer: Rows) {
    isFromStandby = answer.value(0) == "t"
    rows = answer.values.indices.compactMap { index in
      guard let attempt = answer.integer(1, ofRow: index), let id = answer.integer(2, ofRow: index) else { return nil }
      return Row(attempt: attempt, id: id, data: answer.value(3, ofRow: index) ?? "")
    }
  }
}
