import Model
@_spi(Story) import Timeline

/// Ranks lines by what came before them: a routine line may tell something new, and another may only repeat the past.
struct StoryNews {
  /// By member, the leader in its last heartbeat.
  private var leaders: [String?: String] = [:]
  private var failingClients: Set<SourceID> = []
  private var recoveries: [SourceID: Instant] = [:]
  private var storeStarts: [SourceID: Instant] = [:]

  /// Lines have to come in their order.
  mutating func rank(of line: Occurrence) -> StoryRank {
    switch line.kind {
    case .agentHeartbeat:
      return followsNewLeader(line) ? .step : .omitted
    case .clientWriteFailed:
      failingClients.insert(line.source)
    case .clientWriteSucceeded:
      guard failingClients.remove(line.source) != nil else { return .omitted }
      recoveries[line.source] = line.at
      return .keyEvent
    case .clientRestored:
      // The client's first write has told it.
      if let write = recoveries[line.source], line.at <= write + Slack.report { return .omitted }
    case .serverParameterChanged:
      return line[.host] == nil ? .omitted : .step
    case .dcsStarting:
      storeStarts[line.source] = line.at
    case .dcsMemberChanged:
      // While etcd replays its log at a start, it logs `added member` for every member that it ever had.
      if let start = storeStarts[line.source], line.at <= start + Horizon.series { return .omitted }
    default: break
    }
    return StoryRank(of: line)
  }

  private mutating func followsNewLeader(_ beat: Occurrence) -> Bool {
    let followed = beat.statedRole == .replica ? beat[.leader] : nil
    guard let leader = followed ?? (beat.statedRole == .leader ? beat.member : nil) else { return false }
    let before = leaders.updateValue(leader, forKey: beat.member)
    return followed != nil && before != nil && before != leader
  }
}
