import Model
import Platform

/// The arguments of a call, checked against the parameters of its tool.
struct ToolArguments {
  private var values: [String: JSONValue] = [:]

  /// Throws `Failure`, which says what to write instead.
  init(_ arguments: JSONValue?, for tool: some Tool) throws {
    let known = tool.required + tool.optional
    for member in try Self.members(of: arguments) where member.value != .null {
      guard let parameter = known.first(where: { $0.name == member.key }) else {
        let names = known.map(\.name).joined(separator: ", ")
        throw Failure("\(tool.name) has no argument '\(member.key.prefix(100))'. Its arguments are \(names).")
      }
      try parameter.check(member.value)
      if member.value != .array([]) { values[parameter.name] = member.value }
    }
    for parameter in tool.required where values[parameter.name] == nil {
      throw Failure("the argument '\(parameter.name)' is missing.")
    }
  }

  func text(_ parameter: ToolParameter) -> String? { values[parameter.name]?.string }

  func texts(_ parameter: ToolParameter) -> [String] {
    if let text = text(parameter) { return [text] }
    return values[parameter.name]?.elements?.compactMap(\.string) ?? []
  }

  func number(_ parameter: ToolParameter) -> Int? { values[parameter.name]?.integer }

  private static func members(of arguments: JSONValue?) throws -> [JSONMember] {
    switch arguments {
    case .object(let members)?: return members.sorted { $0.key < $1.key }
    case nil, .null?: return []
    default: throw Failure("the arguments must be a JSON object.")
    }
  }
}
