import Model

/// Patroni's three times, in seconds.
struct PatroniTiming: Equatable {
  var ttl: Int
  var loopWait: Int
  var retryTimeout: Int

  /// What Patroni 3.2 and later make of them.
  var adjusted: PatroniTiming {
    let ttl = max(20, ttl)
    let retry = max(3, retryTimeout)
    guard 1 + 2 * retry <= ttl else { return PatroniTiming(ttl: ttl, loopWait: 1, retryTimeout: (ttl - 1) / 2) }
    return PatroniTiming(ttl: ttl, loopWait: min(max(1, loopWait), ttl - 2 * retry), retryTimeout: retry)
  }

  var text: String { "ttl \(ttl), loop_wait \(loopWait) and retry_timeout \(retryTimeout)" }
}

/// The rules that one member's settings decide.
extension ConfiguredMember {
  private typealias Finding = Audit.Finding

  var findings: [Audit.Finding?] {
    ignored + outdated + [invalidSiteMode, brokenTiming, cappedTTL, rewind, unmanagedSynchrony, keptWAL] + choices
  }

  var timing: PatroniTiming? {
    guard let ttl = inForce("ttl")?.number, let loop = inForce("loop_wait")?.number,
      let retry = inForce("retry_timeout")?.number
    else { return nil }
    return PatroniTiming(ttl: ttl, loopWait: loop, retryTimeout: retry)
  }

  var timingInForce: PatroniTiming? {
    guard var timing = requestedTiming else { return nil }
    if own.has("zookeeper") { timing.ttl = min(timing.ttl, ZooKeeperDefaults.longestSession) }
    return timing
  }

  private var requestedTiming: PatroniTiming? { adjustsTiming ? timing?.adjusted : timing }

  private var adjustsTiming: Bool { source.version?.isVersion(before: [3, 2]) != true }

  /// The switches without which a cluster loses writes or members.
  private static let safeguards =
    "synchronous_mode synchronous_mode_strict failsafe_mode use_pg_rewind use_slots wal_log_hints".words

  /// The question before a setting is turned on that can make commits wait.
  private static func price(of name: String) -> String? {
    if name == "synchronous_mode_strict" {
      return "Does a standby stream now, and may all commits hang whenever none does?"
    }
    return name.hasPrefix("synchronous_") ? "May each commit wait for standbys?" : nil
  }

  private var ignored: [Finding?] {
    let homes = Dictionary(
      uniqueKeysWithValues: Self.defaults.keys.map { (String($0.split(separator: ".").last ?? ""), $0) }
    )
    let strays = own.all.filter { "bootstrap.dcs." + (homes[$0.name] ?? "") != $0.key } + (stored?.all ?? [])
    return strays.map { stray in
      guard let home = homes[stray.name], stray != stored?[home], let used = inForce(home),
        stray.differs(from: used)
      else { return nil }
      // The cluster may rely on what is in force, and a server may not even start with less.
      let isLess = stray.isOn == false || home.contains(".parameters.") && stray.size ?? 0 < used.size ?? 0
      let removal = stray == stored?[stray.key] ? edit([(stray.key, "null")]) : "# remove this line"
      let isRemoved = stored?[home] != nil || isLess
      return Finding(
        .settingIgnored,
        at: stray,
        "\(stray.key) is \(stray.text), but \(used.text) is in force.",
        question: isRemoved ? nil : Self.price(of: stray.name),
        instead: isRemoved ? removal : tune([(home, stray.yaml)])
      )
    }
  }

  private var invalidSiteMode: Finding? {
    let modes: [String] = ["any", "balanced", "local_only", "remote_only", "prefer_local", "prefer_remote"]
    guard let setting = self["synchronous_cross_site"], let mode = setting.value, !modes.contains(mode.lowercased())
    else { return nil }
    return Finding(
      .settingInvalid,
      at: setting,
      "synchronous_cross_site is \(setting.printable ?? "set"), which is none of \(modes.joined(separator: ", ")).",
      instead: tune([(setting.key, "SITE_MODE")])
    )
  }

  private var outdated: [Finding?] {
    guard let stored else { return [] }
    return own.below("bootstrap.dcs").all.filter { Int($0.name) == nil }.map { written in
      guard let used = stored[written.key] ?? Self.defaults[written.key].map({ written.with(text: $0) }),
        written.differs(from: used)
      else { return nil }
      let isLessSafe = Self.safeguards.contains(written.name) && written.isOn == true && used.isOn == false
      let wasNeverSet = isLessSafe && stored[written.key] == nil
      return Finding(
        .bootstrapDiffers,
        at: written,
        "bootstrap.dcs has \(written.key) \(written.printable ?? "with one value"), but the cluster has \(used.printable ?? "another").",
        kind: isLessSafe ? .mistake : .choice,
        question: wasNeverSet
          ? Self.price(of: written.name) ?? "Is the cluster meant to run with it?"
          : isLessSafe ? "Is the cluster meant to run without it?" : nil,
        instead: wasNeverSet ? edit([(written.key, written.text)]) : written.rewritten(used.yaml)
      )
    }
  }

  private var brokenTiming: Finding? {
    guard let timing, adjustsTiming ? timing != timing.adjusted : timing.loopWait + 2 * timing.retryTimeout > timing.ttl
    else { return nil }
    let (loop, retry) = (max(1, timing.loopWait), max(3, timing.retryTimeout))
    let values = [("ttl", max(20, timing.ttl, loop + 2 * retry)), ("loop_wait", loop), ("retry_timeout", retry)]
    let problem =
      adjustsTiming
      ? "become \(timing.adjusted.text)\(source.version == nil ? " since Patroni 3.2" : ""): ttl must be at least 20, and"
      : "are in force, but ttl must be"
    return Finding(
      .timingRuleBroken,
      at: self["ttl"] ?? self["loop_wait"] ?? self["retry_timeout"],
      "\(timing.text) \(problem) at least loop_wait + 2 × retry_timeout.",
      instead: tune(values.filter { inForce($0)?.number != $1 }.map { ($0, "\($1)") })
    )
  }

