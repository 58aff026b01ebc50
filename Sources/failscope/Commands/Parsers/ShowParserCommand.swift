import ArgumentParser
import Model
import Platform
import Reading
import Reporting

struct ShowParserCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Show a component's messages, or the pattern and examples of one message."
  )

  @Argument(help: "Component (patroni) or message (patroni.promoted_acquired_lock).")
  var id: String

  @OptionGroup var options: ParserOptions

  func run() throws {
    let name = id.prefix { $0 != "." }
    let catalogue = ParserDirectories.documentation(of: String(name), options.directories)
    if let component = catalogue.component(named: id) {
      return try StandardOutput.write(ParserPage.text(of: component))
    }
    guard let message = catalogue.message(id: id) else { throw Self.unknown(id, catalogue) }
    try StandardOutput.write(ParserPage.text(of: message))
  }

  private static func unknown(_ id: String, _ catalogue: ParserCatalogue) -> Failure {
    let parts = id.split(separator: ".", maxSplits: 1)
    guard let name = parts.first, let component = catalogue.component(named: String(name)) else {
      return Failure("there is no component '\(id)'. 'failscope parsers list' lists all.", status: .usage)
    }
    let word = parts.dropFirst().first.map(String.init) ?? ""
    let near = component.messages.map(\.id).filter { !word.isEmpty && $0.contains(word) }.prefix(3)
    let help =
      near.isEmpty ? "'failscope parsers show \(name)' lists all." : "Did you mean \(near.joined(separator: " or "))?"
    return Failure("there is no message '\(id)'. \(help)", status: .usage)
  }
}

enum ParserPage {
  static func text(of component: CatalogueComponent) -> String {
    var facts = [["component", component.component.name], ["name", component.title]]
    facts.append(["role", component.component.role.rawValue])
    if !component.versions.isEmpty { facts.append(["versions", component.versions]) }
    if !component.programs.isEmpty { facts.append(["programs", component.programs.joined(separator: ", ")]) }
    if !component.levels.isEmpty { facts.append(["levels", component.levels.map(\.word).joined(separator: " ")]) }
    var text = columns(facts.map { $0.map(visible) })
    text += "\nHEADS: the beginnings of its lines, before the message\n"
    text += columns(component.heads.map { ["  " + visible($0.id), shape(of: $0)] })
    text += "\nMESSAGES: 'failscope parsers show \(component.component.name).ID' shows details\n"
    text += columns(component.messages.map(row))
    return text
  }

  private static func row(_ message: MessageDefinition) -> [String] {
    let event = message.event?.rawValue ?? "-"
    return ["  " + visible(message.name), event, visible(message.meaning)]
  }

  private static func shape(of head: HeadDefinition) -> String {
    guard let record = head.record else { return visible(head.layout ?? "") }
    return record.isTable ? visible("comma-separated: " + record.names.list()) : "one JSON object per line"
  }

  static func text(of message: MessageDefinition) -> String {
    var facts = [["message", message.id], ["meaning", message.meaning]]
    func add(_ name: String, _ value: String) {
      if !value.isEmpty { facts.append([name, value]) }
    }
    add("versions", message.versions)
    add("printed by", message.origin)
    add("event", message.event?.rawValue ?? "none: reports ignore this message")
    add("pattern", message.pattern ?? "all messages of these levels")
    add("levels", message.levels.joined(separator: " "))
    add("heads", message.heads.joined(separator: ", "))
    add("headless", message.isHeadless ? "yes: the line has nothing before the message" : "")
    add("sets", list(message.set))
    add("keys", list(message.keys))
    add("defined in", "\(message.location.file):\(message.location.line)")
    return columns(facts.map { $0.map(visible) }) + examples(of: message)
  }

  private static func examples(of message: MessageDefinition) -> String {
    var text = message.examples.isEmpty ? "" : "\nEXAMPLES\n"
    for example in message.examples {
      text += "  \(visible(example.line))\n"
      if !example.fields.isEmpty { text += "      \(visible(list(example.fields)))\n" }
    }
    if !message.nearMisses.isEmpty { text += "\nNEAR MISSES: similar lines that mean something else\n" }
    for line in message.nearMisses { text += "  \(visible(line))\n" }
    return text
  }

  private static func list(_ values: [FieldValue]) -> String {
    values.map { "\($0.field.rawValue): \($0.value)" }.joined(separator: ", ")
  }
}
