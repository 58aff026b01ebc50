import Diagnosis
import Model

/// What a report calls well, and what its plan must therefore leave alone.
struct Assurance {
  var isAllClear = false
  /// The members that stream, and that nothing in the report objects to.
  var wellMembers: Set<String> = []

  func contradicts(_ step: Step) -> Bool {
    let repairsMember = step.code.definition is any MemberRepair.Type
    guard isAllClear else { return repairsMember && step.member.map(wellMembers.contains) == true }
    return repairsMember || step.code.definition.kind.harm != nil || step.commands.contains(where: \.interrupts)
  }
}

extension Assurance {
  init(of report: Report, end: EndState?) {
    let faulty = (end?.memberReservations.map(\.member) ?? []) + (end?.present?.faults.map(\.member) ?? [])
    let streaming = report.cluster.members.filter { $0.stateAtEnd == .streaming }.map(\.name)
    self.init(isAllClear: report.isClear, wellMembers: Set(streaming.filter { !faulty.contains($0) }))
  }
}

extension Report {
  var isClear: Bool { verdict.status == .healthy || verdict.status == .recovered }
}
