import Algorithms
import Model

extension CausalPairs {
  /// Pairs of lines that have a common key, and can only be in one order.
  ///
  /// Needs times with their dates and zones, to leave out lines that are far apart.
  func orderings() -> [CausalPair] {
    let near = elections().filter { pair in
      guard let earlier = time(pair.earlier), let later = time(pair.later) else { return false }
      return abs(later - earlier) <= 15_000
    }
    return timelines() + near + launches()
  }

  /// No member names a timeline before the promoted server has chosen it.
  ///
  /// A timeline that two members chose is ambiguous, and left out.
  private func timelines() -> [CausalPair] {
    func byTimeline(_ marks: [Int]) -> [String: [Int]] {
      Dictionary(grouping: marks) { event($0)[.timeline] ?? "" }
    }
    let chosen = byTimeline(marks(of: .timelineSelected))
    let mentions = byTimeline(marks(of: .timelineOfLeader, .timelineFetching, .replicationStreaming))
    return chosen.sorted { $0.key < $1.key }.flatMap { timeline, choices -> [CausalPair] in
      guard !timeline.isEmpty, choices.count == 1, let choice = choices.first else { return [] }
      var witnesses = Set([source(choice)])
      return (mentions[timeline] ?? []).filter { witnesses.insert(source($0)).inserted }
        .map { .order(choice, $0, minimumDelay: -100) }
    }
  }

  /// Patroni logs the process ID of the server that it starts, so the two logs are of one host and one clock.
  ///
  /// Containers reuse process IDs, so the ID must be unique within five minutes.
  private func launches() -> [CausalPair] {
    func byProcess(_ kind: EventKind, _ process: (Event) -> Int?) -> [Int?: [Int]] {
      Dictionary(grouping: marks(of: kind).sorted { time($0) ?? 0 < time($1) ?? 0 }) { process(event($0)) }
    }
    func only(of marks: [Int], near instant: Int64) -> Int? {
      let reach = Int64(PatroniDefaults.longestSkew * 1000)
      let later = marks[marks.partitioningIndex { time($0) ?? 0 >= instant - reach }...]
      let near = later.prefix(2).filter { time($0) ?? 0 <= instant + reach }
      return near.count == 1 ? near.first : nil
    }
    let starts = byProcess(.serverStarting, \.processID)
    let launches = byProcess(.serverLaunched) { $0.fields.integer(.pid) }
    let delays: ClosedRange<Int64> = -500...3000
    return marks(of: .serverLaunched).compactMap { launch in
      guard let process = event(launch).fields.integer(.pid), let launched = time(launch),
        only(of: launches[process, default: []], near: launched) == launch,
        let start = only(of: starts[process, default: []], near: launched), source(start) != source(launch),
        let started = time(start), delays.contains(launched - started)
      else { return nil }
      return CausalPair(
        earlier: start,
        later: launch,
        minimumDelay: delays.lowerBound,
        maximumDelay: delays.upperBound,
        weight: 12
      )
    }
  }

  /// No etcd member names the leader of a term before its election.
  private func elections() -> [CausalPair] {
    let started = Dictionary(grouping: marks(of: .dcsElectionStarted), by: { event($0)[.term] ?? "" })
    return marks(of: .dcsLeaderElected).compactMap { elected in
      guard let term = event(elected)[.term], let candidates = started[term], candidates.count == 1,
        source(candidates[0]) != source(elected)
      else { return nil }
      return CausalPair(earlier: candidates[0], later: elected, minimumDelay: -20)
    }
  }
}
