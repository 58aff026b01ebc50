import Model
import ClusterFacts
import State
import TestSupport
import Testing

@testable import Probing

@Suite("From replies to answers")
struct InquiryTests {
  private static let proxy = "ways/haproxy haproxy 5432 postgres_primary"
  private static let pooler = "ways/pgbouncer pgbouncer 6432 postgres"

  @Test func healthy() throws {
    let answers = try RecordedStack().answers
    #expect(answers.unasked.isEmpty)
    #expect(answers.members.map { $0.server?.facts?.isInRecovery } == [false, true])
    #expect(answers.members[0].patroni.container?.paths["CLUSTER"] == "demo")
    #expect(answers.stores.map(\.health) == [.healthy, .healthy, .healthy])
    #expect(answers.stores[0].url == "http://etcd1:2379")
    #expect(answers.entrances.map(\.way) == [.member("pg1"), .member("pg1")])
    #expect(answers.entrances.map(\.members) == [["pg1", "pg2"], ["pg1", "pg2"]])
  }

  @Test func stoppedContainersNeedNoClause() throws {
    var stack = try RecordedStack()
    stack.states = ["pg2": "paused", "pgbouncer": "exited"]
    let answers = stack.answers
    #expect(answers.unasked.isEmpty && answers.members[1].postgres.process == .frozen([]))
    #expect(answers.entrances.last?.way == .closed)
  }

  @Test(arguments: [("0/9000100", "", true), ("0/9002000", "", false), ("0/9000100", "Lock relation", false)])
  func replayStandsStill(received: String, wait: String, isStuck: Bool) throws {
    var stack = try RecordedStack()
    for look in ["facts", "later"] {
      for (key, value) in ["position": received, "replayed": "0/9000000", "replay_waits_for": wait] {
        stack.set("server/\(look)/\(key)", of: "pg2", to: .string(value))
      }
    }
    #expect(stack.answers.members[1].server?.facts?.isReplayStuck == isStuck)
  }

  @Test(arguments: [true, false]) func sessionFails(connects: Bool) throws {
    var stack = try RecordedStack()
    let failed: JSONValue = [
      "failure": "timeout", "admitted": .boolean(connects), "port": ["connects": .boolean(connects)],
    ]
    stack.set(Self.proxy, of: "pg2", to: failed)
    #expect(stack.answers.entrances[0].way == .member("pg1"))
    stack.set(Self.proxy, of: "pg1", to: failed)
    #expect(stack.answers.entrances[0].way == (connects ? .nowhere : .closed))
  }

  @Test func proxyThatDoesNotAdmitMembersIsNoOutage() throws {
    var stack = try RecordedStack()
    stack.set(Self.proxy, of: "pg1", "pg2", to: ["failure": "dropped", "port": ["connects": .boolean(true)]])
    #expect(stack.answers.entrances[0].way == .member("pg1"))
    stack.set(Self.pooler, of: "pg1", "pg2", to: ["failure": "login"])
    #expect(stack.answers.unasked.first?.contains("does not admit the members") == true)
    stack.texts["haproxy.entrance"]?.replace("pg1,UP,L7OK", with: "pg1,DOWN,L7STS")
    #expect(stack.answers.entrances[0].way == .nowhere)
  }

  @Test(arguments: [0, 20]) func fullPoolIsNoBrokenPooler(connections: Int) throws {
    var stack = try RecordedStack()
    stack.set(
      Self.pooler,
      of: "pg1",
      "pg2",
      to: ["failure": "timeout", "admitted": .boolean(true), "port": ["connects": .boolean(true)]]
    )
    stack.add("pooled 5432 \(connections)", to: "pgbouncer.entrance")
    #expect(stack.answers.entrances[1].way == (connections == 0 ? .nowhere : .unknown))
  }

  @Test(arguments: ["refused", "tls"]) func patroniIsStoppedOnlyIfItsPortIsClosed(failure: String) throws {
    var stack = try RecordedStack()
    stack.texts["pg2.survey"]?.replace("process patroni", with: "process other")
    stack.set("rest", of: "pg2", to: ["patroni": ["failure": .string(failure)]])
    #expect(stack.answers.members[1].patroni.process == (failure == "refused" ? .absent : .unknown))
    stack.add("process unasked patroni container", to: "pg2.survey")
    #expect(stack.answers.members[1].patroni.process == .unknown)
    #expect(stack.answers.unasked == ["Patroni on pg2 could not be queried: it runs in a container"])
  }

