import Algorithms
package import Model

/// Which host holds each of keepalived's virtual addresses.
package struct AddressHistory: Sendable {
  /// A time in which one host was MASTER.
  package struct Holding: Sendable {
    /// keepalived's instance.
    package let address: String
    package let host: String
    package let began: Occurrence
    /// When the host gave it up, or was last heard before another one took it; nil if it has it still.
    package var end: Instant?
    /// When another host next took it.
    var movedAt: Instant?
  }

  /// In time order.
  package private(set) var holdings: [Holding] = []
  private var hosts: [String: Set<String>] = [:]

  /// A host that starts takes the address after three advertisements that it has not heard, in seconds.
  private static let startUp: Double = Horizon.calm

  init(_ log: IdentifiedLog, coverage: LogCoverage) {
    let lines: [Occurrence] = log.occurrences.of(.runtimeAddress, .faultOther).filter {
      $0[.value] != nil && ($0.kind == .runtimeAddress || $0.reason == .addressFault)
    }
    guard !lines.isEmpty else { return }
    let exits: [Occurrence] = log.occurrences.of(.runtimeExited, .runtimeStateChanged).filter(\.endsAddressKeeper)
    var open: [String: [Int]] = [:]
    var firstLines: [[String]: Instant] = [:]
    for line in (lines + exits).sorted(by: { $0.index < $1.index }) {
      let isOfContainer: Bool = line.kind == .runtimeExited && line.event.unit == nil
      let host: String = (isOfContainer ? line[.name] : nil) ?? log.name(of: line.source)
      for address in line.kind == .runtimeAddress || line.kind == .faultOther ? [line[.value] ?? ""] : Array(open.keys)
      {
        for place in open[address, default: []] where host.isContainer(ofSource: holdings[place].host) {
          holdings[place].end = line.at
        }
        open[address]?.removeAll { holdings[$0].end != nil }
      }
      guard let address = line[.value] else { continue }
      // With a check script, keepalived does not mark its first state as `(init)`.
      let isFirst: Bool = hosts[address, default: []].insert(host).inserted && line.state != .master
      if isFirst || line.text.contains("(init)") { firstLines[[address, host]] = line.at }
      guard line.state == .master else { continue }
      let hasJustStarted: Bool = firstLines[[address, host]].map { line.at <= $0 + Self.startUp } ?? false
      // A host that dies logs nothing, so the address has moved unless that host is heard later, or was never heard here.
      for place in open[address, default: []]
      where !hasJustStarted && !isAlive(holdings[place], after: line, log, coverage) {
        holdings[place].end = line.at
      }
      open[address]?.removeAll { holdings[$0].end != nil }
      if let last = holdings.lastIndex(where: { $0.address == address }), holdings[last].host != host {
        holdings[last].movedAt = line.at
      }
      open[address, default: []].append(holdings.count)
      holdings.append(Holding(address: address, host: host, began: line))
    }
  }

  /// Whether a holder's log goes on after another host has taken the address, without a new start of keepalived.
  private func isAlive(_ holding: Holding, after line: Occurrence, _ log: IdentifiedLog, _ coverage: LogCoverage)
    -> Bool
  {
    let next: Occurrence? = log.occurrences.first(
      Sign(.runtimeAddress) { $0.source == holding.began.source && $0.index > line.index },
      member: nil,
      in: Window(from: line.at, to: nil)
    )
    guard next?.text.contains("(init)") != true else { return false }
    return coverage.times(of: holding.began.source).last.map { $0 > line.at + Slack.report } ?? false
  }

  /// The time in which clients that use an address still come to a host; nil unless another host could have taken it.
  func holding(by host: String, at instant: Instant) -> Window? {
    let last: Holding? = holdings.last { $0.began.at <= instant - Slack.stamp }
    guard let last, last.host == host, hosts[last.address, default: []].count > 1 else { return nil }
    return Window(from: last.began.at, to: last.movedAt)
  }

  /// The changes of the holder, in time order.
  package var moves: [(from: Holding, to: Holding)] {
    let changes = Dictionary(grouping: holdings, by: \.address).values.flatMap { $0.adjacentPairs() }
    return changes.filter { $0.host != $1.host && $0.end != nil }.map { ($0, $1) }.sorted {
      $0.to.began.index < $1.to.began.index
    }
  }

  /// The hosts that hold one address together at the end of the log; empty if there are none.
  package var rivals: [Holding] {
    let open: [String: [Holding]] = Dictionary(grouping: holdings.filter { $0.end == nil }, by: \.address)
    return open.sorted { $0.key < $1.key }.first { $0.value.count > 1 }?.value ?? []
  }
}

extension Occurrence {
  fileprivate var endsAddressKeeper: Bool {
    guard kind == .runtimeExited || state == .stopped || isBoot else { return false }
    return event.unit.map { $0.includes("keepalived") } ?? (kind == .runtimeExited || isBoot)
  }
}
