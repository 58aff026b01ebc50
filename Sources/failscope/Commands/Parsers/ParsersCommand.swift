import ArgumentParser
import BundledParsers
import Model
import Platform
import Reading
import Reporting

struct ParsersCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "parsers",
    abstract: "Show and test parser files, which define what log lines mean.",
    discussion: """
      Parser files are YAML. Put your own into ~/.config/failscope/parsers, or a directory that you give with --parsers; \
      they take precedence over the built-in ones. The format is described in docs/reference/parsers.md, which \
      packages install as share/doc/failscope/parsers.md.

      EXAMPLES:
        failscope parsers list
        failscope parsers show patroni
        failscope parsers show patroni.promoted_acquired_lock
        failscope parsers match '2025-08-10 21:57:43,740 INFO: Leader key released'
        failscope parsers test
      """,
    subcommands: [
      ListParsersCommand.self,
      ShowParserCommand.self,
      TestParsersCommand.self,
      MatchLineCommand.self,
      VocabularyCommand.self,
    ]
  )
}

/// `--parsers` for commands that read no logs.
struct ParserOptions: ParsableArguments {
  static var help: ArgumentHelp {
    ArgumentHelp("Directory with your own parser files, which take precedence. Can be repeated.", valueName: "dir")
  }

  @Option(name: .customLong("parsers"), help: help, completion: .directory)
  var parserDirectories: [String] = []

  func validate() throws { try Self.require(parserDirectories) }

  static func require(_ directories: [String]) throws {
    for directory in directories where !System.isDirectory(directory) {
      throw ValidationError("There is no directory '\(directory)'. --parsers needs a directory with *.yaml files.")
    }
  }

  var directories: [String] { ParserDirectories.all(with: parserDirectories) }
}

struct ListParsersCommand: ParsableCommand {
  static let configuration = CommandConfiguration(commandName: "list", abstract: "List the supported components.")

  @OptionGroup var options: ParserOptions

  func run() throws {
    let catalogue = ParserDirectories.catalogue(options.directories)
    let head = ["COMPONENT", "ROLE", "MESSAGES", "EVENTS", "YOURS", "NAME AND VERSIONS"]
    try StandardOutput.write(columns([head] + catalogue.components.map(Self.row)))
  }

  private static func row(_ component: CatalogueComponent) -> [String] {
    let messages = component.messages
    return [
      visible(component.component.name),
      component.component.role.rawValue,
      String(messages.count),
      String(messages.count { $0.event != nil }),
      String(messages.count { $0.rank < 0 }),
      visible(component.versions.isEmpty ? component.title : "\(component.title) \(component.versions)"),
    ]
  }
}

struct VocabularyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "vocabulary",
    abstract: "List the events and fields that parser files can use."
  )

  func run() throws {
    try StandardOutput.write(Self.text + "\n")
  }

  private static let text = """
    Parser files can use only these events and fields, so that reports treat all
    components alike. docs/reference/parsers.md explains how to use them.

    EVENTS: what a message means ('event' in a parser file)

    \(BundledParsers.events)
    FIELDS: values in a message ('set', 'keys' and named groups of a pattern)

    \(BundledParsers.fields)
    TRAITS: what the free text of an event says ('traits' in a parser file)

    \(BundledParsers.traits)
    """
}
