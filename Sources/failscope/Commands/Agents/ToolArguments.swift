import Model

/// The arguments of a call, checked against the parameters of its tool.
struct ToolArguments {
  private var values: [ToolParameter: [String]] = [:]
  private var numbers: [ToolParameter: Int] = [:]

  /// Throws `Failure`, which says what to write instead.
  init(_ arguments: JSONValue?, for tool: some Tool) throws {
    let known = tool.required + tool.optional
    for member in try Self.members(of: arguments) where member.value != .null {
      guard let parameter = known.first(where: { $0.rawValue == member.key }) else {
        let names = known.map(\.rawValue).joined(separator: ", ")
        throw Failure("\(tool.name) has no argument '\(member.key.prefix(100))'. Its arguments are \(names).")
      }
      try take(member.value, as: parameter)
    }
    for parameter in tool.required where values[parameter] == nil {
      throw Failure("the argument '\(parameter.rawValue)' is missing.")
    }
  }

  func text(_ parameter: ToolParameter) -> String? { values[parameter]?.first }

  func texts(_ parameter: ToolParameter) -> [String] { values[parameter] ?? [] }

  func number(_ parameter: ToolParameter) -> Int? { numbers[parameter] }

  private static func members(of arguments: JSONValue?) throws -> [JSONMember] {
    switch arguments {
    case .object(let members)?: return members.sorted { $0.key < $1.key }
    case nil, .null?: return []
    default: throw Failure("the arguments must be a JSON object.")
    }
  }

  private mutating func take(_ value: JSONValue, as parameter: ToolParameter) throws {
    switch (parameter.form, value) {
    // Models often write a single text where a list is expected.
    case (.text, .string(let text)), (.texts, .string(let text)): values[parameter] = [text]
    case (.texts, .array(let elements)) where !elements.isEmpty:
      values[parameter] = try elements.map { element in
        guard case .string(let text) = element else { throw Self.typeError(parameter, "a list of strings") }
        return text
      }
    case (.texts, .array): break
    case (.number(let range), .integer(let number)) where range.contains(number): numbers[parameter] = number
    case (.number(let range), _):
      throw Self.typeError(parameter, "a number from \(range.lowerBound) to \(range.upperBound)")
    case (.text, _): throw Self.typeError(parameter, "a string")
    case (.texts, _): throw Self.typeError(parameter, "a list of strings")
    }
  }

  private static func typeError(_ parameter: ToolParameter, _ form: String) -> Failure {
    Failure("'\(parameter.rawValue)' must be \(form).")
  }
}
