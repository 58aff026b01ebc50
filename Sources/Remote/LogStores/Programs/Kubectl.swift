import Platform
import Model
import SystemPackage
import WebClient

/// Runs `kubectl` with the user's own configuration.
struct Kubectl: Sendable {
  var context: String?

  struct Pod: Sendable {
    let name: String
    let namespace: String?
    let labels: [String: String]
    let containers: [String]
    let initContainers: [String]
    /// The containers that have run before.
    let restarted: [String]

    init?(_ json: JSONValue) {
      guard let metadata = json["metadata"], let name = metadata["name"]?.string,
        let containers = json["spec"]?["containers"]?.elements
      else { return nil }
      let states = ["containerStatuses", "initContainerStatuses"].flatMap { json["status"]?[$0]?.elements ?? [] }
      self.name = name
      namespace = metadata["namespace"]?.string
      labels = metadata["labels"]?.fields ?? [:]
      self.containers = Self.names(containers)
      initContainers = Self.names(json["spec"]?["initContainers"]?.elements ?? [])
      restarted = Self.names(states.filter { ($0["restartCount"]?.integer ?? 0) > 0 })
    }

    private static func names(_ items: [JSONValue]) -> [String] { items.compactMap { $0["name"]?.string } }
  }

  struct Event: Sendable {
    let time: Int64?
    /// The name of the object that it is about.
    let object: String
    /// The event as `kubectl get events` prints it.
    let text: String

    init(_ json: JSONValue) {
      let fields = json.fields
      let times = ["series.lastObservedTime", "lastTimestamp", "eventTime", "firstTimestamp"].compactMap { fields[$0] }
      let kind = (fields["involvedObject.kind"] ?? "").lowercased()
      let words = (fields["message"] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
      time = times.first.flatMap(Instant.nanoseconds)
      object = fields["involvedObject.name"] ?? ""
      text = "0s   \(fields["type"] ?? "Normal")   \(fields["reason"] ?? "Unknown")   \(kind)/\(object)   \(words)"
    }
  }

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
    try await list("pods", in: namespace, selector.map { ["--selector=\($0)"] } ?? [], Pod.init)
  }

  func events(in namespace: String) async throws(StoreError) -> [Event] {
    try await list("events", in: namespace, [], Event.init)
  }

  /// Writes a container's log to a file, each line with its time.
  func write(_ log: ContainerLog, since: Instant?, to file: FileDescriptor) async throws(StoreError) {
    var arguments = ["logs", "--namespace=\(log.namespace)", "--container=\(log.container)", "--timestamps"] + access
    if log.isPrevious { arguments.append("--previous") }
    if let since { arguments.append("--since-time=\(since.rfc3339)") }
    arguments += ["--", log.pod]
    if log.isOfSpilo {
      arguments =
        ["exec", "--namespace=\(log.namespace)", "--container=\(log.container)"] + access + [
          "pod/\(log.pod)", "--", "sh", "-c", SpiloLog(since: since).script,
        ]
    }
    let end = try await ExternalProgram.run("kubectl", arguments, writingTo: file)
    if end.status != 0 { throw .failed(end.errorSummary) }
  }

  private var access: [String] { context.map { ["--context=\($0)"] } ?? [] }

  private func list<Item>(_ kind: String, in namespace: String?, _ more: [String], _ read: (JSONValue) -> Item?)
    async throws(StoreError) -> [Item]
  {
    let place = namespace.map { "--namespace=\($0)" } ?? "--all-namespaces"
    let end = try await ExternalProgram.run("kubectl", ["get", kind, place, "--output=json"] + more + access)
    guard end.status == 0 else { throw .failed(end.errorSummary) }
    guard let items = JSONValue(parsing: end.output.utf8)?["items"]?.elements?.map(read),
      items.allSatisfy({ $0 != nil })
    else {
      throw .failed("the answer of 'kubectl get \(kind)' is not the expected JSON")
    }
    return items.compactMap { $0 }
  }
}

/// One container's log, or that of its previous run.
struct ContainerLog: Sendable {
  var pod: String
  var namespace: String
  var container: String
  var isPrevious = false
  /// Spilo writes PostgreSQL's log to files in the container.
  var isOfSpilo = false
  /// Keeps only lines with this text.
  var filter: String?
}
