import Foundation
import TestSupport
import Testing

@Suite struct AuditCommandTests {
  private func folder(with files: [String: String]) throws -> BuiltProgram.Outcome {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(Repository.text("lab/conf/patroni.yml"), to: "patroni.yml")
    for (name, text) in files { _ = try scratch.write(text, to: name) }
    return try failscope("audit \(scratch.url.path)")
  }

  @Test func sourceCodeAndVirtualenvsAreIgnored() throws {
    let code = "scope: [\nrestapi: {\n"
    let outcome = try folder(with: [
      "a.py": code, "env/pyvenv.cfg": "", "env/lib/a.yml": code, "1/2/3/4/5/6/7/8/9/10/11/a": "",
    ])
    #expect(outcome.status == 0 && outcome.output.hasPrefix("PASSED"))
  }

  @Test func whatIsSkippedForbidsPassed() throws {
    let outcome = try folder(with: [
      "haproxy.cfg": String(repeating: "#", count: 300_000), "map.yaml": "apiVersion: v1\ndata:\n  loop_wait: 10\n",
    ])
    #expect(outcome.status == 1 && outcome.output.hasPrefix("INCOMPLETE"))
    #expect(outcome.errors.contains("haproxy.cfg") && outcome.output.contains("map.yaml"))
  }
}
