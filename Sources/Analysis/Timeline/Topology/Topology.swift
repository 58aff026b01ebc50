import Algorithms
package import Model

/// Which programs and backends in the logs are the cluster's, what each is for, and which stand in for each other.
public struct Topology: Sendable {
  /// The trouble with which an unplaced part ends the log.
  package struct Question: Sendable {
    package let part: SitePart
    let line: TimedEvent
  }

  /// All but the clients, which `ClientSources` places once the cluster's stops are known.
  let parts: [SitePart]
  let entrances: EntranceIndex
  /// The own ones.
  let backends: [Backend]
  let questions: [Question]
  let foreignStops: ForeignStops
  /// By the name of an own or a configured backend.
  let uses: [String: RouteUse]
  /// What the sessions of own proxies show of their ports.
  let usesOfPorts: [Int: RouteUse]
  /// By the name under which clients know it.
  let partsByHost: [String: SitePart]

  /// Whether an own backend serves only reads.
  package func servesReads(_ backend: String?) -> Bool { backend.flatMap { uses[$0] } == .reads }

  /// The own proxies or poolers.
  func own(_ role: ComponentRole) -> [Entrance] { entrances.all.filter { $0.id.role == role && $0.placing.isOwn } }

  /// The own proxy or pooler that wrote a line, or whose container or unit the line is about.
  func entrance(of line: Occurrence) -> Entrance.ID? { entrances.id(of: line.event) }

  /// The proxies or poolers through which writes can pass in place of this one.
  ///
  /// A member's own pooler leads only to that member.
  func alternatives(to id: Entrance.ID) -> [Entrance] {
    guard id.role == .proxy || entrances[id]?.member == nil else { return [] }
    return own(id.role).filter { $0.id != id && $0.use != .reads && (id.role == .proxy || $0.member == nil) }
  }

  /// Whether a program is the only one of its kind that carries writes.
  func isSingle(_ id: Entrance.ID?) -> Bool { id.map { alternatives(to: $0).isEmpty } ?? true }
}

extension IdentifiedLog {
  /// The subject of a sentence about the proxy or pooler in a line, with its name if it has others beside it.
  package func name(ofEntrance role: ComponentRole, in line: Occurrence?) -> String {
    let id: Entrance.ID? = line.flatMap(topology.entrance).flatMap { topology.isSingle($0) ? nil : $0 }
    return "The \(role.rawValue)" + (id.map { " " + $0.name } ?? "")
  }

  /// The unplaced parts whose last lines tell of trouble, each with that line.
  package var unplacedTroubles: [(part: SitePart, line: Evidence)] {
    topology.questions.map { question in
      let hasTime: Bool = question.line.event.stamp != nil || question.line.event.outer != nil
      return (question.part, evidence(question.line.event, at: hasTime ? question.line.at : nil))
    }
  }
}
