import Foundation
@testable import Reading
import TestSupport
import Testing

@testable import Live

@Suite("Logs that are gone")
struct GoneLogTests {
  private static func time(_ second: Int) -> String {
    let clock = [second / 3600, second / 60 % 60, second % 60].map { String(format: "%02d", $0) }.joined(separator: ":")
    return "2025-08-10 \(clock)"
  }

  @Test("what they leave in memory does not grow with their number", .slow)
  func readings() throws {
    var run = LiveRun {
      $0.eventLimit = 200
      $0.pause = 0
    }
    var retained: [Int] = []
    var identities: [InputIdentity] = [.standardInput]
    for pod in 1...60 {
      let input = identities.count
      identities.append(InputIdentity(path: "/pods/\(pod).log", index: pod, name: "pg\(pod)"))
      run.analysis.addInputs(from: identities)
      let seconds = pod * 100..<(pod + 1) * 100
      let beats = seconds.map { "\(Self.time($0)),100 INFO: no action. I am (pg\(pod)), a secondary\n" }
      run.feed(Array(beats.joined().utf8), to: input, thenWait: 1)
      run.endFile(of: input)
      run.analysis.suspend(input)
      let writes = seconds.map { "monitor    | [\(Self.time($0))] WRITE: ID=\($0), Data='x'\n" }
      run.feed(Array(writes.joined().utf8), thenWait: 1)
      retained.append(run.analysis.retained.readings)
    }
    let (early, late) = (retained[..<30].max() ?? 0, retained[30...].max() ?? 0)
    #expect(late <= early + 100, "\(retained)")
  }
}
