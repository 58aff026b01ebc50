/// A queue whose items are overwritten in place, as some are large.
struct Ring<Item: Sendable>: Sendable {
  /// Their number is a power of two.
  var items: [Item] = []
  private var oldest: Int = 0
  private(set) var count: Int = 0

  /// Where an item is in `items`; the oldest has index 0.
  @inline(__always)
  func place(of index: Int) -> Int { (oldest &+ index) & (items.count &- 1) }

  /// The place of a new last item, which still has an old value or `blank`.
  @inline(__always)
  mutating func addPlace(blank: @autoclosure () -> Item) -> Int {
    if count == items.count { grow(with: blank()) }
    count &+= 1
    return place(of: count &- 1)
  }

  @inline(__always)
  mutating func removeFirst() { (oldest, count) = (place(of: 1), count &- 1) }

  mutating func removeAll() { count = 0 }

  @inline(never)
  private mutating func grow(with blank: Item) {
    items = Array(items[oldest...] + items[..<oldest]) + repeatElement(blank, count: max(16, items.count))
    oldest = 0
  }
}
