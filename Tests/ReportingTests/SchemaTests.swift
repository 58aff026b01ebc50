import Model
import Foundation
import TestSupport
import Testing

@testable import Reporting

@Suite("The schema of the report")
struct SchemaTests {
  /// The sample with the key that only a log with undated landmarks has.
  private var complete: Report {
    var report = Report.failover
    var undated = report.incidents[0]
    undated.startedAt = .undated
    report.incidents.insert(undated, at: 0)
    return report
  }

  @Test func hasExactlyTheKeysThatTheEncoderWrites() throws {
    let value = try JSONValue(encoding: complete)
    var walk = SchemaWalk(root: ReportSchema.value)
    walk.visit(value, ReportSchema.value, path: "report")
    #expect(walk.problems.isEmpty, "\(walk.problems.joined(separator: "; "))")
    let unseen = walk.definitions.subtracting(walk.visited)
    #expect(unseen.isEmpty, "the sample has no \(unseen.sorted())")
  }

  @Test func everyObjectIsOpenAndComplete() {
    var walk = SchemaWalk(root: ReportSchema.value)
    walk.audit(ReportSchema.value, path: "schema")
    #expect(walk.problems.isEmpty, "\(walk.problems.joined(separator: "; "))")
  }

  @Test func findsAStrangeKeyAndAWrongWord() throws {
    let text = try json(complete)
      .replacing("\"verdict\": {", with: "\"verdict\": {\n    \"extra\": 1,")
      .replacing("\"kind\": \"failover\"", with: "\"kind\": \"fail_over\"", maxReplacements: 1)
    let value = try #require(JSONValue(parsing: text.utf8))
    var walk = SchemaWalk(root: ReportSchema.value)
    walk.visit(value, ReportSchema.value, path: "report")
    #expect(walk.problems.count == 2, "\(walk.problems)")
  }

  @Test(.slow) func validatesTheSampleWithAnIndependentValidator() throws {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("failscope-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let files = ["schema": ReportSchema.text, "report": try json(complete), "quiet": try json(Report.quiet)]
    for (name, text) in files { try Data(text.utf8).write(to: folder.appendingPathComponent(name + ".json")) }
    let script = """
      import json, sys
      import jsonschema
      load = lambda name: json.load(open(sys.argv[1] + "/" + name + ".json"))
      schema = load("schema")
      jsonschema.Draft202012Validator.check_schema(schema)
      for name in ("report", "quiet"):
        jsonschema.Draft202012Validator(schema).validate(load(name))
      """
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3", "-c", script, folder.path]
    try process.run()
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
  }
}
