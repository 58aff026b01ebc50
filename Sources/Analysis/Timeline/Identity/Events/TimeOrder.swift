import Algorithms
public import Model

/// Something that begins at an instant.
public protocol Timed {
  var at: Instant { get }
}

extension Occurrence: Timed {}

extension Instant: Timed {
  public var at: Instant { self }
}

/// Finds elements by their time with a binary search; they must be in time order.
extension RandomAccessCollection where Element: Timed {
  public func upTo(_ instant: Instant) -> SubSequence { self[..<partitioningIndex { $0.at > instant }] }

  public func after(_ instant: Instant) -> SubSequence { self[partitioningIndex { $0.at > instant }...] }

  public func last(upTo instant: Instant) -> Element? { upTo(instant).last }

  public func first(after instant: Instant) -> Element? { after(instant).first }

  public func within(_ window: Window) -> SubSequence {
    let later = self[partitioningIndex { $0.at >= window.from }...]
    return window.to.map { later.upTo($0) } ?? later
  }
}

extension RandomAccessCollection<Occurrence> {
  /// Those before a position among all events.
  public func before(index position: Int) -> SubSequence { self[..<partitioningIndex { $0.index >= position }] }

  /// Those after a position among all events.
  public func after(index position: Int) -> SubSequence { self[partitioningIndex { $0.index > position }...] }
}
