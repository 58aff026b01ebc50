import Analyzer
import Model
import Platform
package import Reading

/// The on-disk data of a live run: its state for the next run, and the lines of the last hour.
package struct TailStorage {
  /// Nil without a state folder.
  package private(set) var store: IncidentStore?
  package private(set) var journal: LineJournal?
  /// Nil without a state folder.
  package private(set) var previousRun: JournalReader?
  package var bundles: BundleFolder?

  /// Seconds of the last run to replay, to restore the state of the cluster.
  private static let context = 900.0

  /// Keeps nothing.
  package init() {}

  /// - Parameters:
  ///   - statePath: the folder of the state.
  ///   - bundlePath: the folder of the bundles.
  ///   - limit: how many bytes of lines are kept.
  ///   - recent: how many closed incidents stay uncompressed.
  ///   - needsAllLines: whether the input may repeat lines that the last run has read.
  ///   - showsSecrets: whether the lines are kept with their secrets.
  ///   - catalogue: the parsers, which say what is kept otherwise.
  ///   - analysis: the options with which `failscope bundle` reads the lines.
  ///   - warn: called with warnings for the user.
  /// - Throws: `Failure` if a folder cannot be used.
  package init(
    statePath: String?,
    bundlePath: String?,
    limit: Int,
    recent: Int,
    needsAllLines: Bool,
    showsSecrets: Bool,
    catalogue: ParserCatalogue,
    analysis: [String],
    warn: @escaping @Sendable (String) -> Void
  ) throws {
    let state = try statePath.map { try StateFolder($0, option: "--state-dir") }
    if let state {
      let store = IncidentStore(folder: state, recent: recent, warn: warn)
      self.store = store
      previousRun = JournalReader(folder: state.lines) { end in
        guard !needsAllLines else { return -.infinity }
        let beginning = Instant(milliseconds: Int64((end - Self.context) * 1000))
        let quiet = store.records.map(\.incident.incident).quietInstant(before: beginning)
        return Double(quiet.milliseconds) / 1000
      }
      for path in previousRun?.unreadable ?? [] {
        System.move(path, to: path + ".unreadable")
        warn("\(path) cannot be read, and is set aside.")
      }
      journal = LineJournal(
        folder: state.lines,
        limit: limit,
        inputs: previousRun?.inputs ?? [],
        showsSecrets: showsSecrets,
        catalogue: catalogue
      )
    }
    guard let path = bundlePath else { return }
    if state != nil { try? System.makeFolder(path) }
    let lines = try state?.lines ?? StateFolder(path, option: "--bundle-dir").lines
    let journal = journal ?? LineJournal(folder: lines, limit: limit, showsSecrets: showsSecrets, catalogue: catalogue)
    self.journal = journal
    bundles = BundleFolder(path: path, lines: lines, journal: journal, options: analysis, warn: warn)
  }

  package var isResumed: Bool {
    previousRun.map { !$0.inputs.isEmpty } ?? false || store.map { !$0.records.isEmpty } ?? false
  }

  /// Keeps the lines of open incidents from expiring.
  package func keepLines(of open: [TrackedIncident]) {
    let first = open.map(\.incident.startedAt).min()
    journal?.keep(since: first.map { Double($0.milliseconds) / 1000 - 60 })
  }
}
