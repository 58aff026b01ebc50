import Foundation
import TestSupport

/// A real log from `Tests/Chaos`, and what an observer saw while it was written; times are seconds since 1970.
struct Recording {
  struct Observed: Decodable {
    /// When the new cluster first worked.
    let from: Double
    let to: Double
    let servers: [String: [Change]]
    let receivers: [String: [Change]]?
    let outages: [[Double]]
    let clientGaps: [[Double]]
    let twoPrimaries: [[Double]]
    let lostRows: [Double]?
  }

  struct Change: Decodable {
    let at: Double
    let state: String?

    init(from decoder: any Decoder) throws {
      var pair = try decoder.unkeyedContainer()
      (at, state) = (try pair.decode(Double.self), try pair.decode(String?.self))
    }
  }

  private static let folder = Repository.root.appendingPathComponent("Tests/Chaos")
  static let names = ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []).filter {
    $0.hasPrefix("seed-")
  }.sorted()

  let lines: [String]
  let observed: Observed

  init(_ name: String) throws {
    let own = Self.folder.appendingPathComponent(name)
    lines = try runTool(["gzip", "-dc", own.path + "/compose.log.gz"]).output.split(separator: "\n").map(String.init)
    let decoder = JSONDecoder()
    decoder.keyDecodingStrategy = .convertFromSnakeCase
    observed = try decoder.decode(Observed.self, from: Data(contentsOf: own.appendingPathComponent("observed.json")))
  }

  /// When a standby became a primary in place of another member.
  var promotions: [(member: String, at: Double)] {
    let all = observed.servers.flatMap { member, changes in
      let roles = changes.filter { ["primary", "standby"].contains($0.state) }
      return zip([nil] + roles.map(\.state), roles).filter { $0 != "primary" && $1.state == "primary" }.map {
        (member: member, at: $1.at)
      }
    }.sorted { $0.at < $1.at }
    return zip(all, all.dropFirst()).filter { $0.member != $1.member }.map(\.1)
  }

  /// `primary` or `standby` if the member has worked as that from an instant to the end; else nil.
  func steadyRole(of member: String, since start: Double) -> String? {
    func only(_ changes: [Change]) -> String? {
      let states = Set((changes.filter { $0.at <= start }.suffix(1) + changes.filter { $0.at > start }).map(\.state))
      return states.count == 1 ? states.first ?? nil : nil
    }
    let role = only(observed.servers[member] ?? [])
    let streams = observed.receivers?[member].map { only($0) == "streaming" } ?? true
    return role == "primary" && observed.twoPrimaries.seconds(from: start, to: observed.to) == 0
      || role == "standby" && streams ? role : nil
  }
}

extension [[Double]] {
  /// How much of a time these spans cover.
  func seconds(from start: Double, to end: Double) -> Double {
    reduce(0) { $0 + Swift.max(0, Swift.min(end, $1[1]) - Swift.max(start, $1[0])) }
  }
}

/// The ways in which people lose lines when they save a log.
enum Saving: CaseIterable {
  case tail, copiedOneByOne, oneAddedLater, withoutHeartbeats, deduplicatedHeartbeats, patroniWarnings, searched,
    withoutRepeats

  func apply(to lines: [String], using dice: inout SeededGenerator) -> [String] {
    let services = Dictionary(grouping: lines.indices) { lines[$0].prefix { $0 != " " } }.sorted { $0.key < $1.key }
      .map(\.value)
    func each(_ keep: ([Int]) -> some Sequence<Int>) -> [String] { services.flatMap(keep).sorted().map { lines[$0] } }
    func wording(_ index: Int) -> [UInt8] { lines[index].utf8.filter { !(0x30...0x39).contains($0) } }
    func isHeartbeat(_ index: Int) -> Bool { lines[index].contains("no action") }
    switch self {
    case .tail:
      let count = Int.random(in: 20...150, using: &dice)
      return each { $0.suffix(count) }
    case .copiedOneByOne:
      return each { $0.dropLast(Int.random(in: 0...$0.count / 6, using: &dice)) }
    case .oneAddedLater:
      let later = services.filter { $0.contains(where: isHeartbeat) }.randomElement(using: &dice)
      let end = Int.random(in: lines.count * 2 / 3...lines.count * 9 / 10, using: &dice)
      return each { own in own.filter { $0 < end || own[0] == later?[0] } }
    case .withoutHeartbeats:
      return each { $0.filter { !isHeartbeat($0) } }
    case .deduplicatedHeartbeats:
      return each { own in
        let agents = own.filter { lines[$0].contains(" INFO: ") }
        return Set(own).subtracting(
          zip(agents, agents.dropFirst()).filter { isHeartbeat($1) && wording($0) == wording($1) }.map(\.1)
        )
      }
    case .patroniWarnings:
      return lines.filter { !$0.contains(" INFO: ") }
    case .searched:
      let words =
        ["error", "fatal"] + ["warn", "promot", "demot", "timeline", "fail"].filter { _ in Bool.random(using: &dice) }
      return lines.filter { line in words.contains(where: line.lowercased().contains) }
    case .withoutRepeats:
      return each { own in
        let words = own.map(wording)
        return own.indices.filter {
          !words[..<$0].suffix(3).contains(words[$0]) || !words[($0 + 1)...].prefix(3).contains(words[$0])
        }.map { own[$0] }
      }
    }
  }
}
