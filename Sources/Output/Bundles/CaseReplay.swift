package import Analyzer
import BundledParsers
import FailscopeKit
import FoundationEssentials
import Hashing
import Platform
import Reporting
import Diagnosis
package import Model
import Reading

/// Leaves it to the caller how progress and warnings are shown.
package struct CaseRunner {
  let analyze: ([String], AnalysisOptions) -> AnalysisResult
  let warn: (String) -> Void

  package init(analyze: @escaping ([String], AnalysisOptions) -> AnalysisResult, warn: @escaping (String) -> Void) {
    self.analyze = analyze
    self.warn = warn
  }
}

/// Analyses the logs of a bundle as if they were files in the working directory.
struct CaseReplay {
  /// The names of the logs, in the order in which they are read.
  let names: [String]
  let standardInput: String?
  let options: AnalysisOptions
  let runner: CaseRunner
  /// Called while the logs can still be read.
  var reread: (AnalysisResult) -> Void = { _ in }

  /// Analyses the logs that `write` puts into a folder, and deletes them.
  func run(_ write: (inout ScratchFolder) throws -> Void) throws -> AnalysisResult {
    var folder = try ScratchFolder()
    try write(&folder)
    return try run(in: folder)
  }

  func run(in folder: borrowing ScratchFolder) throws -> AnalysisResult {
    if let standardInput { try System.readStandardInput(from: "\(folder.path)/\(standardInput)") }
    let paths = names.map { $0 == standardInput ? "-" : $0 }
    var options = options
    (options.window, options.arePathsSorted) = (LogAnalyzer.window, true)
    // A batch of empty lines takes 12 MiB, and a second thread would read several ahead.
    options.threads = 1
    return try folder.inside {
      let result = runner.analyze(paths, options)
      if let standardInput { try System.readStandardInput(from: standardInput) }
      reread(result)
      return result
    }
  }
}

extension CaseBundle {
  /// Throws `Failure` if the bundle is damaged.
  package static func at(_ path: String) throws -> CaseBundle {
    do {
      return try CaseBundle(archive: try FileContents.decompressed(path, limit: maxBytes))
    } catch {
      throw Failure("\(path): \(error). Copy the bundle again, or create a new one with 'failscope bundle'.")
    }
  }

  /// The largest archive to unpack: a small file may expand to a huge one.
  private static let maxBytes = 4 << 30

  /// Analyses the lines in the bundle with the options stored in it.
  ///
  /// The figures on the whole log (size, coverage, sources) are taken from the stored report. Warns if the new report
  /// differs from the stored one.
  package func replayed(
    options: AnalysisOptions,
    period: (since: Instant?, until: Instant?),
    runner: CaseRunner,
    keepsTimelines: Bool = false,
    reread: @escaping (AnalysisResult) -> Void = { _ in }
  ) throws
    -> AnalysisResult
  {
    let (since, until) = period
    let hasPeriod = since != nil || until != nil
    var analysis = try manifest.options.applied(to: options)
    analysis.since = [analysis.since, since].compactMap(\.self).max()
    analysis.until = [analysis.until, until].compactMap(\.self).min()
    // Its own period applies as it did when it was packed.
    analysis.reachesBack = since != nil || report.input.firstAt ?? .undated < analysis.since ?? .undated
    analysis.keepsTimelines = keepsTimelines
    let replay = CaseReplay(
      names: logs.map(\.name),
      standardInput: manifest.standardInput,
      options: analysis,
      runner: runner,
      reread: reread
    )
    var result = try replay.run { folder in
      for log in logs {
        var parts = log.parts[...]
        try folder.write(to: log.name) { try parts.popFirst().map(log.read)?[...] }
      }
    }
    if hasPeriod {
      result.report.input.warnings.append("The bundle has \(manifest.keptLines) of the log's \(manifest.lines) lines.")
    } else {
      result.report = result.report.withTotals(of: report)
    }
    for (index, stored) in zip(result.sources.indices, report.input.sources) {
      result.sources[index].path = stored.path
    }
    if options.correlation.hypotheses.isEmpty, !hasPeriod, result.report != report {
      let other = manifest.parsers == ParserDigest.text(for: options) ? "" : " with other parsers"
      runner.warn(
        "this report differs from the one in the bundle, which failscope \(manifest.generator.version) created\(other)."
      )
    }
    return result
  }
}

extension CaseOptions {
  /// Throws `Failure` for a time zone that this machine does not know.
  func applied(to options: AnalysisOptions) throws -> AnalysisOptions {
    var options = options
    options.since = since
    options.until = until
    let zones = try zones.map { text in
      guard let given = SourceZone(text) else {
        throw Failure("the bundle's time zone '\(text)' is not known on this machine. Install tzdata.", status: .usage)
      }
      return (given.source, given.zone)
    }
    options.clocks = ClockOptions(zones: Dictionary(zones, uniquingKeysWith: { _, last in last }), year: year)
    options.correlation.quietPeriod = quietPeriod
    options.correlation.origin[.namespace] = namespace
    options.hosts = hosts ?? []
    options.clusterName = options.clusterName ?? cluster
    options.configuration = configuration
    options.places.merge(clients ?? [:]) { given, _ in given }
    return options
  }
}

extension Report {
  /// This report with the input statistics and coverage of the full log.
  func withTotals(of whole: Report) -> Report {
    var report = self
    report.input = whole.input
    report.coverage = whole.coverage
    report.notable = whole.notable
    // Omitted lines are not gaps in the log, and an excerpt cannot prove more than the full log.
    let isUnproven = whole.verdict.status == .unknown && [.healthy, .recovered].contains(report.verdict.status)
    if report.verdict.status == whole.verdict.status || isUnproven { report.verdict = whole.verdict }
    return report
  }
}

/// Identifies the parsers of a run: other parsers may give another report.
enum ParserDigest {
  /// Such as `4f2a9c…`, with `+own` if the user has parser files.
  static func text(for options: AnalysisOptions) -> String {
    let digest = SHA256.hash(BundledParsers.definitions.utf8)
    let digits = digest.prefix(8).map { $0.digits(2, radix: 16) }.joined()
    return options.parserDirectories.isEmpty ? digits : digits + "+own"
  }
}
