import Diagnosis
import Model

enum FixConfiguration: RemedyDefinition {
  static let kind = RemedyKind(.fixConfiguration, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    fix_configuration: Correct the configuration
      What it does: Corrects the setting that the component reported, and validates the file.
      Why it helps: Without that, every restart fails in the same way.
      When to do it: Patroni, a bootstrap or PostgreSQL failed because of the configuration, or the upstream refuses a
      standby, and the member is not back.
      Before and after: Validate the file with patroni --validate-config FILE. Change settings of the whole cluster with
      patronictl edit-config; local settings override them.
      In failscope check: Done if the member leads or streams, and no restart is pending. Needed if it does not start,
      its replay is paused, a setting is lower than the leader's, or a restart is pending. Undecided if it runs without
      streaming.
      See patroni_start_failed, bootstrap_failed, member_start_failed, recovery_stuck, replication_broken
    """

  static func remedies(in advice: Advice) -> [Step] {
    [restore(in: advice) ?? patroni(in: advice)].compactMap(\.self)
      + membersWithWrongSettings(in: advice).map { settings(of: $0, in: advice) }
      + logins(in: advice)
      + advice.concerned.compactMap { rewind(of: $0, in: advice) }
      + advice.concerned.compactMap { upstream(of: $0, in: advice) }
  }

  static func check(_ question: Question) -> RemedyAnswer { question.configuration }

  /// The restore of a backup fails because of its settings or its archive.
  private static func restore(in advice: Advice) -> Step? {
    guard let failure = advice.incident.restoreFailure, advice.incident.status != .resolved else { return nil }
    return Step(
      code: code,
      urgency: .now,
      summary: failure == .target
        ? "Check that restore_command delivers all WAL, and that the recovery target lies between the end of the backup "
          + "and the last archived commit. Then restore again."
        : "Check that recovery.signal or standby.signal exists, and that restore_command delivers the WAL segment "
          + "that backup_label names. Then start the server again.",
      risk: "Do not use pg_resetwal, and do not delete backup_label: that damages the data.",
      verify: ["the server logs that it is ready to accept connections"],
      answers: advice.found(.bootstrapFailed, .memberStartFailed)
    )
  }

  /// Patroni exits, or a new cluster cannot be initialised.
  private static func patroni(in advice: Advice) -> Step? {
    let answered = advice.found(.patroniStartFailed, .bootstrapFailed)
    let names = answered.compactMap { advice.finding($0)?.member }
    let isBack = names.allSatisfy { advice.context.member($0).condition.isGood }
    guard !answered.isEmpty, !advice.isOver || !isBack else { return nil }
    let member = names.first.map { advice.context.member($0) }
    let name = names.first ?? Unnamed.server
    let ruleAdvice =
      advice.context.causeAdvice[name]
      ?? (advice.incident.startErrors[name] == nil ? advice.context.startAdvice[name] : nil)
    // A container that exits at once cannot run a command, so a new one is used.
    let validation = "--validate-config \(advice.commands.configurationFile)"
    return Step(
      code: code,
      urgency: .now,
      member: names.first,
      summary: ruleAdvice ?? correction(on: names.first, in: advice),
      commands: member.map { [$0.runtime.runningBeside("patroni", validation), $0.runtime.starting()] } ?? [],
      risk: answered.contains(.bootstrapFailed)
        ? "Patroni removes or renames the data directory after a failed bootstrap: check it first if it contained "
          + "data." : nil,
      verify: ["Patroni keeps running", "\(advice.commands.list) shows the member"],
      answers: answered,
      ruleAdvice: ruleAdvice
    )
  }

  /// The error in the log's words, or where to find it.
  private static func correction(on member: String?, in advice: Advice) -> String {
    let validation = "Validate Patroni's configuration before the next start."
    guard let member, let error = advice.incident.startErrors[member] else {
      return "Find the first error of this start in Patroni's output on \(member ?? "the member"). \(validation)"
    }
    return
      "Correct the error on \(member): \((error.hasSuffix(".") ? error.dropLast() : error[...]).prefix(200)). \(validation)"
  }

  /// Whether a step corrects what keeps a member's server from starting.
  static func removesObstacle(of member: MemberOutlook, in advice: Advice) -> Bool {
    advice.context.manager == .patroni && member.condition == .startFailed
      && membersWithWrongSettings(in: advice).contains(member)
  }

  /// The members whose settings are wrong while their data is fine.
  static func membersWithWrongSettings(in advice: Advice) -> [MemberOutlook] {
    guard !advice.has(.diskFull, .bootstrapFailed, .patroniStartFailed) else { return [] }
    return advice.concerned.filter { $0.startFailure == .environment && !$0.condition.isGood }
  }

  /// A setting or a file prevents a server from starting, or pauses its replay.
  private static func settings(of member: MemberOutlook, in advice: Advice) -> Step {
    let (name, place, commands) = (member.name, member.runtime, advice.commands)
    var step = Step(
      code: code,
      urgency: .now,
      member: name,
      summary: advice.context.causeAdvice[name]
        ?? "Correct the setting that PostgreSQL on \(name) reports: the data is not the problem.",
      verify: ["\(commands.list) shows \(name) running"],
      answers: advice.found(.memberStartFailed, .recoveryStuck)
    )
    switch member.condition == .startFailed ? member.obstacle : nil {
    case .lockFile:
      step.summary =
        "Find out what keeps PostgreSQL on \(name) from taking its lock file: processes of an earlier server, a "
        + "leftover file, or a directory that it cannot write to."
      step.commands = [place.readingOnHost("ps -eo pid,ppid,etime,args | grep postgres")]
      step.risk =
        "Delete no lock file while a process of the earlier server runs: two servers on one data directory destroy it."
    case .version:
      step.summary =
        "Run \(name) with the PostgreSQL version that wrote its data: correct bin_dir or the image. A new major "
        + "version needs pg_upgrade on the leader, and then a new copy on each standby."
      step.commands = [member.readingData("cat", "\(member.dataDirectoryWord)/PG_VERSION")]
    case .rights(let path), .mode(let path):
      step.summary =
        "Correct the owner and the permissions of \(path.prefix(200)) on \(name): PostgreSQL's user must own the "
        + "data directory with mode 0700, and a key with 0600."
        + (place.kind == .pod ? " Kubernetes sets them at each mount: check fsGroup and defaultMode." : "")
      (step.commands, step.sequels) = correctingRights(of: path, on: member)
    case .port:
      step.summary =
        "Find out which process uses PostgreSQL's port on \(name), often a server that was started without Patroni. "
        + "Stop it, or correct postgresql.listen."
      step.commands = [place.runningHere(place.kind == .host ? "sudo ss -ltnp" : "ss -ltnp").reading]
      step.preconditions = ["before you stop the process, check that no clients depend on it"]
    case .address(let address):
      step.summary = "Correct postgresql.listen on \(name): PostgreSQL cannot listen on \(address.prefix(200))."
    case .file(let path):
      step.summary =
        "Give \(name) the file or library \(path.prefix(200)) and let PostgreSQL's user open it, or correct the "
        + "setting that names it."
    case .memory:
      step.summary = "Give \(name) more memory or huge pages, or lower shared_buffers: PostgreSQL does not get enough."
    case .setting(let setting): step.summary = "Correct \(setting.prefix(200)) on \(name): the data is not the problem."
    case nil: step.ruleAdvice = advice.context.causeAdvice[name]
    }
    guard step.commands.isEmpty else { return step }
    // A server that does not start has no pending restart.
    let options = member.condition == .startFailed ? "--force" : "--pending --force"
    let restart = commands.patronictl("restart \(commands.scope) \(commands.name(name)) \(options)").interrupting
    step.commands = [commands.showConfiguration] + (advice.waitsForResume(member) ? [] : [restart])
    if step.acts { step.summary += " Then restart PostgreSQL there." }
    step.preconditions = [
      "change the value where it is set: patronictl edit-config for the cluster, else \(name)'s own Patroni file"
    ]
    return step
  }

  private static func correctingRights(of path: String, on member: MemberOutlook) -> ([Command], [Step.Sequel]) {
    if case .mode = member.obstacle {
      // A line of the log must not aim chmod at anything but a data directory.
      let directory = ShellWord.word(path, or: "DATA_DIRECTORY")
      let isDataDirectory = member.readingData("test", "-f \(directory)/PG_VERSION").essential
      return ([isDataDirectory, member.usingData("chmod", "0700 \(directory)")], [])
    }
    let place = (path.hasPrefix("/") ? "" : "\(member.dataDirectoryWord)/") + ShellWord.word(path, or: "FILE")
    let changes = [member.asRoot("chown", "postgres \(place)"), member.asRoot("chmod", "u+rwX,go= \(place)")]
    let correction = Step.Sequel("if it is PostgreSQL's own, and its user is postgres", changes)
    return ([member.readingData("ls", "-ldL \(place)")], [correction])
  }

  /// A rewind that works is much cheaper than a new copy.
  private static func rewind(of member: MemberOutlook, in advice: Advice) -> Step? {
    guard let obstacle = member.rewindObstacle, !member.condition.isGood else { return nil }
    let rules = "SELECT line_number, database, user_name, address, auth_method FROM pg_hba_file_rules"
    var commands = advice.commands.leader.map { [advice.commands.query(rules, on: $0)] } ?? []
    var summary =
      "Let Patroni on \(member.name) log in to \(advice.leaderName): allow its rewind user, or else the superuser, for "
      + "the database postgres in pg_hba.conf there, check the password, and reload. Patroni then rewinds "
      + "\(member.name) by itself."
    if case .error(let error) = obstacle {
      summary =
        "Give pg_rewind on \(member.name) the login or the right that it lacks, then restart Patroni there. Its error: "
        + "\(error.prefix(240))."
      commands =
        (error.contains("pg_hba") ? commands : []) + [member.runtime.restarting()]
    }
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: summary,
      commands: commands,
      conditions: [.corrected],
      verify: ["\(advice.commands.list) shows \(member.name) streaming"],
      answers: advice.found(.rewindFailed, .rewindImpossible, .timelineSplit)
    )
  }

  /// The upstream lacks a slot or a file, without which a new copy would not stream either.
  private static func upstream(of member: MemberOutlook, in advice: Advice) -> Step? {
    guard let lack = member.lackOfUpstream, member.condition == .running, advice.has(.replicationBroken) else {
      return nil
    }
    let summary =
      switch lack {
      case .slot(let name):
        "Create the replication slot \(name) on the upstream of \(member.name), or correct primary_slot_name. With "
          + "use_slots, the upstream's Patroni creates it: its log shows why it does not."
      case .historyFile(let path):
        "Give the upstream of \(member.name) the file \(path), from another member or from the WAL archive."
      }
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: summary,
      commands: [advice.commands.list],
      verify: ["\(advice.commands.list) shows \(member.name) streaming"],
      answers: [.replicationBroken]
    )
  }

  /// The upstream refuses replication logins; members that are refused alike get the same step.
  private static func logins(in advice: Advice) -> [Step] {
    let refused = advice.concerned.filter { $0.isLoginRefused && !$0.condition.isGood }
    return refused.map { member in
      login(
        of: member,
        named: listText(
          refused.filter { $0.missingRole == member.missingRole && $0.lockedRole == member.lockedRole }.map(\.name)
        ),
        in: advice
      )
    }
  }

  private static func login(of member: MemberOutlook, named names: String, in advice: Advice) -> Step {
    let summary: String
    let query: String
    var conditions: [String] = []
    let unlocks = member.missingRole == nil && member.lockedRole != nil
    if let role = member.missingRole {
      summary =
        "Create the role \(role.prefix(200)) on \(advice.leaderName) with LOGIN, REPLICATION and the password in "
        + "Patroni's configuration, or correct the user name on \(names). Patroni creates it only in a new cluster."
      query = "SELECT rolname, rolcanlogin FROM pg_roles WHERE rolreplication"
    } else if let role = member.lockedRole {
      summary = "Let the role \(role) log in on \(advice.leaderName), so that \(names) can replicate."
      // In strict synchronous mode, the commit would wait for the standbys that it lets in.
      query = "SET synchronous_commit = local; ALTER ROLE \"\(role.replacing("\"", with: "\"\""))\" LOGIN"
    } else {
      summary =
        "Let \(advice.leaderName) accept the replication login of \(names): correct the password in Patroni's "
        + "configuration or the entry in pg_hba.conf."
      query =
        "SELECT line_number, user_name, address, auth_method, error FROM pg_hba_file_rules "
        + "WHERE 'replication' = ANY(database)"
      conditions = [
        "check that postgresql.authentication.replication is the same in every member's Patroni configuration and "
          + "matches the role's password"
      ]
    }
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: summary,
      commands: advice.commands.leader.map {
        [unlocks ? advice.commands.execute(query, on: $0) : advice.commands.query(query, on: $0)]
      } ?? [],
      conditions: unlocks ? [.proviso("if it is the replication user, and nobody locked it on purpose")] : [],
      preconditions: conditions,
      verify: ["\(advice.commands.list) shows \(member.name) streaming"],
      answers: advice.found(.replicationBroken, .memberStartFailed, .replicaCreationFailed)
    )
  }
}

// MARK: - The check of a live cluster

extension Question {
  /// A setting, a login or a file.
  fileprivate var configuration: RemedyAnswer {
    guard target != nil else { return withoutTarget }
    if let lower = lowerSetting { return .needed(lower) }
    if member.isReplayPaused?.value == true { return .needed("WAL replay on \(name) is paused.") }
    if member.isRestartPending?.value == true, [.settled(.streaming), .settled(.leader)].contains(condition) {
      return .needed("\(summary), but a changed setting needs a restart.")
    }
    return decisionByCondition
  }

  /// Settings that must not be lower on a standby than on its primary (PostgreSQL's manual, "Administrator's Overview"
  /// of hot standby).
  private static let notLower = [
    "max_connections", "max_prepared_transactions", "max_locks_per_transaction", "max_wal_senders",
    "max_worker_processes",
  ]

  private var lowerSetting: String? {
    guard member.isInRecovery?.value == true, let own = member.server?.settings,
      let leading = leader.name.flatMap({ cluster.member($0).server?.settings })
    else { return nil }
    for setting in Self.notLower {
      if let here = own[setting].flatMap({ Int($0) }), let there = leading[setting].flatMap({ Int($0) }), here < there {
        return "\(setting) is \(here) on \(name) and \(there) on \(leaderName), but a standby must not have less."
      }
    }
    return nil
  }
}
