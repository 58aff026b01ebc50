import Model

/// Calculates how long a write outage would have been with other settings.
///
/// Every wait is recalculated after those that it depends on: one that had slack may become the longest, and shortening
/// one beside the critical path changes nothing.
struct CounterfactualReader: Sendable {
  let path: CriticalPath
  let values: SettingValues
  let hypotheses: [HypotheticalSetting]

  /// Nil without hypothetical settings, or if writes did not fail.
  func whatIf() -> WhatIf? {
    guard !hypotheses.isEmpty, let outage = path.outage else { return nil }
    var result = WhatIf(settings: hypotheses.map(described), violations: SettingRules(values: values).violations())
    guard let graph = path.graph, let duration = outage.duration else {
      result.unanswered = [
        "Writes still fail at the end of the log, so it is not known what would have ended the outage."
      ]
      return result
    }
    let taken = values.adjustedByPatroni
    let stop = WritesStop(facts: path.facts, graph: graph, values: taken)
    let replay = WaitReplay(graph: graph, values: taken)
    let below = max(0, duration - (outage.minimum ?? duration))
    let above = max(0, (outage.maximum ?? duration) - duration)
    if stop.isAvoided {
      let most = stop.isSure ? 0 : duration + above
      (result.duration, result.minimum, result.maximum) = (0, 0, most.roundedToMilliseconds)
      result.segments = avoidedSegments(of: graph, stop, isSure: most == 0)
      return result
    }
    let length = (replay.end - stop.shift).notNegative
    result.duration = length.likely.roundedToMilliseconds
    result.minimum = max(0, length.lower - below).roundedToMilliseconds
    result.maximum = (length.upper + above).roundedToMilliseconds
    result.segments = segments(of: replay, after: stop, graph: graph)
    result.unanswered = UnansweredSettings(graph: graph, stop: stop, replay: replay, hypotheses: hypotheses).sentences()
    return result
  }

  private func described(_ setting: HypotheticalSetting) -> WhatIfSetting {
    WhatIfSetting(
      component: setting.name.component,
      setting: setting.name.setting,
      value: setting.valueText,
      observed: values.text(setting.name)
    )
  }

  /// The waits of an outage that would not have happened, or only perhaps.
  private func avoidedSegments(of graph: WaitGraph, _ stop: WritesStop, isSure: Bool) -> [WhatIfSegment] {
    let recorded = graph.parts
    return graph.path.enumerated().map { index, step in
      let seconds = (recorded[step.wait.name] ?? 0).roundedToMilliseconds
      return WhatIfSegment(
        waitingFor: step.wait.waitingFor,
        recorded: seconds,
        duration: 0,
        minimum: 0,
        maximum: isSure ? 0 : seconds,
        explanation: index == 0 ? stop.reason ?? "" : "This wait would not have happened."
      )
    }
  }

  /// The explanation for a wait that none of the hypothetical settings affects.
  private func unchanged(_ wait: Wait, _ length: Double, _ was: Double?) -> String {
    if let was, abs(length - was) < 0.0015 { return "Unchanged: none of the given settings affects it." }
    return "None of the given settings affects it, but the wait before it would have ended at another time."
  }

  /// The waits of the actual and the recalculated critical path, in the order of the graph.
  private func segments(of replay: WaitReplay, after stop: WritesStop, graph: WaitGraph) -> [WhatIfSegment] {
    let recorded = graph.parts
    let parts = replay.parts(from: stop.shift.likely)
    var isFirst = true
    return graph.waits.compactMap { wait in
      let was = recorded[wait.name]
      let part = parts[wait.name]
      guard was != nil || part != nil else { return nil }
      defer { isFirst = false }
      let outcome = replay.outcomes[wait.name]
      let length = part ?? 0
      let spread = outcome?.length ?? Estimate(length)
      let reason =
        part == nil
        ? "Clients would no longer have waited for this."
        : [isFirst ? stop.reason : nil, outcome?.reason].compactMap { $0 }.joined(separator: " ")
      return WhatIfSegment(
        waitingFor: wait.waitingFor,
        recorded: was?.roundedToMilliseconds,
        duration: length.roundedToMilliseconds,
        minimum: part == nil ? 0 : max(0, length - (spread.likely - spread.lower)).roundedToMilliseconds,
        maximum: part == nil ? 0 : (length + (spread.upper - spread.likely)).roundedToMilliseconds,
        explanation: reason.isEmpty ? unchanged(wait, length, was) : reason
      )
    }
  }
}
