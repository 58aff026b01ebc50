import Analyzer
import Diagnosis
import FailscopeKit
import Model
import Platform
import Reporting

struct EventsTool: Tool {
  let loader: LogLoader

  let name = "events"
  let purpose = """
    Lists what the logs say in a span of time, as events of all logs in order of time. Use it to look closer at a moment \
    that 'analyze' names.
    """
  let required: [ToolParameter] = [.paths]
  let optional: [ToolParameter] = [.since, .until, .timezone, .kind, .member, .component, .limit]

  private static let defaultLimit = 50

  func answer(_ arguments: ToolArguments) throws -> String {
    var selection = EventQuery(kind: arguments.texts(.kind), component: arguments.texts(.component))
    if let mistake = selection.mistake { throw Failure(mistake) }
    var result = try loader.analysis(of: arguments.texts(.paths), arguments, selection: selection)
    selection.member = members(arguments.texts(.member), in: result)
    let found = selection.events(in: result)
    let gap = result.isPartlyUnread ? "Not all of the input could be read, so events may be missing.\n" : ""
    if found.isEmpty, !result.events.isEmpty, !(selection.member + selection.component).isEmpty {
      let components = Set(result.events.map(\.event.component.name)).sorted().list()
      return gap + "0 events fit the selection. Components: \(components). The tool analyze names the members.\n"
    }
    let limit = arguments.number(.limit) ?? Self.defaultLimit
    result.events = Array(found.prefix(limit))
    let members = SourceMembers(result)
    let listed = result.events.map {
      PageEvent($0, source: members.name(of: $0.event), member: members.member(of: $0.event))
    }
    let events = loader.redaction.applied(to: result, page: listed).events
    let lines = events.map { $0.agentLine + "\n" }.joined() + gap
    guard found.count > limit else { return lines + "\(found.count) events.\n" }
    return lines + Self.hint(on: found, after: limit)
  }

  /// The real names of members that the agent may know only by their pseudonyms.
  private func members(_ names: [String], in result: AnalysisResult) -> [String] {
    guard !names.isEmpty, !loader.redaction.hidden.isEmpty else { return names }
    let redactor = Redactor(plan: loader.redaction, for: result.report)
    let known = result.report.cluster.members.map(\.name)
    return names.map { name in known.first { redactor.renamed($0) == name } ?? name }
  }

  /// How many events there are, of which kinds, and how to see the others.
  private static func hint(on events: [TimedEvent], after limit: Int) -> String {
    var counts: [EventKind: Int] = [:]
    for event in events { counts[event.event.kind, default: 0] += 1 }
    let ranked = counts.sorted { ($1.value, $0.key.rawValue) < ($0.value, $1.key.rawValue) }
    let kinds = ranked.prefix(8).map { "\($0.key.rawValue) \($0.value)" }.joined(separator: ", ")
    // If all events have the same time, continuing from that time would return the same page.
    let isStuck = events[limit].at == events[0].at
    let next = isStuck ? "Narrow" : "Continue with since \(events[limit].at.rfc3339), or narrow"
    return """
      These are the first \(limit) of \(events.count) events, most of them \(kinds).
      \(next) the list with until, kind, member or component.

      """
  }
}
