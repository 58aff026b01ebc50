import Diagnosis
import Model

/// Commands for the type of DCS in the log.
enum StoreCommands {
  static func health(of store: StoreOutlook) -> [Command] {
    switch store.name {
    case "consul": [Command("consul operator raft list-peers -stale=true", .reads), Command("consul members", .reads)]
    case "zookeeper", "exhibitor": [Command("echo srvr | nc DCS_HOST 2181", .reads)]
    case "kubernetes": [Command("kubectl get --raw /readyz", .reads)]
    case "raft": [Command("syncobj_admin -conn DCS_HOST:2222 -status", .reads)]
    // With --cluster, etcdctl would first ask for the list of members, which needs the quorum that may be missing.
    default: [endpointHealth(of: store).reading]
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

  private static func endpointHealth(of store: StoreOutlook) -> Command {
    let names = store.members.map { ShellWord.word($0.name, or: "DCS_HOST") }.sorted()
    let areNamed = !names.isEmpty && !names.contains("DCS_HOST")
    // The address that Patroni asked shows the port, and where a single member listens.
    let port = store.failedAddress?.split(separator: ":").last ?? "2379"
    let addresses = names.map { names.count == 1 ? store.failedAddress ?? "\($0):\(port)" : "\($0):\(port)" }
    let endpoints = areNamed ? addresses.map { "\(store.scheme)://\($0)" }.joined(separator: ",") : "DCS_HOSTS"
    // If all are lost, the step starts them first.
    let asked = store.members.first { !store.lostMembers.contains($0) } ?? store.members.first
    let command = "etcdctl --endpoints=\(endpoints) endpoint health"
    return asked?.running(command) ?? Command(command)
  }
}

extension CommandWriter {
  /// What shows or ends the reason for which the DCS refuses requests.
  var againstStoreRefusal: [Command] {
    let store = context.store
    let asked = context.present?.stores.filter { $0.url != nil } ?? []
    let refused = context.isAsked ? store.cutOff.first.map(context.member) ?? context.members.first : nil
    func atMember(_ command: String) -> Command { (refused?.runtime.running(command) ?? Command(command)).reading }
    switch store.refusal {
    case .encryption?: return [atMember("openssl x509 -noout -subject -issuer -enddate -in CERTIFICATE_FILE")]
    case .rights? where store.name == "kubernetes":
      return [
        Command(
          "kubectl auth can-i --list --namespace NAMESPACE --as system:serviceaccount:NAMESPACE:SERVICE_ACCOUNT",
          .reads
        )
      ]
    // The Kubernetes API passes on the errors of an etcd that only its own administrators reach.
    case .api? where store.name ?? "etcd" != "etcd", .full? where store.name ?? "etcd" != "etcd": return []
    case .keyFile?:
      let user = refused?.runtime.isDocker == true ? "" : "sudo -u postgres "
      return [atMember(user + "head -c 0 CERTIFICATE_FILE")]
    case .api?:
      let url = asked.first?.url ?? "\(store.scheme)://DCS_HOST:2379"
      return ["grep -A 3 '^etcd' PATRONI_YML", "curl -sS --max-time 3 \(url)/version"].map(atMember)
    case .full?:
      guard let full = asked.first(where: { $0.health == .full }), let url = full.url else {
        return ["endpoint status --write-out=json", "compact DCS_REVISION", "defrag", "alarm disarm"].map {
          Command("etcdctl --endpoints=DCS_HOSTS \($0)")
        }
      }
      let compact = full.revision.map { ["compact --physical \($0)"] } ?? []
      return (compact + ["defrag --cluster", "alarm disarm"]).map { etcdctl($0, at: url, of: full.program) }
    case .rights?, nil: return []
    }
  }

  /// With TLS it runs where Patroni's certificates are, since etcd's own may not be good for a client.
  private func etcdctl(_ arguments: String, at url: String, of etcd: AskedProgram) -> Command {
    let files = [("cacert", "ETCD_CACERT"), ("cert", "ETCD_CERT"), ("key", "ETCD_KEY")]
    func certificates(_ place: Runtime) -> String {
      files.compactMap { option, key in place.paths[key].map { " --\(option)=\(ShellWord.argument($0))" } }.joined()
    }
    let (server, options) = (Runtime(etcd), "--endpoints=\(url) --command-timeout=5m")
    let clients = context.members.map(\.runtime).filter { !$0.isHalted && !certificates($0).isEmpty }
    guard url.hasPrefix("https"), let client = clients.first(where: { $0.paths["ETCDCTL"] != nil }) ?? clients.first
    else { return server.runningHere("etcdctl \(options) \(arguments)") }
    let words = "\(options)\(certificates(client)) \(arguments)"
    guard client.paths["ETCDCTL"] == nil, client.isDocker, server.isDocker else {
      return client.runningHere("\(client.kind == .host ? "sudo " : "")etcdctl \(words)")
    }
    let image = "$(docker inspect --format '{{.Config.Image}}' \(server.word))"
    let place = "--user 0 --network container:\(client.word) --volumes-from \(client.word):ro"
    return Command("docker run --rm \(place) --entrypoint etcdctl \(image) \(words)")
  }

  /// Shows whether the DCS works; where the log does not say how to ask it, Patroni's own configuration does.
  var storeHealth: [Command] {
    if context.isAsked, let check { return [check] }
    // The log does not show in which container Consul's own tool would work.
    if context.store.name == "consul", context.members.contains(where: \.runtime.isDocker), let check { return [check] }
    let health = StoreCommands.health(of: context.store)
    // Without certificates, etcdctl would call a healthy etcd unhealthy.
    guard context.store.scheme == "http", !health.contains(where: isIncomplete) else { return [look] }
    return isRemote && context.store.members.isEmpty ? health.map { anywhere($0.text).reading } : health
  }

  /// Starts members of the DCS and shows the result, which only a check explains for one that is frozen.
  func startingStore(_ members: [Runtime], then repairs: [Command] = []) -> [Command] {
    let store = context.store
    let mayBeFrozen = members.contains {
      $0.isDocker && $0.container?.state == nil && (store.areLossesOnlyWitnessed || !store.lostMembers.contains($0))
    }
    let check = mayBeFrozen ? dueCheck?.essential : nil
    // systemd waits until etcd is ready, which it is only with a majority.
    let isFirstAlone = (store.members.count - members.count + 1) * 2 <= store.members.count && members.count > 1
    let starts = members.flatMap { member -> [Command] in
      let start = member.starting(store.unit)
      let commands = store.halted.first { Runtime($0) == member }?.reviving ?? [start]
      guard isFirstAlone, commands == [start], member.kind == .host, member.supervised.isEmpty else { return commands }
      return [member.runningHere("sudo systemctl start \(member.unit(of: store.unit)) --no-block")]
    }
    // A check would only repeat the steps that follow.
    guard !context.isStackStopped else { return starts + repairs }
    return starts + repairs + (check.map { [$0] } ?? storeHealth)
  }

  /// Shows whether a member reaches the DCS.
  func reachingStore(from member: MemberOutlook) -> Command {
    let probe = StoreCommands.reach(context.store)
    let lacksValues = isIncomplete(Command(probe)) || context.store.scheme != "http"
    return member.runtime.runningHere(lacksValues ? "patronictl -c \(configurationFile) list" : probe).reading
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
