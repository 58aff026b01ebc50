import Analyzer
import Foundation
import Model
import Reading
import Testing

@testable import Diagnosis
@testable import Remediation

private let rules = ParserCatalogue.bundled.troubles.map(\.rule)

@Test("Only guarded remedies say to stop, promote or rebuild")
func freeTextOrdersNoHarm() {
  let order =
    /(?i)(^|[.,;:] |then |or )(stop|kill|promote|rebuild|rewind|reinit|switch over) |standby promote|patronictl (failover|reinit|remove)/
  #expect(rules.count > 1000)
  #expect(rules.map(\.advice).filter { $0.contains(order) } == [])
}

private let steps = rules.map { rule in
  (id: rule.id, text: TroubleWords { $0 }.step(rule.advice, Component(name: "patroni", role: .agent)))
}

private let restartingSettings =
  "(max_(connections|wal_senders|replication_slots|worker_processes|locks_per_transaction|prepared_transactions)|wal_log_hints)"

/// What advice may say only together with its safeguard, if there is one.
private let hazards: [(says: String, safeguard: String?)] = [
  (#"postgresql\.pg_(hba|ident)|Patroni's `?pg_(hba|ident)"#, "exists already|if set|if Patroni writes"),
  (#"\b(add|list) [^.]*(_libraries|ignore_startup_parameters)"#, "present entries"),
  (#"raise [^.]*\bto `?\d|(keep_size|retention)`?( to |=)`?\d"#, nil),
  (#"(under|to) `?slots\b"#, "restarts the standbys|physical slot|do not list|show-config"),
  ("(raise|turn|turn on) `?" + restartingSettings, "restart|pg_replslot|reserved_connections"),
  ("(raise|turn|turn on) `?" + restartingSettings, "edit-config"),
  ("`REINDEX|VACUUM FULL|`CLUSTER[ `]", "CONCURRENTLY|locks"),
  (#"(member( then)?|it|instance) needs (pg_rewind.*)?new data"#, "only if another member leads|a standby catches up"),
  ("cnpg destroy|remove standby_cluster|pg_resetwal`|rm -r", nil),
  ("data directory aside|replace the damaged member", "a majority"),
  ("pg_amcheck", "CREATE EXTENSION amcheck"),
  ("endpoint (health|status) --cluster|invalidation_reason", nil),
]

@Test("No rule's advice lacks its safeguard", arguments: hazards)
func freeTextIsGuarded(says: String, safeguard: String?) throws {
  let pattern = "^" + (safeguard.map { "(?!.*(\($0)))" } ?? "") + ".*(\(says))"
  let hazard = try NSRegularExpression(pattern: pattern, options: .caseInsensitive)
  let unguarded = steps.filter { hazard.firstMatch(in: $0.text, range: NSRange(0..<$0.text.utf16.count)) != nil }
  #expect(unguarded.map(\.id) == [])
}

@Test("A trouble's step says what to do, and its remedies exist")
func stepsAreSteps() {
  let empty = /(?i)^(check the logs?|correct the error|investigate)\b|^$/
  #expect(
    rules.filter { $0.rank != .harmless && $0.events.isEmpty && $0.advice.prefixMatch(of: empty) != nil }.map(\.id)
      == []
  )
  #expect(rules.flatMap(\.remedies).filter { RemedyCode(rawValue: $0) == nil } == [])
}
