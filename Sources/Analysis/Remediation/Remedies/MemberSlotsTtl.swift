import Model

enum MemberSlotsTtl: SingleRemedy {
  static let kind = RemedyKind(.memberSlotsTtl, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    member_slots_ttl: Keep the slots of missing members longer
      What it does: Raises member_slots_ttl. Patroni 4.0 and later drops the slot of a missing member after that time
      (30 minutes by default).
      Why it helps: Once the slot is dropped, the primary removes the WAL that the member will need.
      When to do it: Slots are in use, and a member was down longer than the limit.
      Before and after: The WAL of that time must fit on the primary's disk.
      In failscope check: Done if member_slots_ttl is at least what the report advises, needed if it is less or not set.
      Undecided if Patroni's configuration was not read.
      See wal_removed, use_replication_slots
    """

  static func remedy(in advice: Advice) -> Step? {
    guard advice.has(.walRemoved), advice.context.usesSlots else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Keep the slot of an absent member longer than its maintenance takes.",
      commands: [advice.commands.showConfiguration],
      sequels: [advice.commands.raising("-s", "member_slots_ttl", to: "24h")],
      risk: "An absent member's slot keeps WAL for that long; max_slot_wal_keep_size limits it.",
      preconditions: [
        "check that all members run Patroni 4.0 or later; earlier versions drop the slot as soon as the member's key "
          + "expires"
      ],
      verify: ["pg_replication_slots on the leader still has the slot after the member was stopped for an hour"],
      answers: [.walRemoved]
    )
  }

  /// 30 min by default, since Patroni 4.0.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let configuration = question.cluster.configuration else { return question.withoutConfiguration }
    guard let value = configuration["member_slots_ttl"] else {
      return .needed("member_slots_ttl is not set, so the slot of a stopped member is dropped after 30 min.")
    }
    guard let seconds = Question.seconds(value),
      let wanted = question.wantedSetting("member_slots_ttl").flatMap(Question.seconds)
    else {
      return .unclear("member_slots_ttl is \(value).", tell: "Compare it with your longest maintenance.")
    }
    return seconds >= wanted
      ? .done("member_slots_ttl is \(value).") : .needed("member_slots_ttl is \(value); the report advises more.")
  }
}
