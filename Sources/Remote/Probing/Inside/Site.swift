import Configuration
import DockerAccess
import HostAccess
import Model
import State

/// A container or a host, with what is known of it before its programs are asked.
struct Site {
  /// The name of its log.
  let node: String
  /// Nil if nothing can be run there.
  var address: HostAddress?
  var container: ContainerFacts?
  var access = Access()
  var documents: [Document] = []
  /// Its names and addresses; the first name of a container is the one that clients use.
  var names: [String] = []
  /// Those that a container is meant to be in.
  var networks: Set<String> = []
  var networksWithoutAliases: [ContainerFacts.Network] = []
  /// Containers may share one, and then reach each other by loopback.
  var loopback: String
  var survey: Survey?
  /// Why there is no survey, although it may run.
  var failure: String?

  init(node: String) { (self.node, loopback) = (node, node) }

  init(_ part: ComposeProject.Part) {
    self.init(node: part.facts.source)
    (container, documents, names, networks) = (part.facts, part.documents, part.names, part.networks)
    (loopback, networksWithoutAliases) = (part.loopback, part.networksWithoutAliases)
    if part.facts.state == "running" { address = HostAddress(part.facts, as: nil) }
  }

  init(_ copy: HostCopy, at address: HostAddress) {
    self.init(node: copy.name)
    (access, documents, names) = (copy.facts.access, Document.all(on: copy.facts), [copy.name, address.host])
    if copy.hasAnswered { self.address = address } else { failure = copy.losses.first }
  }

  /// Docker ends with one of these statuses if the image has no `sh`.
  var lacksShell: Bool {
    ["exit status 126", "exit status 127", "not found"].contains { failure?.contains($0) == true }
  }
  var patroniFile: Document? { documents.first { $0.kind == .patroni && $0["name"] != nil } }

  /// A name may come with or without its domain.
  func isCalled(_ host: String) -> Bool {
    let host = host.lowercased()
    return (names + (survey?.addresses ?? [])).map { $0.lowercased() }.contains {
      $0 == host || $0.contains(where: \.isLetter) && (host.hasPrefix($0 + ".") || $0.hasPrefix(host + "."))
    }
  }

  func isMeant(toRun program: String) -> Bool {
    if survey?.mains(of: program).isEmpty == false || survey?.supervised[program] != nil { return true }
    if let container { return container.programs?.contains(program) == true }
    guard let survey else { return program == "patroni" && patroniFile != nil }
    let isEnabled = survey.units[program]?.isEnabled
    return switch program {
    // Many leave Patroni's unit disabled, so that a lost member does not come back by itself.
    case "patroni":
      survey.owner != nil || !survey.idleMembers.isEmpty || survey.paths["PATRONI_YML"] != nil && isEnabled != false
    case "etcd": false
    default: isEnabled ?? (survey.configurations[program] != nil)
    }
  }

  /// `mains` are the first processes of one instance, or else of all.
  func program(_ name: String, mains: [Survey.Process]? = nil) -> AskedProgram {
    var program = AskedProgram(name, on: node, .unknown, container: container)
    if container == nil { program.access = access }
    program.networksWithoutAliases = networksWithoutAliases
    if let state = container?.state, state != "running" {
      program.process = state == "paused" ? .frozen([]) : .absent
    } else if let survey {
      let mains = mains ?? survey.mains(of: name)
      let (stopped, newest) = (mains.flatMap(survey.stopped), mains.min { $0.age < $1.age })
      program.process = mains.isEmpty ? .absent : stopped.isEmpty ? .running(newest?.id) : .frozen(stopped)
      if mains.isEmpty, name != "postgresql", survey.unasked[name] != nil { program.process = .unknown }
      program.supervision = survey.supervised[name].map {
        Supervision(name: $0.name, file: $0.file, isStopped: mains.isEmpty)
      }
      let hasWorker = survey.processes.contains { $0.program == "haproxy" && $0.parent == newest?.id }
      if name == "haproxy", hasWorker { program.master = newest?.id }
      program.age = newest.map { Double($0.age) }
    } else if name != "patroni", container?.programs == [name] {
      // An image without a shell runs nothing but its program.
      program.process = .running(nil)
    }
    return program
  }

  /// The host by which a program at `other` reaches it; nil if it is not meant to.
  func host(from other: Site) -> String? {
    if loopback == other.loopback { return "127.0.0.1" }
    guard container == nil else { return networks.isDisjoint(with: other.networks) ? nil : names.first }
    let theirs = other.survey?.addresses ?? []
    func nearness(_ own: String) -> Int { theirs.map { zip($0, own).prefix { $0 == $1 }.count }.max() ?? 0 }
    // The name that ssh takes may mean nothing there, and Docker's bridge has one address on all hosts.
    return survey?.addresses.filter { !theirs.contains($0) }.max { nearness($0) < nearness($1) }
  }

  mutating func learn(_ reply: ScriptRun.Reply) {
    guard reply.failure == nil, case let found = Survey(reply), !found.closed.contains("processes") else {
      failure = reply.failure ?? "its processes are hidden; add --sudo"
      return
    }
    survey = found
    learn(paths: found.paths.filter { $0.key != "PATRONI" })
    let programs = Launch.Program.allCases.map(\.rawValue)
    for name in programs { access.units[name] = found.mains(of: name).first?.unit ?? found.units[name]?.name }
    let meant = programs.filter(isMeant)
    container?.programs = meant
  }

  mutating func learn(paths: [String: String]) {
    if container == nil { access.paths.merge(paths) { $1 } } else { container?.paths.merge(paths) { $1 } }
  }
}

extension String {
  /// Whether it is short, and means nothing to a shell or a terminal.
  var isHarmless: Bool {
    utf8.count <= 255 && !hasPrefix("-")
      && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-/:@+".contains($0)) }
  }

  var isLoopback: Bool { hasPrefix("127.") || ["localhost", "::1"].contains(self) }
}
