import Model

/// A time in which one proxy, one of its backends or one pooler passed no write.
package struct RouteClosure: Sendable {
  package enum Kind: Hashable, Sendable {
    /// From a stop to the next start.
    case stop
    /// An end that nothing has followed.
    case exit
    case emptyBackend(String)
  }

  package let entrance: Entrance.ID
  package let kind: Kind
  package var window: Window
  /// The line that shows its beginning, and that of a new start; it has at least one of them.
  package let evidence: [Occurrence]
  /// Whether clients that log their writes failed then; nil without such lines.
  var hurtsClients: Bool?
  /// False for a new start that may have been a reload.
  var isCertain: Bool = true
  /// The start with which an empty backend ends, although no line shows that it has a server again.
  package var uncheckedStart: Occurrence?
  /// Whether writes may have had another way.
  package var isParallel: Bool = false
  /// Whether the backend is empty because its only server is a standby.
  var isIdle: Bool = false
  /// The part in which writes are proven to fail; nil if they may have passed elsewhere throughout.
  package var blocking: Window?

  package var by: Occurrence { evidence[0] }

  package var backend: String? { if case .emptyBackend(let name) = kind { name } else { nil } }

  /// Whether it is one lost way beside others, for all of its time or after clients have turned away from it.
  package var isSpareLoss: Bool {
    guard isParallel, !isIdle else { return false }
    guard let blocking else { return true }
    return blocking.to.map { end in window.to.map { $0 > end + ProxyTime.reconnection } ?? true } ?? false
  }
}

extension Window {
  /// Later than any line.
  private static let never = Instant(milliseconds: .max / 2)

  var range: Range<Instant> { from..<max(from, to ?? Self.never) }

  init(_ range: Range<Instant>) {
    self.init(from: range.lowerBound, to: range.upperBound < Self.never ? range.upperBound : nil)
  }

  /// Nil if the two share no instant.
  func intersection(_ other: Window) -> Window? {
    overlaps(other) ? Window(from: max(from, other.from), to: [to, other.to].compactMap(\.self).min()) : nil
  }
}
