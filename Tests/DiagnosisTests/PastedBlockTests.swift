import Foundation
import Model
import Remediation
import TestSupport
import Testing

/// Pastes the advice of every scenario into shells whose programs are stand-ins.
@Suite("Blocks of commands are safe to paste")
struct PastedBlockTests {
  /// One block of each shape: the remedy, and the words with which its commands begin.
  static let blocks: [[String]] = {
    let reports = Scenario.all.compactMap { try? $0.report() }
    var shapes: Set<String> = []
    let advice: [Remedy] = reports.flatMap { $0.remediation + $0.incidents.flatMap(\.remediation) }
    let steps: [Remedy] = reports.flatMap(\.steps) + advice
    return
      steps
      .filter { shapes.insert("\($0.code) \($0.commands.map { $0.prefix(10) })").inserted }
      .map { CommandBlock($0.commands).lines }.filter { $0.contains { !$0.hasPrefix("#") } }
  }()

  /// The numbers of the lines whose programs ran, and whether the block succeeded.
  private func paste(_ block: [String], failing: Int = 0, set variables: [String]) throws -> (
    ran: Set<Int>, isDone: Bool
  ) {
    let scratch = try ScratchDirectory()
    for program in ["pg_controldata", "pg_ctl"] where block.joined().contains("\"/" + program) {
      _ = try scratch.writeProgram("#!/bin/sh\necho ran $STEP >&3; [ $STEP != \(failing) ]", to: program)
    }
    // With an empty PATH, bash calls the handler in place of every program.
    let setup = """
      cd \(scratch.url.path); mkdir more-logs; PATH=/none; exec 3>&1; export STEP; enable -n kill echo
      command_not_found_handle() { printf 'ran %s\\n' $STEP >&3; [ $STEP != \(failing) ]; }
      """
    let numbered = block.enumerated().map { $1.hasPrefix("#") ? $1 : "STEP=\($0 + 1) && \($1)" }
    let script = ([setup] + variables.map { "\($0)=." } + numbered).joined(separator: "\n")
    let (status, output) = try runTool(["-i", "/bin/bash", "-c", script])
    return (Set(output.matches(of: /ran (\d+)/).compactMap { Int($0.1) }), status == 0)
  }

  @Test(arguments: blocks)
  func stopsAtAFailureAndAtAPlaceholder(block: [String]) throws {
    let variables = block.filter { !$0.hasPrefix("#") }.joined().matches(of: /\$\{(\w+)/).map { String($0.1) }.distinct
    let steps = block.indices.filter { !block[$0].hasPrefix("#") && !block[$0].hasPrefix(":") }.map { $0 + 1 }
    #expect(try paste(block, set: variables) == (Set(steps), true))
    let check = steps.first { block[$0 - 1].hasPrefix("failscope check ") }
    #expect(check == nil || check == steps.last)
    for step in steps {
      let ran = steps.filter { $0 <= step || $0 == check }
      #expect(try paste(block, failing: step, set: variables) == (Set(ran), step < check ?? 0))
    }
    for missing in variables { #expect(try paste(block, set: variables.filter { $0 != missing }) == ([], false)) }
    let words = steps.flatMap {
      block[$0 - 1].replacing(/\$\{\w+|  # .*/, with: "").matches(of: /\w+/).map { String($0.0) }
    }
    #expect(words.filter { placeholderMeaning(of: $0) != nil } == [])
  }

  @Test func thereAreBlocksOfSeveralSteps() {
    #expect(Self.blocks.count > 40 && Self.blocks.contains { $0.joined().contains("&&docker exec") })
  }

  @Test(.slow, arguments: ["bash --norc -i", "zsh -f -i", "sh -i"])
  func anInteractiveShellDoesNotGoOn(shell: String) throws {
    for first in ["false", "true DATA_DIRECTORY", "true 'DATA_DIRECTORY' | true"] {
      let block = CommandBlock(["\(first)  # on pg1", "echo over''written  # on pg1"]).lines
      let typed = (["echo al''ive"] + block + [""]).joined(separator: "\n")
      let output = try runTool(["setsid", "-w"] + shell.split(separator: " ").map(String.init), input: typed).output
      #expect(!output.contains("overwritten") && output.contains("alive"))
    }
  }

  @Test func noStepHasShellLogicOrAVariableForPatronictlsFile() {
    #expect(Self.blocks.joined().filter { $0.contains(#/\|\| docker|/dev/tcp|patronictl -c "\$/#) } == [])
  }

  @Test func nothingOverwritesDataAfterACopyThatCannotRun() throws {
    var held = 0
    for scenario in Scenario.all {
      let steps = try scenario.report().steps
      for copy in steps where copy.code == .salvageDivergedWrites && copy.commands.joined().contains("DATA_DIRECTORY") {
        let later = steps.drop { $0 != copy }.dropFirst().filter {
          $0.member == copy.member || $0.code == .resumeCluster
        }
        let pasted = later.flatMap { CommandBlock($0.commands).lines }.filter { !$0.hasPrefix("#") }
        #expect(
          pasted.filter { $0.contains(#/ (reinit|start|restart|up|resume|delete|mv) /#) } == [],
          "\(scenario.title)"
        )
        held += later.count
      }
    }
    #expect(held > 10)
  }

  @Test func commentsHaveVariablesOnlyWhereABareWordCouldHarm() {
    let change = CommandBlock(["# then:", "patronictl edit-config CLUSTER -p max_connections=MAX_CONNECTIONS"])
    #expect(change.lines.last == ##"#   patronictl edit-config CLUSTER -p max_connections="${MAX_CONNECTIONS:?}""##)
  }

  @Test func whatNeedsAPersonIsAComment() {
    #expect(CommandBlock(["a  # on pg1", "b  # on pg2"]).lines == ["a  # on pg1", "#   b  # on pg2"])
    #expect(CommandBlock(["# x.ini:", "size = 2", "reload"]).lines == ["# x.ini:", "#   size = 2", "#   reload"])
    #expect(CommandBlock(["# if so:", "sudo a", "sudo b"]).lines == ["# if so:", "#   sudo a &&", "#   sudo b"])
    #expect(CommandBlock(["docker start DB-HOST-1"]).lines == ["docker start DB-HOST-1"])
  }
}
