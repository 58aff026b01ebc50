import Algorithms
import Model

/// The outages of all clients, indexed by time.
///
/// Outages of one operation do not overlap: each ends with the success after which the next one may begin.
public struct ClientOutages: Sendable {
  /// In time order, first those of writes, then those of reads.
  public let all: [ClientOutage]
  private let windows: [Window]
  private let firstRead: Int

  init(_ all: [ClientOutage]) {
    self.all = all
    windows = all.map(\.window)
    firstRead = all.firstIndex { $0.operation == .read } ?? all.count
  }

  /// The outages of an operation that overlap a span, in time order.
  public func of(_ operation: ClientOperation, overlapping span: Window) -> ArraySlice<ClientOutage> {
    let windows = windows[operation == .write ? 0..<firstRead : firstRead..<all.count]
    let first = windows.partitioningIndex { $0.to.map { $0 >= span.from } ?? true }
    guard let end = span.to else { return all[first..<windows.endIndex] }
    return all[first..<max(first, windows.partitioningIndex { $0.from > end })]
  }
}
