/// What a log shows about one cluster over time; docs/reference/formats.md lists subjects and values.
public struct ClusterTimeline: Hashable, Sendable {
  public enum Subject: String, CaseIterable, Sendable {
    case writes, pooler, route, proxy, lock, server, agent, replication, synchrony, dcs, start
    case dcsMember = "dcs_member"
  }

  public struct Span: Hashable, Sendable {
    public var from: Instant
    /// The last instant for which the value is known.
    public var to: Instant
    /// Nil for a lock that is free.
    public var value: String?
    /// The first and the last line that show it.
    public var evidence: [Place]
    public var basis = Basis.shown
    /// What was broken while writes failed, in the order in which it broke.
    public var links: [Link] = []

    public init(from: Instant, to: Instant, value: String?, evidence: [Place]) {
      (self.from, self.to, self.value, self.evidence) = (from, to, value, evidence)
    }

    /// Nil if it lies outside.
    public func clamped(from start: Instant, to end: Instant) -> Span? {
      var part = self
      part.from = max(from, start)
      part.to = min(to, end)
      return part.from <= part.to ? part : nil
    }
  }

  public struct Place: Hashable, Sendable {
    public var source: String
    public var path: String
    public var line: Int

    /// `path` is that of the piece, if the source is a rotated log.
    public init(_ source: Source, path: String? = nil, line: Int) {
      (self.source, self.path, self.line) = (source.name, path ?? source.path, line)
    }
  }

  public struct Lane: Hashable, Sendable {
    public let subject: Subject
    public let member: String?
    /// In time order; between them the value is unknown.
    public private(set) var spans: [Span] = []

    /// Spans of one value and basis that touch become one.
    public init(_ subject: Subject, of member: String? = nil, _ spans: [Span]) {
      (self.subject, self.member) = (subject, member)
      for span in spans {
        guard let last = self.spans.last, last.value == span.value, last.basis == span.basis, last.to >= span.from
        else {
          self.spans.append(span)
          continue
        }
        self.spans[self.spans.count - 1].links = (last.links + span.links).distinct
        self.spans[self.spans.count - 1].to = max(last.to, span.to)
        self.spans[self.spans.count - 1].evidence = Array(last.evidence.prefix(1) + span.evidence.suffix(1)).distinct
      }
    }
  }

  public var name: String?
  public private(set) var lanes: [Lane]

  /// Joins the lanes of one subject, which come in time order, and leaves empty ones out.
  public init(name: String?, lanes: [Lane]) {
    self.name = name
    self.lanes = Subject.allCases.flatMap { subject in
      Dictionary(grouping: lanes.filter { $0.subject == subject && !$0.spans.isEmpty }, by: \.member)
        .sorted { $0.key ?? "" < $1.key ?? "" }.map { Lane(subject, of: $0, $1.flatMap(\.spans)) }
    }
  }

  public var members: [String] {
    lanes.filter { $0.subject != .dcsMember && $0.subject != .proxy }.compactMap(\.member).distinct
  }

  public func clamped(from start: Instant = Instant(milliseconds: .min), to end: Instant = Instant(milliseconds: .max))
    -> Self
  {
    Self(
      name: name,
      lanes: lanes.map { Lane($0.subject, of: $0.member, $0.spans.compactMap { $0.clamped(from: start, to: end) }) }
    )
  }
}

extension [ClusterTimeline] {
  /// With the timelines of a later part of the log, each added to the one with which it shares a member.
  public func continued(by later: [ClusterTimeline]) -> [ClusterTimeline] {
    later.reduce(into: self) { all, next in
      guard
        let place = lastIndex(where: { $0.members == next.members || $0.members.contains(where: next.members.contains) }
        )
      else {
        return all.append(next)
      }
      all[place] = ClusterTimeline(name: next.name ?? all[place].name, lanes: all[place].lanes + next.lanes)
    }
  }
}
