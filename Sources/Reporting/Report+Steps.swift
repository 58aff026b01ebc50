import Model
import Remediation

extension Report {
  /// The plan has a step for each member, but one that serves several is shown once.
  var shownSteps: [Remedy] {
    var seen: Set<[String]> = []
    return steps.filter { seen.insert([$0.summary] + $0.cautions + $0.commands).inserted }
  }
}
