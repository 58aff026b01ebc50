/// Exponential backoff, in seconds.
struct Backoff: Sendable, Hashable {
  var first = 1.0
  var longest = 300.0

  mutating func next() -> Double {
    defer { first *= 2 }
    return min(first, longest)
  }
}
