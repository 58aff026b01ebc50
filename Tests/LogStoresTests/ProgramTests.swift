import Model
import Foundation
import TestSupport
import Testing

/// Reads with `aws` and `kubectl`.
@Suite("Stores that are read with other programs", .slow)
struct ProgramTests {
  private static let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"

  // MARK: CloudWatch

  private static func cloud(_ port: Int) -> [String: String] {
    [
      "AWS_ENDPOINT_URL": "http://127.0.0.1:\(port)", "AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test",
      "AWS_DEFAULT_REGION": "eu-west-1", "PATH": path,
    ]
  }

  @Test("CloudWatch gives the report of the file")
  func cloudWatch() throws {
    let server = try StoreServer("cloudwatch_server.py", ["0"])
    let run = try StoreReportTests.analyze(
      ["cloudwatch:///ecs/db", "--since", "3d"],
      environment: Self.cloud(server.port)
    )
    let filed = try StoreReportTests.analyze(["samples/seed-failover/compose.log"])
    #expect(run.outcome.status == 0, "\(run.outcome.errors)")
    #expect(run.report.input.lines == 128)
    #expect(run.report.incidents.map(\.title) == filed.report.incidents.map(\.title))
    #expect(run.report.incidents.first?.phases.map(\.duration) == filed.report.incidents.first?.phases.map(\.duration))
  }

  @Test("CloudWatch's pages are joined")
  func pages() throws {
    let server = try StoreServer("cloudwatch_server.py", ["12000"])
    let run = try StoreReportTests.analyze(
      ["cloudwatch:///ecs/db", "--all", "--since", "3d"],
      environment: Self.cloud(server.port)
    )
    #expect(run.report.input.lines == 12_128, "\(run.outcome.errors)")
  }

  /// Its second page is empty, its third refuses the token, and the events of the last time come again.
  private static let moody = """
    #!/usr/bin/env python3
    import json, sys
    request = json.loads(sys.argv[-1])
    def event(number):
        text = f"2025-08-10 21:57:{number},000 INFO: promoted self to leader by acquiring session lock"
        return {"logStreamName": "pg1", "timestamp": 1754863020000 + number * 1000, "eventId": str(number), "message": text}
    token = request.get("nextToken")
    if token == "file:///etc/passwd":
        print(json.dumps({"events": [], "nextToken": "old"}))
    elif token == "old":
        sys.exit("An error occurred (InvalidParameterException) when calling the FilterLogEvents operation: expired")
    elif request["startTime"] == 1754863032000:
        print(json.dumps({"events": [event(number) for number in (12, 13)]}))
    else:
        print(json.dumps({"events": [event(number) for number in (10, 11, 12)], "nextToken": "file:///etc/passwd"}))
    """

