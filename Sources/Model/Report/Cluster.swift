public struct Cluster: Codable, Hashable, Sendable {
  public var name: String?
  public var systemIdentifier: String?
  public var dcs: String?
  public var members: [Member]
  public var primaryAtStart: String?
  public var primaryAtEnd: String?
  public var timelineAtStart: Int?
  public var timelineAtEnd: Int?
  /// What was counted and what was left out; nil in a report that was stored without it.
  public var parts: [SitePart]?

  public init(
    name: String? = nil,
    systemIdentifier: String? = nil,
    dcs: String? = nil,
    members: [Member] = [],
    primaryAtStart: String? = nil,
    primaryAtEnd: String? = nil,
    timelineAtStart: Int? = nil,
    timelineAtEnd: Int? = nil
  ) {
    self.name = name
    self.systemIdentifier = systemIdentifier
    self.dcs = dcs
    self.members = members
    self.primaryAtStart = primaryAtStart
    self.primaryAtEnd = primaryAtEnd
    self.timelineAtStart = timelineAtStart
    self.timelineAtEnd = timelineAtEnd
  }

  private enum CodingKeys: String, CodingKey {
    case name
    case systemIdentifier = "system_identifier"
    case dcs, members, parts
    case primaryAtStart = "primary_at_start"
    case primaryAtEnd = "primary_at_end"
    case timelineAtStart = "timeline_at_start"
    case timelineAtEnd = "timeline_at_end"
  }
}

public struct Member: Codable, Hashable, Sendable {
  public var name: String
  /// All other names of the node in the logs: container, host, address, server in the proxy.
  public var aliases: [String]
  public var roleAtStart: MemberRole
  public var roleAtEnd: MemberRole
  public var stateAtEnd: MemberState
  public var timelineAtEnd: Int?

  public init(
    name: String,
    aliases: [String] = [],
    roleAtStart: MemberRole,
    roleAtEnd: MemberRole,
    stateAtEnd: MemberState,
    timelineAtEnd: Int? = nil
  ) {
    self.name = name
    self.aliases = aliases
    self.roleAtStart = roleAtStart
    self.roleAtEnd = roleAtEnd
    self.stateAtEnd = stateAtEnd
    self.timelineAtEnd = timelineAtEnd
  }

  private enum CodingKeys: String, CodingKey {
    case name, aliases
    case roleAtStart = "role_at_start"
    case roleAtEnd = "role_at_end"
    case stateAtEnd = "state_at_end"
    case timelineAtEnd = "timeline_at_end"
  }
}

public struct Coverage: Codable, Hashable, Sendable {
  public var member: String?
  public var component: String
  /// The source with the log; nil if it is missing.
  public var source: String?
  public var firstAt: Instant?
  public var lastAt: Instant?
  public var lines: Int
  public var unrecognisedLines: Int
  public var gaps: [Gap]
  /// What a missing or silent log could change, and the command that fetches it.
  public var wouldChange: String?
  /// That command alone, if the log is missing or cut and the command needs nothing filled in.
  public var command: String?
  /// Nil unless a part of the log is known to be missing.
  public var lacks: MissingPart?

  public init(
    member: String? = nil,
    component: String,
    source: String? = nil,
    firstAt: Instant? = nil,
    lastAt: Instant? = nil,
    lines: Int = 0,
    unrecognisedLines: Int = 0,
    gaps: [Gap] = [],
    wouldChange: String? = nil
  ) {
    self.member = member
    self.component = component
    self.source = source
    self.firstAt = firstAt
    self.lastAt = lastAt
    self.lines = lines
    self.unrecognisedLines = unrecognisedLines
    self.gaps = gaps
    self.wouldChange = wouldChange
  }

  private enum CodingKeys: String, CodingKey {
    case member, component, source
    case firstAt = "first_at"
    case lastAt = "last_at"
    case lines
    case unrecognisedLines = "unrecognised_lines"
    case gaps
    case wouldChange = "would_change"
    case command, lacks
  }
}

/// What a log lacks beside the others.
public enum MissingPart: String, CaseIterable, Codable, Hashable, Sendable {
  case beginning, end
  /// Heartbeats or successes, which a filter or a setting has left out.
  case routine
  /// All of it, because the program in a container logs into a file.
  case file
}

/// A time without lines in a log that should have some.
public struct Gap: Codable, Hashable, Sendable {
  public var from: Instant
  public var to: Instant
  public var duration: Double

  public init(from: Instant, to: Instant, duration: Double) {
    self.from = from
    self.to = to
    self.duration = duration
  }

  private enum CodingKeys: String, CodingKey {
    case from, to
    case duration = "duration_s"
  }
}

/// A setting that a line prints, or that follows from the times of lines.
public struct ObservedSetting: Codable, Hashable, Sendable {
  public var component: String
  public var setting: String
  public var value: String?
  public var lower: Double?
  public var upper: Double?
  public var from: SettingOrigin
  public var evidence: [Evidence]
  /// What is wrong with the setting; nil if it is fine.
  public var problem: String?

  public init(
    component: String,
    setting: String,
    value: String? = nil,
    lower: Double? = nil,
    upper: Double? = nil,
    from: SettingOrigin,
    evidence: [Evidence] = [],
    problem: String? = nil
  ) {
    self.component = component
    self.setting = setting
    self.value = value
    self.lower = lower
    self.upper = upper
    self.from = from
    self.evidence = evidence
    self.problem = problem
  }
}

extension MemberState {
  /// Whether a member in this state does its work.
  public var isFine: Bool { self == .running || self == .streaming }
}

extension Cluster {
  /// The members that are out of service at the end, as a clause: `pg1 is stopped and pg2 has diverged`.
  public var outOfService: String? {
    let clauses = members.map(\.stateAtEnd).distinct.compactMap { state -> String? in
      let names = members.filter { $0.stateAtEnd == state }.map(\.name)
      return switch state {
      case .startFailed: clause(names, "does not start", "do not start")
      case .diverged: clause(names, "has diverged", "have diverged")
      case .stopped, .unreachable: clause(names, "is \(state.rawValue)", "are \(state.rawValue)")
      case .running, .streaming, .unknown: nil
      }
    }
    return clauses.isEmpty ? nil : listText(clauses)
  }

  /// What is missing after an incident that is not over, as a clause.
  public var lack: String {
    let idle = members.filter { $0.roleAtEnd == .replica && $0.stateAtEnd == .running }.map(\.name)
    let unseen = idle.isEmpty ? "that every member is back" : "\(listText(idle)) streaming again"
    return outOfService ?? "the log does not show \(unseen)"
  }
}
