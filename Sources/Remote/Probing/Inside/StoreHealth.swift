import Model
import ClusterFacts
import State

/// Combines what the members have heard from each member of etcd.
struct StoreHealth {
  private(set) var answers: [AskedStore] = []
  private(set) var unasked: [String] = []

  init(sites: [Site], members: [Member]) {
    // By node; a host may have several, on different ports.
    var heard: [String: [(answer: MemberReply.Answer, counts: Bool)]] = [:]
    for member in members {
      guard let reply = member.reply, reply.usesEtcd else { continue }
      for answer in reply.stores {
        guard let host = answer.place?.host else { continue }
        let hosts = [host, answer.json["address"]?.word].compactMap(\.self)
        let there = sites.filter {
          host.isLoopback ? $0.loopback == member.site.loopback : hosts.contains(where: $0.isCalled)
        }
        let site = there.first { $0.isMeant(toRun: "etcd") } ?? there.first
        // A container that is not etcd only passes the question on.
        if site?.container != nil, site?.isMeant(toRun: "etcd") == false { continue }
        // Of a member that Patroni does not name, the port is a guess.
        let isGuess = answer.json["is_named"]?.boolean != true && answer.failure == "refused"
        let counts = !isGuess && member.site.container?.lostNetworks?.isEmpty != false
        heard[site?.node ?? host, default: []].append((answer, counts))
      }
    }
    let nodes = sites.filter { $0.isMeant(toRun: "etcd") }.map(\.node) + heard.keys.sorted()
    for node in nodes.distinct {
      let program = sites.first { $0.node == node }?.program("etcd") ?? AskedProgram("etcd", on: node, .unknown)
      let ports = Dictionary(grouping: heard[node, default: []].filter(\.counts).map(\.answer)) { $0.place?.port ?? 0 }
      for own in ports.isEmpty ? [[]] : ports.sorted(by: { $0.key < $1.key }).map(\.value) { add(program, own) }
    }
    // Consul is not asked, but Docker tells whether its container runs.
    let halted = sites.filter { $0.container?.programs == ["consul"] && $0.container?.state != "running" }
    answers += halted.map { AskedStore($0.program("consul"), .unknown) }
  }

  private mutating func add(_ program: AskedProgram, _ heard: [MemberReply.Answer]) {
    var store = AskedStore(program, .unknown)
    if let answer = heard.first(where: \.connects) ?? heard.first, let place = answer.place {
      store.url = "\(answer.json["scheme"]?.word ?? "http")://\(place.description)"
      let (current, compacted) = (answer.json["current_revision"]?.integer, answer.json["compact_revision"]?.integer)
      store.revision = current == compacted ? nil : current
    }
    let words: KeyValuePairs<String, AskedStore.Health> = [
      "corrupt": .corrupt, "full": .full, "healthy": .healthy, "leaderless": .leaderless,
    ]
    if let told = words.first(where: { word, _ in heard.contains { $0.json["health"]?.string == word } }) {
      store.health = told.value
      // It may run in a container on that host, or behind a proxy there.
      if program.process == .absent { store.program.process = .unknown }
    } else if heard.contains(where: \.hasExpiredCertificate) {
      store.health = .expiredCertificate
    } else if let doubt = heard.first(where: \.isUnasked) {
      unasked.append("etcd on \(program.node) could not be queried: \(doubt.unanswered.words)")
    } else if !heard.isEmpty {
      store.health = .silent
    }
    answers.append(store)
  }
}
