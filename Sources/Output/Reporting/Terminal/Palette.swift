public import Model

/// How text is emphasised.
///
/// Styles never carry information that the text lacks.
public enum Style: String, CaseIterable, Hashable, Sendable {
  case plain, strong, critical, warning, good, faint, command
  /// The selected line of a screen.
  case selected

  /// The SGR parameters (ECMA-48); nil for text as it is.
  private var sgr: String? {
    switch self {
    case .plain: nil
    case .strong: "1"
    case .critical: "1;31"
    case .warning: "33"
    case .good: "32"
    case .faint: "2"
    case .command: "1;36"
    case .selected: "7"
    }
  }

  /// `text` within the escape sequences of the style.
  public func paint(_ text: String) -> String {
    guard let sgr, text.contains(where: { $0 != " " }) else { return text }
    return "\u{1b}[\(sgr)m\(text)\u{1b}[0m"
  }

  /// Takes apart a line of escaped text that `paint` has styled.
  package static func pieces(of painted: String) -> [(text: String, style: Style)] {
    painted.unicodeScalars.split(separator: "\u{1b}", omittingEmptySubsequences: false).enumerated().map {
      index,
      part in
      guard index > 0, let end = part.firstIndex(of: "m") else { return (String(part), .plain) }
      let code = String(part[..<end].dropFirst())
      return (String(part[end...].dropFirst()), allCases.first { $0.sgr == code } ?? .plain)
    }
  }
}

/// A piece of a line in one style; the page escapes its text.
struct Run {
  let text: String
  let style: Style

  init(_ text: String, _ style: Style = .plain) {
    self.text = text
    self.style = style
  }
}

// MARK: - Styles of the report's levels

extension Severity {
  public var style: Style {
    switch self {
    case .critical: .critical
    case .warning: .warning
    case .info: .plain
    }
  }
}

extension IncidentStatus {
  public var style: Style {
    switch self {
    case .resolved: .good
    case .degraded: .warning
    case .ongoing: .critical
    }
  }
}

extension VerdictStatus {
  public var style: Style {
    switch self {
    case .healthy, .recovered: .good
    case .degraded, .unknown: .warning
    case .outage: .critical
    }
  }
}

extension LostWritesVerdict {
  var style: Style {
    switch self {
    case .none: .good
    case .possible, .unknown: .warning
    case .confirmed: .critical
    }
  }
}

extension Urgency {
  var style: Style {
    switch self {
    case .now: .critical
    case .soon: .warning
    case .later: .plain
    }
  }
}
