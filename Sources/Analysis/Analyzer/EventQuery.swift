package import Diagnosis
package import Model

/// Selects events: any value of an option may match, and every option must.
package struct EventQuery: Sendable {
  let kind: [String]
  package var member: [String]
  package let component: [String]

  package init(kind: [String], member: [String] = [], component: [String]) {
    self.kind = kind
    self.member = member
    self.component = component
  }

  package var mistake: String? {
    kind.first { kind in !EventKind.allCases.contains { Self.matches($0, kind) } }
      .map { "Unknown kind of event '\($0)'. 'failscope parsers vocabulary' lists all kinds." }
  }

  package func events(in result: AnalysisResult) -> [TimedEvent] {
    let members = SourceMembers(result)
    return (result.showsSecrets ? result.events : result.sharedEvents()).filter { timed in
      hasKindAndComponent(of: timed.event)
        && (timed.event.kind != .remark || !kind.isEmpty && !timed.event.text.isEmpty)
        && (member.isEmpty || member.contains { concerns(timed.event, $0, members.member(of: timed.event)) })
    }
  }

  /// What can be decided while the log is read; members are known only afterwards.
  package func hasKindAndComponent(of event: Event) -> Bool {
    (kind.isEmpty || kind.contains { Self.matches(event.kind, $0) })
      && (component.isEmpty || component.contains(event.component.name))
  }

  /// `memberOfSource` is the member whose log the event is in.
  private func concerns(_ event: Event, _ name: String, _ memberOfSource: String?) -> Bool {
    if memberOfSource == name { return true }
    return [Field.name, .member, .leader, .candidate, .server].contains { event.fields[$0] == name }
  }

  /// `leader.acquired` is in the groups `leader`, `leader.` and `leader.*`.
  private static func matches(_ kind: EventKind, _ pattern: String) -> Bool {
    var group = Substring(pattern)
    if group.last == "*" { group.removeLast() }
    if group.last == "." { group.removeLast() }
    return kind.rawValue == pattern || kind.rawValue.hasPrefix(group + ".")
  }
}
