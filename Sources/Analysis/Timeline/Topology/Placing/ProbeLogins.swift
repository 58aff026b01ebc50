import Algorithms
import Model

/// Finds a pooler's refusals of the test logins of `failscope check`.
///
/// They use the superuser's pool, once in each run, and say nothing about the pools of the applications.
enum ProbeLogins {
  /// The arrival numbers of their lines.
  static func arrivals(in site: SiteLines) -> Set<Int> {
    let containers: [ContainerFacts] = site.sources.firstNonNil { $0.origin?.containers } ?? []
    let superusers = Set(containers.compactMap(\.superuser) + ["postgres"])
    var found: Set<Int> = []
    for lines in site.bySource(.pooler).values {
      let (others, own) = lines.filter { $0.event[.user] != nil }.partitioned {
        superusers.contains($0.event[.user] ?? "")
      }
      guard others.contains(where: { $0.event[.database] != "pgbouncer" && $0.event[.user]?.hasPrefix("(") == false })
      else { continue }
      let refusals: [TimedEvent] = own.filter(\.event.isRefusalOfPool)
      for run in refusals.chunked(by: { $1.at <= $0.at + ClientTime.timeout }) {
        let clients = Set(run.filter { $0.event.kind == .poolerClientFailed }.map { $0.event[.peer] })
        if clients.count < ClientSources.fewestFailures { found.formUnion(run.map(\.event.arrival)) }
      }
    }
    return found
  }
}

extension Event {
  fileprivate var isRefusalOfPool: Bool {
    kind == .poolerClientFailed || kind == .poolerLoginFailed
      || kind == .poolerServerClosed && self[.reason] == "login_failed"
  }
}
