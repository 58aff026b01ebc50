import Model
public import Parsers
public import SystemPackage

/// Fetches logs from a store in two passes: it searches for markers, then reads all lines around them.
///
/// Heartbeats and silence are evidence, so the search must not thin out the lines that are analysed.
public struct StoreFetcher: Sendable {
  private let address: StoreAddress
  /// In milliseconds since 1970.
  private let range: Range<Int64>
  /// Reads the whole range instead of what is near changes and outages.
  private let readsAll: Bool

  private let markers: Markers

  public init(address: StoreAddress, range: Range<Int64>, readsAll: Bool, catalogue: ParserCatalogue) {
    markers = Markers(catalogue)
    self.address = address
    self.range = range
    self.readsAll = readsAll
  }

  /// Time read before and after each marker.
  static let margin = 10 * Int64.nanosecondsPerMinute

  /// `folder` is for temporary files.
  public func run(folder: String, environment: (String) -> String?, progress: ProgressHandler) async -> StoredLog {
    do throws(StoreError) {
      return try await read(from: try await store(environment), folder: folder, progress: progress)
    } catch {
      return StoredLog(losses: [error.reason])
    }
  }

  private func store(_ environment: (String) -> String?) async throws(StoreError) -> any LogStore {
    if address.kind != .cloudwatch { try await ExternalProgram.require("curl") }
    switch address.kind {
    case .cloudwatch: return try CloudWatch(address)
    case .loki: return try Loki(address, environment: environment)
    case .victorialogs: return try VictoriaLogs(address, environment: environment)
    case .elasticsearch, .opensearch: return try await Elasticsearch(address, environment: environment)
    }
  }

  private func read(from store: any LogStore, folder: String, progress: ProgressHandler)
    async throws(StoreError) -> StoredLog
  {
    let whole = range.lowerBound * 1_000_000..<range.upperBound * 1_000_000
    var losses: [String] = []
    var found = SearchResult(spans: [whole])
    if !readsAll { found = try await search(store, in: whole, &losses) }
    var sorter = LineSorter(folder: folder)
    var (unreadable, delay) = (0, ShippingDelay())
    for span in found.spans {
      var reached = span.lowerBound
      do throws(StoreError) {
        try await store.read(.everything, in: span, reached: &reached, losses: &losses) {
          lines throws(StoreError) in
          for line in lines {
            if line.isUnreadable { unreadable += 1 } else { try sorter.add(delay.removed(from: line)) }
          }
          progress(sorter.byteCount, sorter.lineCount)
        }
      } catch {
        losses.append("lines after \(reached.minute) UTC are missing: \(error.reason)")
        break
      }
    }
    if unreadable > 0 {
      let documents = unreadable == 1 ? "1 document has" : "\(unreadable) documents have"
      losses.append("\(documents) no text in a known field, such as message, log or body")
    }
    sorter.isPunctual = delay.isPunctual
    var notes: [String] = []
    // The members of two clusters would be taken for one.
    if case let namesakes = sorter.namesakes.sorted(), !namesakes.isEmpty {
      let counts = readsAll ? try await search(store, in: whole, &losses).namespaces : found.namespaces
      let kept = namesakes.max { counts[$0] ?? 0 < counts[$1] ?? 0 } ?? ""
      sorter.omitted = Set(namesakes).subtracting([kept])
      let text =
        "the namespace \(sorter.omitted.sorted().joined(separator: ", ")) is left out, as \(kept) has pods of the same names; select one of them"
      if sorter.omitted.contains(where: { counts[$0] != nil }) {
        losses.append(text)
      } else {
        notes.append(text.capitalised + ".")
      }
    }
    // A store may cut the range to its own limit without a word.
    if losses.isEmpty, let first = readsAll ? sorter.firstTime : await beginning(of: store, in: whole),
      first > whole.lowerBound + Self.margin
    {
      notes.append("The store gave no line before \(first.minute) UTC.")
    }
    let count = sorter.lineCount
    let summary = summary(found, count: count, size: Self.size(sorter.byteCount))
    return StoredLog(file: count == 0 ? nil : try sorter.finish(), notes: [summary] + notes, losses: losses)
  }

  private func beginning(of store: any LogStore, in whole: TimeSpan) async -> Int64? {
    var (first, reached, losses): (Int64?, Int64, [String]) = (nil, 0, [])
    try? await store.read(.beginning, in: whole, reached: &reached, losses: &losses) { lines throws(StoreError) in
      first = first ?? lines.first?.time
    }
    return first
  }

