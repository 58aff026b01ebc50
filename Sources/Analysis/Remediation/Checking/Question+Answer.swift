import Model

extension Question {
  var decision: RemedyAnswer { obstacle ?? remedy.code.definition.check(self) }

  /// The answer for remedies that PostgreSQL and Patroni know nothing of.
  func outOfReach(_ reason: String, tell: String) -> RemedyAnswer {
    let looks = remedy.commands.filter { command in
      Self.looking.contains { command.hasPrefix($0) || command.contains(" \($0)") }
    }
    return .unclear(reason, tell: tell, look: looks)
  }

  func notQueried(_ component: String, tell: String) -> RemedyAnswer {
    outOfReach("failscope does not query \(component).", tell: tell)
  }

  /// How commands begin that change nothing.
  private static let looking = [
    "etcdctl --endpoints", "etcdctl member list", "consul ", "curl -sS", "df ", "du ", "getent", "sudo dmesg",
    "coredumpctl list", "docker inspect", "docker logs", "docker compose logs", "ps --all", "kubectl logs",
    "kubectl get", "kubectl describe", "journalctl", "chronyc tracking", "timedatectl status", "ls -l", "haproxy -c",
  ]

  private var changesCluster: Bool { remedy.code.definition.kind.effect == .changesCluster }

  /// No remedy fits another cluster, or one that was restored from an older backup.
  private var obstacle: RemedyAnswer? {
    if identity == .other {
      guard changesCluster else {
        return .unclear("This is not the cluster in the report.", tell: "Check the cluster in the report.")
      }
      return .dangerous("This is not the cluster in the report.")
    }
    if let since = report.timelinesSince(leader), since < 0, changesCluster {
      return .dangerous(
        "\(leaderName) is on timeline \(leader.timeline ?? 0), which is older than the report's: a backup was "
          + "restored, or this is another cluster.",
        look: [history]
      )
    }
    return nil
  }
}
