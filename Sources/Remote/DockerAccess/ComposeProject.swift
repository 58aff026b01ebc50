public import Configuration
public import HostAccess
public import Model

/// The containers of a Compose project and their configuration, as Docker shows them.
public struct ComposeProject {
  let name: String
  let docker: Docker
  /// `compose` and the user's options.
  let compose: [String]
  let surveys: [ContainerSurvey]
  let history: ContainerHistory
  let model: ComposeModel
  let removed: [Container]

  private static let mostContainers = 200

  /// `options` are those of `docker compose`, and `patience` the seconds for which Docker may be silent.
  ///
  /// Throws `DockerError`.
  public init(options: [String], patience: Double = 60) throws {
    let docker = Docker(patience: patience)
    (self.docker, compose) = (docker, ["compose"] + options)
    let ids = try docker.text(compose + ["ps", "--all", "--quiet"]).split(separator: "\n").map(String.init).filter(
      \.isName
    )
    guard ids.count <= Self.mostContainers else {
      throw DockerError("the project has more than \(Self.mostContainers) containers; pipe the cluster's logs instead")
    }
    let answer = try ids.isEmpty ? "[]" : docker.text(["inspect", "--type=container"] + ids)
    guard var all = JSONValue(parsing: answer.utf8)?.elements?.compactMap(Container.init) else {
      throw DockerError("the answer of 'docker inspect' is not the expected JSON")
    }
    guard let name = all.first?.project else {
      throw DockerError(
        "the project has no containers; 'docker compose ls --all' lists others for --compose -- -p NAME"
      )
    }
    self.name = name
    all.sort { $0.facts.name < $1.facts.name }
    // Older versions of Compose print the project before each line, too.
    let sample = (try? docker.text(compose + ["logs", "--no-color", "--tail=1"])) ?? ""
    let prefixes = Set(sample.split(whereSeparator: \.isNewline).map { String($0.prefix { $0 != " " }) })
    for index in all.indices where prefixes.contains(all[index].facts.name) {
      all[index].facts.source = all[index].facts.name
    }
    // Each copy of a file is an event, which pushes an older one out of Docker's memory.
    history = ContainerHistory(of: all, project: name)
    model = ComposeModel(of: all[0], docker: docker)
    for index in all.indices {
      if case let lost = model.lostNetworks(of: all[index]), !lost.isEmpty { all[index].facts.lostNetworks = lost }
    }
    surveys = all.map { ContainerSurvey($0, among: all, docker: docker) }
    removed = model.removed(beside: surveys.map(\.container))
    if let obstacle = docker.obstacle { throw obstacle }
  }

  var title: String { "docker://\(name)" }

  /// What could not be read.
  public var problems: [String] {
    let hasMember = surveys.contains { $0.documents.contains { $0.kind == .patroni } }
    return surveys.flatMap(\.problems)
      + (hasMember ? [] : ["no container with Patroni was found, so no member's files were read"])
  }

  public var documents: [Document] {
    let own = surveys.flatMap(\.documents)
    guard !own.isEmpty else { return [] }
    let stored = surveys.compactMap(\.stored).max { $0.changedAt < $1.changedAt }.map { [$0.document] } ?? []
    let services = Dictionary(surveys.map { ($0.container.facts.service, $0.container.addressing) }) { $1 }
    return Array(([.compose(services: services, at: title)] + stored + own).prefix(Audit.mostDocuments))
  }

  /// For the analysis and for bundles; `isLive` leaves out what will change.
  public func facts(isLive: Bool) -> HostFacts {
    var facts = HostFacts(name: name, address: nil)
    facts.files = Dictionary(documents.map { ($0.path, $0.extract) }) { $1 }
    facts.containers = surveys.map { survey in
      var container = survey.container.facts
      if isLive { (container.state, container.lostNetworks) = (nil, nil) }
      return container
    }
    if !isLive { facts.containers? += removed.map(\.facts) }
    return facts
  }

  /// One for each member that logs to files.
  public func followers(since: Instant) -> [HostFollower] {
    surveys.filter { !$0.logFolders.isEmpty }.map {
      HostFollower($0.container.facts, folders: $0.logFolders.map(\.path).distinct, since: since)
    }
  }
}
