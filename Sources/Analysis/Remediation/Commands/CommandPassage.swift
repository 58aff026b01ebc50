import Algorithms
import Model

/// Lines that a person types or copies together, after the words that say when or where.
package struct CommandPassage: Hashable, Sendable {
  /// Empty if the step's own sentence is enough.
  package var lead = ""
  package var lines: [String]

  package init(lead: String = "", _ lines: [String]) { (self.lead, self.lines) = (lead, lines) }

  /// Reads the `commands` of a remedy, which may be a stored one; each comment begins a passage.
  package static func all(in commands: [String]) -> [CommandPassage] {
    commands.chunked { !$1.hasPrefix("#") }.map { group in
      guard let comment = group.first, comment.hasPrefix("#") else { return CommandPassage(chained(Array(group))) }
      let lines = Array(group.dropFirst())
      let areCommands = lines.allSatisfy { CommandBlock.isShell($0) || $0.hasPrefix(CommandBlock.check) }
      return CommandPassage(lead: String(comment.dropFirst(2)), areCommands ? chained(lines) : lines)
    }
  }

  /// Commands for one machine are chained, so that a paste stops at the first failure.
  static func chained(_ lines: [String]) -> [String] {
    let chain = lines.prefix { !$0.hasPrefix(CommandBlock.check) }
    let places = chain.map { ShellLine($0).place }
    let hosts = places.compactMap(\.self).distinct
    guard chain.count > 1, hosts.count <= 1 else { return lines }
    // An interactive zsh knows no comments, so one between the links would break the chain.
    let links = zip(chain, places).map { line, place in String(line.dropLast(place.map { $0.count + 2 } ?? 0)) }
    return hosts + links.dropLast().map { $0 + " &&" } + links.suffix(1) + lines.dropFirst(chain.count)
  }
}
