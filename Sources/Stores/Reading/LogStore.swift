import Model

/// Which lines to fetch from a store.
enum Question: Sendable {
  /// Only lines with one of the `Markers`.
  case markers
  /// Every line of the streams in the scope.
  case everything(Scope)

  /// Maximum lines per read; more markers than this belong to one long incident.
  var most: Int {
    switch self {
    case .markers: 1000
    case .everything: .max
    }
  }
}

typealias LineTaker = ([StoredLine]) throws(StoreFault) -> Void

/// A log store that can be queried by time range.
protocol LogStore: Sendable {
  /// Passes the lines of a time span to `take` page by page, each line once.
  ///
  /// Stops early at the line limit of the query. All lines before `reached` have been delivered, also after an error.
  func read(_ question: Question, in span: TimeSpan, reached: inout Int64, losses: inout [String], take: LineTaker)
    async throws(StoreFault)
}

/// A store that is paginated by time: each page starts at the previous page's last timestamp.
protocol PagedStore: LogStore {
  /// The store's default limit on lines per page.
  var pageSize: Int { get }
  /// The longest time range per query, in nanoseconds.
  var longestSpan: Int64 { get }

  /// The first `limit` lines of a time span, in the order of time.
  func page(_ question: Question, in span: TimeSpan, limit: Int) async throws(StoreFault) -> [StoredLine]
}

extension PagedStore {
  func read(_ question: Question, in span: TimeSpan, reached: inout Int64, losses: inout [String], take: LineTaker)
    async throws(StoreFault)
  {
    var pages = PageSize(lines: min(pageSize, question.most), span: longestSpan)
    var count = 0
    reached = span.lowerBound
    while reached < span.upperBound, count < question.most {
      let part = reached..<min(span.upperBound, reached + pages.span)
      let page: [StoredLine]
      do throws(StoreFault) {
        page = try await self.page(question, in: part, limit: pages.lines)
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
        reached = last + 1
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
  var most = 200_000
  private static let shortestSpan = Int64.nanosecondsPerMinute

  /// Returns false if the page size is already at the store's limit.
  mutating func grow() -> Bool {
    guard lines < most else { return false }
    lines = min(most, lines * 4)
    return true
  }

  /// Reduces the page size or time range; rethrows the error if that cannot help.
  mutating func shrink(after fault: StoreFault) throws(StoreFault) {
    switch fault {
    case .tooManyLines(let allowed):
      let next = allowed.map { min($0, lines - 1) } ?? lines / 8
      guard next > 0 else { throw fault }
      (lines, most) = (next, next)
    case .rangeTooLong:
      guard span > Self.shortestSpan else { throw fault }
      span = max(Self.shortestSpan, span / 4)
    case .stopped, .failed: throw fault
    }
  }
}
