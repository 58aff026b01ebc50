import Diagnosis
import Model

/// A member's `MemberEnd`, with the details that commands need.
struct MemberOutlook: Hashable, Sendable {
  var name: String
  var condition: MemberCondition
  var runtime: Runtime
  var startFailure = StartFailure.none
  /// What its server's last failed start ended at.
  var obstacle: StartObstacle?
  /// Whether Patroni was running there at the end of the log.
  var isAgentAlive = true
  var isAgentGone = false
  /// Whether the upstream refuses its replication login.
  var isLoginRefused = false
  /// The role of that login, if the upstream does not have it.
  var missingRole: String?
  /// The role of that login, if it lacks the LOGIN attribute.
  var lockedRole: String?
  /// Whether its last attempt to replicate got no connection to the upstream.
  var cannotConnect = false
  /// Whether its stream broke after the leader's last line.
  var hasJustLostLeader = false
  /// Whether its last attempt to replicate failed because the upstream lacks something.
  var isStreamRefused = false
  /// What the upstream has lacked for longer than Patroni needs to create a slot.
  var lackOfUpstream: UpstreamLack?
  /// Whether a reinit was requested after the last sign of trouble.
  var isRepairOrdered = false
  /// Its data directory, if a line shows it.
  var dataDirectory: String?
  /// The data directory that the other members have; only commands that read may rely on it.
  var usualDataDirectory: String?
  /// The timeline and position after which its WAL differs from the leader's.
  var fork: ForkPoint?
  var rewindObstacle: RewindObstacle?
  /// Whether its Patroni runs and cannot reach the DCS.
  var isCutOff = false
  /// Whether its lines only stop, as those of a stopped and of a frozen member do alike.
  var mayBeFrozen = false
  /// Whether its Patroni was killed, and no line shows it back.
  var isAgentKilled = false
  var hasServerLog = true
  var lacksSpace = false
  /// Whether its stream has been broken for longer than a change of leader explains.
  var isStreamBroken = false
  /// Nil while its Patroni is heard.
  var silence: Silence.Meaning?
  /// Whether its own lines show that it cannot follow with its data.
  var cannotFollow = false
  /// Whether its name is only a word of a post's heading.
  var isNameGuessed = false
  /// Whether its last lines show a standby, for one that cannot answer.
  var wasStandby = false
  /// Whether it has only ever been in a standby cluster, whose leader has no writes of its own.
  var hasNeverWritten = false
  /// Whether the last table of the members shows it on an earlier timeline than the leader, and not streaming.
  var isListedOnOldTimeline = false
  /// Whether a tag excludes it from a failover, also from a manual one.
  var isTaggedNotToLead = false
  /// What `failscope check` has read of its WAL beyond the fork.
  var wal: DivergedWAL?
  /// Whether writes that it confirmed may be lost, whatever its WAL shows.
  var mayHaveLostWrites = false

  /// Nil if its WAL shows that there is nothing to discard.
  var rejoinRisk: String? {
    let hasNoOwnWrites: Bool = hasNeverWritten || wal?.hasCommits == false && !mayHaveLostWrites
    return hasNoOwnWrites ? nil : "Writes that only \(name) has are discarded when it rejoins."
  }

  /// Whether the whole member has to be started, as no Patroni is there to start its server.
  var isAway: Bool { isAgentGone || condition.isStopped && !isAgentAlive }

  /// Whether nothing can be run in its container; Docker's word counts more than the log's.
  var isHalted: Bool {
    guard runtime.container?.state == nil else { return runtime.isHalted }
    return runtime.isDocker && isAway && !runtime.isStoppedBySupervisor("patroni")
  }

  /// Its data directory, unless the path is named or numbered after the member.
  var sharedDataDirectory: String? {
    guard let dataDirectory else { return nil }
    let number = name.split { !$0.isNumber }.last.flatMap { Int($0) }
    let isNumbered = dataDirectory.split { !$0.isNumber }.contains { Int($0) == number }
    return isNumbered || dataDirectory.contains(name) ? nil : dataDirectory
  }

  /// The data directory as a word of a command.
  var dataDirectoryWord: String { ShellWord.word(dataDirectory, or: "DATA_DIRECTORY") }

  func asRoot(_ program: String, _ arguments: String) -> Command {
    guard runtime.isDocker, !isHalted else { return runtime.runningBeside(program, arguments) }
    return Command("\(runtime.docker) exec --user root \(runtime.word) \(program) \(runtime.filling(arguments))")
  }

  func readingData(_ program: String, _ arguments: String) -> Command { usingData(program, arguments).reading }

