import Model
import Platform

/// An argument of a tool, with the same meaning in every tool.
struct ToolParameter {
  enum Form {
    case text
    case texts
    case number(ClosedRange<Int>)
  }

  let name: String
  let form: Form
  let help: String

  static let paths = Self(name: "paths", form: .texts, help: "Log files, or folders with log files.")
  static let since = Self(
    name: "since",
    form: .text,
    help: "Leave out everything before this time in UTC: 21:57, 2026-11-23 01:54, or 1h for the log's last hour."
  )
  static let until = Self(name: "until", form: .text, help: "Leave out everything after this time.")
  static let timezone = Self(
    name: "timezone",
    form: .texts,
    help: "Time zone of logs that print none: Europe/Berlin, or pg1=Europe/Berlin for one log."
  )
  static let whatIf = Self(
    name: "what_if",
    form: .text,
    help: "Settings to try, such as patroni.ttl=20,haproxy.inter=1s. Says how long writes would have failed."
  )
  static let incident = Self(
    name: "incident",
    form: .number(1...1_000_000),
    help: "Number of an incident in the list. Adds its phases, timeline, findings and all advice."
  )
  static let format = Self(name: "format", form: .text, help: "text (default), or summary for JSON of a ticket's size.")
  static let text = Self(name: "text", form: .text, help: "A code such as timeline_split, or a log line.")
  static let before = Self(name: "before", form: .text, help: "Earlier log file, folder, or report in JSON.")
  static let after = Self(name: "after", form: .text, help: "Later log file, folder, or report in JSON.")
  static let kind = Self(
    name: "kind",
    form: .texts,
    help: "Kinds of events or groups of them, such as leader.acquired or leader."
  )
  static let member = Self(name: "member", form: .texts, help: "Names of cluster members.")
  static let component = Self(name: "component", form: .texts, help: "Programs, such as patroni.")
  static let limit = Self(name: "limit", form: .number(1...200), help: "How many events to list at most (default: 50).")

  var schema: JSONValue {
    switch form {
    case .text: ["type": "string", "description": .string(help)]
    case .texts: ["type": "array", "items": ["type": "string"], "description": .string(help)]
    case .number(let range):
      [
        "type": "integer", "minimum": .integer(range.lowerBound), "maximum": .integer(range.upperBound),
        "description": .string(help),
      ]
    }
  }

  /// Throws `Failure` if a value has another form.
  func check(_ value: JSONValue) throws {
    switch (form, value) {
    // Models often write a single text where a list is expected.
    case (.text, .string), (.texts, .string): break
    case (.texts, .array(let elements)) where elements.allSatisfy({ $0.string != nil }): break
    case (.number(let range), .integer(let number)) where range.contains(number): break
    case (.text, _): throw Failure("'\(name)' must be a string.")
    case (.texts, _): throw Failure("'\(name)' must be a list of strings.")
    case (.number(let range), _):
      throw Failure("'\(name)' must be a number from \(range.lowerBound) to \(range.upperBound).")
    }
  }
}
