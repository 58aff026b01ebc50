import Model

enum EnableRewind: SingleRemedy {
  static let kind = RemedyKind(.enableRewind, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    enable_rewind: Allow pg_rewind for the next time
      What it does: Sets postgresql.use_pg_rewind: true. This needs data checksums or wal_log_hints.
      Why it helps: After a failover, the old primary then comes back by itself within seconds.
      When to do it: A member stayed down because pg_rewind was off or not possible.
      Before and after: wal_log_hints needs a restart. pg_rewind discards diverged writes without asking. If you cannot
      lose any, use synchronous mode too.
      In failscope check: Done if use_pg_rewind is on. Needed if it is off, or if neither data checksums nor
      wal_log_hints are on. Undecided if Patroni's configuration was not read.
      See rewind_impossible
    """

  static func remedy(in advice: Advice) -> Step? {
    guard !advice.context.isRewindEnabled,
      advice.has(.rewindImpossible)
        || advice.concerned.contains(where: { advice.plan(for: $0).contains(.rewind) })
    else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Enable pg_rewind, so that a former primary rejoins automatically after a failover.",
      commands: [
        advice.commands.editConfig("-s postgresql.use_pg_rewind=true"),
        advice.commands.editConfig("-p wal_log_hints=on"),
      ],
      risk: "wal_log_hints causes more WAL and needs a restart of each server; clusters with data checksums do not "
        + "need it. pg_rewind overwrites a member's diverged writes without asking.",
      preconditions: [
        "check that Patroni's rewind login exists (postgresql.authentication.rewind), or that it may use the superuser"
      ],
      verify: ["\(advice.commands.showConfiguration) shows use_pg_rewind: true"],
      answers: advice.found(.timelineSplit, .rewindImpossible, .rewindFailed)
    )
  }

  /// Pg_rewind needs data checksums or `wal_log_hints`.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let configuration = question.cluster.configuration else { return question.withoutConfiguration }
    let value = configuration["postgresql.use_pg_rewind"]
    guard Question.isOn(value) else { return .needed("use_pg_rewind is \(value ?? "not set").") }
    let servers = question.cluster.members.compactMap { member in member.server.map { (member.name, $0.settings) } }
    let unfit = servers.compactMap { name, settings in
      Question.isOn(settings["wal_log_hints"]) || Question.isOn(settings["data_checksums"]) ? nil : name
    }
    guard unfit.isEmpty else {
      return .needed(
        "use_pg_rewind is on, but it needs data checksums or wal_log_hints, which are off on \(listText(unfit))."
      )
    }
    guard !servers.isEmpty else {
      return Question.isOn(configuration["postgresql.parameters.wal_log_hints"])
        ? .done("use_pg_rewind and wal_log_hints are on in Patroni's configuration.")
        : .unclear(
          "use_pg_rewind is on, but no source shows whether data checksums are.",
          tell: "Query PostgreSQL: --dsn."
        )
    }
    return .done("use_pg_rewind is on, and works on \(listText(servers.map(\.0))).")
  }
}
