package import Model
import Platform

extension Report {
  /// Throws `Failure` if no incident has the number.
  package mutating func choose(incident number: Int?) throws {
    guard let number else { return }
    guard number <= incidents.count else {
      let reason = incidents.isEmpty ? "" : " \(number). The last one is \(incidents.count)"
      throw Failure("there is no incident\(reason).", status: .usage)
    }
    chosenIncident = number - 1
  }

}
