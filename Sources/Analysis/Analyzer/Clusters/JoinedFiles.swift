import Algorithms
import Diagnosis
import Model
import Reading

/// The logs of several hosts that were printed one after another, as by `cat */*.log`.
///
/// Agents name their members. A server's log names nobody, and belongs to the agent's log beside it.
struct JoinedFiles {
  private struct File {
    /// In the order of their arrival.
    let events: ArraySlice<Event>
    var member: String?

    var arrivals: ClosedRange<Int> { events[events.startIndex].arrival...events[events.endIndex - 1].arrival }
    var span: ClosedRange<Int64> { events.lazy.map(\.printed).minAndMax().map { $0...$1 } ?? 0...0 }
  }

  private let source: SourceID
  private var agents: [File] = []
  private var servers: [File] = []

  /// Processes of one server write out of order by less, in milliseconds.
  private static let disorder: Int64 = 1000
  private static let most = 64

  /// `events` are those of agents and servers in one input, and `source` has its lines without a name.
  private init?(_ events: [Event], source: SourceID) {
    self.source = source
    var writers: [String] = []
    let lines = events.filter { $0.stamp != nil && ($0.role == .agent || $0.source == source) }.sorted {
      $0.arrival < $1.arrival
    }
    for name in lines.lazy.filter({ $0.role == .agent }).compactMap({ $0[.name] }) where name != writers.last {
      if writers.contains(name) || writers.count == Self.most { return nil }
      writers.append(name)
    }
    guard writers.count > 1 else { return nil }
    for run in lines.chunked(by: {
      $0.role == $1.role && $0.source == $1.source && $1.printed >= $0.printed - Self.disorder
    }) {
      guard run.first?.role == .agent else {
        servers.append(File(events: run))
        continue
      }
      // An agent that shares a file with its server, or one without a name, leaves the borders open.
      guard let name = Set(run.compactMap { $0[.name] }).only else { return nil }
      if let last = agents.last, last.member == name {
        guard last.events.endIndex == run.startIndex else { return nil }
        agents[agents.count - 1] = File(events: lines[last.events.startIndex..<run.endIndex], member: name)
      } else {
        agents.append(File(events: run, member: name))
      }
    }
    guard (1...Self.most).contains(servers.count) else { return nil }
    pair()
  }

  /// Either each host's two logs stand together, or all agents' logs and all servers' come in the same order.
  private mutating func pair() {
    let places = servers.map { server in
      agents.partitioningIndex { $0.arrivals.lowerBound > server.arrivals.lowerBound }
    }
    let inTurn = servers.count == agents.count ? Array(agents.indices) : []
    let isTogether = servers.count == 1 || Set(places).count > 1
    let choices = (isTogether ? [places.map { $0 - 1 }, places] : []) + [inTurn]
    let fitting = servers.map(possibleOwners)
    let all = choices + [fitting.compactMap(\.only)]
    guard let owners = all.first(where: { isPossible($0) && zip(fitting, $0).allSatisfy { $0.contains($1) } }) else {
      return
    }
    for (server, owner) in owners.enumerated() { servers[server].member = agents[owner].member }
  }

  /// No member has two servers at once.
  private func isPossible(_ owners: [Int]) -> Bool {
    guard owners.count == servers.count, owners.allSatisfy(agents.indices.contains) else { return false }
    let spans = Dictionary(grouping: servers.indices) { owners[$0] }.values.map { own in
      own.map { servers[$0].span }.sorted { $0.lowerBound < $1.lowerBound }
    }
    return !spans.contains { $0.adjacentPairs().contains { $0.overlaps($1) } }
  }

  /// The agents that started and promoted a server whenever this one was, unless none did.
  private func possibleOwners(of server: File) -> Set<Int> {
    var owners = Set(agents.indices)
    for (order, effect) in [
      (EventKind.leaderAcquired, EventKind.promotionRequested), (.serverLaunched, .serverStarting),
    ] {
      let orders = agents.map { $0.events.filter { $0.kind == order }.prefix(100).map(\.printed) }
      for line in server.events.filter({ $0.kind == effect }).prefix(10) {
        // Time zones differ by quarters of an hour.
        let near = orders.indices.filter { orders[$0].contains { (abs($0 - line.printed) + 2000) % 900_000 < 4000 } }
        if !near.isEmpty { owners.formIntersection(near) }
      }
    }
    return owners
  }

  /// Makes a source of each file.
  static func separate(in material: inout ReportMaterial, components: [Component]) {
    guard material.post?.hasWriters != true else { return }
    let (sources, events) = (material.sources, material.classified.events)
    var (unnamed, hasAgent) = ([Int: SourceID](), Set<Int>())
    var seen = [ComponentRole?](repeating: nil, count: sources.count)
    for index in events.indices {
      let (id, role) = (events[index].source, events[index].role)
      guard role == .agent || role == .server, id.index < seen.count, exchange(&seen[id.index], with: role) != role
      else { continue }
      // A line that was added below the output of Compose is not the last container's.
      if role == .agent, ![.compose, .composeTimestamps].contains(sources[id.index].framing) {
        hasAgent.insert(sources[id.index].input)
      }
      if role == .server, !sources[id.index].isNamedByPrefix { unnamed[sources[id.index].input] = id }
    }
    guard unnamed.keys.contains(where: hasAgent.contains) else { return }
    let inputs = Dictionary(grouping: events.filter { $0.role == .agent || $0.role == .server }) {
      sources[$0.source]?.input
    }
    for (input, source) in unnamed.sorted(by: { $0.key < $1.key }) {
      JoinedFiles(inputs[input] ?? [], source: source)?.separate(in: &material, components)
    }
  }

