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
    self.init("summary", "done", message, counts, at: at)
  }

  /// One line for each row that is lost, duplicated or unexpected, then the totals.
  public static func lines(_ verification: Verification, _ ledger: Ledger, at: Instant) -> [MonitorLine] {
    let lost = verification.lost.prefix(limit).map { row in
      MonitorLine(row: "LOST", "ID=\(row.id), Data='\(row.data)'", [JSONMember("id", .integer(row.id))], at: at)
    }
    let duplicated = verification.duplicated.prefix(limit).map { row in
      MonitorLine(
        row: "DUPLICATED",
        "IDs=\(row.ids.prefix(limit).map(String.init).joined(separator: ",")), Data='\(row.data)'",
        [JSONMember("ids", .array(row.ids.prefix(limit).map(JSONValue.integer)))],
        at: at
      )
    }
    let phantoms = verification.phantoms.prefix(limit).map { row in
      MonitorLine(
        row: "PHANTOM",
        "ID=\(row.id), Data='\(row.data)', \(row.reason.words)",
        [JSONMember("id", .integer(row.id)), JSONMember("reason", .string(row.reason.rawValue))],
        at: at
      )
    }
    return lost + duplicated + phantoms + [MonitorLine(verification, ledger, at: at)]
  }

  private init(row kind: String, _ words: String, _ members: [JSONMember], at: Instant) {
    self.init(
      at: at,
      message: "VERIFY \(kind): \(words)",
      members: [JSONMember("operation", "verify"), JSONMember("outcome", .string(kind.lowercased()))] + members
    )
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
    self.init("verify", verification.isClean ? "clean" : "not_clean", message, counts, at: at)
  }
}

extension Verification.Phantom.Reason {
  fileprivate var words: String {
    switch self {
    case .unknownOutcome: "committed, but the connection broke before the answer"
    case .refused: "committed although the server refused it"
    case .neverSent: "never sent by this run"
    }
  }
}
