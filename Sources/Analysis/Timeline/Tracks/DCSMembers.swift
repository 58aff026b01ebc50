import Algorithms
import Model

/// The state of one server of the DCS, such as an etcd member.
enum DCSMemberState: String, Sendable {
  case running, down
  /// Its process runs, but has not found a leader yet.
  case starting
}

/// A track for each member of the DCS, from which its quorum follows.
struct DCSMembers: Sendable {
  let tracks: [String: [StateSpan<DCSMemberState>]]

  /// A healthy member may log nothing for days, so it is presumed to run until a line shows its loss.
  init(logs: [String: [Occurrence]], losses: [LostStoreMember]) {
    let lost = Dictionary(grouping: losses, by: \.name)
    tracks = Set(logs.keys).union(lost.keys).reduce(into: [:]) { tracks, name in
      let lines = logs[name] ?? []
      var changes = lines.prefix(1).map { StateSpan(DCSMemberState.running, .presumed(.lastLine), since: $0) }
      for loss in lost[name] ?? [] {
        changes.append(StateSpan(.down, loss.by.kind == .dcsPeerLost ? .presumed(.others) : .shown, since: loss.by))
        if let back = loss.back { changes.append(StateSpan(.running, .presumed(.lastLine), since: back)) }
      }
      let steps = lines.filter { [.dcsStarting, .dcsReady, .dcsLeaderElected].contains($0.kind) }
      for (start, ready) in steps.adjacentPairs() where start.kind == .dcsStarting && ready.kind != .dcsStarting {
        changes.append(StateSpan(.starting, .shown, since: start))
        changes.append(StateSpan(.running, .presumed(.lastLine), since: ready))
      }
      for change in changes.sorted(by: { $0.from < $1.from }) where change.state != tracks[name]?.last?.state {
        if let last = tracks[name]?.indices.last { tracks[name]?[last].to = change.from }
        tracks[name, default: []].append(change)
      }
      tracks[name]?.removeAll { $0.to == $0.from }
    }
  }

  /// The times in which at least half of `size` members did not run.
  func withoutMajority(of size: Int) -> [(window: Window, by: Occurrence)] {
    let changes = tracks.flatMap { name, spans in spans.map { (name: name, span: $0) } }.sorted {
      ($0.span.from, $0.name) < ($1.span.from, $1.name)
    }
    var absent: Set<String> = []
    var spans: [(window: Window, by: Occurrence)] = []
    for (name, span) in changes {
      let lackedMajority = absent.count * 2 >= size
      if span.state == .running { absent.remove(name) } else { absent.insert(name) }
      guard lackedMajority != (absent.count * 2 >= size), let line = span.began else { continue }
      if lackedMajority {
        spans[spans.count - 1].window.to = span.from
      } else {
        spans.append((Window(from: span.from, to: nil), line))
      }
    }
    return spans
  }
}
