import Diagnosis
import Model

/// A running proxy or pooler that `check` has found not to reach some members, and the kind of cure that it needs.
struct BrokenRoute {
  enum Need: Equatable {
    /// Its container lacks the name by which clients look for it.
    case alias
    case network(to: String)
    /// An instruction without a full stop.
    case correction(String)
    /// Somebody has disabled a server in the proxy, or paused the pooler.
    case release
    /// It keeps an old address or old connections.
    case refresh
  }

  let entrance: AskedEntrance
  let members: [String]
  let need: Need

  var program: AskedProgram { entrance.program }
}

extension Advice {
  /// Empty unless the cluster was asked.
  var brokenRoutes: [BrokenRoute] {
    faults.compactMap { fault in
      let (entrance, members): (AskedEntrance, [String])
      switch fault.kind {
      case .misrouted(let found): (entrance, members) = (found, [leaderName])
      case .unchecked(let found, let names): (entrance, members) = (found, names)
      default: return nil
      }
      return need(of: entrance, for: members).map { BrokenRoute(entrance: entrance, members: members, need: $0) }
    }
  }

  /// The proxies or poolers that `check` has found; the log counts only for a kind of which it found none.
  func askedEntrances(_ role: ComponentRole) -> [AskedProgram] {
    (context.present?.entrances ?? []).map(\.program).filter { $0.isProxy == (role == .proxy) }.distinct
  }

  /// Nil while its own checks and retries may still find the way.
  private func need(of entrance: AskedEntrance, for names: [String]) -> BrokenRoute.Need? {
    guard let present = context.present else { return nil }
    let program = entrance.program
    if entrance.way == .closed, !program.networksWithoutAliases.isEmpty { return .alias }
    let next = program.isProxy ? names : entrance.unreached.keys.sorted()
    if let target = next.first(where: { entrance.unreached[$0] != nil }) { return .network(to: target) }
    let isHeld = program.isProxy ? names.contains(where: entrance.disabled.contains) : !context.poolerPauses.isEmpty
    let isChanging =
      present.entrances.contains { $0.program.isNew && ($0.program.isProxy || $0.program == program) }
      || names.contains { present.member($0)?.postgres.isNew == true }
      || names.contains(leaderName) && (context.isLeaderNew || context.isRouteNew && !program.isProxy)
    guard !isChanging || isHeld else { return nil }
    return correction(of: entrance, for: names).map(BrokenRoute.Need.correction) ?? (isHeld ? .release : .refresh)
  }

  /// What a reload alone would not change.
  private func correction(of entrance: AskedEntrance, for names: [String]) -> String? {
    if entrance.way == .closed {
      return "Check the address on which \(entrance.program.title) listens, and the firewall before it"
    }
    guard entrance.program.isProxy else { return nil }
    if !entrance.members.isEmpty, !names.allSatisfy(entrance.members.contains) {
      return "Add a server line for \(listText(names))"
    }
    guard case .member(let other) = entrance.way, other != context.present?.leader, entrance.followsPrimary else {
      return nil
    }
    return "Make the health check of the backend for writes query Patroni's /primary"
  }
}
