import Model

/// The fact by which a `LogRequirement` fails.
enum Reservation {
  /// `check` has found faults.
  case faults([Fault])
  /// Clients fail, although `check` reaches this primary.
  case failuresBeside(primary: String)
  case ongoing(Incident)
  /// No line shows how the incident went on, or whether writes work.
  case unfinished(Incident)
  /// A client that proves no outage is failing.
  case failingClient(Finding)
  /// The incident has cost a member that is not back.
  case lack(after: Incident)
  /// No recent line shows that a member is well; `after` is the incident that has cost it, if there is one.
  case noRecentLine(of: [MemberEnd], after: Incident?)
  /// The incident's trouble has paused, and is expected to return.
  case returning(Incident)
  /// The cluster has lost its writes by becoming a standby cluster.
  case demoted(by: Incident)
  case noService
  /// A lasting trouble of a cluster that is not shown to be at work.
  case risk(Finding)
  case reservation(Finding)
  case graveLine(Notable)
  case unasked
  /// An earlier part of a long log ends in an outage.
  case unendedOutage(Incident)
  case unseenChange(from: String, to: String)
  case absent(member: String)
  case incompleteInput

  var condition: Decision.Standing {
    switch self {
    case .faults, .failuresBeside, .ongoing, .lack, .returning, .risk: .wrong
    case .reservation(let finding): finding.code == .atRisk ? .wrong : .notCovered
    case .unfinished, .failingClient, .noRecentLine, .demoted, .noService, .graveLine, .unasked, .unendedOutage,
      .unseenChange, .absent,
      .incompleteInput:
      .notCovered
    }
  }

  /// Whether the log misses so much that what else it shows may not be true of the cluster now.
  var outdatesOthers: Bool {
    switch self {
    case .unfinished: true
    case .reservation(let finding): finding.code == .partialView
    default: false
    }
  }
}
