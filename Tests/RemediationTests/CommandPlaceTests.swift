import Diagnosis
import Model
import TestSupport
import Testing

@testable import Remediation

@Suite("Commands reach the place where a program runs")
struct CommandPlaceTests {
  private static func host(_ name: String) -> Runtime {
    var origin = Origin([.host: name])
    origin.access.ssh = ["dba@" + name]
    origin.access.paths = ["DATA_DIRECTORY": "/srv/" + name]
    origin.access.units = ["patroni": "ha"]
    return Runtime(kind: .host, name: name, origin: origin)
  }

  private static func container(_ name: String, _ state: String) -> Runtime {
    var facts = ContainerFacts(name: name, source: name, service: "db")
    (facts.state, facts.paths) = (state, ["DATA_DIRECTORY": "/data"])
    return Runtime(kind: .container, name: name, container: facts)
  }

  @Test func aHostGetsItsOwnPathsAndUnits() {
    let steps = ClusterSample(runtime: Self.host, dataDirectory: nil).failover(.timelineSplit)
    let copy = "ssh -n dba@pg1 sudo tar -chC /srv/pg1 . > pg1-diverged-"
    #expect(steps[0].commands[0].hasPrefix(copy))
    #expect(
      steps[1].brief?.command == [
        "ssh -t dba@pg2 sudo patronictl -c /etc/patroni.yml reinit postgres-cluster pg1"
      ]
    )
    #expect(Self.host("pg1").starting().line == "ssh -n dba@pg1 sudo systemctl start ha")
  }

  @Test func aHostWithoutALogDoesNotTakeTheWayToAnother() {
    var place = Self.host("pg2")
    place.name = "pg1"
    #expect(place.stopping().line == "ssh -n pg1 sudo systemctl stop patroni")
    place.origin.access.check = ["ssh://pg2", "ssh://me@pg1:2222"]
    #expect(place.stopping().line == "ssh -n ssh://me@pg1:2222 sudo systemctl stop patroni")
  }

  @Test(arguments: ["a", "a  b | c", "SELECT $$x$$, *", "it's `id`", #""$(id)" \ !"#])
  func theRemoteShellGetsTheWordsUnchanged(text: String) throws {
    let command = Self.host("pg1").runningHere("printf %s " + ShellWord.quoted(text))
    #expect(try runTool(["sh", "-c", #"ssh() { shift 2; sh -c "$*"; }; "# + command.line]).output == text)
  }

  @Test func aRemovedContainerIsCopiedAndStartedByCompose() {
    let member = MemberOutlook(name: "pg1", condition: .down, runtime: Self.container("pg1", "removed"))
    #expect(member.runtime.starting().line == "docker compose up --detach --no-deps db")
    #expect(DataCopy(of: member).commands[0].text.contains("--entrypoint tar db -chC"))
  }

  @Test(arguments: [["/data"], ["/dat"], nil]) func theCopyOfAStoppedContainerHasItsWAL(mounts: [String]?) {
    var member = MemberOutlook(name: "pg1", condition: .down, runtime: Self.container("pg1", "exited"))
    member.runtime.container?.mounts = mounts
    let expected = mounts == ["/data"] ? "--entrypoint tar" : "docker cp -L pg1:/data/pg_wal -"
    #expect(DataCopy(of: member).commands.last?.text.contains(expected) == true)
  }

  @Test(arguments: [("running", ["docker kill pg1", "docker start pg1"]), ("exited", ["docker unpause pg1"])])
  func aPausedLeaderIsKilledIfAStandbyCouldTakeOver(standby: String, commands: [String]) {
    var sample = ClusterSample(condition: .unreachable, leader: "pg1", isLeaderHealthy: false, isAgentAlive: false)
    sample.runtime = { Self.container($0, $0 == "pg1" ? "paused" : standby) }
    let step = sample.remedies(.primaryOutage, [.leaderLost], status: .ongoing).first(.restartMember)
    #expect(step?.commands == commands)
    #expect(step?.preconditions.isEmpty == (standby == "exited"))
  }

  @Test(arguments: [
    (Framing.compose, String?.some("failscope check --compose")), (.journaldISO, "failscope check ssh://pg1 ssh://pg2"),
    (.kubectl, nil), (.plain, nil),
  ])
  func theCheckFollowsTheLog(framing: Framing, check: String?) {
    var log = WrittenLog(framing: framing)
    log.beat(leader: "pg1", replica: "pg2")
    var context = AdviceContext(observations: log.observations)
    #expect(CommandWriter(context: context).dueCheck?.text == check)
    (context.origin.access.check, context.present) = (
      ["--compose", "--", "-f", "a b.yml"], Present(at: log.observations.log.lastAt)
    )
    #expect(CommandWriter(context: context).check?.text == "failscope check --compose -- -f 'a b.yml'")
    #expect(CommandWriter(context: context).dueCheck == nil)
  }
}
