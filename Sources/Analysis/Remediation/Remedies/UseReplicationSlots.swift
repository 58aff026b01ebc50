import Model

enum UseReplicationSlots: SingleRemedy {
  static let kind = RemedyKind(.useReplicationSlots, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    use_replication_slots: Keep WAL with replication slots
      What it does: With use_slots, Patroni creates a slot for each member, and the primary keeps the WAL that the
      member still needs.
      Why it helps: A member that was down for a while can continue to stream instead of being copied again.
      When to do it: The WAL that a replica needed was removed, and slots were not in use.
      Before and after: A member that stays down fills the primary's disk. Limit that with max_slot_wal_keep_size, and
      monitor it.
      In failscope check: Done if use_slots is on, as it is by default. Needed if it is off, or if a slot has lost WAL.
      Undecided if Patroni's configuration was not read.
      See wal_removed, member_slots_ttl
    """

  static func remedy(in advice: Advice) -> Step? {
    // If slots were already in use, they were dropped or invalidated while the member was down.
    guard advice.has(.walRemoved), !advice.context.usesSlots else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Let Patroni use replication slots, so that the leader keeps the WAL that an absent member needs.",
      commands: [advice.commands.editConfig("-s postgresql.use_slots=true")],
      risk: "A slot of an absent member keeps WAL until the disk is full, unless max_slot_wal_keep_size limits it; "
        + "a slot beyond that limit is lost. Patroni drops the slots of others unless `slots` or `ignore_slots` lists them.",
      verify: ["pg_replication_slots on the leader has an active slot for each replica"],
      answers: [.walRemoved]
    )
  }

  /// On by default.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let configuration = question.cluster.configuration else { return question.withoutConfiguration }
    let value = configuration["postgresql.use_slots"]
    if let value, !Question.isOn(value) { return .needed("postgresql.use_slots is \(value).") }
    let setting = "postgresql.use_slots is on\(value == nil ? " by default" : "")."
    guard let server = question.leader.name.flatMap({ question.cluster.member($0).server }) else {
      return .done(setting)
    }
    let lost = server.slots.filter { $0.walStatus == "lost" }.map(\.name)
    guard lost.isEmpty else {
      return .needed(
        setting,
        "But \(question.leaderName) has removed WAL that \(listText(lost)) needed: max_slot_wal_keep_size was too small."
      )
    }
    let active = server.slots.filter { $0.isPhysical && $0.isActive }.map(\.name)
    return .done(setting, active.isEmpty ? "No slot is in use now." : "Slots in use: \(listText(active)).")
  }
}
