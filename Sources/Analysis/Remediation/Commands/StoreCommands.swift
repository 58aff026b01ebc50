import Diagnosis
import Model

/// Commands for the type of DCS in the log.
enum StoreCommands {
  static func health(of store: StoreOutlook) -> [String] {
    switch store.name {
    case "consul": ["consul operator raft list-peers -stale=true", "consul members"]
    case "zookeeper", "exhibitor": ["echo srvr | nc DCS_HOST 2181"]
    case "kubernetes": ["kubectl get --raw /readyz"]
    case "raft": ["syncobj_admin -conn DCS_HOST:2222 -status"]
    // With --cluster, etcdctl would first ask for the list of members, which needs the quorum that may be missing.
    default: [endpointHealth(of: store)]
    }
  }

  /// What shows on a member's host whether it reaches the DCS.
  static func reach(_ store: StoreOutlook) -> String {
    switch store.name {
    case "consul": "curl -sS --max-time 3 \(store.scheme)://DCS_HOST:8500/v1/status/leader"
    case "zookeeper", "exhibitor": "echo srvr | nc -w 3 DCS_HOST 2181"
    case "kubernetes": "curl -skS --max-time 3 https://DCS_HOST/readyz"
    case "raft": "nc -vz -w 3 DCS_HOST 2222"
    case nil where store.isUnknown: "nc -vz -w 3 DCS_HOST DCS_PORT"
    default: "curl -sS --max-time 3 \(store.scheme)://\(store.failedAddress ?? "DCS_HOST:2379")/health"
    }
  }

  private static func endpointHealth(of store: StoreOutlook) -> String {
    let names = store.members.map { ShellWord.word($0.name, or: "DCS_HOST") }.sorted()
    let areNamed = !names.isEmpty && !names.contains("DCS_HOST")
    // The address that Patroni asked shows the port, and where a single member listens.
    let port = store.failedAddress?.split(separator: ":").last ?? "2379"
    let addresses = names.map { names.count == 1 ? store.failedAddress ?? "\($0):\(port)" : "\($0):\(port)" }
    let endpoints = areNamed ? addresses.map { "\(store.scheme)://\($0)" }.joined(separator: ",") : "DCS_HOSTS"
    // If all are lost, the step starts them first.
    let asked = store.members.first { !store.lostMembers.contains($0) } ?? store.members.first
    let command = "etcdctl --endpoints=\(endpoints) endpoint health"
    return asked?.running(command) ?? command
  }
}

extension CommandWriter {
  /// What shows or ends the reason for which the DCS refuses requests.
  var againstStoreRefusal: [String] {
    let store = context.store
    let asked = context.present?.stores.filter { $0.url != nil } ?? []
    let refused = context.isAsked ? store.cutOff.first.map(context.member) ?? context.members.first : nil
    func atMember(_ command: String) -> String { refused?.runtime.running(command) ?? command }
    switch store.refusal {
    case .encryption?: return [atMember("openssl x509 -noout -subject -issuer -enddate -in CERTIFICATE_FILE")]
    case .rights? where store.name == "kubernetes":
      return ["kubectl auth can-i --list --namespace NAMESPACE --as system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT"]
    // The Kubernetes API passes on the errors of an etcd that only its own administrators reach.
    case .api? where store.name ?? "etcd" != "etcd", .full? where store.name ?? "etcd" != "etcd": return []
    case .keyFile?:
      let user = refused?.runtime.isDocker == true ? "" : "sudo -u postgres "
      return [atMember(user + "head -c 0 CERTIFICATE_FILE") + "  # and the same for `key`"]
    case .api?:
      let url = asked.first?.url ?? "\(store.scheme)://DCS_HOST:2379"
      return ["grep -A 3 '^etcd' PATRONI_YML", "curl -sS --max-time 3 \(url)/version"].map(atMember)
    case .full?:
      guard let full = asked.first(where: { $0.health == .full }), let url = full.url else {
        return ["endpoint status --write-out=json", "compact DCS_REVISION", "defrag", "alarm disarm"].map {
          "etcdctl --endpoints=DCS_HOSTS \($0)"
        }
      }
      // Patroni's certificates are not in etcd's place, and etcd's own may not be good for a client.
      let login = url.hasPrefix("https") ? ["# with --cacert, --cert and --key of a client:"] : []
      let compact = full.revision.map { ["compact --physical \($0)"] } ?? []
      return login
        + (compact + ["defrag --cluster", "alarm disarm"]).map {
          Runtime(full.program).runningHere("etcdctl --endpoints=\(url) --command-timeout=5m \($0)")
        }
    case .rights?, nil: return []
    }
  }

  /// Shows whether the DCS works; where the log does not say how to ask it, Patroni's own configuration does.
  var storeHealth: [String] {
    if context.isAsked, let check { return [check] }
    let health = StoreCommands.health(of: context.store)
    guard !health.contains(where: isIncomplete) else { return [look] }
    return health.map { isRemote && !$0.hasPrefix("ssh ") ? anywhere($0) : $0 }
  }

  /// Starts members of the DCS and shows the result, which only a check explains for one that is frozen.
  func startingStore(_ members: [Runtime], then repairs: [String] = []) -> [String] {
    let store = context.store
    let mayBeFrozen = members.contains {
      $0.isDocker && $0.container?.state == nil && (store.areLossesOnlyWitnessed || !store.lostMembers.contains($0))
    }
    let check = mayBeFrozen ? dueCheck : nil
    return members.map { $0.starting(store.unit) } + repairs + (check.map { [$0] } ?? storeHealth)
  }

  /// Shows whether a member reaches the DCS.
  func reachingStore(from member: MemberOutlook) -> String {
    let probe = StoreCommands.reach(context.store)
    return member.runtime.runningHere(isIncomplete(probe) ? "patronictl -c \(configurationFile) list" : probe)
  }
}

extension StoreRefusal {
  /// What the commands against it destroy.
  var risk: String? {
    self == .full
      ? "Compacting discards the older versions of all keys, also those of other programs that use this etcd. A member "
        + "does not answer while it is defragmented." : nil
  }

  /// What ends the refusal, as a sentence without its full stop.
  var repair: String {
    switch self {
    case .encryption:
      "Correct the certificates or TLS settings of Patroni and the DCS, of which one side refuses the other's"
    case .rights: "Give Patroni the login and the rights that it needs in the DCS"
    case .keyFile: "Let Patroni's user read the certificate and key files for the DCS"
    case .api: "Make Patroni ask for an API that etcd serves (since etcd 3.4, the section `etcd3` instead of `etcd`)"
    case .full: "Compact and defragment the database of etcd, then disarm its alarm"
    }
  }
}