  /// Runs a program on the data directory, which needs root on a host, and a new container for a stopped one.
  func usingData(_ program: String, _ arguments: String) -> Command {
    runtime.kind == .host || isHalted
      ? runtime.runningBeside(program, arguments) : runtime.runningHere("\(program) \(arguments)")
  }
}

extension MemberOutlook {
  /// A member on a host of the same name.
  init(name: String, condition: MemberCondition, isAgentAlive: Bool = true) {
    self.init(name: name, condition: condition, runtime: Runtime(kind: .host, name: name), isAgentAlive: isAgentAlive)
  }

  /// `typed` is where the commands in the log were run.
  init(_ tracks: MemberEnd, in observations: Observations, typed: Runtime.Kind?) {
    let (name, condition) = (tracks.name, tracks.condition)
    let end = MemberAtEnd(name, in: observations.conditions)
    let login = end.refusedLogin
    self.init(
      name: name,
      condition: condition,
      runtime: Self.runtime(of: name, in: observations, typed: typed),
      startFailure: end.startFailure(in: condition),
      obstacle: end.obstacle,
      isAgentAlive: tracks.isAgentAlive,
      isAgentGone: tracks.isAgentGone,
      isLoginRefused: login != nil,
      missingRole: login?.value(of: .missingRole),
      lockedRole: login?.value(of: .lockedRole),
      cannotConnect: end.cannotConnect,
      hasJustLostLeader: end.hasJustLostLeader,
      isStreamRefused: end.isStreamRefused,
      lackOfUpstream: end.lackOfUpstream,
      isRepairOrdered: end.isRepairOrdered,
      dataDirectory: end.dataDirectory,
      fork: end.fork,
      rewindObstacle: end.rewindObstacle,
      isCutOff: tracks.dcs != nil,
      mayBeFrozen: tracks.mayBeFrozen,
      isAgentKilled: observations.conditions.lastingKill(of: name) != nil,
      hasServerLog: observations.tracks.servers[name]?.hasServerLog ?? false,
      lacksSpace: !condition.isGood && end.lacksSpace,
      isStreamBroken: tracks.replication.map {
        let since = max($0.since, observations.tracks.leadership.terms.last?.from ?? $0.since)
        return $0.value == .broken && observations.log.lastAt > since + observations.tracks.timing.lateRound
      } ?? false
    )
    runtime.isSpilo = runtime.filling(dataDirectoryWord).hasPrefix("/home/postgres/pgdata/pgroot/")
    runtime.serverPort = observations.log.configuration.placeholders["PGPORT"]
    runtime.supervised["patroni"] = observations.tracks.supervision(ofAgentOf: name)
    isListedOnOldTimeline = observations.conditions.listing?.isLeftBehind(name) == true
    hasNeverWritten =
      observations.conditions.isStandbyCluster(at: observations.log.lastAt)
      && observations.tracks.servers[name]?.openings.isEmpty == true
    isTaggedNotToLead = end.isTaggedNotToLead
    (silence, cannotFollow) = (observations.silences.silence(of: name)?.meaning, end.cannotFollow)
    isNameGuessed =
      observations.log.directory.isNamedByRole(name) && observations.tracks.agents[name]?.lastRound() == nil
  }

  private static func runtime(of member: String, in observations: Observations, typed: Runtime.Kind?) -> Runtime {
    if let container = Runtime(containerOf: member, in: observations) { return container }
    let place = observations.tracks.place(of: member)
    var runtime =
      observations.tracks.manager == .cloudNativePG
      ? Runtime(kind: .pod, name: member)
      : Runtime(source: place.name, framing: place.framing ?? .plain, member: member, typed: typed, pod: place.pod)
    if runtime.kind == .host, observations.tracks.isNamedAsContainer(member) { runtime.kind = .container }
    if place.isService { runtime = Runtime(kind: .composeService, name: place.name) }
    runtime.locate(observations.log.directory.source(of: member), in: observations)
    // A log file has no tag, but only Debian's template reads a file that is named after a version and a cluster.
    if runtime.kind == .host, place.framing ?? .plain == .plain, runtime.unit(of: "patroni") == "patroni",
      let file = observations.log.configuration.placeholders["PATRONI_YML"],
      let instance = file.wholeMatch(of: #//etc/patroni/([0-9.]+-[\w.-]+)\.yml/#)?.1,
      observations.log.configuration.placeholders["CLUSTER"] == String(instance)
    {
      runtime.units.insert("patroni@\(instance)")
    }
    return runtime
  }

}
