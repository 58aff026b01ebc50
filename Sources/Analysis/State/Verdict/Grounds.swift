package import Model

/// What the last lines of one cluster give a verdict to rest on.
package struct Grounds: Sendable {
  /// Nil without an event of a cluster.
  package var end: EndState?
  /// Without advice.
  package var incidents: [Incident] = []
  /// Findings with the codes of `FindingCode.reservations`, besides those about members.
  package var foundReservations: [Finding] = []
  /// Those of the reservations whose trouble is over.
  package var pastQuestions: [Finding] = []
  /// The reservation about a client that fails up to the end of the log.
  package var failingClient: Finding?
  /// By the id of an incident that is open because its trouble may return, a clause that says so.
  package var probations: [String: String] = [:]
  /// One for each lasting trouble that is not over.
  package var risks: [Finding] = []
  /// The lost members of the DCS whose return would be in lines that are missing.
  package var unwatchedStoreMembers: [String] = []
  /// What a log without an incident shows, as a clause.
  package var calm = ""
  /// A change of leader that was asked for in vain.
  package var refusal: (sentence: String, evidence: [Evidence])?
  /// Nil if the lines are all of one period, and were all held at once.
  package var past: EarlierParts?
  /// Why lines are missing, as a clause.
  package var whyIncomplete: String?
  /// A clause about a second primary on the same data, which has a scope and a lock of its own.
  package var primaryOfOtherScope: String?

  package init() {}

  /// What came before the last lines.
  package struct EarlierParts: Sendable {
    /// The number of resolved incidents that the report no longer lists.
    package var retired = 0
    /// The last incident that lost a member which is not back.
    package var unhealed: Incident?
    /// The longest time without a line.
    package var silence: ClosedRange<Instant>?

    package init() {}
  }

  /// All that forbids an all-clear, the decisive one first.
  package var reservations: [Finding] {
    let weak = end.flatMap { $0.isAtWork ? $0.memberReservations : nil } ?? []
    // That a member misses the DCS may only be a symptom of the DCS's own trouble.
    let cutOff = weak.filter { finding in end?.members.contains { $0.dcs?.evidence == finding.evidence } == true }
    let lasting = risks.reversed().filter { risk in
      end?.isAtWork == true
        && !(weak + foundReservations).contains {
          $0.code == .atRisk && $0.evidence.contains(where: risk.evidence.contains)
        }
    }
    let all = weak.filter { !cutOff.contains($0) } + foundReservations + lasting + cutOff
    let sorted = FindingCode.reservations.flatMap { code in all.filter { $0.code == code } }
    // Writes depend on the leader now, and on the others only at the next fault.
    let leader = end?.members.first { $0.part == .leader }?.name
    let isTitleOfSymptom = sorted.first.map(cutOff.contains) == true && leader != nil
    let first = sorted.filter {
      $0.code == .partialView || (weak.contains($0) || isTitleOfSymptom) && $0.member == leader
    }
    return first + sorted.filter { !first.contains($0) }
  }
}