  private func separate(in material: inout ReportMaterial, _ components: [Component]) {
    let whole = material.sources[source.index]
    let files = (agents.filter { $0.events.first?.source == source } + servers).sorted {
      $0.arrivals.lowerBound < $1.arrivals.lowerBound
    }
    let readings = material.classified.readings.filter { $0.source == source && $0.stamp != nil }.sorted {
      $0.arrival < $1.arrival
    }
    let foreign = material.classified.events.filter { $0.source != source || !$0.role.isOnNode }.map(\.arrival)
    let borders = (foreign + files.flatMap { [$0.arrivals.lowerBound, $0.arrivals.upperBound] }).sorted()
    var places: [(arrivals: ClosedRange<Int>, source: SourceID?)] = []
    for file in files {
      places.append((extent(of: file, readings, borders, after: places.last?.arrivals.upperBound ?? -1), nil))
    }
    // Files are numbered by their first time.
    for (place, file) in files.enumerated().sorted(by: { $0.element.span.lowerBound < $1.element.span.lowerBound }) {
      guard let agent = agents.first(where: { $0.member == file.member })?.events.first?.source,
        let member = file.member
      else {

        continue
      }
      var own = whole
      (own.name, own.isNamedByPrefix) = (agent == source ? member : material.sources[agent.index].name, true)
      // Like a file, it begins and ends by itself, and its place says nothing about its clock.
      own.input = (material.sources.map(\.input).max() ?? 0) + 1
      material.joinedInputs[own.input] = whole.input
      while material.classified.tallies.count < material.sources.count {
        material.classified.tallies.append(SourceTally())
      }
      places[place].source = SourceID(material.sources.count)
      material.sources.append(own)
      var tally = material.classified.tallies[source.index].take(lines: places[place].arrivals.count, with: file.events)
      tally.componentBits = components.firstIndex { $0 == file.events.first?.component }.map { 1 << min($0, 63) } ?? 0
      material.classified.tallies.append(tally)
    }
    func owner(_ old: SourceID, _ arrival: Int) -> SourceID? {
      guard old == source, let place = places[places.partitioningIndex { $0.arrivals.upperBound >= arrival }...].first,
        place.arrivals.contains(arrival)
      else { return old }
      return place.source
    }
    material.classified.events = material.classified.events.compactMap { event in
      owner(event.source, event.arrival).map { event.placed(in: $0, arrival: event.arrival) }
    }
    material.classified.readings = material.classified.readings.compactMap { reading in
      guard let source = owner(reading.source, reading.arrival) else { return nil }
      var moved = reading
      moved.source = source
      return moved
    }
    guard servers[0].member == nil else { return }
    material.unread += 1
    material.complaints.append(
      "\(whole.path): PostgreSQL's lines are left out, as they are of several servers and do not say which; give the files themselves"
    )
  }

  /// With the lines before its first event and after its last one, up to where the time steps back.
  private func extent(of file: File, _ readings: [ClockReading], _ borders: [Int], after previous: Int) -> ClosedRange<
    Int
  > {
    let (first, last) = (file.arrivals.lowerBound, file.arrivals.upperBound)
    let floor = max(previous, borders[..<borders.partitioningIndex { $0 >= first }].last ?? -1)
    let ceiling = borders[borders.partitioningIndex { $0 > last }...].first ?? .max
    var time = file.events.first?.printed ?? 0
    let before = readings[..<readings.partitioningIndex { $0.arrival >= first }].reversed().prefix { reading in
      reading.arrival > floor && exchange(&time, with: reading.stamp?.milliseconds ?? 0) >= time - Self.disorder
    }
    time = file.events.last?.printed ?? 0
    let later = readings[readings.partitioningIndex { $0.arrival > last }...]
    let next = later.first { reading in
      reading.arrival >= ceiling || exchange(&time, with: reading.stamp?.milliseconds ?? 0) > time + Self.disorder
    }
    return (before.last?.arrival ?? first)...(next.map { min($0.arrival, ceiling) - 1 } ?? later.last?.arrival ?? last)
  }
}

extension Event {
  fileprivate var printed: Int64 { stamp?.milliseconds ?? 0 }
}

extension SourceTally {
  /// Splits off a part; the lines that were not recognised stay.
  fileprivate mutating func take(lines count: Int, with own: ArraySlice<Event>) -> SourceTally {
    var part = SourceTally()
    part.lines = min(count, recognizedLines)
    (part.recognizedLines, part.events) = (part.lines, min(own.count, events))
    (lines, recognizedLines, events) = (lines - part.lines, recognizedLines - part.lines, events - part.events)
    let ends = [own.first, own.last].map { event in
      event.map {
        ClockReading(source: $0.source, line: $0.line, arrival: $0.arrival, stamp: $0.stamp, outer: $0.outer)
      }
    }
    (part.first, part.last) = (ends[0], ends[1])
    return part
  }
}
