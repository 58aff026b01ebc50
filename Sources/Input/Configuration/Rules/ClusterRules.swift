import Algorithms

/// The rules that compare the members with each other and with the DCS.
extension ClusterConfiguration {
  private typealias Finding = Audit.Finding

  var memberFindings: [Audit.Finding?] {
    duplicates + loopbacks + overrides + [lackOfCandidates, lackOfSpare] + manualFailovers
  }

  private var manualFailovers: [Finding?] {
    documents.of(.repmgr).map(\.settings).filter { $0["failover"].map { $0.value == "manual" } ?? true }.map {
      Finding(
        .failoverManual,
        at: $0["failover"] ?? $0.all.first,
        "repmgr's failover is manual, which is its default.",
        instead: "failover='automatic'  # at the end of the file, with promote_command and follow_command"
      )
    }
  }

  private var duplicates: [Finding?] {
    members.filter { member in member.name != nil && members.count { $0.name == member.name } > 1 }.map {
      Finding(
        .memberDuplicate,
        at: $0.own["name"],
        "Several members are called \($0.name ?? "").",
        instead: $0.own["name"]?.rewritten("A_NAME_OF_ITS_OWN") ?? ""
      )
    }
  }

  private var loopbacks: [Finding?] {
    let advertised = members.flatMap { [$0.own["restapi.connect_address"], $0.own["postgresql.connect_address"]] }
      .compactMap(\.self)
    let urls = stores.compactMap { $0["advertise-client-urls"] }
    let lists =
      stores.compactMap { $0["initial-cluster"] }
      + members.flatMap { $0.own.list("etcd3.hosts") + $0.own.list("etcd.hosts") }
    let known = advertised.map(\.address) + backends.flatMap(\.servers).map(\.address) + lists.flatMap(\.addresses)
    guard Set(known.filter { !$0.isLocal }.compactMap(\.host)).count > 1 else { return [] }
    return (advertised + urls).filter { !$0.addresses.isEmpty && $0.addresses.allSatisfy(\.isLocal) }.map { setting in
      let address =
        (setting.name == "connect_address" ? "" : setting.text.hasPrefix("https") ? "https://" : "http://")
        + "ADDRESS_OF_THIS_HOST"
        + (setting.address.port.map { ":\($0)" } ?? "")
      return Finding(
        .loopbackAdvertised,
        at: setting,
        "\(setting.key) is \(setting.address.host ?? ""), but the cluster has several hosts.",
        instead: setting.rewritten(address)
      )
    }
  }

  private var overrides: [Finding?] {
    documents.of(.postgresql).filter { $0.path.fileName.contains("auto") }.flatMap { file -> [Finding?] in
      guard let member = members.nearest(to: file.location, by: \.source.location).first else { return [] }
      return file.settings.all.filter { $0.key.allSatisfy { $0.isLetter || $0.isNumber || "._".contains($0) } }.map {
        altered in
        let key = "postgresql.parameters." + altered.key
        let parameter = altered.with(key: key)
        guard let managed = member.inForce(key), parameter.differs(from: managed) else { return nil }
        // Patroni passes these on the command line, which wins.
        let wins = ConfiguredMember.clusterOnly[key] == nil || altered.key == "wal_keep_size"
        let adoption =
          managed == member.own[key]
          ? managed.rewritten(parameter.yaml) + "  # in postgresql.parameters" : member.tune([(key, parameter.yaml)])
        return Finding(
          wins ? .settingOverridden : .settingIgnored,
          at: altered,
          "ALTER SYSTEM has set \(altered.key) to \(parameter.printable ?? "one value"), and Patroni to \(managed.printable ?? "another").",
          question: wins ? "Is the altered value meant for all members?" : nil,
          instead: (wins ? adoption + "\n# if it was set by mistake: " : "") + "ALTER SYSTEM RESET \(altered.key);"
        )
      }
    }
  }

  private var lackOfCandidates: Finding? {
    let barred = members.filter { $0.mayLead == false }
    guard areAllMembersKnown, members.count - barred.count <= 1,
      let tag = barred.first?.own["tags.nofailover"] ?? barred.first?.own["tags.failover_priority"]
    else { return nil }
    return Finding(
      .noFailoverCandidate,
      at: tag,
      "Tags forbid \(barred.count) of the \(members.count) members to lead.",
      question: "Is \(barred[0].name ?? "this member") fit to lead?",
      instead: tag.name == "nofailover" ? "nofailover: false" : "failover_priority: 1"
    )
  }

