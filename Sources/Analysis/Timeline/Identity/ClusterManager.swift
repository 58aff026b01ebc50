package import Model

/// What decides which server is the primary.
public enum ClusterManager: CaseIterable, Hashable, Sendable {
  case patroni
  case repmgr
  case autoFailover
  case cloudNativePG

  /// The manager among the programs that logged; Patroni if there is none.
  init(components: Set<String>) {
    self =
      Self.allCases.first { components.contains($0.component) }
      ?? (components.contains("cnpg") ? .cloudNativePG : .patroni)
  }

  /// The program beside each server, as its parser file names it.
  public var component: String {
    switch self {
    case .patroni: "patroni"
    case .repmgr: "repmgrd"
    case .autoFailover: "pgautofailover"
    case .cloudNativePG: "cloudnativepg"
    }
  }

  /// The name of that program in a sentence.
  public var agent: String { Self.agents[component] ?? component }

  /// By the component of a parser file.
  public static let agents = [
    "patroni": "Patroni", "repmgrd": "repmgrd", "pgautofailover": "pg_autoctl",
    "cloudnativepg": "CloudNativePG's instance manager",
  ]

  /// What a member takes when it becomes the primary.
  package static func lead(of component: Component) -> String {
    component.role == .agent && component.name != ClusterManager.patroni.component ? "the lead" : "the leader lock"
  }

  /// Whether the primary is who holds a lock in a DCS, which expires.
  public var hasLock: Bool { self == .patroni }
}
