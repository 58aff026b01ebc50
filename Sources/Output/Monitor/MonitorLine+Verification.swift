public import Model

extension MonitorLine {
  /// Maximum rows listed per kind; the last line has the totals.
  private static let limit = 100

  public init(_ ledger: Ledger, at: Instant) {
    let message =
      "SUMMARY: Writes=\(ledger.entries.count), Acknowledged=\(ledger.acknowledged), Refused=\(ledger.refused), "
      + "Unknown=\(ledger.unknown), Reads=\(ledger.reads), Failed reads=\(ledger.failedReads)"
    let counts: KeyValuePairs = [
      "writes": ledger.entries.count, "acknowledged": ledger.acknowledged, "refused": ledger.refused,
      "unknown": ledger.unknown, "reads": ledger.reads, "failed_reads": ledger.failedReads,
    ]
    self.init("summary", "done", message, counts.map { JSONMember($0, .integer($1)) }, at: at)
  }

  /// One line for each row that is lost, duplicated or unexpected, then the totals.
  public static func lines(_ verification: Verification, _ ledger: Ledger, at: Instant) -> [MonitorLine] {
    let lost = verification.lost.prefix(limit).map { row in
      let message = "VERIFY LOST: ID=\(row.id), Data='\(row.data)'"
      return MonitorLine("verify", "lost", message, [JSONMember("id", .integer(row.id))], at: at)
    }
    let duplicated = verification.duplicated.prefix(limit).map { row in
      let ids = row.ids.prefix(limit)
      let message = "VERIFY DUPLICATED: IDs=\(ids.map(String.init).joined(separator: ",")), Data='\(row.data)'"
      let members = [JSONMember("ids", .array(ids.map(JSONValue.integer)))]
      return MonitorLine("verify", "duplicated", message, members, at: at)
    }
    let phantoms = verification.phantoms.prefix(limit).map { row in
      let message = "VERIFY PHANTOM: ID=\(row.id), Data='\(row.data)', \(row.reason.words)"
      let members = [JSONMember("id", .integer(row.id)), JSONMember("reason", .string(row.reason.rawValue))]
      return MonitorLine("verify", "phantom", message, members, at: at)
    }
    return lost + duplicated + phantoms + [MonitorLine(verification, ledger, at: at)]
  }

  private init(_ verification: Verification, _ ledger: Ledger, at: Instant) {
    let message =
      "VERIFY: Acknowledged=\(ledger.acknowledged), Found=\(verification.found), "
      + "Lost=\(verification.lost.count), Duplicated=\(verification.duplicated.count), "
      + "Phantom=\(verification.phantoms.count), of unknown outcome=\(verification.committedUnknown)"
    let counts: KeyValuePairs = [
      "acknowledged": ledger.acknowledged, "found": verification.found, "lost": verification.lost.count,
      "duplicated": verification.duplicated.count, "phantom": verification.phantoms.count,
      "unknown": ledger.unknown, "unknown_there": verification.committedUnknown,
    ]
    let outcome = verification.isClean ? "clean" : "not_clean"
    self.init("verify", outcome, message, counts.map { JSONMember($0, .integer($1)) }, at: at)
  }
}

extension Verification.Phantom.Reason {
  fileprivate var words: String {
    switch self {
    case .unknownOutcome: "committed, but the connection broke or timed out before the answer"
    case .refused: "committed although the server refused it"
    case .neverSent: "never sent by this run"
    }
  }
}
