import Model

/// A phase as every picture of time draws it.
struct PhaseBar {
  let phase: Phase
  /// Such as `timeline 1 → 2`.
  let timelines: String?

  var isOpen: Bool { phase.duration == nil }
  /// The last instant for which the log shows the phase.
  var end: Instant { isOpen ? phase.from + (phase.minimum ?? 0) : phase.to ?? phase.from }
  var isCritical: Bool { phase.slack == 0 || [.dualPrimary, .timelineSplit].contains(phase.name) }
  /// Its length and its timelines, as far as they are known.
  var details: [String] { [isOpen && end == phase.from ? nil : phase.tookText, timelines].compactMap(\.self) }
}

extension Incident {
  /// Without phases that only lines without a time show.
  var bars: [PhaseBar] {
    phases.filter { $0.from.isDated && ($0.evidence.isEmpty || $0.evidence.contains { $0.at != nil }) }
      .map { PhaseBar(phase: $0, timelines: timelines(of: $0)) }
  }

  /// The incident's numbers are those of its last promotion, which a split may precede.
  func timelines(of phase: Phase) -> String? {
    guard let new = timelineTo, let promotion = phases.last(where: { $0.name == .promotion }), promotion.to != nil
    else { return nil }
    let chooser = timeline.last { $0.kind == EventKind.timelineSelected.rawValue }?.member
    // A primary that takes the lock back begins no timeline.
    guard chooser ?? newPrimary == promotion.member, chooser != nil || timelineFrom != nil else { return nil }
    if phase == promotion { return "timeline \(timelineFrom.map { "\($0) → " } ?? "")\(new)" }
    return phase.name == .timelineSplit && phase.from >= promotion.from ? "not on timeline \(new)" : nil
  }
}
