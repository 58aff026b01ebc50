import Analyzer
import Model
import Platform
import Reporting
import Synchronization

/// A progress line on the terminal, erased when the work is done.
///
/// It appears after half a second, so that it does not flicker for short logs.
struct ProgressLine {
  private static let initialDelay = Duration.milliseconds(500)
  private static let interval = Duration.milliseconds(100)

  /// Set once the live screen has the terminal.
  static let isHidden = Atomic(false)

  private let isEnabled = System.canRedraw(System.standardError)
  private let start = ContinuousClock.now
  private var lastShown: ContinuousClock.Instant?

  /// Updates the line, at most ten times a second.
  mutating func update(_ progress: AnalysisProgress) {
    guard isEnabled, !Self.isHidden.load(ordering: .relaxed) else { return }
    let now = ContinuousClock.now
    guard now - start >= Self.initialDelay else { return }
    if let lastShown, now - lastShown < Self.interval { return }
    lastShown = now
    let rest = progress.share.flatMap {
      $0 > 0 ? ", \(Int($0 * 100)) %, \(Int(((now - start) / .seconds(1) * (1 - $0) / $0).rounded(.up))) s left" : nil
    }
    write("\r\(Self.text(progress))\(rest ?? "")\u{1b}[K")
  }

  mutating func erase() {
    guard lastShown != nil else { return }
    lastShown = nil
    write("\r\u{1b}[K")
  }

  /// Such as `reading: 12.3 MB, 120,345 lines`.
  private static func text(_ progress: AnalysisProgress) -> String {
    let tenths = progress.bytes / 100_000
    return "reading: \(tenths / 10).\(tenths % 10) MB"
      + (progress.lines > 0 ? ", \(groupedText(progress.lines)) lines" : "")
  }

  private func write(_ text: String) {
    try? System.write(Array(text.utf8), to: System.standardError)
  }
}