  /// Patroni requests `ttl` as the timeout of its ZooKeeper session, and ignores what the server grants.
  private var cappedTTL: Finding? {
    guard let requested = requestedTiming, let granted = timingInForce, granted.ttl < requested.ttl else { return nil }
    let limit = granted.ttl
    let fits = granted.loopWait + 2 * granted.retryTimeout <= limit
    let safe = fits ? granted : PatroniTiming(ttl: limit, loopWait: 10, retryTimeout: (limit - 10) / 2)
    let values = [("ttl", safe.ttl), ("loop_wait", safe.loopWait), ("retry_timeout", safe.retryTimeout)]
    return Finding(
      .ttlCapped,
      at: inForce("ttl"),
      "ttl is \(requested.ttl), but ZooKeeper grants at most \(limit) s unless its maxSessionTimeout or tickTime was raised."
        + (fits ? "" : " That is less than loop_wait + 2 × retry_timeout."),
      question: fits ? "Does ZooKeeper run with its default maxSessionTimeout?" : nil,
      instead: tune(values.filter { inForce($0)?.number != $1 }.map { ($0, "\($1)") })
    )
  }

  /// Since PostgreSQL 18, initdb turns them on unless it is told otherwise.
  private var mayHaveChecksums: Bool {
    let options = own.below("bootstrap.initdb").all.map { $0.key + $0.text }
    let version = own["postgresql.bin_dir"]?.text.split { !$0.isNumber }.first.flatMap { Int($0) }
    return !options.contains { $0.contains("no-data-checksums") }
      && (version ?? 0 >= 18 || options.contains { $0.contains("data-checksums") || $0.known == nil })
  }

  private var rewind: Finding? {
    // The member's file, which is missing, may turn it on.
    guard let use = own.isEmpty ? self["postgresql.use_pg_rewind"] : inForce("postgresql.use_pg_rewind") else {
      return nil
    }
    if use.isOn == false {
      return Finding(
        .rewindOff,
        at: use,
        "use_pg_rewind is not on.",
        question: doubt(about: use.key),
        instead: own[use.key] == nil ? edit([(use.key, "true")]) : "use_pg_rewind: true"
      )
    }
    guard let hints = self["postgresql.parameters.wal_log_hints"], hints.isOn == false, !mayHaveChecksums, !own.isEmpty
    else { return nil }
    return Finding(
      .rewindOff,
      at: hints,
      "pg_rewind needs wal_log_hints or data checksums, and both are off.",
      question: "Does 'SHOW data_checksums' say off?",
      instead: edit([(hints.key, "on")])
    )
  }

  private var unmanagedSynchrony: Finding? {
    guard let names = self["postgresql.parameters.synchronous_standby_names"], names.value != nil,
      inForce("synchronous_mode")?.isOn == false
    else { return nil }
    // `ANY 2 (…)` must not become a single standby.
    let count = names.text.contains("(") ? Int(names.text.prefix { $0 != "(" }.filter(\.isNumber)) ?? 1 : 1
    return Finding(
      .syncUnmanaged,
      at: names,
      "synchronous_standby_names is set, but synchronous_mode is off.",
      question: "May Patroni choose the synchronous standby in place of that list?",
      instead: tune([("synchronous_mode", "true")] + (count > 1 ? [("synchronous_node_count", "\(count)")] : []))
    )
  }

  private var keptWAL: Finding? {
    let segments = cluster?["postgresql.parameters.wal_keep_segments"].map { $0.number.map { Double($0) * 16 } }
    guard let slots = self["postgresql.use_slots"], slots.isOn == false,
      !(own.all + (cluster?.all ?? [])).contains(where: { $0.name == "restore_command" }),
      let kept = self["postgresql.parameters.wal_keep_size"].map(\.megabytes) ?? segments ?? 128, kept < 1024
    else { return nil }
    return Finding(
      .walNotKept,
      at: slots,
      "Without slots or a restore_command, only \(Int(kept)) MB of WAL are kept for replicas.",
      question: "May the primary keep all WAL that a replica has not fetched?",
      instead: edit([(slots.key, "true")])
    )
  }

  private var choices: [Finding?] {
    func off(_ setting: Setting?) -> Setting? { setting?.isOn == false ? setting : nil }
    let limit = "postgresql.parameters.max_slot_wal_keep_size"
    let slot = self[limit] == nil || self[limit]?.number == -1 ? cluster?.below("slots").all.first : nil
    let level = own["log.level"].flatMap {
      ["WARN", "WARNING", "ERROR", "CRITICAL", "FATAL"].contains($0.text.uppercased()) ? $0 : nil
    }
    return [
      Finding(
        .failsafeOff,
        at: off(inForce("failsafe_mode")),
        "failsafe_mode is not on.",
        question: doubt(about: "failsafe_mode"),
        instead: edit([("failsafe_mode", "true")])
      ),
      Finding(.watchdogOff, at: off(own["watchdog.mode"]), "The watchdog is off.", instead: "mode: automatic"),
      Finding(
        .slotWALUnlimited,
        at: slot,
        "There are permanent slots, and no limit on the WAL that they keep.",
        question: "May a consumer that is 50 GB behind lose its slot?",
        instead: own[limit]?.rewritten("50GB") ?? tune([(limit, "50GB")])
      ),
      Finding(
        .patroniLogQuiet,
        at: level,
        "Patroni logs only warnings and errors.",
        instead: level?.rewritten("INFO") ?? ""
      ),
    ]
  }
}
