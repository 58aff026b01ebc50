import Model
import SystemPackage
import WebClient

/// Runs `kubectl` with the user's own configuration.
struct Kubectl: Sendable {
  var context: String?

  struct Pod: Decodable, Sendable {
    struct Metadata: Decodable, Sendable {
      var name: String
      var namespace: String?
      var labels: [String: String]?
    }
    struct Container: Decodable, Sendable { var name: String }
    struct Specification: Decodable, Sendable {
      var containers: [Container]
      var initContainers: [Container]?
    }
    struct Status: Decodable, Sendable {
      struct State: Decodable, Sendable {
        var name: String
        var restartCount: Int?
      }
      var containerStatuses: [State]?
      var initContainerStatuses: [State]?
    }
    var metadata: Metadata
    var spec: Specification
    var status: Status?

    /// Every container, and whether it has run before.
    var containers: [(name: String, hasRestarted: Bool)] {
      let states = (status?.containerStatuses ?? []) + (status?.initContainerStatuses ?? [])
      let restarted = Set(states.filter { ($0.restartCount ?? 0) > 0 }.map(\.name))
      return (spec.containers + (spec.initContainers ?? [])).map { ($0.name, restarted.contains($0.name)) }
    }
  }

  struct Event: Decodable, Sendable {
    struct Object: Decodable, Sendable {
      var kind: String?
      var name: String?
    }
    struct Series: Decodable, Sendable { var lastObservedTime: String? }
    var type: String?
    var reason: String?
    var message: String?
    var involvedObject: Object?
    var firstTimestamp: String?
    var lastTimestamp: String?
    var eventTime: String?
    var series: Series?

    var time: Int64? {
      (series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? firstTimestamp).flatMap(Instant.nanoseconds)
    }

    /// The event as `kubectl get events` prints it.
    var text: String {
      let object = "\((involvedObject?.kind ?? "").lowercased())/\(involvedObject?.name ?? "")"
      let words = (message ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
      return "0s   \(type ?? "Normal")   \(reason ?? "Unknown")   \(object)   \(words)"
    }
  }

  private struct List<Item: Decodable>: Decodable { var items: [Item] }

  /// The namespace of the context, or `default`.
  func defaultNamespace() async throws(StoreError) -> String {
    let end = try await ExternalProgram.run(
      "kubectl",
      ["config", "view", "--minify", "--output=jsonpath={..namespace}"] + access
    )
    let name = end.output.filter { !$0.isWhitespace }
    return end.status == 0 && !name.isEmpty ? name : "default"
  }

  /// Pods in a namespace, or in all if it is nil.
  func pods(in namespace: String?, selector: String? = nil) async throws(StoreError) -> [Pod] {
    try await list("pods", in: namespace, selector.map { ["--selector=\($0)"] } ?? [])
  }

  func events(in namespace: String) async throws(StoreError) -> [Event] {
    try await list("events", in: namespace, [])
  }

  /// Writes a container's log to a file, each line with its time.
  func write(_ log: ContainerLog, since: Instant?, to file: FileDescriptor) async throws(StoreError) {
    var arguments = ["logs", "--namespace=\(log.namespace)", "--container=\(log.container)", "--timestamps"] + access
    if log.isPrevious { arguments.append("--previous") }
    if let since { arguments.append("--since-time=\(since.rfc3339)") }
    let end = try await ExternalProgram.run("kubectl", arguments + ["--", log.pod], writingTo: file)
    if end.status != 0 { throw .failed(end.errorSummary) }
  }

  private var access: [String] { context.map { ["--context=\($0)"] } ?? [] }

  private func list<Item: Decodable>(_ kind: String, in namespace: String?, _ more: [String]) async throws(StoreError)
    -> [Item]
  {
    let place = namespace.map { "--namespace=\($0)" } ?? "--all-namespaces"
    let end = try await ExternalProgram.run("kubectl", ["get", kind, place, "--output=json"] + more + access)
    guard end.status == 0 else { throw .failed(end.errorSummary) }
    guard let list = try? List<Item>(json: end.output.utf8) else {
      throw .failed("the answer of 'kubectl get \(kind)' is not the expected JSON")
    }
    return list.items
  }
}

/// One container's log, or that of its previous run.
struct ContainerLog: Sendable {
  var pod: String
  var namespace: String
  var container: String
  var isPrevious = false
  /// Keeps only lines with this text.
  var filter: String?
}
