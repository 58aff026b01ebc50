import Algorithms
import Model
import Parsers
import Platform
import Reading
import Vocabulary

/// The words of those messages that show a change of leader, an outage or a lasting trouble, for which a store is searched.
struct Markers: Sendable {
  static let events: Set<String> = [
    "leader.acquired", "leader.renew_failed", "leader.lost", "leader.released", "leader.demoting", "leader.demoted",
    "dcs.failsafe", "dcs.quorum_lost", "dcs.space_exceeded", "promotion.requested", "timeline.selected",
    "timeline.diverged", "server.shutdown_requested", "server.was_interrupted", "server.backend_crashed",
    "agent.server_down", "agent.server_unresponsive", "replication.wal_missing", "replication.broken", "rewind.failed",
    "clone.failed", "bootstrap.failed", "fault.disk_full", "fault.connections_exhausted", "fault.out_of_memory",
    "proxy.no_server", "pooler.stopping", "pooler.starting", "pooler.paused", "pooler.login_failed", "runtime.exited",
  ]

  /// These troubles are logged once and last until their repair; the others are also in the last minutes of a log.
  private static let lastingRisks: [RiskCode] = [.damage, .storage, .slot, .replay, .configuration]

  let phrases: [String]
  private let catalogue: ParserCatalogue
  /// The ids of the messages that begin a lasting trouble, and the words of the other lines that do.
  private let lasting: (messages: Set<String>, signs: [String])

  init(_ catalogue: ParserCatalogue) {
    self.catalogue = catalogue
    let rules: [TroubleRule] = catalogue.troubles.map(\.rule).filter { $0.risk.map(Self.lastingRisks.contains) == true }
    let opening = catalogue.messages.filter { message in rules.contains { $0.isShown(by: message) } }
    lasting = (Set(opening.map(\.id)), rules.flatMap(\.searchPhrases))
    let messages = catalogue.messages.filter { Self.events.contains($0.event?.rawValue ?? "") } + opening
    // Indexes split other scripts in their own ways, and the agent beside such a server logs in English.
    let all = Set(
      (messages.flatMap(\.searchPhrases) + lasting.signs).filter { $0.allSatisfy(\.isASCII) }.map {
        $0.split(separator: " ", omittingEmptySubsequences: false).prefix(6).joined(separator: " ")
      }
    )
    let padded = all.map { Array(" \($0) ".utf8) }
    phrases = zip(all, padded).filter { _, long in !padded.contains { $0.count < long.count && long.span.holds($0) } }
      .map(\.0).sorted()
  }

  /// In lists that fit into one query each.
  func lists(ofBytes limit: Int) -> [[String]] {
    var (lists, room) = ([[String]](), 0)
    for phrase in phrases {
      if room < phrase.utf8.count + 4 { (lists, room) = (lists + [[]], limit) }
      lists[lists.count - 1].append(phrase)
      room -= phrase.utf8.count + 4
    }
    return lists
  }

  /// Leaves out lines that a parser knows as something else, and those of a store that ignores case or the filter.
  func confirmed(_ lines: [StoredLine]) -> [(line: StoredLine, isLasting: Bool)] {
    var explainer = LineExplainer(catalogue: catalogue)
    return lines.compactMap { line in
      guard phrases.contains(where: line.text.has) else { return nil }
      let records: [String] = line.text.split(whereSeparator: \.isNewline).map(String.init)
      let found: [LineExplanation] = records.flatMap { explainer.explain($0) }
      if found.contains(where: isLasting) { return (line, true) }
      let isChange: Bool = found.contains { $0.message == nil || Self.events.contains($0.event?.rawValue ?? "") }
      return isChange ? (line, false) : nil
    }
  }

  private func isLasting(_ line: LineExplanation) -> Bool {
    line.message.map(lasting.messages.contains) == true || lasting.signs.contains(where: line.text.has)
  }
}

extension String {
  /// Compares bytes, which is many times faster than comparing characters.
  func has(_ phrase: String) -> Bool { utf8.span.holds(Array(phrase.utf8)) }
}
