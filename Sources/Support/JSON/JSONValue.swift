/// A JSON value whose objects keep the order of their keys, so that a report begins with the most important ones.
public enum JSONValue: Hashable, Sendable {
  case null
  case boolean(Bool)
  case integer(Int)
  case number(Double)
  case string(String)
  case array([JSONValue])
  case object([JSONMember])
}

public struct JSONMember: Hashable, Sendable {
  public var key: String
  public var value: JSONValue

  public init(_ key: String, _ value: JSONValue) {
    self.key = key
    self.value = value
  }
}

extension JSONValue: ExpressibleByStringLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral,
  ExpressibleByBooleanLiteral, ExpressibleByIntegerLiteral
{
  public init(stringLiteral value: String) { self = .string(value) }

  public init(arrayLiteral elements: JSONValue...) { self = .array(elements) }

  public init(dictionaryLiteral elements: (String, JSONValue)...) {
    self = .object(elements.map { JSONMember($0.0, $0.1) })
  }

  public init(booleanLiteral value: Bool) { self = .boolean(value) }

  public init(integerLiteral value: Int) { self = .integer(value) }
}

// MARK: - Parts

extension JSONValue {
  public subscript(key: String) -> JSONValue? {
    guard case .object(let members) = self else { return nil }
    return members.first { $0.key == key }?.value
  }

  public subscript(index: Int) -> JSONValue? {
    guard case .array(let elements) = self, elements.indices.contains(index) else { return nil }
    return elements[index]
  }

  public var keys: [String] {
    guard case .object(let members) = self else { return [] }
    return members.map(\.key)
  }

  public var elements: [JSONValue]? {
    guard case .array(let elements) = self else { return nil }
    return elements
  }

  public var string: String? {
    guard case .string(let text) = self else { return nil }
    return text
  }

  public var boolean: Bool? {
    guard case .boolean(let value) = self else { return nil }
    return value
  }

  /// An integer, also one in quotes: many programs write long ones as strings, because JavaScript would round them.
  public var integer: Int? {
    switch self {
    case .integer(let value): value
    case .string(let text): Int(text)
    case .null, .boolean, .number, .array, .object: nil
    }
  }

  /// A number with or without a fraction.
  public var number: Double? {
    switch self {
    case .integer(let value): Double(value)
    case .number(let value): value
    case .null, .boolean, .string, .array, .object: nil
    }
  }

  // MARK: Flattening

  /// Limits that real objects never reach, so that a hostile one cannot fill the memory.
  private static let maxFields = 2000
  private static let maxPathBytes = 400

  /// The strings, numbers and booleans in nested objects as text, with their keys joined by dots.
  public var fields: [String: String] {
    var fields: [String: String] = [:]
    collect(into: &fields, path: "")
    return fields
  }

  private func collect(into fields: inout [String: String], path: String) {
    guard fields.count < Self.maxFields, path.utf8.count <= Self.maxPathBytes else { return }
    switch self {
    case .object(let members):
      for member in members {
        member.value.collect(into: &fields, path: path.isEmpty ? member.key : "\(path).\(member.key)")
      }
    case .string(let text): fields[path] = text
    case .integer(let value): fields[path] = String(value)
    case .number(let value): fields[path] = String(value)
    case .boolean(let value): fields[path] = String(value)
    case .null, .array: break
    }
  }
}
