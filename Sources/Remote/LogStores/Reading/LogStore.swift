import Model

/// Which lines to fetch from a store.
enum LogQuery: Sendable {
  /// Only lines with one of these phrases.
  case markers([String])
  case everything
  case beginning

  /// Maximum lines per read; more markers than this belong to one long incident.
  var maxLines: Int {
    switch self {
    case .markers: 1000
    case .everything: .max
    case .beginning: 2
    }
  }
}

typealias LineHandler = ([StoredLine]) throws(StoreError) -> Void

/// A log store that can be queried by time range.
protocol LogStore: Sendable {
  /// The length of the phrases that one query can have.
  var queryBytes: Int { get }

  /// Passes the lines of a time span to `take` page by page, each line once.
  ///
  /// Stops early at the line limit of the query. All lines before `reached` have been delivered, also after an error.
  func read(_ query: LogQuery, in span: TimeSpan, reached: inout Int64, losses: inout [String], take: LineHandler)
    async throws(StoreError)
}

/// A store that is paginated by time: each page starts at the previous page's last timestamp.
protocol PagedStore: LogStore {
  /// The store's default limit on lines per page.
  var pageSize: Int { get }
  /// The longest time range per query, in nanoseconds.
  var maxSpan: Int64 { get }
  /// A full page that crosses a multiple of this time may lack lines.
  var splitInterval: Int64? { get }

  /// The first `limit` lines of a time span, in the order of time.
  func page(_ query: LogQuery, in span: TimeSpan, limit: Int, losses: inout [String]) async throws(StoreError)
    -> [StoredLine]
}

extension PagedStore {
  var queryBytes: Int { 3800 }
  var splitInterval: Int64? { nil }

  func read(_ query: LogQuery, in span: TimeSpan, reached: inout Int64, losses: inout [String], take: LineHandler)
    async throws(StoreError)
  {
    var pages = PageSize(lines: min(pageSize, query.maxLines), span: min(maxSpan, span.upperBound - span.lowerBound))
    var (count, border) = (0, span.upperBound)
    reached = span.lowerBound
    while reached < span.upperBound, count < query.maxLines {
      if reached >= border { border = span.upperBound }
      let part = reached..<min(border, reached + pages.span)
      let page: [StoredLine]
      do throws(StoreError) {
        page = try await self.page(query, in: part, limit: pages.lines, losses: &losses)
      } catch {
        try pages.shrink(after: error)
        continue
      }
      // A server that ignores the range would otherwise cause an endless loop.
      var lines = page.filter { part.contains($0.time) }
      guard page.count >= pages.lines else {
        count += lines.count
        try take(lines)
        reached = part.upperBound
        continue
      }
      guard let first = lines.first?.time, let last = lines.map(\.time).max() else {
        throw .failed("it answers with lines of other times than those asked for")
      }
      if let splitInterval, case let start = first - first % splitInterval,
        start > reached || start + splitInterval < part.upperBound
      {
        border = start > reached ? start : start + splitInterval
        continue
      }
      if last > first {
        // More lines may share the last timestamp, so the next page fetches all of them.
        lines.removeAll { $0.time == last }
        reached = last
      } else if pages.grow() {
        continue
      } else {
        losses.append(
          "more than \(page.count) lines have the time \(Instant.text(nanoseconds: last)), and the store does not send the rest"
        )
        // A store that keeps only milliseconds would cut the next nanosecond back to the same time.
        reached = min(span.upperBound, last + (last.isMultiple(of: 1_000_000) ? 1_000_000 : 1))
      }
      count += lines.count
      try take(lines)
    }
  }
}

/// Adapts the page size and time range to the limits that the store's errors reveal.
private struct PageSize {
  var lines: Int
  var span: Int64
  /// The largest page size that the store has not refused.
  var maxLines = 200_000
  private static let minSpan = Int64.nanosecondsPerMinute

  /// Returns false if the page size is already at the store's limit.
  mutating func grow() -> Bool {
    guard lines < maxLines else { return false }
    lines = min(maxLines, lines * 4)
    return true
  }

  /// Reduces the page size or time range; rethrows the error if that cannot help.
  mutating func shrink(after error: StoreError) throws(StoreError) {
    switch error {
    case .tooManyLines(let allowed):
      let next = allowed.map { min($0, lines - 1) } ?? lines / 8
      guard next > 0 else { throw error }
      (lines, maxLines) = (next, next)
    case .rangeTooLong:
      guard span > Self.minSpan else { throw error }
      span = max(Self.minSpan, span / 4)
    case .stopped, .failed: throw error
    }
  }
}