  private var lackOfSpare: Finding? {
    guard members.count > 1, members[0]["synchronous_mode"]?.isOn == true,
      let strict = members[0]["synchronous_mode_strict"], strict.isOn == true
    else { return nil }
    guard members.count(where: { $0.own["tags.nosync"]?.isOn != true }) < 3 else { return lackOfSpareInSites }
    guard areAllMembersKnown else { return nil }
    return Finding(
      .syncWithoutSpare,
      at: strict,
      "Synchronous mode is strict, and there is no second standby that could confirm commits.",
      instead: "# add a member without the tag nosync"
    )
  }

  private var lackOfSpareInSites: Finding? {
    let leaders: [(member: ConfiguredMember, standbys: Int)] = members.enumerated().compactMap { place, leader in
      let standbys: Int = members.indices.count { $0 != place && members[$0].mayConfirmCommits(of: leader) }
      return leader.mayLead != false && standbys < 2 ? (leader, standbys) : nil
    }
    guard let worst = leaders.min(by: { $0.standbys < $1.standbys }), let limit = worst.member["synchronous_cross_site"]
    else { return nil }
    return Finding(
      .syncWithoutSpare,
      at: limit,
      "Synchronous mode is strict, and synchronous_cross_site leaves \(worst.member.name ?? "a member") "
        + "\(worst.standbys == 0 ? "no" : "only one") standby that could confirm commits.",
      kind: worst.standbys > 0 ? .choice : areAllMembersKnown ? .mistake : .unclear,
      question: areAllMembersKnown ? nil : "Are these \(members.count) all the members?",
      instead: "# add a member at a site that it allows, or change the setting to prefer_local or prefer_remote"
    )
  }

  var storeFindings: [Audit.Finding?] {
    // A member that was added later lists more of them than the first one does.
    let sizes = stores.map { store -> Int? in
      guard let list = store["initial-cluster"] else {
        return store.has("discovery", "discovery-srv") || !store.has("advertise-client-urls") ? nil : 1
      }
      return list.value.map { Set($0.split(separator: ",").map { $0.trimmed.prefix { $0 != "=" } }).count }
    }
    let size = sizes.contains(nil) ? nil : sizes.compactMap(\.self).max()
    let oldAPI = members.compactMap { $0.own.has("etcd3") ? nil : $0.own.all.first { $0.key.hasPrefix("etcd.") } }
    return stores.flatMap { store -> [Finding?] in
      let anchor = store["initial-cluster"] ?? store["advertise-client-urls"] ?? store["listen-client-urls"]
      let retention = store["auto-compaction-retention"]
      let grows = members.contains { $0.own.has("etcd3") } && (retention == nil || retention?.seconds() == 0)
      let version = store["version"]?.value ?? ""
      let isEnabled = store["enable-v2"].map { $0.isOn != false } ?? (version.isVersion(before: [3, 4]) == true)
      let servesOldAPI = isEnabled ? version.isVersion(before: [3, 6]) : false
      let place = anchor?.form == .flag ? "among the flags of etcd" : "beside this line"
      let kept = store["auto-compaction-mode"]?.text == "revision" ? "1000" : "1h"
      let compaction = (retention ?? anchor)?.rewritten(kept, key: "auto-compaction-retention") ?? ""
      return [
        Finding(
          .dcsTooFewMembers,
          at: size ?? 3 < 3 ? anchor : nil,
          "etcd has only \(size == 1 ? "one member" : "two members").",
          // A second voter that has not started yet would cost the first one its quorum.
          instead: "etcdctl member add NAME --learner --peer-urls=URL  # start and promote it, until there are three"
        ),
        Finding(
          .dcsNoCompaction,
          at: grows ? retention ?? anchor : nil,
          "etcd keeps every revision.",
          instead: compaction + (retention == nil ? "  # \(place)" : "")
        ),
      ]
        + oldAPI.map { section in
          Finding(
            .dcsV2API,
            at: servesOldAPI == true ? nil : section,
            "Patroni's section etcd uses version 2 of the API"
              + (isEnabled ? "." : ", and etcd's settings lack enable-v2."),
            kind: servesOldAPI == nil ? .unclear : .mistake,
            question: servesOldAPI == nil ? "Is etcd 3.6 or newer?" : nil,
            instead: (section.form == .key
              ? "etcd3:  # in place of etcd:" : "PATRONI_ETCD3_  # in place of PATRONI_ETCD_")
              + ", on all members during a pause\n# etcd then needs auto-compaction-retention"
          )
        }
    }
  }
}
