import Model
import Diagnosis

/// Where a member's programs run, and how to run commands there.
struct Runtime: Hashable, Sendable {
  /// The values are the placeholders for a name that cannot be used.
  enum Kind: String {
    /// On a host under systemd; commands go through ssh, or have to be typed there.
    case host = "HOST"
    case container = "CONTAINER"
    /// In the container of a compose service; the container's own name also contains the project.
    case composeService = "SERVICE"
    case pod = "POD"
  }

  var kind: Kind
  var name: String
  /// The name of the pod, of which `name` may be only the beginning.
  var pod: String?
  var origin = Origin()
  /// Set if Docker was asked, or a Compose file was given.
  var container: ContainerFacts?

  /// The instances of systemd's templates on its host.
  var units: Set<String> = []

  var isSpilo = false
  /// The programs that supervisord runs there.
  var supervised: [String: Supervision] = [:]
  /// The id of HAProxy's master process, which can reload it.
  var proxyMaster: Int?
  /// PostgreSQL's port by the configuration files, unless it is the usual one.
  var serverPort: String?

  var isDocker: Bool { kind == .container || kind == .composeService }

  /// Whether Docker was asked, and says that it does not run.
  var isHalted: Bool { container?.state.map { $0 != "running" } ?? false }

  /// Whether the user reaches its host with ssh.
  var isRemote: Bool { kind == .host && !origin.access.ssh.isEmpty }

  /// Nil for a host that gave no log, as that has the origin of another.
  private var access: Access? { kind == .host && origin[.host] == name ? origin.access : nil }

  /// The values that were found in this container or on this host.
  var paths: [String: String] { container?.paths ?? access?.paths ?? [:] }

  /// Nil unless its service has no container any more.
  var removed: ContainerFacts? { container?.state == "removed" ? container : nil }

  /// `patroni@15-shop` for `patroni`, if the log shows that.
  func unit(of program: String) -> String {
    if let unit = access?.units[program] { return ShellWord.word(unit, or: "UNIT") }
    let instances = units.filter { $0.hasPrefix(program + "@") }
    return instances.isEmpty ? program : ShellWord.word(instances.only, or: "UNIT")
  }

  /// `docker`, or `docker compose` or `podman-compose` for a service.
  var docker: String { kind == .composeService ? compose : "docker" }

  /// A command with the paths that this container or host has.
  func filling(_ command: String) -> String {
    let bare =
      paths["PATRONI_YML"] == ""
      ? command.replacing("-c PATRONI_YML ", with: "").replacing("-config PATRONI_YML", with: "-config") : command
    let plain = paths.filter {
      Placeholder.words.contains($0) && ($0 == "CLUSTER" || $1.hasPrefix("/")) && ShellWord.isPlain($1)
    }
    return Placeholder.filled(bare, with: plain)
  }

  /// Without `-n`, ssh would swallow the lines that are pasted after it.
  private func ssh(_ command: String, isInteractive: Bool = false) -> String {
    let given = origin.access.check.first {
      $0.hasPrefix("ssh://") && $0.split { "/@:".contains($0) }.contains(name[...])
    }
    let target = (access?.ssh ?? given.map { [$0] })?.map(ShellWord.argument).joined(separator: " ") ?? word
    // Patroni's file has passwords, so an ordinary user may not read it.
    let rights = command.hasPrefix("patroni") ? "sudo " : ""
    return "ssh \(isInteractive ? "-t" : "-n") \(target) \(ShellWord.remote(rights + filling(command)))"
  }

  private var compose: String { origin.compose }

  /// The name as a command takes it; a pod's is followed by its namespace.
  var word: String {
    kind == .pod
      ? ShellWord.word(pod ?? name, or: kind.rawValue) + origin.kubectlOptions : ShellWord.word(name, or: kind.rawValue)
  }

  /// A command that is run at the member; an interactive one can read the answer to its question.
  func running(_ command: String, isInteractive: Bool = false) -> Command {
    let input = isInteractive ? " -i" : ""
    let text =
      switch kind {
      case .host: isRemote ? ssh(command, isInteractive: isInteractive) : filling(command)
      case .container: "docker exec\(input)\(container?.userOption ?? "") \(word) \(filling(command))"
      case .composeService: "\(compose) exec \(word) \(filling(command))"
      case .pod: "kubectl exec\(input) \(word) -- \(command)"
      }
    return Command(text).changed { $0.container = isDocker ? word : nil }
  }

  /// A command that has to be run at this member; on a host without ssh, a comment names it.
  func runningHere(_ command: String) -> Command { running(command).changed { $0.host = localHost } }

  /// The host on which the user has to type its commands; nil if ssh, Docker or kubectl leads there.
  var localHost: String? { kind == .host && !isRemote ? word : nil }

