import Bundles
import Platform
import Model
import Reading

/// Writes a bundle to a file.
struct CaseFile {
  let path: String
  let redaction: RedactionOptions

  var isStandardOutput: Bool { path == "-" || path == "/dev/stdout" }

  /// Bundles the readable inputs; `isComplete` is false if any could not be read.
  func write(_ fetched: borrowing FetchedLogs) throws -> (isComplete: Bool, summary: String) {
    let paths = try AnalysisRun.readablePaths(fetched.input)
    if let pipe = paths.readable.first(where: System.isPipe) {
      throw Failure("\(pipe) can be read only once. Save the log to a file, and give that.")
    }
    guard fetched.local.onlyBundle == nil else {
      throw Failure("\(paths.readable.joined()) is already a bundle. Give the logs.")
    }
    let unread = InputPlan(paths: paths.readable).diagnostics.filter(\.isLoss)
    for diagnostic in unread { Complaint.write(diagnostic) }
    let input = try AnalysisRun.dated(fetched.input, fetched.reading, by: paths.readable)
    var logs = try ScratchFolder()
    let builder = CaseBuilder(
      options: input.analysisOptions(fetched.reading),
      redaction: redaction.plan,
      whyIncomplete: fetched.whyIncomplete ?? (paths.isIncomplete ? AnalysisRun.unreadFiles : nil),
      runner: AnalysisRun.caseRunner
    )
    let bundle = fetched.named(try builder.bundle(of: paths.readable, in: &logs))
    // The compressor takes one large block, which does not fit into what the analyses have freed.
    System.releaseFreeMemory()
    let name = isStandardOutput ? "the bundle" : path
    do {
      if isStandardOutput {
        try System.write(try bundle.archived(), to: System.standardOutput)
      } else {
        try System.replaceFile(path, with: try bundle.archived())
      }
    } catch {
      throw Failure("cannot write \(name): \(error). Choose another file.")
    }
    return (!paths.isIncomplete && !fetched.isIncomplete && unread.isEmpty, Self.summary(of: bundle, at: name))
  }

  private static func summary(of bundle: CaseBundle, at path: String) -> String {
    let manifest = bundle.manifest
    let incidents = bundle.report.incidents.count
    let around = manifest.context.map {
      ", with \(Int($0)) s before and after \(incidents == 1 ? "the incident" : "each incident")"
    }
    return "Wrote \(path): \(manifest.keptLines) of \(manifest.lines) lines\(around ?? "")."
  }
}
