import Algorithms

/// The rules for `pg_hba`: members log in to each other to replicate and to rewind.
extension ClusterConfiguration {
  var accessFindings: [Audit.Finding?] {
    let addresses = (members.compactMap(\.address) + writeBackends.flatMap(\.servers).map(\.address)).filter {
      !$0.isLocal && $0.host != nil
    }.uniqued(on: \.host)
    return members.flatMap { member -> [Audit.Finding?] in
      guard let list = accessList(of: member) else { return [] }
      let clients = addresses.filter { list.isCopied || !member.isAt($0) }
      func account(_ role: String) -> Setting? { member.own["postgresql.authentication.\(role).username"] }
      let replication = list.refusal(
        .replicationNotAllowed,
        of: account("replication")?.value,
        to: "replication",
        from: clients
      ) {
        "No replication line of pg_hba covers \($0)."
      }
      guard member["postgresql.use_pg_rewind"]?.isOn == true,
        let database = member.own["postgresql.database"].map(\.value) ?? "postgres"
      else { return [replication] }
      let rewind = list.refusal(
        .rewindOff,
        of: (account("rewind") ?? account("superuser"))?.value,
        to: database,
        from: clients
      ) {
        "A rewind logs in to the leader's database \(database), and no line of pg_hba covers \($0)."
      }
      return [replication, rewind]
    }
  }

  private func accessList(of member: ConfiguredMember) -> AccessList? {
    let file = documents.of(.access).nearest(to: member.source.location, by: \.location).first
    let exists = member.stored != nil
    return [
      AccessList(rules: member.own.list("postgresql.pg_hba"), home: "postgresql.pg_hba", isCopied: false),
      AccessList(
        rules: member.cluster?.list("postgresql.pg_hba") ?? [],
        home: "postgresql.pg_hba, " + (exists ? "" : "here and ") + "with patronictl edit-config"
      ),
      AccessList(rules: file?.lines ?? [], home: "pg_hba.conf", isCopied: documents.of(.access).count < members.count),
      AccessList(
        rules: member.own.list("bootstrap.pg_hba"),
        home: "bootstrap.pg_hba, and without the dash in each pg_hba.conf",
        question: exists ? "Is pg_hba.conf still as bootstrap.pg_hba wrote it?" : nil
      ),
    ].first { !$0.rules.isEmpty }
  }
}

private struct AccessList {
  let rules: [Setting]
  /// Where it is changed.
  let home: String
  /// A list of its own need not admit the member itself, but one that is copied to the others must.
  var isCopied = true
  var question: String?

  /// `user` is nil if it is not known.
  func refusal(
    _ rule: AuditRule,
    of user: String?,
    to database: String,
    from clients: [Address],
    problem: (String) -> String
  ) -> Audit.Finding? {
    let refused = clients.filter { address in !rules.contains { $0.mayAdmit(user, to: database, from: address) } }
    guard !refused.isEmpty else { return nil }
    // A password that is stored as MD5 fails under SCRAM, while the method md5 takes both kinds.
    let method = rules.contains { $0.text.words.contains("md5") } ? "md5" : "scram-sha-256"
    let type =
      (rules[0].key.isEmpty ? "" : "- ") + (rules.contains { $0.text.hasPrefix("hostssl") } ? "hostssl" : "host")
    let lines = refused.map { address in
      let mask = address.ipv4 != nil ? "/32" : address.host?.contains(":") == true ? "/128" : ""
      return "\(type) \(database) \(user ?? "USER") \(address.host ?? "")\(mask) \(method)  # at the top of \(home)"
    }
    return Audit.Finding(
      rule,
      at: rules.last,
      problem((user.map { "\($0) from " } ?? "") + refused.compactMap(\.host).joined(separator: ", ")),
      kind: question == nil ? .mistake : .unclear,
      question: question,
      instead: lines.joined(separator: "\n")
    )
  }
}

extension Setting {
  /// False only if a line of `pg_hba` surely does not; the database `all` does not include replication.
  fileprivate func mayAdmit(_ user: String?, to database: String, from address: Address) -> Bool {
    let words = text.words
    guard words.count >= 5, words[0].hasPrefix("host") else { return value == nil || text.hasPrefix("include") }
    // A group, a file or a pattern may stand for any name.
    func covers(_ column: String, _ names: [String]) -> Bool {
      column.split(separator: ",").contains {
        names.contains($0.unquoted) || $0.known == nil || "+@/".contains($0.prefix(1))
      }
    }
    guard covers(words[1], database == "replication" ? [database] : [database, "all", "sameuser", "samerole"]),
      user.map({ covers(words[2], [$0, "all"]) }) ?? true, !words[4...].contains("reject")
    else { return false }
    let parts = words[3].split(separator: "/")
    if words[3].contains(":") { return address.ipv4 == nil && parts.first != "::1" }
    let network = Address(words[3])
    guard let base = network.ipv4, let own = address.ipv4 else { return network.ipv4 == 0 || !network.isLocal }
    let bits =
      parts.dropFirst().first.flatMap { UInt8($0) }.map(Int.init) ?? Address(words[4]).ipv4?.nonzeroBitCount ?? 0
    return (base ^ own) >> max(0, 32 - bits) == 0
  }
}
