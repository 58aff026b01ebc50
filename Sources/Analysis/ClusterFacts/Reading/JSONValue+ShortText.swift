import Model

extension JSONValue {
  /// No real name or message is longer.
  static let longestText = 1000

  /// A string that is not empty, cut if it is too long.
  var shortText: String? { string.flatMap { $0.isEmpty ? nil : String($0.prefix(Self.longestText)) } }

  /// A number of bytes, or `0/4015EB0`.
  var lsn: LSN? {
    if let bytes = integer { return UInt64(exactly: bytes).map { LSN(bytes: $0) } }
    return shortText.flatMap { LSN($0) }
  }

  /// Nil for negative numbers, too.
  var byteCount: Int? { integer.flatMap { $0 >= 0 ? $0 : nil } }

  /// A row of `pg_stat_replication`, which Patroni shows without the lag.
  var standby: ServerFacts.Standby? {
    guard let name = self["application_name"]?.shortText, let state = self["state"]?.shortText else { return nil }
    return ServerFacts.Standby(name: name, state: state, lag: self["lag"]?.byteCount, isSynchronous: isSynchronous)
  }

  /// Whether a row of `pg_stat_replication` is that of a standby which confirms commits.
  var isSynchronous: Bool { ["sync", "quorum"].contains(self["sync_state"]?.string) }
}
