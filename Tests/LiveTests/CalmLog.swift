@testable import Live
import Model

/// The Compose log of a working cluster of two, to which a test adds its trouble.
struct CalmLog {
  static let start = Instant(milliseconds: 1_782_900_000_000)
  private var lines: [(second: Double, service: String, text: String)] = []
  let seconds: Int

  init(seconds: Int, hasClient: Bool = false) {
    self.seconds = seconds
    for second in stride(from: 0.0, to: Double(seconds), by: 10) {
      add("INFO: no action. I am (pg1), the leader with the lock", to: "pg1", at: second)
      add("INFO: no action. I am (pg2), a secondary, and following a leader (pg1)", to: "pg2", at: second + 0.1)
      if hasClient { add("[INFO] Inserted row \(Int(second / 10))", to: "probe", at: second + 0.5) }
    }
  }

  /// A message with two blanks after its level is PostgreSQL's; the services `pgbouncer` and `haproxy` have their own heads.
  mutating func add(_ message: String, to service: String, at second: Double) {
    let time = String((Self.start + second).rfc3339.dropLast()).replacing("T", with: " ")
    let head =
      switch service {
      case "haproxy": "\(time.replacing(" ", with: "T"))+00:00 lb haproxy[8]:"
      case _ where service == "pgbouncer" || message.contains(":  "): "\(time) UTC [\(lines.count)]"
      default: time.replacing(".", with: ",")
      }
    lines.append((second, service, "\(service) | \(head) \(message)\n"))
  }

  /// Compose's own line on a container, which has no time.
  mutating func addExit(of service: String, at second: Double) {
    lines.append((second, service, "\(service) exited with code 0\n"))
  }

  mutating func silence(_ service: String, during period: Range<Double>) {
    silence(service, at: period.contains)
  }

  mutating func silence(_ service: String, at isSilent: (Double) -> Bool) {
    lines.removeAll { $0.service == service && isSilent($0.second) }
  }

  func bytes(in period: Range<Int>) -> [UInt8] {
    lines.filter { period.contains(Int($0.second)) }.sorted { $0.second < $1.second }.flatMap(\.text.utf8)
  }

  /// Follows the log with a pass every `step` seconds; returns the alerts, and the seconds that had an all-clear.
  func followed(step: Int, eventLimit: Int = 20_000) -> (alerts: [Alert], clear: [Int], incidents: [Incident]) {
    var run = LiveRun { ($0.pause, $0.eventLimit) = (0, eventLimit) }
    var clear: [Int] = []
    for second in stride(from: 0, to: seconds, by: step) {
      run.feed(bytes(in: second..<second + step), thenWait: Double(step))
      if [.healthy, .recovered].contains(run.analysis.state.status) { clear.append(second + step) }
    }
    guard let report = run.analysis.state.fullReport else { return ([], clear, []) }
    var filter = DeliveryFilter()
    return (run.notices.compactMap { filter.admit(Alert($0, in: report), age: nil) }, clear, report.incidents)
  }
}
