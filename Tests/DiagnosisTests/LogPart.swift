import Foundation
import Model
import TestSupport

/// The ways in which people bring a part of a Compose log.
enum LogPart: CaseIterable {
  case pipe, tail, since, withoutServices, oneMember, elidedPaste, pasteWithTable

  /// Nil if the recording has no such part; `whole` is the report on all of its logs.
  func text(of log: ComposeLog, whole: Report, using dice: inout SeededGenerator) -> String? {
    switch self {
    case .pipe: return log.text(keeping: \.self)
    case .tail:
      let count = Int.random(in: 15...100, using: &dice)
      return log.text { $0.suffix(count) }
    case .since:
      guard let start = log.lines.compactMap(\.time).randomElement(using: &dice) else { return nil }
      return log.text { $0.drop { $0.time ?? "" < start } }
    case .withoutServices:
      let gone = log.services.shuffled(using: &dice).prefix(.random(in: 1...2, using: &dice))
      return log.text { $0.filter { !gone.contains($0.service) } }
    case .oneMember:
      let chosen = log.patroniBlocks.randomElement(using: &dice)?.service
      return chosen.map { chosen in log.text { $0.filter { $0.service == chosen } } }
    case .elidedPaste:
      var blocks = log.patroniBlocks
      guard let index = blocks.indices.randomElement(using: &dice) else { return nil }
      blocks[index].lines =
        blocks[index].lines.prefix(.random(in: 1...blocks[index].lines.count, using: &dice)) + ["..."]
      return Self.post(blocks, using: &dice)
    case .pasteWithTable:
      guard let table = Self.table(of: whole), !log.patroniBlocks.isEmpty else { return nil }
      var blocks = log.patroniBlocks
      for index in blocks.indices {
        blocks[index].lines = blocks[index].lines.suffix(.random(in: 10...60, using: &dice))
      }
      let post = Self.post(blocks, using: &dice)
      return Bool.random(using: &dice) ? table + post : post + table
    }
  }

  private static func post(_ blocks: [ComposeLog.Block], using dice: inout SeededGenerator) -> String {
    let forms = [
      "On NAME:\n\n```\nLINES\n```\n", "### NAME\n```\nLINES\n```\n", "$ docker logs NAME\nLINES\n", "NAME:\nLINES\n",
    ]
    let form = forms[.random(in: forms.indices, using: &dice)]
    return blocks.shuffled(using: &dice).map {
      form.replacing("NAME", with: $0.service).replacing("LINES", with: $0.lines.joined(separator: "\n"))
    }.joined(separator: "\n")
  }

  /// What `patronictl list` prints at the end of a recording in which all members are well.
  private static func table(of whole: Report) -> String? {
    guard whole.verdict.status == .recovered, let leader = whole.cluster.primaryAtEnd else { return nil }
    let width = whole.cluster.members.map(\.name.count).reduce(6, max)
    func row(_ name: String, _ rest: String) -> String {
      "| \(name.padding(toLength: width, withPad: " ", startingAt: 0)) | \(rest) |"
    }
    let titles = row("Member", "Host      | Role    | State    ")
    let rule = "+" + String(repeating: "-", count: titles.count - 2) + "+"
    let rows = whole.cluster.members.enumerated().map { number, member in
      row(member.name, "10.0.0.1\(number) | " + (member.name == leader ? "Leader  | running  " : "Replica | streaming"))
    }
    return (["", "$ patronictl list", rule, titles, rule] + rows + [rule, "", ""]).joined(separator: "\n")
  }
}

/// The output of `docker compose logs`.
struct ComposeLog {
  struct Line {
    let number: Int
    let service: String
    let text: String
    /// The first time of day in it.
    var time: String? { text.firstMatch(of: ComposeLog.timeOfDay).map { String($0.0) } }
  }

  struct Block {
    let service: String
    var lines: [String]
  }

  nonisolated(unsafe) private static let timeOfDay = /\d\d:\d\d:\d\d/

  let lines: [Line]
  /// Patroni's lines of each member, without Compose's prefix.
  let patroniBlocks: [Block]

  init(_ printed: [Substring]) {
    let colour = /\e\[[\d;]*m/
    lines = printed.enumerated().map { number, line in
      let text = line.utf8.contains(0x1B) ? String(line.replacing(colour, with: "")) : String(line)
      return Line(number: number, service: String(text.prefix { $0 != " " }), text: text)
    }
    let record = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} [A-Z]+: .*/
    let members = Dictionary(grouping: lines, by: \.service).filter { $0.value.contains { $0.text.contains(" I am ") } }
    patroniBlocks = members.sorted { $0.key < $1.key }.map { service, own in
      Block(service: service, lines: own.compactMap { $0.text.firstMatch(of: record).map { String($0.0) } })
    }
  }

  var services: [String] { Set(lines.filter { $0.text.contains("|") }.map(\.service)).sorted() }

  /// The log with a choice of each service's lines.
  func text(keeping choose: ([Line]) -> some Sequence<Line>) -> String {
    let kept = Dictionary(grouping: lines, by: \.service).values.flatMap(choose)
    return kept.sorted { $0.number < $1.number }.map { $0.text + "\n" }.joined()
  }
}