  // MARK: - Marker search

  private struct SearchResult {
    /// Sorted and non-overlapping.
    var spans: [TimeSpan]
    /// The number of markers in each namespace.
    var namespaces: [String: Int] = [:]
    /// How many of the spans have a change or an outage.
    var changes = 0
    var hasLastingTrouble = false
  }

  /// Finds the time spans and streams that contain markers.
  private func search(_ store: any LogStore, in whole: TimeSpan, _ losses: inout [String]) async throws(StoreError)
    -> SearchResult
  {
    var spans: [TimeSpan] = []
    var namespaces: [String: Int] = [:]
    var hasLastingTrouble = false
    lists: for phrases in markers.lists(ofBytes: store.queryBytes) {
      var start = whole.lowerBound
      while start < whole.upperBound {
        var reached = start
        do throws(StoreError) {
          try await store.read(.markers(phrases), in: start..<whole.upperBound, reached: &reached, losses: &losses) {
            lines throws(StoreError) in
            for (line, isLasting) in markers.confirmed(lines) {
              // Any later line may be the repair, such as a reload or a replayed commit.
              let end: Int64 = max(line.time + Self.margin, isLasting ? whole.upperBound : .min)
              hasLastingTrouble = hasLastingTrouble || isLasting
              Self.add(line.time - Self.margin..<end, to: &spans)
              namespaces[line.stream.origin[.namespace] ?? "", default: 0] += 1
            }
          }
        } catch {
          guard !spans.isEmpty else { throw error }
          losses.append("changes after \(reached.minute) UTC were not looked for: \(error.reason)")
          break lists
        }
        guard reached < whole.upperBound else { break }
        // This many markers mean an ongoing incident, so read the next part without searching it.
        Self.add(reached..<reached + 2 * Self.margin, to: &spans)
        start = reached + Self.margin
      }
    }
    let changes = spans.count
    // Always read the end of the range, which shows the cluster's current state.
    Self.add(whole.upperBound - Self.margin..<whole.upperBound, to: &spans)
    return SearchResult(
      spans: spans.map { $0.clamped(to: whole) }.filter { !$0.isEmpty },
      namespaces: namespaces,
      changes: changes,
      hasLastingTrouble: hasLastingTrouble
    )
  }

  /// Adds a span and merges those that overlap or touch.
  private static func add(_ span: TimeSpan, to spans: inout [TimeSpan]) {
    var span = span
    spans.removeAll { other in
      guard other.lowerBound <= span.upperBound, span.lowerBound <= other.upperBound else { return false }
      span = min(span.lowerBound, other.lowerBound)..<max(span.upperBound, other.upperBound)
      return true
    }
    spans.append(span)
    spans.sort { $0.lowerBound < $1.lowerBound }
  }

  // MARK: - Summary

  /// The most important words come first, because the brief report truncates the sentence.
  private func summary(_ found: SearchResult, count: Int, size: String) -> String {
    let start = (range.lowerBound * 1_000_000).minute
    let time = "\(start) to \((range.upperBound * 1_000_000).minute) UTC"
    let lines = "\(count) \(count == 1 ? "line" : "lines") (\(size)) of \(address.displayName)"
    if readsAll { return "Queried everything from \(time): \(lines)." }
    let places =
      switch found.changes {
      case _ where found.hasLastingTrouble:
        "Read everything since a persistent problem began, and around earlier changes"
      case 0: "Found no change or outage, and read the last 10 minutes"
      case 1: "Read 10 minutes around a change or outage, and the last 10"
      default: "Read 10 minutes around \(found.changes) changes or outages, and the last 10"
      }
    return "\(places): \(lines). Searched \(time); --all reads everything."
  }

  private static func size(_ bytes: Int) -> String {
    bytes < 100_000 ? "\((bytes + 999) / 1000) kB" : "\(bytes / 1_000_000).\(bytes / 100_000 % 10) MB"
  }
}

/// Called with the bytes and lines fetched so far.
public typealias ProgressHandler = @Sendable (_ bytes: Int, _ lines: Int) -> Void

/// The result of fetching logs from a store.
public struct StoredLog: Sendable {
  /// The lines sorted by time, in a file that the caller closes; nil if there are none.
  public var file: FileDescriptor?
  /// Sentences on what was queried and how much was read.
  public var notes: [String] = []
  /// What could not be fetched, and why.
  public var losses: [String]
}
