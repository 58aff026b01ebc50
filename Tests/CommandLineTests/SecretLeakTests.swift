import Foundation
import Reading
import TestSupport
import Testing

@Suite("No planted secret reaches an output")
struct SecretLeakTests {
  enum Input: UInt64, CaseIterable { case post, longLog, compose, journal, docker, folder, namedFiles, oldHost }

  private func paths(of input: Input, in scratch: borrowing ScratchDirectory) throws -> [String] {
    var secrets = PlantedSecrets(seed: input.rawValue)
    let log = secrets.planted(PlantedSecrets.log)
    let routine = "2025-08-10 21:57:52,000 INFO: no action. I am (pg2), the leader with the lock\n"
    let lines = (log + secrets.pasted(between: routine) + routine).split(separator: "\n")
    let text: String
    switch input {
    case .post: text = "Why?\n```\n" + secrets.pasted(between: "```\nAnd this:\n```\n") + "```\n\n" + log
    case .longLog: text = lines.joined(separator: "\r\n") + String(repeating: "\n", count: 50_001) + routine
    case .compose: text = lines.map { "pg2  | \($0)\nweb  | ready\n" }.joined()
    case .journal: text = lines.map { "2025-08-10T21:57:52+0000 pg2 patroni[7]: \($0)\n" }.joined()
    case .docker:
      text = lines.map {
        let escaped = $0.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
        return #"{"log":"\#(escaped)\n","stream":"stderr","time":"2025-08-10T21:57:52.000000000Z"}"# + "\n"
      }.joined()
    case .oldHost:
      let parts = PlantedSecrets.files.map { "configuration /\($0) \n\(secrets.planted($1))" }
      text =
        (["\nfailscope.host/1 0123456789abcdef", "host pg2 \n"] + parts + ["log /patroni.log \n\(log)", "end  \n"])
        .joined(separator: "\n0123456789abcdef ")
    case .folder, .namedFiles:
      var files = [try scratch.write(log, to: "pg2/var/log/patroni/patroni.log")]
      for (name, text) in PlantedSecrets.files {
        files.append(try scratch.write(secrets.planted(text), to: "pg2/\(name)"))
      }
      _ = try scratch.write("pg2\n", to: "pg2/etc/hostname")
      return input == .folder ? [scratch.path("pg2")] : files
    }
    return [try scratch.write(text, to: "pg2.txt")]
  }

  private func expectNoLeak(_ output: String, has word: String, _ name: String) {
    let (leaks, isAnswer) = (PlantedSecrets.leaks(in: output), Data(output.utf8).range(of: Data(word.utf8)) != nil)
    #expect(leaks == [] && isAnswer, "\(name): \(leaks)")
  }

  private func printed(_ arguments: [String]) throws -> String {
    let outcome = try failscope(arguments)
    return outcome.output + outcome.errors
  }

  private func contents(of folder: String) throws -> String {
    try FileManager.default.subpathsOfDirectory(atPath: folder).map {
      String(decoding: (try? FileContents.decompressed("\(folder)/\($0)")) ?? [], as: UTF8.self)
    }.joined()
  }

  @Test func redactingAllHidesTheWordsOfUnknownErrorsInNotes() throws {
    let errors = (0..<9).map { "2025-08-10 21:57:0\($0),000 ERROR: could not frob zqx\("abcdefghi".dropFirst($0))\n" }
    let output = try failscope("--redact all --format json", input: .text(errors.joined())).output
    #expect(output.contains("is not recognised") && !output.contains("zqx"))
  }

  @Test(.sweep, arguments: Input.allCases.sample(1)) func reportsAndBundles(input: Input) throws {
    let scratch = try ScratchDirectory()
    let out = try ScratchDirectory()
    let paths = try paths(of: input, in: scratch)
    for command in [["analyze", "--format=html"], ["events", "--format=ndjson"]] {
      expectNoLeak(try printed(command + paths), has: "promoted self", command[0])
    }
    let said = try printed(["bundle", "-o", out.path("case.tar.zst")] + paths)
    expectNoLeak(try said + contents(of: out.url.path), has: "promoted self", "bundle")
    let reports = try [paths, [out.path("case.tar.zst")]].map { try failscope($0 + ["--format=json"]).output }
    expectNoLeak(reports[0], has: "promoted self", "report")
    let difference = zip(reports[0].split(separator: "\n"), reports[1].split(separator: "\n")).first { $0 != $1 }
    #expect(difference == nil)
  }

  @Test func agentsAndTheAudit() throws {
    let scratch = try ScratchDirectory()
    let paths = try paths(of: .folder, in: scratch)
    expectNoLeak(try printed(["audit"] + paths), has: "setting_overridden", "audit")
    for tool in ["analyze", "events"] {
      expectNoLeak(try Agent(options: ["--root"] + paths).call(tool, ["paths": paths]).text, has: "pg2", tool)
    }
  }

  @Test(arguments: [false, true]) func tailItsAlertsAndItsState(areShown: Bool) throws {
    let scratch = try ScratchDirectory()
    let out = try ScratchDirectory()
    let log = try paths(of: .compose, in: scratch)[0]
    let options =
      [
        "tail", "--format=ndjson", "--events=all", "--state-dir", out.url.path, "--exec",
        "sh -c 'cat >> \(out.path("alerts"))'",
      ]
      + (areShown ? ["--show-secrets"] : [])
    let output = try failscope(options, input: .file(log)).output
    for text in [output, try contents(of: out.path("lines")), try contents(of: out.url.path)] {
      if areShown {
        #expect(!PlantedSecrets.leaks(in: text).isEmpty)
      } else {
        expectNoLeak(text, has: "promoted self", "tail")
      }
    }
    #expect(try out.names().contains("alerts"))
    #expect(try !failscope(options, input: .file(log)).output.contains(#""type":"event""#))
  }

  @Test(
    .slow,
    arguments: ["mawk", "gawk", "busybox awk"].filter { (try? runTool(["sh", "-c", "\($0) 1"]))?.status == 0 }
  )
  func aHostKeepsItsSecretsAndGivesTheFindingsOfItsFiles(awk: String) throws {
    let scratch = try ScratchDirectory()
    let root = try paths(of: .folder, in: scratch)[0]
    let script = try failscope("host-script").output.replacing("main collect", with: "main audit")
    let output = try runTool(["FAILSCOPE_ROOT=\(root)", "sh"], input: script.replacing(" awk '", with: " \(awk) '"))
      .output
    expectNoLeak(output, has: "orchard", "host")
    let findings = try [root, scratch.write(output, to: "pg2.txt")].map {
      try failscope(["audit", "--format=json", $0]).output.split(separator: "\n").filter { line in
        ["code", "line", "problem", "instead"].contains { line.contains("\"\($0)\":") }
      }
    }
    #expect(findings[0] == findings[1] && findings[0].count > 20)
  }
}
