import Foundation
import Model
import TestSupport
import Testing

@Suite("A pipe that ends early says so")
struct PipeAgeTests {
  private func log(endingAgo seconds: Double) -> String {
    let end = Instant(milliseconds: Int64((Date().timeIntervalSince1970 - seconds) * 1000))
    return [20.0, 10, 0].map { before in
      let time = (end - before).rfc3339.dropLast()
      return "pg1  | \(time)000000Z INFO: no action. I am (pg1), the leader with the lock\n"
    }.joined()
  }

  @Test("Only a last line of the last day that is several rounds old gets the warning", arguments: [-20, 600, 200_000])
  func warning(age: Double) throws {
    let run = try failscope(["analyze", "--format", "json"], input: .pipe(log(endingAgo: age)))
    #expect(run.errors.contains("The last line is 10 min") == (age == 600))
    #expect(run.errors.contains("The last line is") == (age == 600))
    #expect(!run.output.contains("The last line is"))
  }
}
