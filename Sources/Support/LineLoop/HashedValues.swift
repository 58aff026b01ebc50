/// Values by a key that is a hash already; `Dictionary` would hash it again, which costs more than a whole known line.
public struct HashedValues<Value> {
  /// An open hash table with the positions in `entries`, counted from 1.
  @usableFromInline var places: [Int32] = []
  @usableFromInline var entries: [(key: UInt64, value: Value)] = []

  @inlinable public init() {}

  @inlinable public var count: Int { entries.count }

  /// Valid for as long as the table exists.
  @inlinable @inline(__always)
  public func index(of key: UInt64) -> Int? {
    guard !places.isEmpty, case let number = places[place(of: key)], number > 0 else { return nil }
    return Int(number) &- 1
  }

  @inlinable
  public subscript(index: Int) -> Value {
    _read { yield entries[index].value }
    _modify { yield &entries[index].value }
  }

  /// The key must be new; returns its index.
  @inlinable @discardableResult
  public mutating func add(_ value: Value, for key: UInt64) -> Int {
    entries.append((key, value))
    let isFull: Bool = entries.count * 2 > places.count
    if isFull { places = Array(repeating: 0, count: max(16, places.count * 2)) }
    for index in (isFull ? 0 : entries.count - 1)..<entries.count {
      places[place(of: entries[index].key)] = Int32(index + 1)
    }
    return entries.count - 1
  }

  /// Where a key is, or the empty place where it belongs.
  @inlinable @inline(__always)
  func place(of key: UInt64) -> Int {
    var place: Int = Int(truncatingIfNeeded: (key &* 0x9E37_79B9_7F4A_7C15) &>> 40) & (places.count &- 1)
    while places[place] > 0, entries[Int(places[place]) &- 1].key != key { place = (place &+ 1) & (places.count &- 1) }
    return place
  }
}
