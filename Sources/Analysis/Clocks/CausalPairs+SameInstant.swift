import Model

extension CausalPairs {
  /// Pairs of lines that report the same event.
  ///
  /// They are found without their times, so they can show time zones and dates.
  func sameInstants() -> [CausalPair] {
    connections() + refusedWrites()
  }

  /// HAProxy and PgBouncer both log PgBouncer's connection, with the same port.
  ///
  /// Ports are reused, so uses are paired in order.
  private func connections() -> [CausalPair] {
    let pairs = matched(marks(of: .proxyConnected), marks(of: .poolerServerConnected)) { event in
      event[event.kind == .proxyConnected ? .peer : .localAddress]
    }
    return pairs.map { CausalPair(earlier: $0.left, later: $0.right, minimumDelay: -300, maximumDelay: 300, weight: 2) }
  }

  /// The server logs that it refused a write, and the client logs the error.
  private func refusedWrites() -> [CausalPair] {
    let refused = marks(of: .serverRefusedWrite)
    let failed = marks(of: .clientWriteFailed).filter { event($0).reason == .readOnly }
    let pairs = matched(refused, failed) { _ in "" }
    return (pairs.isEmpty ? matchedByTimeOfDay(refused, failed) : pairs).map { pair in
      CausalPair(earlier: pair.left, later: pair.right, minimumDelay: -50, maximumDelay: 1500, weight: 2)
    }
  }

  /// Pairs them by time of day if one log is shorter.
  ///
  /// It works for clients that print no date, if the server refused a write at that time on only one day.
  private func matchedByTimeOfDay(_ refused: [Int], _ failed: [Int]) -> [(left: Int, right: Int)] {
    let refusals = TimesOfDay(
      refused.compactMap { mark in
        event(mark).stamp.flatMap { $0.missing == .nothing ? (mark, $0.milliseconds) : nil }
      }
    )
    return failed.compactMap { mark in
      guard let stamp = event(mark).stamp, stamp.missing == .date else { return nil }
      let time = Int(stamp.milliseconds)
      return refusals.mark(in: time - 1500..<time + Int(stamp.resolution)).map { ($0, mark) }
    }
  }
}

extension ClockTable {
  /// For each mark, the one of another source that reports the same event.
  func partners(by pairs: [CausalPair]) -> [Int?] {
    var partners = [Int?](repeating: nil, count: marks.count)
    for pair in pairs {
      partners[pair.earlier] = pair.later
      partners[pair.later] = pair.earlier
    }
    return partners
  }
}
