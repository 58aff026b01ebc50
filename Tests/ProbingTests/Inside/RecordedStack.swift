import Foundation
import Model
import ClusterFacts
import TestSupport

@testable import HostAccess
@testable import Probing

/// What the project's own stack replied while pg1 led; its etcd stands for an image without a shell.
struct RecordedStack {
  /// By `SERVICE.TASK`.
  var texts: [String: String] = [:]
  var states: [String: String] = [:]

  init() throws {
    let folder = Repository.root.appendingPathComponent("Tests/ProbingTests/Inside/Replies").path
    for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
      texts[name] = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
    }
  }

  /// Changes the answer of a member's probe at a path such as `server/facts`.
  mutating func set(_ path: String, of members: String..., to value: JSONValue) {
    func changed(_ json: JSONValue?, _ keys: ArraySlice<Substring>) -> JSONValue {
      guard let key = keys.first.map(String.init) else { return value }
      let others = (json?.keys ?? []).filter { $0 != key }.map { JSONMember($0, json?[$0] ?? .null) }
      return .object(others + [JSONMember(key, changed(json?[key], keys.dropFirst()))])
    }
    for name in members.map({ $0 + ".member" }) {
      guard let line = texts[name]?.split(separator: "\n").first(where: { $0.first == "{" }) else { continue }
      texts[name]?.replace(line, with: changed(JSONValue(parsing: line.utf8), path.split(separator: "/")[...]).line)
    }
  }

  /// Adds a mark such as `port 1920` to a reply.
  mutating func add(_ mark: String, to name: String) {
    guard let end = texts[name]?.split(separator: "\n").last else { return }
    texts[name]?.replace(end, with: "\(end.prefix { $0 != " " }) \(mark)\n\n\(end)")
  }

  var answers: InsideAnswers { inquiry.answers(at: Instant(milliseconds: 0))[0] }

  var inquiry: Inquiry {
    var inquiry = Inquiry(sites: ["etcd1", "etcd2", "etcd3", "haproxy", "pg1", "pg2", "pgbouncer"].map(site))
    let nodes = inquiry.sites.map(\.node)
    inquiry.learn(surveys: nodes.map { reply($0, "survey") })
    inquiry.learn(answers: inquiry.members.map { reply($0.site.node, "member") } + nodes.map { reply($0, "entrance") })
    inquiry.learn(followUps: inquiry.members.map { reply($0.site.node, "member") })
    inquiry.learn(arrivals: inquiry.members.map { reply($0.site.node, "arrival") })
    return inquiry
  }

  private func site(_ name: String) -> Site {
    var (site, container) = (Site(node: name), ContainerFacts(name: name, source: name, service: name))
    let kind = name.filter(\.isLetter)
    (container.state, container.programs) = (states[name] ?? "running", [kind == "pg" ? "patroni" : kind])
    (site.container, site.names, site.networks) = (container, [name], ["default"])
    return site
  }

  private func reply(_ node: String, _ task: String) -> ScriptRun.Reply? {
    guard states[node] == nil, let text = texts["\(node).\(task)"] else { return nil }
    var (reply, stream) = (ScriptRun.Reply(), HostReply())
    reply.take(stream.parts(of: Array(text.utf8)))
    return reply
  }
}
