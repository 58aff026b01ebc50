import Model

enum WalKeepSize: RemedyDefinition {
  static let kind = RemedyKind(.walKeepSize, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    wal_keep_size: Raise wal_keep_size
      What it does: Every server then keeps at least that much old WAL, with or without slots (up to PostgreSQL 12
      wal_keep_segments).
      Why it helps: It also helps after a failover, when the new primary has no slots yet that kept WAL for the other
      members.
      When to do it: The WAL that a replica needed was removed after a change of leader, although slots are in use.
      Before and after: It needs that much disk space on every member. A reload is enough.
      In failscope check: Done if wal_keep_size is at least what the report advises, needed if it is less. Undecided if
      no source shows it.
      See wal_removed
    """

  static func remedies(in advice: Advice) -> [Step] {
    guard isAdvised(in: advice) else { return [] }
    var remedy = KeepMoreWAL.remedy(in: advice)
    remedy.code = code
    remedy.summary = "Keep more WAL on every member: a new leader has no slots that kept WAL for the others."
    return [remedy]
  }

  static func check(_ question: Question) -> RemedyAnswer { KeepMoreWAL.check(question) }

  static func isAdvised(in advice: Advice) -> Bool {
    advice.has(.walRemoved) && advice.has(.timelineSwitch) && advice.context.usesSlots
  }
}
