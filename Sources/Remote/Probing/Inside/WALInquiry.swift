import ClusterFacts
import DockerAccess
import HostAccess
import Model

/// Counts the commits that members have beyond the fork, in three rounds.
///
/// The leader tells its timeline history, each member runs its own pg_waldump, and the leader names the tables.
struct WALInquiry {
  /// Seconds that each answer may take.
  let patience: Int
  let usesSudo: Bool
  /// Nil unless throwaway containers are allowed.
  let project: ComposeProject?

  /// Seconds for which pg_waldump may run.
  private var readingTime: Int { patience * 6 }

  /// One for each member of a cluster; nil where the WAL has nothing to tell.
  func readings(of members: [Member]) -> [DivergedWAL?] {
    guard let leader = Self.leader(among: members) else { return members.map { _ in nil } }
    let isAstray = members.map { $0.id != leader.id && $0.reply?.serverFacts?.isStreaming != true }
    let isAnyReadable = zip(members, isAstray).contains { $1 && unreadable($0) == nil }
    let lineage =
      isAnyReadable ? ask("lineage", Questions(patience: patience).lineage(of: leader), within: patience) : nil
    return zip(members, isAstray).map { member, isAstray in
      guard isAstray else { return nil }
      if let unread = unreadable(member) { return unread }
      guard let lineage else {
        return .outOfReach(on: member.name, "\(leader.name)'s timeline history could not be read")
      }
      return reading(of: member, after: lineage, of: leader)
    }
  }

  /// The primary that holds the lock, or the only primary if no list of the members could be read.
  private static func leader(among members: [Member]) -> Member? {
    let primaries = members.filter { $0.reply?.serverFacts?.isInRecovery == false }
    let listed = members.flatMap { $0.reply?.agent(named: $0.name)?.listing?.members ?? [] }
    let holders = listed.filter { ["leader", "promoted"].contains($0.role) }.map(\.name)
    return primaries.filter { listed.isEmpty || holders.contains($0.name) }.only
  }

  /// Nil if the member's WAL can be read.
  private func unreadable(_ member: Member) -> DivergedWAL? {
    switch member.site.container?.state {
    case nil, "running": member.site.survey == nil ? .outOfReach(on: member.name, "it could not be queried") : nil
    case "removed": .outOfReach(on: member.name, "its container was removed")
    default: project == nil ? .inStoppedContainer(of: member.name) : nil
    }
  }

  private func reading(of member: Member, after lineage: JSONValue, of leader: Member) -> DivergedWAL? {
    let answer: JSONValue?
    do {
      answer = try inReach(member) {
        ask("wal", Questions(patience: readingTime).wal(of: $0, after: lineage), within: readingTime)
      }
    } catch {
      return .outOfReach(on: member.name, "the throwaway container failed (\(error.reason))")
    }
    guard let answer else { return .outOfReach(on: member.name, "it could not be queried") }
    guard var wal = DivergedWAL(answer, of: member) else { return nil }
    wal.systemIdentifier = lineage["system"]?.string
    if wal.hasCommits == true, let changes = answer["changes"],
      let tables = ask("tables", Questions(patience: patience).tables(changes, on: leader), within: patience)
    {
      wal.learn(tables: tables)
    }
    return wal
  }

  /// Asks the member itself, or a throwaway container with its data.
  private func inReach(_ member: Member, _ question: (Member) -> JSONValue?) throws(DockerError) -> JSONValue? {
    guard let project, let container = member.site.container, container.state != "running" else {
      return question(member)
    }
    let throwaway = try ThrowawayContainer(for: container, in: project, seconds: readingTime + Inquiry.slack)
    defer { throwaway.remove() }
    var site = Site(node: member.site.node)
    (site.container, site.address, site.survey) = (throwaway.facts, HostAddress(throwaway.facts, as: nil), Survey())
    return question(Member(site: site, process: nil))
  }

  /// Nil without an answer.
  private func ask(_ topic: String, _ run: ScriptRun?, within seconds: Int) -> JSONValue? {
    let reply = ScriptRun.all([run], usesSudo: usesSudo, seconds: seconds + Inquiry.slack)[0]
    let answer = reply?["answers"].flatMap { MemberReply($0, having: topic) }?.answer(topic)
    return answer?.failure == nil || answer?.json["outcome"] != nil ? answer?.json : nil
  }
}
