import Model

/// A pattern that selects the log lines which show a trouble or a step.
public struct Sign {
  let kinds: [EventKind]
  /// The lines of the same member that show the end; without any, trouble is over when it stops repeating.
  let ends: [EventKind]
  private(set) var condition: ((Occurrence) -> Bool)?
  /// A condition on other lines, which only a query of `ClusterTracks` applies.
  private var context: ((Occurrence, ClusterTracks) -> Bool)?

  init(_ kinds: EventKind..., until ends: [EventKind] = [], if condition: ((Occurrence) -> Bool)? = nil) {
    (self.kinds, self.ends, self.condition) = (kinds, ends, condition)
  }

  func `where`(_ context: @escaping (Occurrence, ClusterTracks) -> Bool) -> Sign {
    var sign = self
    sign.context = context
    return sign
  }

  /// A copy whose condition is the context, evaluated against the tracks.
  func applied(to tracks: ClusterTracks) -> Sign {
    guard let context else { return self }
    var sign = self
    sign.condition = { context($0, tracks) }
    return sign
  }

  public func fits(_ line: Occurrence) -> Bool { kinds.contains(line.kind) && condition?(line) != false }
}

extension ClusterTracks {
  public func first(_ sign: Sign, of member: String? = nil, in window: Window? = nil) -> Occurrence? {
    log.occurrences.first(sign.applied(to: self), member: member, in: window)
  }

  public func last(_ sign: Sign, of member: String? = nil, in window: Window? = nil) -> Occurrence? {
    log.occurrences.last(sign.applied(to: self), member: member, in: window)
  }

  public func has(_ sign: Sign, of member: String? = nil, in window: Window? = nil) -> Bool {
    first(sign, of: member, in: window) != nil
  }

  public func shows(_ sign: Sign, _ line: Occurrence?) -> Bool { line.map(sign.applied(to: self).fits) ?? false }
}
