public import Model

/// Compares the remedies of a report with the state of the live cluster.
///
/// A pure function: the same report and answers give the same check.
public struct CheckMaker {
  let report: Report
  let answers: ClusterAnswers
  let cluster: ObservedCluster
  let leader: ObservedLeader
  let comparison: IdentityComparison

  /// Checks all remedies of a report; `now` is when the cluster was queried.
  public static func check(_ report: Report, answers: ClusterAnswers, at now: Instant, generator: Generator) -> Check {
    let cluster = ObservedCluster(answers, reported: report.cluster, askedAt: now)
    let leader = cluster.leader
    let comparison = IdentityComparison(reported: report.cluster, cluster: cluster, leader: leader)
    let maker = CheckMaker(report: report, answers: answers, cluster: cluster, leader: leader, comparison: comparison)
    let unmentioned = comparison.identity == .other ? [] : cluster.unmentioned(of: report.cluster)
    let checked = CheckedCluster(cluster, leader: leader, unmentioned: unmentioned)
    let asked = maker.asked
    let notes = maker.notes(asked: asked)
    let remedies = maker.remedies
    return Check(
      generator: generator,
      checkedAt: now,
      reportedUntil: report.input.lastAt,
      identity: comparison.identity,
      outcome: .of(
        remedies,
        notes: notes,
        isAnswered: maker.isAnswered,
        isMemberOut: checked.members.contains(where: \.isOut)
      ),
      cluster: checked,
      asked: asked,
      notes: notes,
      remedies: remedies
    )
  }

  /// Whether any source shows the cluster's state, which a history alone does not.
  var isAnswered: Bool { cluster.members.contains(where: \.hasAnswered) || cluster.listedBy != nil }

  private var asked: [AskedSource] {
    let naming = MemberNaming(reported: report.cluster, answers: answers)
    let servers = answers.servers.map { server in
      AskedSource(
        kind: .postgresql,
        place: server.place.description,
        member: naming.knownName(of: server),
        problem: server.facts == nil ? server.unanswered?.words ?? "no answer" : nil
      )
    }
    let agents = answers.agents.map { agent in
      AskedSource(
        kind: .patroni,
        place: agent.place.description,
        member: naming.knownName(of: agent),
        problem: agent.isAnswered ? nil : agent.unanswered?.words ?? "no answer"
      )
    }
    return servers + agents + answers.files.map { AskedSource(kind: .file, place: $0.name) }
  }

  private var remedies: [CheckedRemedy] {
    var checked: [CheckedRemedy] = []
    let listed = report.incidents.flatMap(\.remediation)
    let unlisted = report.plan?.filter { $0.code != .inspectCluster && !listed.covers($0) } ?? []
    for incident in report.incidents {
      let isLast = incident.id == report.incidents.last?.id
      for remedy in incident.remediation + (isLast ? unlisted : []) {
        let question = Question(
          remedy: remedy,
          incident: incident,
          target: RemedyTarget.member(of: remedy, in: incident, of: report),
          report: report,
          cluster: cluster,
          leader: leader,
          identity: comparison.identity
        )
        let result = CheckedRemedy(question)
        if let index = checked.firstIndex(where: { $0.isSame(as: result) }) {
          checked[index].incidents.append(incident.id)
        } else {
          checked.append(result)
        }
      }
    }
    return checked
  }
}

extension CheckedRemedy {
  init(_ question: Question) {
    let decision = question.decision
    let remedy = question.remedy
    self.init(
      code: remedy.code,
      urgency: remedy.urgency,
      summary: remedy.summary,
      member: question.target,
      incidents: [question.incident.id],
      answer: decision.answer,
      reasons: decision.reasons,
      wouldTell: decision.wouldTell,
      preconditions: decision.answer == .stillNeeded ? remedy.preconditions : [],
      commands: decision.answer == .stillNeeded ? remedy.commands : decision.looks
    )
  }

  /// Whether two incidents advise the same, with the same answer.
  fileprivate func isSame(as other: CheckedRemedy) -> Bool {
    code == other.code && summary == other.summary && answer == other.answer && reasons == other.reasons
      && commands == other.commands
  }
}
