import Algorithms
import Model

/// Something that begins at an instant.
protocol Timed {
  var at: Instant { get }
}

extension Occurrence: Timed {}

extension Instant: Timed {
  var at: Instant { self }
}

/// Finds elements by their time with a binary search; they must be in time order.
extension RandomAccessCollection where Element: Timed {
  func upTo(_ instant: Instant) -> SubSequence { self[..<partitioningIndex { $0.at > instant }] }

  func after(_ instant: Instant) -> SubSequence { self[partitioningIndex { $0.at > instant }...] }

  func last(upTo instant: Instant) -> Element? { upTo(instant).last }

  func first(after instant: Instant) -> Element? { after(instant).first }

  func within(_ window: Window) -> SubSequence {
    let later = self[partitioningIndex { $0.at >= window.from }...]
    return window.to.map { later.upTo($0) } ?? later
  }
}

extension RandomAccessCollection<Occurrence> {
  /// Those before a position among all events.
  func before(index position: Int) -> SubSequence { self[..<partitioningIndex { $0.index >= position }] }

  /// Those after a position among all events.
  func after(index position: Int) -> SubSequence { self[partitioningIndex { $0.index > position }...] }
}
