import Model
import Foundation

@testable import Reporting

/// Lays a value beside its schema: a small validator for what this schema uses, and the way to every string by its role.
struct SchemaWalk {
  private let root: JSONValue
  private(set) var problems: [String] = []
  private(set) var visited: Set<String> = []

  init(root: JSONValue) {
    self.root = root
  }

  var definitions: Set<String> { Set(root["$defs"]?.keys ?? []) }

  mutating func visit(_ value: JSONValue, _ schema: JSONValue, path: String) {
    let schema = resolved(schema, for: value)
    switch value {
    case .object(let members): visit(members, schema, path: path)
    case .array(let elements):
      guard let items = schema["items"] else { return problems.append("\(path) is no array") }
      for (index, element) in elements.enumerated() { visit(element, items, path: "\(path)[\(index)]") }
    case .string(let text): visit(text, schema, path: path)
    case .null: expect(schema, allows: "null", at: path)
    case .number: expect(schema, allows: "number", at: path)
    case .integer: expect(schema, allows: "integer", or: "number", at: path)
    case .boolean: expect(schema, allows: "boolean", at: path)
    }
  }

  /// Whether the string at a place with this schema is free text, neither a code nor an instant.
  static func isFreeText(_ schema: JSONValue) -> Bool {
    schema["enum"] == nil && schema["const"] == nil && schema["pattern"] == nil
  }

  /// Follows `$ref`, and of `anyOf` the branch that is not `null`.
  mutating func resolved(_ schema: JSONValue, for value: JSONValue) -> JSONValue {
    if case .array(let branches)? = schema["anyOf"], let other = branches.first {
      return value == .null ? ["type": "null"] : resolved(other, for: value)
    }
    guard case .string(let reference)? = schema["$ref"] else { return schema }
    let name = String(reference.dropFirst("#/$defs/".count))
    visited.insert(name)
    guard let target = root["$defs"]?[name] else {
      problems.append("\(reference) leads nowhere")
      return .null
    }
    return target
  }

  private mutating func visit(_ members: [JSONMember], _ schema: JSONValue, path: String) {
    let keys = members.map(\.key)
    let expected = schema["properties"]?.keys ?? []
    if keys != expected { problems.append("\(path) has \(keys), the schema \(expected)") }
    for member in members {
      guard let property = schema["properties"]?[member.key] else { continue }
      visit(member.value, property, path: "\(path).\(member.key)")
    }
  }

  private mutating func visit(_ text: String, _ schema: JSONValue, path: String) {
    if case .array(let words)? = schema["enum"], !words.contains(.string(text)) {
      problems.append("\(path): \(text) is no word of the contract")
    }
    if let const = schema["const"], const != .string(text) { problems.append("\(path) is \(text)") }
    if case .string(let pattern)? = schema["pattern"], text.range(of: pattern, options: .regularExpression) == nil {
      problems.append("\(path): \(text) does not match")
    }
    if schema["const"] == nil { expect(schema, allows: "string", at: path) }
  }

  private mutating func expect(_ schema: JSONValue, allows type: String, or other: String? = nil, at path: String) {
    let types: [JSONValue] =
      switch schema["type"] {
      case .array(let types)?: types
      case let single?: [single]
      case nil: []
      }
    guard !types.contains(.string(type)), other.map({ !types.contains(.string($0)) }) ?? true else { return }
    problems.append("\(path) must not be \(type)")
  }

  /// Reports of 0.1.0 lack them and stay valid.
  static let laterKeys: Set = [
    "sources.client", "incident.short_title", "remedy.member", "input.prose_lines", "input.configuration_lines",
    "notable.detail", "notable.cause", "notable.open", "notable.deciding", "schema.plan",
    "verdict.asked", "verdict.state", "verdict.presumption", "incident.other_outages", "lost_writes.scope",
    "incident.key", "verdict.clusters", "remedy.brief", "lost_writes.of_logged_clients", "lost_writes.wal",
    "incident.interim_leaders", "incident.risk", "notable.noise", "wal.whole_transactions", "wal.counted_at",
    "lost_writes.why", "incident.planned_stop",
    "verdict.parts", "root_cause.conclusion", "root_cause.presumed", "coverage.command", "coverage.lacks",
    "schema.timeline_outside_incidents", "finding.over", "schema.undated_incidents", "evidence.path",
    "incident.last_replayed_lsn", "timeline_entry.count", "timeline_entry.deciding", "cluster.parts",
  ]

  /// Looks for objects that refuse further keys or have optional keys, in the schema itself.
  mutating func audit(_ schema: JSONValue, path: String) {
    switch schema {
    case .object(let members):
      if schema["type"] == "object", schema["properties"] != nil {
        let required: JSONValue = .array(
          (schema["properties"]?.keys ?? []).filter {
            !Self.laterKeys.contains(
              "\(path.split(separator: ".").last { $0 != "items" && $0 != "anyOf" } ?? "").\($0)"
            )
          }.map { .string($0) }
        )
        if schema["required"] != required { problems.append("\(path) has optional keys") }
        if schema["additionalProperties"] != nil { problems.append("\(path) refuses further keys") }
      }
      for member in members { audit(member.value, path: "\(path).\(member.key)") }
    case .array(let elements): for element in elements { audit(element, path: path) }
    default: return
    }
  }
}
