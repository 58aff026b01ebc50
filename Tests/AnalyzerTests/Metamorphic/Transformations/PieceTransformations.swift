import Foundation

/// What people copy out of a log before they ask.
enum Piece: String, Transformation, CaseIterable {
  /// `grep -E 'ERROR|FATAL|…'`.
  case alarms
  /// The lines around a promotion.
  case aroundPromotion
  /// The promotion's own line.
  case promotionAlone
  /// What came before the promotion.
  case beforePromotion
  /// What came after it.
  case afterPromotion

  private static let alarm = ["ERROR", "FATAL", "PANIC", "WARNING", "CRITICAL", "promoted", "demot", "DOWN"]

  var description: String { "only \(rawValue)" }

  func applied(to log: LogSet) -> LogSet? {
    guard let lines = log.composeLines else { return nil }
    if self == .alarms {
      return lines.filter { line in Self.alarm.contains { line.text.contains($0) } }.log()
    }
    guard let promotion = lines.firstIndex(where: { $0.text.contains("promoted self to leader by acquiring") }) else {
      return nil
    }
    switch self {
    case .alarms: return nil
    case .aroundPromotion: return lines[max(0, promotion - 15)..<min(lines.count, promotion + 15)].map(\.self).log()
    case .promotionAlone: return LogSet(files: [LogFile(name: "line.txt", lines: [lines[promotion].text])])
    case .beforePromotion: return lines[..<promotion].map(\.self).log()
    case .afterPromotion: return lines[promotion...].map(\.self).log()
    }
  }
}