  @Test("empty pages and expired tokens lose and repeat nothing")
  func tokens() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.writeProgram(Self.moody, to: "aws")
    let run = try StoreReportTests.analyze(
      ["cloudwatch://db", "--all", "--since", "2025-08-10 12:00", "--until", "2025-08-10 23:00"],
      environment: ["PATH": "\(scratch.url.path):\(Self.path)"]
    )
    #expect(run.outcome.status == 0, "\(run.outcome.errors)")
    #expect(run.report.input.lines == 4)
  }

  // MARK: Amazon's OpenSearch service

  /// Knows one profile, as version 2 of `aws` does.
  private static let profiles = """
    #!/bin/sh
    case "$AWS_PROFILE $*" in
    "prod configure export-credentials --format process")
      echo '{"Version": 1, "AccessKeyId": "AKID", "SecretAccessKey": "sesame", "SessionToken": "guest"}' ;;
    "prod configure get region") echo eu-central-1 ;;
    *) exit 2 ;;
    esac
    """

  @Test(
    "requests to Amazon's OpenSearch service are signed as its own library signs them"
  )
  func signatures() throws {
    let server = try StoreServer("store_server.py", ["opensearch", "failover", "429"])
    let scratch = try ScratchDirectory()
    _ = try scratch.writeProgram(Self.profiles, to: "aws")
    let arguments = [
      "opensearch://127.0.0.1:\(server.port)/filebeat-*", "--since", "2025-08-10 12:00", "--until", "2025-08-10 23:00",
    ]
    var variables = [
      "OPENSEARCH_AWS_SERVICE": "es", "AWS_PROFILE": "prod", "PATH": "\(scratch.url.path):\(Self.path)",
    ]
    let run = try StoreReportTests.analyze(arguments, environment: variables)
    #expect(run.outcome.status == 0, "\(run.outcome.errors)")
    #expect(run.report.input.lines == 128)
    variables["AWS_ACCESS_KEY_ID"] = "AKID"
    variables["AWS_SECRET_ACCESS_KEY"] = "open says me"
    variables["AWS_REGION"] = "eu-west-1"
    let refused = try BuiltProgram(["analyze"] + arguments, environment: variables).run()
    #expect(refused.status == 1)
    #expect(refused.errors.contains("check AWS_PROFILE") && !refused.errors.contains("says"), "\(refused.errors)")
  }

  // MARK: Kubernetes

  private final class Cluster {
    let server: StoreServer
    let scratch: ScratchDirectory

    init(label: String, selector: String) throws {
      server = try StoreServer("kubernetes_server.py", [label, selector])
      scratch = try ScratchDirectory()
      _ = try scratch.write(
        """
        {"apiVersion": "v1", "kind": "Config", "current-context": "test", "users": [{"name": "me", "user": {}}],
         "clusters": [{"name": "here", "cluster": {"server": "http://127.0.0.1:\(server.port)"}}],
         "contexts": [{"name": "test", "context": {"cluster": "here", "user": "me", "namespace": "db"}}]}
        """,
        to: "kubeconfig"
      )
    }

    func run(_ arguments: [String]) throws -> BuiltProgram.Outcome {
      let environment = ["KUBECONFIG": scratch.path("kubeconfig"), "PATH": ProgramTests.path]
      return try BuiltProgram(arguments, environment: environment).run()
    }
  }

  @Test(
    "a cluster of each operator is read with its previous containers, its events and the operator's log",
    arguments: [
      ("cnpg.io/cluster", "app.kubernetes.io/name=cloudnative-pg"), ("cluster-name", "name=postgres-operator"),
      (
        "postgres-operator.crunchydata.com/cluster", "postgres-operator.crunchydata.com/control-plane=postgres-operator"
      ),
      ("postgres-operator.crunchydata.com/cluster", "app.kubernetes.io/name=percona-postgresql-operator"),
      ("stackgres.io/cluster-name", "app=stackgres-operator"),
    ]
  )
  func operators(label: String, selector: String) throws {
    let cluster = try Cluster(label: label, selector: selector)
    let outcome = try cluster.run(["kube", "shop", "--format", "json"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    let report = try JSONDecoder().decode(Report.self, from: Data(outcome.output.utf8))
    #expect(report.incidents.first?.title.hasPrefix("Failover pg1 → pg2") == true)
    // 127 lines of the members, one of the operator about this cluster, and one event.
    #expect(report.input.lines == 129)
    #expect(report.input.sources.contains { $0.name == "pg1" && $0.path == "kubernetes/shop" })
  }

  @Test(
    "Spilo's files are cut in the pod, whose command a stand-in for kubectl runs here",
    arguments: [("21:57", "UTC"), ("15:57", "CST"), ("18:27", "-0330"), ("23:57", "CEST")]
  )
  func spilo(time: String, zone: String) throws {
    let scratch = try ScratchDirectory()
    let pod =
      #"{"metadata":{"name":"shop-0","labels":{"application":"spilo","cluster-name":"shop"}},"spec":{"containers":[{"name":"postgres"}]}}"#
    _ = try scratch.writeProgram(
      """
      #!/bin/sh
      case "$*" in
        exec*) while [ "$1" != -- ]; do shift; done; shift; exec "$@" ;;
        *selector*|*events*) echo '{"items":[]}' ;;
        get*) echo '{"items":[\(pod)]}' ;;
      esac
      """,
      to: "kubectl"
    )
    let records = ["09", "10"].map {
      "2025-08-10 \(time):\($0).763 \(zone),,,33,,1.21,11,,,,0,LOG,00000,\"selected new timeline ID: 1\($0)\",,,,,,,,,\"\"\n"
    }
    let file = try scratch.write(records.joined(), to: "postgresql-7.csv")
    try FileManager.default.setAttributes(
      [.modificationDate: Date(timeIntervalSince1970: 1_754_863_030)],
      ofItemAtPath: file
    )
    let outcome = try BuiltProgram(
      ["kube", "-n", "db", "--since", "2025-08-10T21:57:10Z", "--format", "json"],
      environment: ["PATH": "\(scratch.url.path):\(Self.path)", "PGLOG": scratch.url.path]
    ).run()
    let report = try JSONDecoder().decode(Report.self, from: Data(outcome.output.utf8))
    #expect(report.input.lines == 1 && report.cluster.timelineAtEnd == 110, "\(outcome.errors)")
    #expect(report.input.firstAt?.rfc3339 == "2025-08-10T21:57:10.763Z")
  }

  @Test("a redacted report does not name the cluster")
  func redactedCluster() throws {
    let cluster = try Cluster(label: "cluster-name", selector: "name=postgres-operator")
    let outcome = try cluster.run(["kube", "shop", "--redact", "names", "--format", "json"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(!outcome.output.contains("shop") && !outcome.output.contains("namespace db"))
  }

  @Test("a previous log that cannot be fetched is missed")
  func previousLog() throws {
    let outcome = try Cluster(label: "cluster-name", selector: "name=postgres-operator").run(["kube", "shop-test"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains("the log of shop-test-0/postgres is missing"), "\(outcome.errors)")
  }

  @Test("a name is asked for if there are several clusters")
  func severalClusters() throws {
    let cluster = try Cluster(label: "cluster-name", selector: "name=postgres-operator")
    let outcome = try cluster.run(["kube", "-n", "db"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains("name one of shop, shop-test"))
  }

  @Test("a bundle gives the same report later")
  func bundle() throws {
    let cluster = try Cluster(label: "cluster-name", selector: "name=postgres-operator")
    let file = cluster.scratch.path("case.tar.zst")
    let first = try cluster.run(["kube", "-n", "db", "shop", "--bundle", file])
    #expect(first.status == 0 && first.errors.contains("Wrote"), "\(first.errors)")
    let later = try BuiltProgram(["analyze", file]).run()
    #expect(later.errors.isEmpty)
    #expect(later.output == first.output)
  }
}