  /// Runs a client of PostgreSQL; on a host, `peer` admits only the system user of the same name.
  func runningAsSuperuser(_ program: String, _ arguments: String) -> Command {
    let user = ShellWord.word(container?.superuser, or: "postgres")
    let database = program == "psql" ? paths["PGDATABASE"] : nil
    let options = [("-h", paths["PGHOST"]), ("-p", paths["PGPORT"] ?? serverPort), ("-d", database)]
    let place = options.compactMap { option, value in value.map { "\(option) \(ShellWord.argument($0)) " } }.joined()
    return runningHere((kind == .host ? "sudo -u \(user) \(program) " : "\(program) -U \(user) ") + place + arguments)
  }

  /// A script with pipes or expansions that has to be run at this member.
  func runningScript(_ script: String) -> Command {
    guard kind == .host else { return running("sh -c \(ShellWord.quoted(script))") }
    return runningHere(script)
  }

  /// Runs a program with the files, settings and network of a stopped container, in which no command can be run.
  func runningBeside(_ program: String, _ arguments: String) -> Command {
    let (program, arguments) = (filling(program), filling(arguments))
    // Spilo's own entry point would have written Patroni's file from the variables.
    let script = "python3 /scripts/configure_spilo.py patroni && exec \(program) \"$@\""
    let (entry, words) =
      isSpilo && program.hasPrefix("patroni")
      ? ("sh", "-c \(ShellWord.quoted(script)) sh \(arguments)") : (program, arguments)
    if let removed {
      return Command(
        "\(removed.compose) run --rm -T --no-deps --user root --entrypoint \(entry) \(removed.serviceWord) \(words)"
      )
    }
    // patronictl asks before it removes anything.
    let isInteractive = program == "patronictl"
    switch kind {
    case .host where isRemote && isInteractive, .pod where isInteractive:
      return running("\(program) \(arguments)", isInteractive: true)
    // Only the server's user may read its data directory.
    case .host where !program.hasPrefix("patroni"): return runningHere("sudo \(program) \(arguments)")
    case .host, .pod: return runningHere("\(program) \(arguments)")
    case .composeService:
      return Command("\(compose) run --rm -T --no-deps --user root --entrypoint \(entry) \(word) \(words)")
    case .container:
      // Only Compose gives a new container the variables, which are a part of Patroni's configuration.
      if let container, program.hasPrefix("patroni") {
        return Command(
          "\(container.compose) run --rm --no-deps\(container.userOption) --entrypoint \(entry) "
            + "\(container.serviceWord) \(words)"
        )
      }
      func asked(_ field: String) -> String { "$(docker inspect --format '{{\(field)}}' \(word))" }
      let options = isInteractive ? " --interactive --tty" : ""
      let network = program.hasPrefix("patroni") ? asked(".HostConfig.NetworkMode") : "none"
      return Command(
        "docker run --rm\(options) --volumes-from \(word) --network \(network) --user root "
          + "--entrypoint \(program) \(asked(".Config.Image")) \(arguments)"
      )
    }
  }

  /// A look at the machine itself, such as at its clock, its disks or the kernel's log.
  func readingOnHost(_ command: String) -> Command {
    if kind == .host { return runningHere(command).reading }
    return Command(command, .reads, on: "the machine that runs \(ShellWord.word(name, or: "CONTAINER"))")
  }

  /// Where logs are fetched to, as the analysed ones may have the same names.
  static let logFolder = "more-logs"

  /// Fetches the member's log with a time on each line.
  func log(of unit: String) -> Command {
    let file = ShellWord.word(name.contains("/") ? nil : Unnamed.name(name).map { $0 + ".log" }, or: "MEMBER.log")
    let fetch = log(of: unit, into: "\(Self.logFolder)/\(file)")
    return Command("mkdir -p \(Self.logFolder) && \(fetch)", .reads, on: localHost)
  }

  private func log(of unit: String, into file: String) -> String {
    switch kind {
    case .host where isRemote:
      ssh("sudo journalctl --unit \(self.unit(of: unit)) --output short-iso-precise --since 'SINCE' --until 'UNTIL'")
        + " > \(file)"
    case .host:
      "journalctl --unit \(self.unit(of: unit)) --output short-iso-precise --since SINCE --until UNTIL > \(file)"
    case .container: "docker logs --timestamps \(word) > \(file) 2>&1"
    case .composeService: "\(compose) logs --timestamps --no-color \(word) > \(file)"
    case .pod:
      // After a restart, the log of the failed container is the previous one.
      "for run in true false; do kubectl logs --timestamps --all-containers --tail=-1 --previous=$run \(word); done "
        + "> \(file)"
    }
  }
}
