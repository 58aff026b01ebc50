extension Collection {
  /// Nil unless there is exactly one element.
  public var only: Element? { count == 1 ? first : nil }
}

extension Array {
  /// The element of a source, in a list with one for each; nil if the list is too short.
  @inlinable public subscript(source: SourceID) -> Element? {
    indices.contains(source.index) ? self[source.index] : nil
  }
}

extension Instant {
  /// The instant some seconds later.
  public static func + (instant: Instant, seconds: Double) -> Instant { instant.advanced(bySeconds: seconds) }

  /// The instant some seconds earlier.
  public static func - (instant: Instant, seconds: Double) -> Instant { instant.advanced(bySeconds: -seconds) }
}
