/// An index into the list of sources.
public struct SourceID: Hashable, Comparable, Sendable {
  public var index: Int

  public init(_ index: Int) { self.index = index }

  public static func < (left: SourceID, right: SourceID) -> Bool { left.index < right.index }
}

/// One stream of lines that share a writer and a clock: a compose service, a pod's container, a host's journal, a file.
public struct Source: Hashable, Sendable {
  /// The name in the prefix (`pg1`), or the file's stem if lines carry none.
  public var name: String
  /// The input that it was read from, as given on the command line; `-` for standard input.
  public var path: String
  /// The index of that input in reading order.
  public var input: Int
  public var framing: Framing
  /// Whether the name was taken from a prefix, so that other sources share the input and its arrival order.
  public var isNamedByPrefix: Bool
  /// The whole name of its pod (`pg1-0`), if the prefix or the path shows it.
  public var pod: String?
  /// The command above the lines that printed them, such as `kubectl logs`.
  public var viewer: LogViewer?
  /// Known for lines that failscope has fetched.
  public var origin: Origin?
  /// Set once its own lines have been judged, if it is no part of the cluster.
  public var outsider: Outsider?
  /// Whether none of its lines shows a program that has a parser, so that they may hold anybody's data.
  package var isOfUnknownProgram = false
  /// The instances of systemd's templates that wrote its lines, such as `patroni@15-shop`.
  public var units: Set<String> = []
  /// Whether its prefix is that of `podman-compose logs`, as in `[pg1] |`.
  package var isOfPodman = false
  /// Whether its last lines stand under a heading or a prompt, or before a fence or an ellipsis, as in a post.
  package var isBlock = false
  /// Whether its lines go on after a fence or an ellipsis, so that some were left out in between.
  package var isInPieces = false
  /// Whether its lines stand under a prompt with `grep`.
  package var isSearched = false
  /// Where each of the files that were read begins, in their order; empty if there was only one.
  package var files: [FileStart] = []

  public init(name: String, path: String, input: Int, framing: Framing, isNamedByPrefix: Bool, pod: String? = nil) {
    self.name = name
    self.path = path
    self.input = input
    self.framing = framing
    self.isNamedByPrefix = isNamedByPrefix
    self.pod = pod
  }
}

/// The first line of a file, by its position among all lines.
package struct FileStart: Hashable, Sendable {
  package var arrival: Int
  package let input: Int
  package let path: String

  package init(arrival: Int, input: Int, path: String) {
    (self.arrival, self.input, self.path) = (arrival, input, path)
  }
}

/// What a source that is no part of the cluster says of itself.
public struct Outsider: Hashable, Sendable {
  public var use: ClientUse
  /// Whether its words, or the user, tie it to the database.
  public var isTied: Bool
  /// Whether the tie is a driver's own error or answer, and more than a word that any service may use.
  package var speaksPostgres = false
  /// Whether the user has said what it is.
  package var isGiven = false

  public init(_ use: ClientUse, isTied: Bool) {
    self.use = use
    self.isTied = isTied
  }
}

/// What a typed command says about where a program runs.
public struct LogViewer: Hashable, Sendable {
  /// The framing that stands for the command's runtime.
  public var framing: Framing
  public var namespace: String?
  /// Whether it names a StatefulSet or the like instead of a pod.
  public var namesWorkload: Bool
  /// The container, service or pod that it names.
  public var target: String?

  public init(_ framing: Framing, command: String, target: String? = nil) {
    self.framing = framing
    self.target = target
    let words = command.split { $0 == " " || $0 == "=" }.drop { $0 != "kubectl" && $0 != "oc" }
    let own = words.prefix { $0 != "--" && $0 != "|" }
    namespace = own.drop { $0 != "-n" && $0 != "--namespace" }.dropFirst().first.map(String.init)
    namesWorkload = own.contains { word in
      ["sts/", "statefulset/", "deploy/", "deployment/", "svc/", "service/"].contains(where: word.hasPrefix)
    }
  }
}

/// The wrapper that a container runtime or log collector puts around a line.
public enum Framing: String, CaseIterable, Hashable, Sendable {
  case plain
  case compose
  case composeTimestamps = "compose_timestamps"
  case dockerTimestamps = "docker_timestamps"
  case dockerJSON = "docker_json"
  case kubectl
  case stern
  case cri
  case journaldShort = "journald_short"
  case journaldISO = "journald_iso"
  case journaldJSON = "journald_json"
  case journaldExport = "journald_export"
  case syslogRFC3164 = "syslog_rfc3164"
  case syslogRFC5424 = "syslog_rfc5424"
  case svlogd

  /// Whether the lines come from a host's journal or syslog.
  package var isOfHost: Bool {
    [.journaldShort, .journaldISO, .journaldJSON, .journaldExport, .syslogRFC3164, .syslogRFC5424].contains(self)
  }
}