  @Test func standbyThatIsBehindIsWatched() throws {
    var stack = try RecordedStack()
    func awaited() -> [LSN?] {
      let members = stack.inquiry.members
      return members.map { $0.awaitedPosition(among: members) }
    }
    #expect(awaited() == [nil, nil])
    stack.set("server/facts/flushed", of: "pg1", to: "0/4000000")
    #expect(awaited() == [nil, LSN("0/4000000")])
  }

  @Test func refusedLoginFallsBackOnStatistics() throws {
    var stack = try RecordedStack()
    for way in [Self.proxy, Self.pooler] { stack.set(way, of: "pg1", "pg2", to: ["failure": "login"]) }
    #expect(stack.answers.entrances.map(\.way) == [.member("pg1"), .member("pg1")])
    stack.texts["haproxy.entrance"]?.replace("pg1,UP,L7OK", with: "pg1,DOWN,* L4TOUT")
    #expect(stack.answers.entrances.map(\.way) == [.nowhere, .nowhere])
    #expect(stack.answers.entrances[0].lost == ["pg1"])
    stack.texts["haproxy.entrance"]?.replace("postgres_primary", with: "other")
    #expect(stack.answers.unasked.last == "pgbouncer could not be queried for its route: it refuses Patroni's login")
  }

  @Test func questionThatCouldNotBePutIsNoAnswer() throws {
    var stack = try RecordedStack()
    stack.set("server", of: "pg1", to: ["failure": "configuration"])
    stack.set("rest/patroni", of: "pg1", to: ["failure": "tls", "reason": "certificate has expired"])
    let answers = stack.answers
    #expect(answers.members[0].server == nil && answers.members[0].agent == nil)
    #expect(answers.unasked.count { $0.contains("on pg1 could not be queried") } == 2)
    #expect(answers.unasked[0].hasSuffix("TLS failed (certificate has expired)"))
  }

  @Test func portForReads() throws {
    var stack = try RecordedStack()
    #expect(stack.answers.entrances[0].deadReadPorts.isEmpty)
    stack.texts["haproxy.entrance"]?.replace("pg2,UP,L7OK", with: "pg2,MAINT,")
    #expect(stack.answers.entrances[0].deadReadPorts == [5433: ["pg1", "pg2"]])
    stack.set("rest/patroni/body/tags/noloadbalance", of: "pg2", to: .boolean(true))
    #expect(stack.answers.entrances[0].deadReadPorts == [5433: ["pg1"]])
    stack.texts["haproxy.survey"]?.replace("OPTIONS /replica", with: "OPTIONS /sync")
    #expect(stack.answers.entrances[0].deadReadPorts.isEmpty)
  }

  @Test func endlessReply() throws {
    var stack = try RecordedStack()
    stack.texts["pg1.member"]?.replace("{\"rest\"", with: String(repeating: "x", count: 5 << 20))
    #expect(stack.answers.unasked.contains("pg1 could not be queried: its answer is too long"))
  }

  @Test(arguments: 1...40 as ClosedRange<UInt64>) func cutReplyIsNoAllClear(seed: UInt64) throws {
    var (stack, random) = (try RecordedStack(), SeededGenerator(seed: seed))
    let name = stack.texts.keys.sorted()[Int(seed) % stack.texts.count]
    let text = stack.texts[name] ?? ""
    stack.texts[name] = String(text.prefix(Int.random(in: 0..<text.count - 8, using: &random)))
    #expect(!stack.answers.unasked.isEmpty, "\(name)")
  }

  @Test(arguments: 1...60 as ClosedRange<UInt64>) func damagedRepliesYieldOnlyHarmlessWords(seed: UInt64) throws {
    var (stack, random) = (try RecordedStack(), SeededGenerator(seed: seed))
    let words = ["pg1", "demo", "/etc", "5432", "haproxy", "etcd1", "postgres", " 1 ", "null", "true"]
    let scraps = ["$(id)", "\\u001b[2J", "-1", "9223372036854775807", "", "[]", "a b", "'", "\n"]
    for name in stack.texts.keys.sorted() {
      let (word, scrap) = (words.randomElement(using: &random), scraps.randomElement(using: &random))
      stack.texts[name]?.replace(word ?? "", with: scrap ?? "")
    }
    let answers = stack.answers
    var told = answers.stores.map(\.program.node)
    for member in answers.members {
      told += [member.name] + Array(member.unreached.values)
      told += (member.patroni.container?.paths ?? [:]).values
    }
    for entrance in answers.entrances { told += entrance.members + Array(entrance.unreached.values) }
    #expect(told.filter { !$0.isHarmless } == [])
  }
}
