public import Model
public import Diagnosis

/// The remedies of one incident, the most urgent first, with the names from the log.
///
/// Destructive remedies are left out if they could delete the only copy of committed data, if the log shows no healthy
/// leader, or if it shows that they were already carried out.
public func remedies(for incident: Incident, facts: IncidentFacts, context: AdviceContext) -> [Remedy] {
  remedies(in: IncidentOutlook(incident, facts: facts), context: context)
}

/// The same for an incident of earlier lines, with the context of the latest ones.
package func remedies(for open: OpenIncident, context: AdviceContext) -> [Remedy] {
  remedies(in: IncidentOutlook(open), context: context)
}

/// The remedies of one incident; a pure function of its arguments.
func remedies(in incident: IncidentOutlook, context: AdviceContext) -> [Remedy] {
  remedies(in: Advice(incident: incident, context: context))
}

func remedies(in advice: Advice) -> [Remedy] {
  var advice = advice
  let (incident, context) = (advice.incident, advice.context)
  for definition in remedyDefinitions where context.manager == .patroni || !definition.kind.isForPatroni {
    advice.remedies += definition.remedies(in: advice).map(advice.guarded)
  }
  // A fenced pod starts again and may be rewound, so its data is copied before that.
  if advice.concerned.contains(where: { $0.runtime.kind == .pod }) {
    let copies = advice.remedies.filter { $0.code == .salvageDivergedWrites }
    advice.remedies = copies + advice.remedies.filter { $0.code != .salvageDivergedWrites }
  }
  // Data that is restored or copied onto a failing disk is lost again.
  let writing: Set<RemedyCode> = [
    .restartMember, .reinitMember, .rewindMember, .rebuildDataDirectory, .restoreFromBackup,
  ]
  if incident.failingDisk != nil, let look = advice.remedies.firstIndex(where: { $0.code == .investigateCrash }),
    let first = advice.remedies[..<look].firstIndex(where: { writing.contains($0.code) })
  {
    advice.remedies.insert(advice.remedies.remove(at: look), at: first)
  }
  for index in advice.remedies.indices { advice.remedies[index].finishCommands(context) }
  // Remedies of the same urgency keep their order, but repairs wait for a look at failing writes or two primaries.
  return Urgency.allCases.flatMap { urgency in
    let same = advice.remedies.filter { $0.urgency == urgency }
    let isLookFirst =
      same.allSatisfy { [.inspectCluster, .restartMember].contains($0.code) }
      || same.contains { $0.code == .inspectCluster && $0.answers == [.dualPrimary] }
    return isLookFirst ? same.filter { $0.code == .inspectCluster } + same.filter { $0.code != .inspectCluster } : same
  }
}

/// The remedies for findings outside of incidents: clocks, missing logs, risks without consequences so far.
public func remedies(forTopLevel findings: [Finding], context: AdviceContext) -> [Remedy] {
  remedies(in: IncidentOutlook(kind: nil, status: .resolved, findings: findings), context: context)
}

extension Remedy {
  mutating func finishCommands(_ context: AdviceContext) {
    commands = CommandWriter(context: context).placed(commands)
    Placeholder.fill(&self, with: context.placeholders)
    Placeholder.explain(in: &self, by: context.manager)
  }
}
