import Model
import Timeline

/// Words what parallel proxies, virtual addresses and unplaced parts leave open at the end of the log.
struct RouteNotes: ReadsObservations {
  let observations: Observations

  /// The proxies and poolers that pass no write, beside others that may.
  var spareLosses: [Finding] {
    tracks.routes.spareLosses.map { loss in
      let name: String = "the \(loss.entrance.role == .proxy ? "proxy" : "pooler") \(loss.entrance.name)"
      let since: String = loss.by.hasTime ? " since \(loss.by.at.timeOfDay)" : ""
      let state: String = loss.backend.map { "has had no server in \($0)\(since)" } ?? "has been stopped\(since)"
      return Finding(
        .atRisk,
        by: [tracks.evidence(loss.by)],
        "\(name) \(state): only clients with another way can write"
      )
    }
  }

  /// A backend with one server for each member is empty for each standby, but so is one that lacks the leader.
  var idleBackend: Finding? {
    tracks.routes.unexplainedIdleBackend.map { loss in
      let clause =
        "the backend \(loss.backend ?? "") has only a standby, and no line shows a backend that has the leader"
      return Finding(.openQuestion, by: [tracks.evidence(loss.by)], clause)
    }
  }

  var uncheckedBackend: Finding? {
    guard let loss = tracks.routes.closures.last(where: { $0.backend != nil }), let start = loss.uncheckedStart else {
      return nil
    }
    let clause: String = "no line shows that the backend \(loss.backend ?? "") has a server since the proxy's start"
    return Finding(.openQuestion, by: [tracks.evidence(start)], clause)
  }

  var doubleAddress: Finding? {
    let rivals: [AddressHistory.Holding] = tracks.routes.address.rivals
    guard let first = rivals.first else { return nil }
    let clause: String =
      "\(listText(rivals.map(\.host))) each hold the virtual address of \(first.address) as MASTER: "
      + "check that VRRP passes between them, or give them unicast peers"
    return Finding(.atRisk, by: rivals.map { tracks.evidence($0.began) }, clause)
  }

  /// The trouble of parts that no line ties to the cluster.
  var questions: [Finding] {
    log.unplacedTroubles.prefix(Self.mostQuestions).map { part, line in
      let trouble: String = part.kind == .backend ? "has no server" : "does not work"
      let kind: String = part.kind == .dcs ? "DCS member" : part.kind.rawValue
      let clause: String =
        "the \(kind) \(part.name) \(trouble), and no line shows whether it belongs to this cluster "
        + "(--place NAME=own or =foreign)"
      return Finding(.openQuestion, by: [line], clause)
    }
  }

  private static let mostQuestions: Int = 3

  /// The last move of a virtual address, which changes no status.
  var move: Finding? {
    guard let (from, to) = tracks.routes.address.moves.last else { return nil }
    let when: String = to.began.hasTime ? " at \(to.began.at.timeOfDay)" : ""
    let sentence = "The virtual address of \(to.address) moved from \(from.host) to \(to.host)\(when)"
    var note = Finding(.openQuestion, by: [tracks.evidence(to.began)], sentence)
    (note.severity, note.over) = (.warning, true)
    return note
  }
}
