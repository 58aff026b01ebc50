/// Restricts a query to the clusters in which markers were found.
///
/// Streams that lack these labels, such as those of a proxy or client, are included.
struct Scope: Sendable {
  /// Sorted by key, each with sorted values.
  private(set) var labels: [(key: String, values: [String])] = []

  /// Labels that say to which cluster a stream belongs.
  static let keys = [
    "cluster", "cluster_name", "namespace", "k8s_namespace_name", "k8s.namespace.name", "kubernetes_namespace",
    "kubernetes.namespace", "kubernetes.namespace_name", "kubernetes.pod_namespace", "kubernetes.labels.cluster-name",
  ]
  private static let maxValues = 20

  static let everything = Scope(of: [], selection: "")

  /// Leaves out labels that the user's selection already filters on.
  init(of streams: Set<Stream>, selection: String) {
    guard !streams.isEmpty else { return }
    for key in Self.keys.sorted() where !selection.contains(key) {
      let values = Set(streams.compactMap { $0.labels[key] })
      let isInAll = streams.allSatisfy { $0.labels[key] != nil }
      if isInAll, values.count <= Self.maxValues { labels.append((key, values.sorted())) }
    }
  }
}
