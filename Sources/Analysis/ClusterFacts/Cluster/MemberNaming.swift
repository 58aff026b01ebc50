package import Model

/// Finds the member's name for a server or Patroni API, of which the connection shows only the address.
package struct MemberNaming {
  private let reported: [Member]
  private let listed: [ListedMember]

  package init(reported: Cluster, answers: ClusterAnswers) {
    self.reported = reported.members
    listed = (answers.agents.compactMap(\.listing) + answers.files.compactMap(\.listing)).flatMap(\.members)
  }

  /// The name that the report uses for a member, which may have aliases.
  func canonical(_ name: String) -> String { nameInReport(name) ?? name }

  /// The member's name, or the address if the name is unknown.
  func name(of server: ServerAnswers) -> String { knownName(of: server) ?? server.place.description }

  func name(of agent: PatroniAnswers) -> String { knownName(of: agent) ?? agent.place.description }

  package func knownName(of server: ServerAnswers) -> String? {
    if let given = server.givenName { return canonical(given) }
    let name =
      listed.first { $0.place == server.place }?.name ?? nameOfReceiver(server.facts)
      ?? nameInReport(server.place.host) ?? onlyOne(at: server.place.host)
    return name.map(canonical)
  }

  package func knownName(of agent: PatroniAnswers) -> String? {
    if let given = agent.givenName { return canonical(given) }
    let name =
      agent.facts?.name ?? listed.first { $0.agentPlace == agent.place }?.name ?? nameInReport(agent.place.host)
      ?? onlyOne(at: agent.place.host)
    return name.map(canonical)
  }

  /// A standby connects to its primary with its member's name, and uses a slot named after it
  /// (`slot_name_from_member_name` in `patroni/utils.py`).
  private func nameOfReceiver(_ facts: ServerFacts?) -> String? {
    guard let receiver = facts?.receiver else { return nil }
    if let name = receiver.applicationName, known.contains(name) { return name }
    guard let slot = receiver.slot else { return nil }
    let named = known.filter { Self.slotName($0) == slot }
    return named.count == 1 ? named.first : nil
  }

  private var known: Set<String> { Set(reported.map(\.name) + listed.map(\.name)) }

  static func slotName(_ member: String) -> String {
    String(member.lowercased().map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
  }

  private func nameInReport(_ host: String) -> String? {
    reported.first { $0.name == host || $0.aliases.contains(host) }?.name
  }

  private func onlyOne(at host: String) -> String? {
    let names = Set(listed.filter { $0.place?.host == host }.map(\.name))
    return names.count == 1 ? names.first : nil
  }
}
