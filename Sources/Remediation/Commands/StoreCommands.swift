import Diagnosis

/// Commands for the type of DCS in the log.
enum StoreCommands {
  static func health(of store: StoreOutlook) -> [String] {
    switch store.name {
    case "consul": ["consul operator raft list-peers -stale=true", "consul members"]
    case "zookeeper", "exhibitor": ["echo srvr | nc DCS_HOST 2181"]
    case "kubernetes": ["kubectl get --raw /readyz"]
    case "raft": ["syncobj_admin -conn DCS_HOST:2222 -status"]
    case nil where store.isUnknown:
      [
        "grep -A 3 -E '^(etcd|consul|zookeeper|exhibitor|kubernetes|raft)' PATRONI_YML",
        "# with etcd: etcdctl --endpoints=DCS_HOSTS endpoint health",
        "# with Consul: consul operator raft list-peers -stale=true", "# with ZooKeeper: echo srvr | nc DCS_HOST 2181",
        "# with raft: syncobj_admin -conn DCS_HOST:2222 -status",
      ]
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

  /// What shows or ends the reason for which the DCS refuses requests.
  static func againstRefusal(of store: StoreOutlook) -> [String] {
    switch store.refusal {
    case .encryption?: ["openssl x509 -noout -subject -issuer -enddate -in CERTIFICATE_FILE"]
    case .rights? where store.name == "kubernetes":
      ["kubectl auth can-i --list --namespace NAMESPACE --as system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT"]
    // The Kubernetes API passes on the errors of an etcd that only its own administrators reach.
    case .api? where store.name ?? "etcd" != "etcd", .full? where store.name ?? "etcd" != "etcd": []
    case .keyFile?: ["sudo -u postgres head -c 0 CERTIFICATE_FILE  # and the same for `key`"]
    case .api?: ["grep -A 3 '^etcd' PATRONI_YML", "curl -sS --max-time 3 \(store.scheme)://DCS_HOST:2379/version"]
    case .full?:
      ["endpoint status --write-out=json", "compact DCS_REVISION", "defrag", "alarm disarm"].map {
        "etcdctl --endpoints=DCS_HOSTS \($0)"
      }
    case .rights?, nil: []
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
