import Model
import TestSupport

/// A program beside the cluster that gets into trouble, and whose lines resemble those of the cluster's programs.
enum Neighbour: CaseIterable {
  case server, serverWithClient, serverWithPooler, backend, proxy, writer

  /// Adds its lines to a Compose log, under a random name and at a random time within `period`.
  func add(to log: inout [Substring], within period: ClosedRange<Instant>, using dice: inout SeededGenerator) {
    let name = String((0..<7).compactMap { ($0.isMultiple(of: 2) ? "fgjkmqvxz" : "aiouy").randomElement(using: &dice) })
    let length = period.upperBound.seconds(since: period.lowerBound)
    let lines = Lines(
      name: name,
      period: period,
      fault: period.lowerBound + .random(in: 0.2...0.8, using: &dice) * length
    )
    let added: [String] =
      switch self {
      case .server: lines.server
      case .serverWithClient: lines.server + lines.client
      case .serverWithPooler: lines.server + lines.pooler
      case .proxy: lines.proxy
      case .writer: lines.writer
      case .backend: []
      }
    Self.merge(added, into: &log, within: period)
    guard self == .backend,
      let place = log.indices.filter({ log[$0].contains(" haproxy[") }).randomElement(using: &dice),
      let head = log[place].firstMatch(of: #/^.* haproxy\[\d+\]: /#)?.output
    else { return }
    log.insert(contentsOf: lines.lossOfBackend.map { head + $0 }, at: place + 1)
  }

  /// Compose prints all services in time order while it follows them, and else one after the other.
  private static func merge(_ added: [String], into log: inout [Substring], within period: ClosedRange<Instant>) {
    func time(of line: Substring) -> Instant? {
      guard let start = line.utf8.firstIndex(of: UInt8(ascii: "|")) else { return nil }
      let stamp: String = String(line[start...].dropFirst(2).prefix(23))
      let text: String = stamp.replacing(" ", with: "T").replacing(",", with: ".")
      return Instant(rfc3339: text + "Z").flatMap { period.contains($0) ? $0 : nil }
    }
    let dated = log.indices.compactMap { place in time(of: log[place]).map { (place: place, at: $0) } }
    let isFollowed = zip(dated, dated.dropFirst()).allSatisfy { $1.at + 10 > $0.at }
    guard isFollowed else { return log += added.map { $0[...] } }
    var (at, places) = (period.lowerBound, [(place: Int, line: String)]())
    for line in added {
      at = time(of: line[...]) ?? at
      places.append((dated.first { $0.at > at }?.place ?? log.count, line))
    }
    for (place, line) in places.sorted(by: { $0.place < $1.place }).reversed() { log.insert(line[...], at: place) }
  }

  private struct Lines {
    let name: String
    let period: ClosedRange<Instant>
    let fault: Instant

    private func stamp(_ at: Instant) -> String { at.rfc3339.dropLast().replacing("T", with: " ") + " UTC" }

    private func times(from start: Instant, every pause: Double) -> [Instant] {
      stride(from: 0, to: period.upperBound.seconds(since: start), by: pause).map { start + $0 }
    }

    var server: [String] {
      let start = period.lowerBound + 1
      return [
        (start, "starting PostgreSQL 16.4 on x86_64-pc-linux-gnu"),
        (start + 0.1, "database system is ready to accept connections"),
        (fault, "received fast shutdown request"),
        (fault + 0.2, "database system is shut down"),
      ].map { "\(name)-db | \(stamp($0)) [1] LOG:  \($1)" } + ["\(name)-db exited with code 0"]
    }

    var client: [String] {
      let error = #"psycopg2.OperationalError: connection to server at "\#(name)-db" (192.0.2.8), port 5432 failed"#
      return times(from: fault, every: 3).map { "\(name) | \($0.rfc3339) ERROR \(error): Connection refused" }
    }

    var pooler: [String] {
      [
        (period.lowerBound + 2, "process up: PgBouncer 1.23.1, libevent 2.1.12-stable (epoll), adns: c-ares 1.18.1"),
        (
          period.lowerBound + 3,
          "S-0x55d1: \(name)/\(name)@192.0.2.8:5432 new connection to server (from 192.0.2.9:4011)"
        ),
        (fault + 1, "got SIGTERM, fast exit"),
      ].map { "\(name)-pool | \(stamp($0)) [1] LOG \($1)" }
    }

    var lossOfBackend: [String] {
      [
        "Server \(name)/\(name)1 is DOWN, reason: Layer4 connection problem, info: \"Connection refused\", check "
          + "duration: 0ms. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.",
        "backend \(name) has no server available!",
      ]
    }

    var proxy: [String] {
      let start = "\(name)-gate | \((period.lowerBound + 1).rfc3339) [NOTICE]   (1) : New worker (8) forked"
      return [start] + lossOfBackend.map { "\(name)-gate | \(fault.rfc3339) [WARNING]  (8) : \($0)" }
    }

    var writer: [String] {
      times(from: period.lowerBound, every: 1).enumerated().map {
        "\(name) | \($1.rfc3339) INFO wrote /var/spool/\($0).pdf"
      }
    }
  }
}
