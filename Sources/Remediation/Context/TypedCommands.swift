import Correlation
import Model

/// The `patronictl` commands in the log, which show how to run others.
struct TypedCommands {
  /// The last argument of patronictl's `-c` or `--config-file`.
  let configurationFile: String?
  /// Where the last one was run; nil without commands, or if they were run on the host.
  let place: Runtime.Kind?

  init(observations: Observations) {
    let lines = observations.occurrences.of(.operatorCommand).map { Self.words(of: $0.text) }
    configurationFile = lines.compactMap(Self.configurationFile).last
    place = lines.compactMap(Self.place).last
  }

  private static let longestCommand = 4096

  private static func words(of command: String) -> [Substring] {
    command.prefix(longestCommand).split { $0 == " " || $0 == "\t" }
  }

  private static func configurationFile(in line: [Substring]) -> String? {
    // Programs before and after it, such as sh, su and grep, have a -c of their own.
    guard let program = line.lastIndex(where: { $0.hasSuffix("patronictl") }) else { return nil }
    let words = line[program...].dropFirst().prefix { !$0.contains(where: ";|&".contains) }
    for (word, next) in zip(words, words.dropFirst().map(Optional.some) + [nil]) {
      if word == "-c" || word == "--config-file", let next { return path(next) }
      if word.hasPrefix("--config-file=") { return path(word.dropFirst("--config-file=".count)) }
    }
    return nil
  }

  /// Nil if the path goes on in the next word, or if the shell expanded it, since the log does not show to what.
  private static func path(_ word: Substring) -> String? {
    let bare = word.filter { $0 != "\"" && $0 != "'" }
    let isWhole = (word.count - bare.count).isMultiple(of: 2)
    guard isWhole, !bare.hasPrefix("~"), !bare.contains(where: "$`*?[{\\".contains) else { return nil }
    return bare.contains("/") || bare.hasSuffix(".yml") || bare.hasSuffix(".yaml") ? String(bare) : nil
  }

  private static func place(in words: [Substring]) -> Runtime.Kind? {
    guard let verb = words.firstIndex(of: "exec"), verb > 0 else { return nil }
    switch words[verb - 1] {
    case "docker", "podman", "nerdctl": return .container
    case "compose", "docker-compose": return .composeService
    case "kubectl", "oc": return .pod
    default: return nil
    }
  }
}

extension Runtime {
  /// Derives the runtime from the format of the log.
  init(source: String, framing: Framing, member: String, typed: Runtime.Kind? = nil, pod: String? = nil) {
    let service = MemberPlace.service(source)
    switch framing {
    // Docker and Kubernetes write the same times, and only the file's name stands for the container.
    case .dockerTimestamps where typed == nil: self.init(kind: .container, name: member.isEmpty ? source : member)
    case .compose, .composeTimestamps, .dockerTimestamps, .dockerJSON:
      let isService = typed == .composeService || framing != .dockerJSON && source != member && service != source
      self.init(kind: isService ? .composeService : .container, name: isService ? service : source)
    case .kubectl, .stern, .cri: self.init(kind: .pod, name: source, pod: pod)
    case .plain, .journaldShort, .journaldISO, .journaldJSON, .journaldExport, .syslogRFC3164, .syslogRFC5424, .svlogd:
      self.init(kind: typed ?? .host, name: member, pod: pod)
    }
  }

  /// The runtime of a component other than the members.
  ///
  /// If the log does not name its node, a container is assumed to be called like the component; for a host, `unknown`
  /// is the placeholder.
  init(
    of source: SourceID,
    _ component: String,
    unknown: String,
    in observations: Observations,
    typed: Runtime.Kind? = nil
  ) {
    let name = observations.node(of: source) ?? component
    // Compose numbers all containers of a project or none, so the members' names show whether this one has a number.
    let isNumbered = observations.directory.members.contains { member in
      guard let source = observations.directory.source(of: member) else { return false }
      let container = observations.name(of: source)
      return container != member && MemberPlace.service(container) != container
    }
    self.init(
      source: name,
      framing: observations.framing(of: source),
      member: isNumbered ? "" : name,
      typed: typed,
      pod: observations.pod(of: source)
    )
    namespaceOption = observations.namespaceOption
    if kind == .host, !observations.namesHost(source) { self.name = unknown }
  }
}
