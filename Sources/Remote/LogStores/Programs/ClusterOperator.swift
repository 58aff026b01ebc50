/// How an operator labels the pods of its clusters, and its own.
struct ClusterOperator: Sendable {
  /// The label that holds the cluster's name.
  var clusterLabel: String
  /// Selectors for the operator's own pods, one per installation method.
  var selectors: [String]
  /// The kind of resource that has Patroni's settings.
  var resource: String?

  static let all = [
    // CloudNativePG
    ClusterOperator(clusterLabel: "cnpg.io/cluster", selectors: ["app.kubernetes.io/name=cloudnative-pg"]),
    // Crunchy's PGO, and Percona's operator, which is built on it
    ClusterOperator(
      clusterLabel: "postgres-operator.crunchydata.com/cluster",
      selectors: [
        "postgres-operator.crunchydata.com/control-plane", "app.kubernetes.io/name=percona-postgresql-operator",
        "pgv2.percona.com/control-plane",
      ],
      resource: "postgrescluster"
    ),
    ClusterOperator(
      clusterLabel: "stackgres.io/cluster-name",
      selectors: ["app=stackgres-operator"],
      resource: "sgcluster"
    ),
    // Zalando's operator, and Spilo without it
    ClusterOperator(
      clusterLabel: "cluster-name",
      selectors: ["name=postgres-operator", "app.kubernetes.io/name=postgres-operator"],
      resource: "postgresql"
    ),
    // Charts without an operator
    ClusterOperator(clusterLabel: "app.kubernetes.io/instance", selectors: []),
  ]

  static func owner(of labels: [String: String]) -> (operator: ClusterOperator, cluster: String)? {
    for candidate in all {
      if let cluster = labels[candidate.clusterLabel] { return (candidate, cluster) }
    }
    return nil
  }
}
