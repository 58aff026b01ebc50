import Model

/// How much the lines of a rule count, by how far they reach and how long they last.
enum TroubleWeight {
  /// They are only summed up.
  case noise
  /// They are shown, and change nothing.
  case passing
  /// They go on, and may earn a step that can wait.
  case repeated
  /// They may decide the verdict and the plan.
  case full
}

extension CorrelatedLog {
  /// `isPaste` says that somebody chose the lines, and may be asking about any of them.
  func weight(of trouble: RuleEpisode, isPaste: Bool) -> TroubleWeight {
    let answer = trouble.answer
    let isBurst = trouble.pace ?? .infinity < Horizon.delay
    let hasWorkResumed =
      !isPaste && !trouble.isOpen && trouble.last.at != nil && grounds.end?.isAtWork == true
      && log.lastAt > trouble.latest + Horizon.series
    let isGrave = answer.isGrave && (!answer.isOfSession || isBurst) && !hasWorkResumed
    let isBreaking = answer.isLasting || isGrave || trouble.closesEntrance
    guard !isBreaking, !(trouble.isCited && !trouble.isAside),
      !grounds.reservations.contains(where: {
        $0.evidence.contains(trouble.first) || $0.evidence.contains(trouble.last)
      })
    else { return .full }
    guard let end = grounds.end, end.isAtWork else {
      // Sessions that keep failing may be the only sign of why nothing works.
      let isExplained = incidents.last.map { $0.status != .resolved && $0.rootCause.code != .unknown } ?? false
      return answer.isOfSession && !isPaste && (isExplained || trouble.pace == nil) ? .noise : .full
    }
    // A standby that cannot follow is one more session in its leader's log.
    let struggling = end.members.filter { $0.replication?.value == .broken || $0.start != nil }
    let isOfBroken = end.members.contains { $0.name == trouble.member && !$0.state.isFine }
    if trouble.pace != nil && !struggling.isEmpty || isOfBroken && !answer.isOfSession { return .full }
    // HAProxy logs an alert only if something of it does not work, and often without a time.
    let goesOn = trouble.pace != nil && trouble.hasNoWorkSince || trouble.component.role == .proxy
    let endsProgram = answer.level == .fatal && answer.rank == .cause && !trouble.hasEvent
    if !answer.isOfSession, answer.isFatal, goesOn || endsProgram { return .full }
    // An error that no parser knows rules out the all-clear, and only a later line could show that it has passed.
    if !answer.isKnown, !answer.isOfSession, answer.rank == .cause, answer.level == .error, trouble.hasNoWorkSince {
      return .full
    }
    if isPaste { return trouble.count > 2 ? .repeated : .passing }
    if answer.isOfSession { return isBurst ? .repeated : .noise }
    if trouble.pace != nil { return .repeated }
    return answer.rank == .symptom && answer.isKnown && trouble.isAside ? .noise : .passing
  }
}
