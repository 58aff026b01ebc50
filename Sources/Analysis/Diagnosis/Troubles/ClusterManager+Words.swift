extension ClusterManager {
  /// The manager that a parser's component belongs to; nil for components that each cluster has.
  package init?(component: String) {
    switch component {
    case "patroni": self = .patroni
    case "repmgrd": self = .repmgr
    case "pgautofailover": self = .autoFailover
    case "cloudnativepg", "cnpg": self = .cloudNativePG
    default: return nil
    }
  }

  /// The command that lists the members, as a sentence names it.
  package var listing: String {
    switch self {
    case .patroni: "patronictl list"
    case .repmgr: "repmgr cluster show"
    case .autoFailover: "pg_autoctl show state"
    case .cloudNativePG: "kubectl cnpg status"
    }
  }
}
