import Foundation
import TestSupport
import Testing

/// Python's jsonschema is the independent check.
@Suite("Every report fits the schema", .slow)
struct SchemaTests {
  static let inputs: [[String]] = [
    ["-"],
    ["samples/seed-failover", "samples/switchover"],
    ["samples/seed-failover", "--since", "2025-08-10T21:57:40Z", "--until", "2025-08-10T21:57:50Z"],
    ["samples/seed-failover", "--since", "2030-01-01"],
    ["samples/postmaster-killed", "--timezone", "America/New_York", "--quiet-period", "0"],
    [
      "samples/seed-failover", "samples/paused-cluster", "--what-if",
      "patroni.ttl=15,haproxy.inter=1s,client.retry_interval=1",
    ],
    ["Package.swift"],
  ]

  @Test(arguments: [("schema", "json"), ("schema --summary", "summary")])
  func samples(command: String, format: String) throws {
    let scratch = try ScratchDirectory()
    let schema = try scratch.write(try failscope(command).output, to: "schema.json")
    for sample in Sample.allCases {
      let output = try failscope("analyze samples/\(sample.rawValue) --format \(format)").output
      #expect(try mistakes(report: scratch.write(output, to: "report.json"), schema: schema) == "", "\(sample)")
    }
  }

  @Test(arguments: inputs, ["json", "summary"])
  func report(arguments: [String], format: String) throws {
    let scratch = try ScratchDirectory()
    let schema = try scratch.write(
      try failscope(format == "json" ? "schema" : "schema --summary").output,
      to: "schema.json"
    )
    let outcome = try failscope(["analyze", "--format", format] + arguments)
    let report = try scratch.write(outcome.output, to: "report.json")
    #expect(try mistakes(report: report, schema: schema) == "")
  }

  @Test("the validator finds mistakes")
  func canary() throws {
    let scratch = try ScratchDirectory()
    let schema = try scratch.write(try failscope("schema").output, to: "schema.json")
    let text = try failscope("analyze --format json \(failover)").output
    let report = try scratch.write(text.replacing("\"verdict\"", with: "\"judgement\""), to: "report.json")
    #expect(try mistakes(report: report, schema: schema).contains("verdict"))
  }

  /// One mistake per line.
  private func mistakes(report: String, schema: String) throws -> String {
    try runTool(["python3", "scripts/validate-report", schema, report]).output
  }
}
