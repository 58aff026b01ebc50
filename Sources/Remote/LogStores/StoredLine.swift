import Algorithms
import Model
/// A log line with the store's metadata.
struct StoredLine: Sendable {
  /// Nanoseconds since 1970.
  var time: Int64
  var stream: Stream
  /// May contain line breaks.
  var text: String
  /// Whether it is a document with its text in no known field.
  var isUnreadable = false
}

/// The source of a line.
struct Stream: Hashable, Sendable {
  /// The store's labels or fields.
  var labels: [String: String]
  var origin: Origin

  /// Whether its host is a task of ECS, which is replaced by another at each restart.
  var isTask: Bool { labels[Self.taskKey] != nil }

  init(_ origin: Origin) { (labels, self.origin) = ([:], origin) }

  init(labels: [String: String], defaultName: String = "log") {
    self.labels = labels
    func first(_ keys: [String]) -> String? { Self.first(keys, labels) }
    let container = first(Self.containers)
    if let pod = first(Self.pods) {
      origin = Origin([
        .name: pod, .pod: pod, .container: container, .namespace: first(Self.namespaces), .time: "shipped",
      ])
      return
    }
    // All tasks of a service have the same container names, so the task takes the place of a host.
    let (host, service) = (first([Self.taskKey] + Self.hosts), first(Self.composeServices))
    let name = [service, container, host, first(Self.services), Self.name(defaultName)].firstNonNil(\.self) ?? "log"
    origin = Origin([
      .name: name, .host: host, .container: container, .service: service, .project: first(Self.projects),
      .time: "shipped",
    ])
    if container ?? service == nil { origin[.unit] = Self.units.firstNonNil { labels[$0] } }
  }

  static let taskKey = "ecs_task"

  /// The labels from which the origin is taken.
  static let keys = pods + containers + composeServices + hosts + services + namespaces + projects + units
  private static let namespaces = [
    "k8s_namespace_name", "k8s.namespace.name", "kubernetes_namespace", "kubernetes.namespace",
    "kubernetes.namespace_name", "kubernetes.pod_namespace", "namespace",
  ]
  private static let projects = ["compose_project", "container.labels.com_docker_compose_project"]
  private static let units = ["SYSLOG_IDENTIFIER", "syslog_identifier"]

  private static let pods = [
    "pod", "pod_name", "k8s_pod_name", "k8s.pod.name", "kubernetes_pod_name", "kubernetes.pod.name",
    "kubernetes.pod_name", "kubernetes.pod",
  ]
  private static let containers = [
    "container", "container_name", "k8s_container_name", "k8s.container.name", "kubernetes_container_name",
    "kubernetes.container.name", "kubernetes.container_name", "kubernetes.container", "container.name",
    "docker.container.name",
  ]
  private static let hosts = [
    "host", "hostname", "host.name", "host_name", "host.hostname", "nodename", "node_name", "_HOSTNAME", "instance",
    "agent.name",
  ]
  private static let composeServices = ["compose_service", "container.labels.com_docker_compose_service"]
  private static let services = ["service_name", "service.name", "service", "app", "job", "unit"]

  private static func first(_ keys: [String], _ labels: [String: String]) -> String? {
    keys.lazy.compactMap { labels[$0].flatMap(name) }.first
  }

  /// Replaces characters that would break the line prefix; nil if nothing remains.
  private static func name(_ text: String) -> String? {
    let parts = text.unicodeScalars.split {
      !($0.isASCII && ($0.properties.isAlphabetic || "0123456789._-".unicodeScalars.contains($0)))
    }
    let name = parts.map(String.init).joined(separator: "-").prefix(80)
    return name.isEmpty ? nil : String(name)
  }
}
