import ArgumentParser
import FailscopeKit
import Model
import Platform
import Reporting
import LogStores

struct KubeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "kube",
    abstract: "Explain what happened to a cluster in Kubernetes.",
    usage: "failscope kube [<options>] [<cluster>]",
    discussion: """
      Reads, with kubectl, the logs of all containers of the cluster's pods, also those from before a restart, the \
      cluster's events and what its operator logged about it. Clusters of CloudNativePG, Crunchy's PGO, Percona, \
      StackGres and Zalando's operator are found by their labels; the name is only needed if there are several.

      EXAMPLES:
        failscope kube -n db
        failscope kube -n db orders --since 2h --full
        failscope kube -n db --bundle case.tar.zst

      \(ExitStatus.table(option: "--fail-on"))
      """
  )

  @Argument(help: "Name of the cluster.")
  var cluster: String?

  @Option(name: [.customShort("n"), .long], help: "Namespace of the cluster. (default: that of the context)")
  var namespace: String?

  @Option(help: "kubectl's context. (default: the current one)")
  var context: String?

  @Option(
    help: ArgumentHelp(
      "Leave out everything before TIME: 21:57, yesterday, 1h, '10 min ago' or '2026-11-23 01:54'. (default: "
        + "read all that Kubernetes has kept)",
      valueName: "time"
    ),
    transform: OptionValues.time
  )
  var since: TimeBound?

  @OptionGroup var zone: ZoneOption

  @Option(
    help: ArgumentHelp("Also save the logs and the report to FILE, for 'failscope analyze FILE'.", valueName: "file"),
    completion: .file()
  )
  var bundle: String?

  @OptionGroup(title: "Report")
  var report: ReportOptions

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  func run() throws {
    if let bundle, CaseFile(path: bundle, redaction: redaction).isStandardOutput {
      throw Failure("standard output is for the report. Give a file with --bundle.", status: .usage)
    }
    let name = ["kubernetes", namespace, cluster].compactMap { $0 }.joined(separator: "/")
    let input = try InputOptions.parse([])
    let folder = System.temporaryFolder
    let since = since?.instant(before: System.now)
    let fetcher = KubeFetcher(
      namespace: namespace,
      cluster: cluster,
      context: context,
      since: since,
      folder: folder,
      hidesNames: redaction.redact.contains(.names)
    )
    let log = FetchedLogs.fetching(fetcher.run)
    let fetched = try FetchedLogs(log, name: name, input: input, reading: ReadingOptions.parse([]))
    if let bundle {
      let written = try CaseFile(path: bundle, redaction: redaction).write(fetched)
      // Standard output is for the report.
      Complaint.write(written.summary)
    }
    let run = try AnalysisRun(fetched, listsEvents: report.format == .html, showsSecrets: redaction.showSecrets)
    try run.writeReport(report, redaction: redaction, input: input)
  }
}
