import Analyzer
import ArgumentParser
import Model

struct EventSelection: ParsableArguments {
  @Option(
    help: "Print only this kind of event (leader.acquired) or group (leader). Can be repeated.",
    completion: .list(EventKind.allCases.map(\.rawValue))
  )
  var kind: [String] = []

  @Option(help: ArgumentHelp("Print only events of this member or about it. Can be repeated.", valueName: "name"))
  var member: [String] = []

  @Option(help: ArgumentHelp("Print only events from this component (patroni). Can be repeated.", valueName: "name"))
  var component: [String] = []

  mutating func validate() throws {
    if let mistake = query.mistake { throw ValidationError(mistake) }
  }

  var query: EventQuery { EventQuery(kind: kind, member: member, component: component) }
}
