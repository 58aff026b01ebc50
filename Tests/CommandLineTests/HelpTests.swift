import Foundation
import JSON
import Model
import TestSupport
import Testing

@Suite("Help, versions and explanations")
struct HelpTests {
  @Test("the version is in the change log")
  func version() throws {
    let version = try failscope("--version").output.split(separator: "\n").joined()
    #expect(try Repository.text("CHANGELOG.md").contains("## \(version)"))
  }

  @Test("the word version prints the version, unless a file has that name")
  func versionAsWord() throws {
    let expected: String = try failscope("--version").output
    let outcome: BuiltProgram.Outcome = try failscope("version")
    #expect(outcome.status == 0)
    #expect(outcome.output == expected)

    let scratch: ScratchDirectory = try ScratchDirectory()
    _ = try scratch.write(try Repository.text(failover), to: "version")
    var program: BuiltProgram = BuiltProgram(["version"])
    program.directory = scratch.url
    let report: String = try program.run().output
    #expect(report.contains("Failover pg1"))
    let names: [String] = try scratch.names()
    #expect(names == ["version"])
  }

  @Test("the help lists the exit statuses", arguments: ["--help", "analyze --help"])
  func statuses(line: String) throws {
    let output = try failscope(line).output
    for status in ["  0   done", "  1   nothing was recognised", "  2   done, and --fail-on", "  64  wrong arguments"] {
      #expect(output.contains(status), "\(output)")
    }
  }

  @Test("the help fits two screens and names every subcommand", arguments: ["help", "--help", "-h"])
  func overview(line: String) throws {
    let output: String = try failscope(line).output
    let lines: [Substring] = output.dropLast().split(separator: "\n", omittingEmptySubsequences: false)
    #expect(lines.count <= 46)
    #expect(lines.allSatisfy { $0.count <= 80 })
    let listing: ArraySlice<Substring> = lines.drop { $0 != "SUBCOMMANDS:" }.prefix { !$0.hasPrefix("'") }
    let words: [String] = listing.joined(separator: " ").split { $0 == " " || $0 == "," }.map { String($0) }
    let names: [String] = try Self.subcommands().filter { !$0.contains(" ") }
    #expect(names.count >= 16)
    for name in names { #expect(words.contains(name), "\(name)") }
  }

  @Test("completion scripts are written", arguments: ["bash", "zsh", "fish"])
  func completions(shell: String) throws {
    let outcome = try failscope("--generate-completion-script \(shell)")
    #expect(outcome.status == 0)
    #expect(outcome.output.contains("analyze"))
    #expect(outcome.output.contains("host-script"))
  }

  @Test("every code is listed and explained")
  func explanations() throws {
    let list = try failscope("explain").output
    var codes = IncidentKind.allCases.map(\.rawValue) + PhaseName.allCases.map(\.rawValue)
    codes += RootCauseCode.allCases.map(\.rawValue) + FindingCode.allCases.map(\.rawValue)
    codes += RemedyCode.allCases.map(\.rawValue)
    for code in codes { #expect(list.contains("  \(code) ") || list.contains("  \(code)\n"), "\(code)") }
    let one = try failscope("explain timeline-split")
    #expect(one.status == 0)
    #expect(one.output.hasPrefix("timeline_split (phase, finding)"))
  }

  @Test("no help text has a word of the source code's own vocabulary")
  func plainHelp() throws {
    let topics: [String] = try Self.subcommands()
    for topic in topics + [""] {
      let outcome: BuiltProgram.Outcome = try failscope("help \(topic)")
      let found: [String] = Self.words(Self.privateWords + ["ask", "asks", "asked"], in: outcome.output)
      #expect(outcome.status == 0)
      #expect(found.isEmpty, "help \(topic): \(found)")
    }
  }

  @Test("nor has a schema or the list of codes", arguments: ["schema", "schema --summary", "explain"])
  func plainReference(line: String) throws {
    // As a verb, "act" is ordinary English, and `entrance` is a code.
    let unwanted: [String] = Self.privateWords.filter { $0 != "act" && $0 != "entrance" }
    let found: [String] = Self.words(unwanted, in: try failscope(line).output)
    #expect(found.isEmpty, "\(found)")
  }

  /// A cause may say that someone asked for a switchover, which is a request and no query.
  @Test("nor has a first screen", arguments: Sample.allCases)
  func plainScreen(_ sample: Sample) throws {
    let screen: String = try Repository.text(sample.golden("brief.txt"))
    let found: [String] = Self.words(Self.privateWords + ["ask", "asks"], in: screen)
    #expect(found.isEmpty, "\(found)")
  }

  private static let privateWords: [String] = [
    "trouble", "troubles", "landmark", "landmarks", "act", "acts", "sign", "signs", "premise", "premises", "entrance",
    "entrances", "all-clear",
  ]

  /// Those of `unwanted` that the text has as whole words; a code such as `lasting_trouble` is one word.
  private static func words(_ unwanted: [String], in text: String) -> [String] {
    let all: [Substring] = text.lowercased().split { !$0.isLetter && $0 != "-" && $0 != "_" }
    return all.map { String($0) }.filter { unwanted.contains($0) }
  }

  /// The subcommands as they are typed, such as `tail` and `parsers list`, without `help`.
  private static func subcommands() throws -> [String] {
    let text: String = try failscope("--experimental-dump-help").output
    let dump: JSONValue = try #require(JSONValue(parsing: text.utf8))
    return names(below: dump["command"]).filter { $0 != "help" }
  }

  private static func names(below command: JSONValue?) -> [String] {
    let subcommands: [JSONValue] = command?["subcommands"]?.elements ?? []
    var found: [String] = []
    for subcommand in subcommands {
      let name: String = subcommand["commandName"]?.string ?? ""
      found.append(name)
      for inner in names(below: subcommand) { found.append("\(name) \(inner)") }
    }
    return found
  }
}
