import Model

enum KeepMoreWAL: RemedyDefinition {
  static let kind = RemedyKind(.keepMoreWAL, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    keep_more_wal: Keep more WAL for members that are down
      What it does: Raises the amount of WAL that the primary keeps, or gives replicas a restore_command that reads the
      archive.
      Why it helps: The more WAL is kept, the longer a member may be down without needing a new copy.
      When to do it: A replica asked for a WAL segment that had been removed.
      Before and after: Multiply the WAL per hour by the longest downtime that you plan for, and check that the disk has
      room.
      In failscope check: Done if wal_keep_size is at least what the report advises, needed if it is less. Undecided if
      no source shows it.
      See wal_removed, wal_keep_size
    """

  static func remedies(in advice: Advice) -> [Step] {
    advice.has(.walRemoved) && !WalKeepSize.isAdvised(in: advice) ? [remedy(in: advice)] : []
  }

  static func remedy(in advice: Advice) -> Step {
    var changes = [advice.commands.raising("-p", "wal_keep_size", to: "2GB")]
    if advice.context.hasLostSlot {
      changes += [
        advice.commands.raising("-p", "max_slot_wal_keep_size", to: "20GB", hint: " (unset or -1 is unlimited)")
      ]
    }
    return Step(
      code: code,
      urgency: .later,
      summary: "Keep as much WAL on the leader as it writes while a member may be down. A WAL archive with "
        + "restore_command has the same effect.",
      commands: [advice.commands.showConfiguration],
      sequels: changes,
      risk: "Uses that much disk space on every member.",
      preconditions: ["check that the disks have enough space; before PostgreSQL 13 the setting is wal_keep_segments"],
      verify: ["a member that was stopped for the length of a maintenance replicates again by itself"],
      answers: [.walRemoved]
    )
  }

  /// Compared with the value in the remedy's command.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let wanted = question.wantedSetting("wal_keep_size").flatMap(Question.megabytes) else {
      return .unclear(
        "The report does not advise a certain size.",
        tell: "Run SHOW wal_keep_size on the leader.",
        look: [question.showConfiguration]
      )
    }
    let servers = question.cluster.members.filter {
      question.remedy.code == .walKeepSize || $0.name == question.leader.name
    }
    let known = servers.compactMap { member in
      member.server?.settings["wal_keep_size"].flatMap(Question.megabytes).map { ("on \(member.name)", $0) }
    }
    let configured = question.cluster.configuration?["postgresql.parameters.wal_keep_size"].flatMap(Question.megabytes)
    let sizes = known.isEmpty ? configured.map { [("in Patroni's configuration", $0)] } ?? [] : known
    guard !sizes.isEmpty else {
      return .unclear(
        "No source shows wal_keep_size.",
        tell: "Query PostgreSQL: --dsn.",
        look: [question.showConfiguration]
      )
    }
    let text = listText(sizes.map { "\($0.1) MB \($0.0)" })
    return sizes.allSatisfy { $0.1 >= wanted }
      ? .done("wal_keep_size is \(text).") : .needed("wal_keep_size is \(text); the report advises \(wanted) MB.")
  }
}
