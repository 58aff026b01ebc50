import Model

/// All that decides whether an incident and the next one are the same trouble; it holds no events.
struct Outline: Hashable, Sendable {
  /// What the rounds of one trouble have in common.
  struct RecurringFault: Hashable, Sendable {
    let kind: Disturbance.Kind
    let member: String?
    let isShortage: Bool
    /// A clean shutdown is another fault than a kill or a crash of the same server.
    private let isShutdown: Bool

    /// Nil for a change of the leader or a stop of the whole stack, each of which has its own story.
    fileprivate init?(of draft: IncidentDraft) {
      guard draft.changes.isEmpty, draft.stackStop == nil else { return nil }
      let parts = draft.disturbances
      // A leader that loses the DCS stops its server, too, but only as an effect.
      let origin = parts.first { $0.kind == .leaderWithoutStore } ?? parts.first(where: \.stopsWrites)
      let main = origin ?? parts.first(where: \.isTrigger) ?? parts.first { $0.kind != .client } ?? parts[0]
      (kind, member) = (main.kind, main.member)
      isShutdown = main.stopsWrites && main.evidence.first.map(Sign.shutdown.fits) == true
      isShortage = main.isShortage || kind == .poolerFailing && main.evidence.allSatisfy { $0.reason == .tooMany }
    }

    func rounds(in draft: IncidentDraft) -> [Window] {
      draft.disturbances.filter { $0.kind == kind && $0.member == member }.map(\.window)
    }

    /// A resource that runs out again was never freed, while two other failures may be chance or a test.
    fileprivate var fewestRounds: Int { isShortage ? 2 : 3 }
  }

  /// Nil if it cannot recur.
  let fault: RecurringFault?
  let start: Instant
  /// When clients could work again; nil if nothing can follow it.
  var end: Instant?
  var rounds: TroubleRounds
  private(set) var isRecurring: Bool
  /// How many incidents its rounds would be, if they were not joined.
  private var incidents: Int = 1
  private let isRestart: Bool

  init(of draft: IncidentDraft, isRequested: Bool) {
    let fault = isRequested ? nil : RecurringFault(of: draft)
    let rounds = TroubleRounds(all: fault?.rounds(in: draft) ?? []) ?? TroubleRounds(draft.trouble)
    (self.fault, self.rounds) = (fault, rounds)
    (start, end) = (draft.start, draft.serviceEnd)
    isRestart = draft.disturbances.contains(where: \.stopsWrites)
    // The rounds of one incident may be only the stages of its recovery.
    isRecurring = rounds.count >= fault?.fewestRounds ?? .max && rounds.last.from >= rounds.began + Horizon.recent
  }

  mutating func append(_ later: Outline) {
    rounds.append(later.rounds)
    (end, incidents) = (later.end, incidents + later.incidents)
    isRecurring = isRecurring || later.isRecurring || incidents >= fault?.fewestRounds ?? .max
  }

  /// Whether it comes after the last round of another trouble, whose next one then begins a new incident.
  ///
  /// A shortage goes on beside other trouble, but not beyond a restart or a failover.
  func interrupts(_ other: Outline) -> Bool {
    guard fault != other.fault, fault?.isShortage != true, start >= other.rounds.last.from else { return false }
    return isRestart || other.fault?.isShortage != true
  }
}
