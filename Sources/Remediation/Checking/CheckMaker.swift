public import Model

/// Compares the remedies of a report with the state of the live cluster.
///
/// A pure function: the same report and answers give the same check.
public enum CheckMaker {
  /// Checks all remedies of a report; `now` is when the cluster was queried.
  public static func check(_ report: Report, answers: ClusterAnswers, at now: Instant, generator: Generator) -> Check {
    let cluster = ObservedCluster(answers, report: report, askedAt: now)
    let leader = cluster.leader
    let past = ReportedPast(report: report)
    let comparison = IdentityComparison(past: past, cluster: cluster, leader: leader)
    let naming = MemberNaming(report: report, answers: answers)
    let unmentioned = comparison.identity == .other ? [] : cluster.unmentioned(of: report)
    return Check(
      generator: generator,
      checkedAt: now,
      reportedUntil: report.input.lastAt,
      identity: comparison.identity,
      cluster: CheckedCluster(cluster, leader: leader, unmentioned: unmentioned),
      asked: asked(answers, naming: naming),
      notes: Notes(cluster: cluster, leader: leader, past: past, comparison: comparison, answers: answers).all,
      remedies: remedies(past, cluster: cluster, leader: leader, identity: comparison.identity)
    )
  }

  private static func asked(_ answers: ClusterAnswers, naming: MemberNaming) -> [AskedSource] {
    answers.servers.map { server in
      AskedSource(
        kind: .postgresql,
        place: server.place.description,
        member: naming.knownName(of: server),
        problem: server.facts == nil ? server.unanswered?.words ?? "no answer" : nil
      )
    }
      + answers.agents.map { agent in
        AskedSource(
          kind: .patroni,
          place: agent.place.description,
          member: naming.knownName(of: agent),
          problem: agent.isAnswered ? nil : agent.unanswered?.words ?? "no answer"
        )
      } + answers.files.map { AskedSource(kind: .file, place: $0.name) }
  }

  private static func remedies(
    _ past: ReportedPast,
    cluster: ObservedCluster,
    leader: ObservedLeader,
    identity: ClusterIdentity
  ) -> [CheckedRemedy] {
    var checked: [CheckedRemedy] = []
    for incident in past.report.incidents {
      for remedy in incident.remediation {
        let target = RemedyTarget.member(of: remedy, in: incident, cluster: past.report.cluster)
        let question = Question(
          remedy: remedy,
          incident: incident,
          target: target,
          past: past,
          cluster: cluster,
          leader: leader,
          identity: identity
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

extension PatroniAnswers {
  public var isAnswered: Bool { facts != nil || listing != nil || history != nil || configuration != nil }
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
