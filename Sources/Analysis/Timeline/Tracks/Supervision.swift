package import Model

/// What lines show of the way in which a program is started and reloaded.
extension ClusterTracks {
  /// Nil unless supervisord's lines in that source name the program.
  package func supervision(of program: String, in source: SourceID) -> Supervision? {
    supervision(in: source) { $0[.name]?.contains(program) == true }
  }

  /// A program that is named after its member is that member's agent, in whichever file supervisord logs.
  package func supervision(ofAgentOf member: String) -> Supervision? {
    let isNamedAfterMember = Sign(.runtimeExited, .runtimeStateChanged) { $0.shows(.supervised) && $0[.name] == member }
    if let line = log.occurrences.last(isNamedAfterMember, member: member, in: nil) {
      return supervision(in: line.source) { $0[.name] == member }
    }
    return log.directory.source(of: member).flatMap { supervision(of: "patroni", in: $0) }
  }

  private func supervision(in source: SourceID, isOfProgram: (Occurrence) -> Bool) -> Supervision? {
    let lines = log.occurrences.of(.runtimeExited, .runtimeStateChanged).suffix(200)
    let own = lines.filter { $0.source == source && $0.shows(.supervised) }
    guard let last = own.last(where: isOfProgram), let name = last[.name] else { return nil }
    // Only the line about supervisord's own exit names no program.
    let isSupervisorGone = own.last { $0[.name] == nil || $0.state == .started }.map { $0[.name] == nil } ?? false
    let isContainerGone = lines.contains {
      $0.index > last.index && $0.kind == .runtimeExited && $0.reason != .unit
        && $0[.name]?.isContainer(ofSource: self.log.name(of: source)) == true
    }
    guard !isSupervisorGone, !isContainerGone else { return nil }
    return Supervision(name: name, isStopped: last.state != .started)
  }

  /// Whether Compose has reported the end of a container with this name, as it does even without its prefixes.
  package func isNamedAsContainer(_ member: String) -> Bool {
    log.occurrences.of(.runtimeExited, member: member).contains {
      $0[.name] == member && $0[.code] != nil && $0.reason == nil && log.sources[$0.source]?.framing == .plain
    }
  }

  /// The process ID of HAProxy's master: 849 in `(849) : New worker (864) forked`.
  package func proxyMaster(in source: SourceID) -> Int? {
    let start = log.occurrences.of(.proxyStarting).last { $0.source == source && $0[.pid] != nil }
    let text = (start ?? log.undated.lastStart(of: source))?.text
    return text?.firstMatch(of: #/\(([1-9]\d{0,6})\) :\s/#).flatMap { Int($0.1) }
  }
}
