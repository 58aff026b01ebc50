import Algorithms
package import Analyzer
import Configuration
import Diagnosis
import FailscopeKit
package import Platform
package import Reporting
import Model
import Reading
import Remediation

/// Builds a bundle: the fewest lines that give the same report, redacted.
package struct CaseBuilder {
  let options: AnalysisOptions
  let redaction: RedactionPlan
  let whyIncomplete: String?
  let runner: CaseRunner

  package init(options: AnalysisOptions, redaction: RedactionPlan, whyIncomplete: String?, runner: CaseRunner) {
    var options = options
    // Whoever opens the bundle reaches the hosts in another way, or not at all.
    for index in options.hosts.indices { options.hosts[index].access = Access() }
    options.showsSecrets = redaction.showsSecrets
    self.options = options
    self.redaction = redaction
    self.whyIncomplete = whyIncomplete
    self.runner = runner
  }

  /// Seconds to keep around each incident, tried in this order; if none is enough, every line is kept.
  private static let contexts: [Double] = [120, 900, 7200]
  /// Above this many bytes, an excerpt only has to reproduce the incidents, not the whole report.
  private static let largeLogBytes = 16 << 20
  /// Lines read before each kept range, which may begin in the middle of a statement.
  private static let leadIn = 200

  /// By input, the lines of other services that the report does not use.
  private typealias Withheld = [Int: UsedLines.Withheld]

  /// A log: its name in the bundle, and the file to read it from.
  private struct InputFile {
    var name: String
    var path: String
    /// The input that it is a part of, and the number of its first line there.
    var input: Int
    var firstLine: Int

    func lines(keeping ranges: [[ClosedRange<Int>]], without withheld: Withheld = [:]) throws -> KeptLines {
      let kept: [ClosedRange<Int>] = ranges[input].subtracting(withheld[input]?.ranges ?? [])
      return try KeptLines(of: path, keeping: kept, first: firstLine, withheld: withheld[input])
    }
  }

  private struct Inputs {
    var files: [InputFile] = []
    var standardInput: String?
    /// Lines and bytes per input.
    var lines: [Int] = []
    var sizes: [Int] = []

    var bytes: Int { sizes.reduce(0, +) }
    var isLong: Bool { bytes > CaseBuilder.largeLogBytes }

    /// The smallest inputs, which together have at most a quarter of the bytes.
    var small: Set<Int> {
      var room = bytes / 4
      return Set(
        sizes.indices.sorted { sizes[$0] < sizes[$1] }.prefix { input in
          room -= sizes[input]
          return room >= 0
        }
      )
    }
  }

  /// The lines that go into the bundle.
  private struct Selection {
    /// Line numbers of each input.
    var ranges: [[ClosedRange<Int>]]
    var context: Double?
    var withheld: Withheld = [:]

    var widened: [[ClosedRange<Int>]] { ranges.map { $0.map { $0.lowerBound - CaseBuilder.leadIn...$0.upperBound } } }

    var keptLines: Int { without(ranges).joined().reduce(0) { $0 + $1.count } }

    /// The lines that are read to write the bundle.
    var read: AnalysisResult.LineChoice {
      let all: [[ClosedRange<Int>]] = without(widened)
      return { input, number in
        guard all.indices.contains(input) else { return false }
        let next: Int = all[input].partitioningIndex { $0.upperBound >= number }
        return next < all[input].count && all[input][next].contains(number)
      }
    }

    private func without(_ lines: [[ClosedRange<Int>]]) -> [[ClosedRange<Int>]] {
      lines.enumerated().map { input, ranges in ranges.subtracting(withheld[input]?.ranges ?? []) }
    }
  }

  /// What the bundle needs of the analysis of all lines; the events are freed before the next analysis.
  private struct Analysed {
    let report: Report
    let configuration: ConfigurationSummary?
    /// The excerpts to try, and the lines to withhold, in order.
    var cuts: [Cut] = []
    let withheld: [(AnalysisResult.LineChoice) -> Withheld]
    let edits: (AnalysisResult.LineChoice) -> [Int: [Int: [LineEdit]]]
  }

  /// An excerpt to try: line numbers of each input.
  private typealias Cut = (context: Double, ranges: [[ClosedRange<Int>]])

  /// The bundle's logs are files in `logs`, so that they are never in memory.
  package func bundle(of paths: [String], in logs: inout ScratchFolder) throws -> CaseBundle {
    var folder = try ScratchFolder()
    let plan = InputPlan(logsAt: paths)
    let inputs = try inputs(of: plan, &folder)
    let analysed: Analysed = try analyze(paths, inputs)
    let candidates: [Selection] = Self.selections(from: analysed.cuts, inputs)
    // The first excerpt of a long log nearly always gives its incidents, which the bundle's own report then shows.
    if inputs.isLong, var first = candidates.first {
      first.withheld = analysed.withheld[0](first.read)
      var written = try ScratchFolder()
      let (bundle, expected) = try bundle(first, of: inputs, plan, analysed, in: &written)
      if Self.outline(bundle.report) == Self.outline(expected) {
        logs = consume written
        return checked(bundle, against: expected)
      }
    }
    var selection: Selection = try select(among: candidates, inputs, analysed)
    selection.withheld = try mostWithheld(from: selection, inputs, analysed)
    let (bundle, expected) = try bundle(selection, of: inputs, plan, analysed, in: &logs)
    return checked(bundle, against: expected)
  }

  /// Writes the redacted lines and analyzes them; `expected` is the report on all lines, redacted.
  private func bundle(
    _ chosen: Selection,
    of inputs: Inputs,
    _ plan: InputPlan,
    _ analysed: Analysed,
    in logs: inout ScratchFolder
  ) throws -> (bundle: CaseBundle, expected: Report) {
    var selection: Selection = chosen
    let (whole, configuration) = (analysed.report, analysed.configuration)
    for (input, edits) in analysed.edits(selection.read) {
      selection.withheld[input, default: UsedLines.Withheld()].edits = edits
    }
    let (redactor, widths) = try redactor(for: whole, inputs, selection)
    let report = redactor.redacted(whole)
    let names = CasePaths.names(
      of: plan.inputs.flatMap(\.filesInOneFolder),
      hidesUnknown: redaction.hidden.contains(.names),
      rename: redactor.renamed
    )
    for (index, file) in inputs.files.enumerated() {
      try Self.write(file, selection, redactor, width: widths[index], to: names[index], in: &logs)
    }
    let standardInput = inputs.files.firstIndex { $0.name == inputs.standardInput }.map { names[$0] }
    let manifest = CaseManifest(
      generator: report.generator,
      parsers: ParserDigest.text(for: options),
      options: storedOptions(renamedBy: redactor, configuration, parts: report.cluster.parts ?? []),
      logs: names,
      standardInput: standardInput,
      context: selection.context,
      lines: inputs.lines.reduce(0, +),
      keptLines: selection.keptLines,
      redacted: redaction.hidden.map(\.rawValue).sorted()
    )
    let replayed: Report = try replayed(manifest, in: logs).withTotals(of: report)
    return (CaseBundle(manifest: manifest, report: replayed, logs: try names.map { try logs.file($0) }), report)
  }

  // MARK: - Reading

  /// Lists and counts the inputs.
  ///
  /// Standard input is copied to a file, because it is read more than once.
  private func inputs(of plan: InputPlan, _ folder: inout ScratchFolder) throws -> Inputs {
    let files = plan.inputs.map(\.files)
    var names = CasePaths.names(of: plan.inputs.flatMap(\.filesInOneFolder))[...]
    var inputs = Inputs()
    for (input, parts) in files.enumerated() {
      var (count, size) = (0, 0)
      for path in parts {
        var file = InputFile(name: names.popFirst() ?? path, path: path, input: input, firstLine: count + 1)
        if path == "-" {
          try folder.keepStandardInput()
          file.path = folder.standardInput
          inputs.standardInput = file.name
        }
        var lines = try KeptLines(of: file.path, keeping: [])
        while try lines.next() != nil {}
        count += lines.filter.lines
        size += lines.bytesRead
        inputs.files.append(file)
      }
      inputs.lines.append(count)
      inputs.sizes.append(size)
    }
    return inputs
  }

  // MARK: - Selecting

  private func analyze(_ paths: [String], _ inputs: Inputs) throws -> Analysed {
    var options = options
    options.window = LogAnalyzer.window
    options.keepsSightings = true
    options.whyIncomplete = { [whyIncomplete] in whyIncomplete }
    let whole = LogAnalyzer(options: options).analysis(ofPaths: paths)
    guard whole.isRecognised else {
      throw Failure(whole.export == nil ? "no line was recognised, so there is nothing to bundle." : whole.refusal)
    }
    let hasNeighbours: Bool = whole.sharedEvents().count < whole.events.count
    var analysed = Analysed(
      report: whole.report,
      configuration: whole.configuration,
      withheld: (hasNeighbours ? [false, true] : [false]).map(whole.withholder),
      edits: whole.editor()
    )
    guard inputs.isLong || !whole.report.incidents.isEmpty else { return analysed }
    let held = whole.events.map { EventPlace($0.event, at: $0.at) }
    let excerpt = try Excerpt(report: whole.report, sources: whole.sources, places: [whole.discarded, held])
    analysed.cuts = Self.contexts.flatMap { context in
      (inputs.isLong ? [false, true] : [false]).map { isBrief -> Cut in
        (context, excerpt.lines(counts: inputs.lines, context: context, isBrief: isBrief))
      }
    }
    return analysed
  }

  /// The excerpts that leave out any line, the smallest first.
  private static func selections(from cuts: [Cut], _ inputs: Inputs) -> [Selection] {
    let everything: Selection = everything(of: inputs)
    // Logs are cut at different times, and one that is silent while others go on looks like an outage.
    let uncut: [Set<Int>] = inputs.isLong ? [[], inputs.small].distinct : [[]]
    let all: [Selection] = product(cuts, uncut).map { cut, uncut in
      let ranges = cut.ranges.indices.map {
        uncut.contains($0) && inputs.lines[$0] > 0 ? everything.ranges[$0] : cut.ranges[$0]
      }
      return Selection(ranges: ranges, context: cut.context)
    }
    return all.filter { $0.keptLines < inputs.lines.reduce(0, +) }.uniqued(on: \.ranges)
  }

  private static func everything(of inputs: Inputs) -> Selection {
    Selection(ranges: inputs.lines.map { [1...max(1, $0)] })
  }

  /// The first excerpt that gives the same report, or for a long log the same incidents.
  private func select(among candidates: [Selection], _ inputs: Inputs, _ analysed: Analysed) throws -> Selection {
    let whole: Report = analysed.report
    let reproducing: Selection? = try candidates.first { candidate in
      let report = try report(on: candidate.ranges, of: inputs, analysed.configuration).withTotals(of: whole)
      return inputs.isLong ? Self.outline(report) == Self.outline(whole) : report == whole
    }
    return reproducing ?? Self.everything(of: inputs)
  }

  /// The lines of other services stay behind, unless the report is another one without them.
  private func mostWithheld(from selection: Selection, _ inputs: Inputs, _ analysed: Analysed) throws -> Withheld {
    let choices: [Withheld] = analysed.withheld.map { $0(selection.read) }
    guard choices.count > 1 else { return choices[0] }
    let reproducing: Withheld? = try choices.first { withheld in
      let report = try report(on: selection.ranges, without: withheld, of: inputs, analysed.configuration)
      return Self.outline(report.withTotals(of: analysed.report)) == Self.outline(analysed.report)
    }
    return reproducing ?? choices[0]
  }

  private func report(
    on ranges: [[ClosedRange<Int>]],
    without withheld: Withheld = [:],
    of inputs: Inputs,
    _ configuration: ConfigurationSummary?
  ) throws -> Report {
    var options = options
    options.configuration = configuration
    let names = inputs.files.map(\.name)
    return try CaseReplay(names: names, standardInput: inputs.standardInput, options: options, runner: runner).run {
      folder in
      for file in inputs.files {
        var lines = try file.lines(keeping: ranges, without: withheld)
        try folder.write(to: file.name) { try lines.next()?[...] }
      }
    }.report
  }

  // MARK: - Redacting

  /// A redactor that knows the names in all lines, and for each log the width of Docker Compose's column of names.
  private func redactor(for report: Report, _ inputs: Inputs, _ selection: Selection) throws
    -> (Redactor, widths: [Int?])
  {
    var names = NameCollector()
    var services = [Set<String>](repeating: [], count: inputs.files.count)
    for (index, file) in inputs.files.enumerated() where !redaction.hidden.isEmpty {
      var lines = try file.lines(keeping: selection.ranges, without: selection.withheld)
      while let part = try lines.next() {
        for bytes in part.split(separator: 0x0A) {
          let line = String(decoding: bytes, as: UTF8.self)
          names.take(line)
          if let name = Redactor.composeName(line) { services[index].insert(name) }
        }
      }
    }
    let redactor = Redactor(plan: redaction, for: report, names: names)
    return (redactor, services.map { $0.map { redactor.redacted($0).count }.max() })
  }

  private static func write(
    _ file: InputFile,
    _ selection: Selection,
    _ redactor: Redactor,
    width: Int?,
    to name: String,
    in folder: inout ScratchFolder
  ) throws {
    var lines = try file.lines(keeping: selection.widened, without: selection.withheld)
    var kept = LineFilter(keeping: selection.ranges[file.input], first: file.firstLine)
    var redactor = LogRedactor(redactor)
    try folder.write(to: name) {
      guard let part = try lines.next() else { return nil }
      kept.take(redacted(part, &redactor, width: width)[...])
      // Only the last part may end without a line feed, so no line is left behind.
      return kept.release(isLast: true)[...]
    }
  }

  private static func redacted(_ lines: [UInt8], _ redactor: inout LogRedactor, width: Int?) -> [UInt8] {
    var log: [UInt8] = []
    var end = 0
    for line in lines.split(separator: 0x0A) {
      let text = String(decoding: line, as: UTF8.self)
      let redacted = width.map { Redactor.aligned(redactor.redacted(text), width: $0) } ?? redactor.redacted(text)
      log += lines[end..<line.startIndex]
      if redacted == text { log += line } else { log += redacted.utf8 }
      end = line.endIndex
    }
    log += lines[end...]
    return log
  }

  private func storedOptions(renamedBy redactor: Redactor, _ configuration: ConfigurationSummary?, parts: [SitePart])
    -> CaseOptions
  {
    let hosts = options.hosts.map { host in
      var bare = host
      bare.files = [:]
      return bare
    }
    // A pseudonym says nothing of a part that its name has placed.
    let named: [SitePart] = parts.filter { $0.tie == .name && redactor.renamed($0.name) != $0.name }
    let places: [(key: String, value: GivenPlace)] =
      named.map { ($0.name, $0.placement == .own ? .own : .foreign) } + options.places.sorted { $0.key < $1.key }
    let clients = places.map { (redactor.renamed($0.key), $0.value) }
    var stored = CaseOptions(
      since: options.since,
      until: options.until,
      zones: options.clocks.zones.map { "\(redactor.renamed($0.key))=\($0.value)" }.sorted(),
      year: options.clocks.year,
      quietPeriod: options.correlation.quietPeriod,
      clients: clients.isEmpty ? nil : Dictionary(clients) { $1 },
      hosts: redactor.hidesNames || hosts.isEmpty ? nil : hosts,
      configuration: redactor.hidesNames ? nil : configuration
    )
    stored.cluster = options.clusterName.map(redactor.renamed)
    return stored
  }

  /// The report on the redacted lines.
  private func replayed(_ manifest: CaseManifest, in logs: borrowing ScratchFolder) throws -> Report {
    let options = try manifest.options.applied(to: options)
    let replay = CaseReplay(
      names: manifest.logs,
      standardInput: manifest.standardInput,
      options: options,
      runner: runner
    )
    return try replay.run(in: logs).report
  }

  /// Warns if the bundle's incidents or steps differ from those of `whole`.
  private func checked(_ bundle: CaseBundle, against whole: Report) -> CaseBundle {
    let report: Report = bundle.report
    let isRenamed = !redaction.hidden.isEmpty
    if Self.outline(report) != Self.outline(whole)
      || !isRenamed && report.steps.map(\.summary) != whole.steps.map(\.summary)
    {
      runner.warn(
        "the report on the redacted lines differs from the original one in its incidents or steps. Compare both before you share them."
      )
    }
    return bundle
  }

  /// A fingerprint for comparing two reports, which ignores names and their order.
  private static func outline(_ report: Report) -> [String] {
    [report.verdict.status.rawValue, report.steps.map(\.code.rawValue).sorted().joined(separator: ",")]
      + report.incidents.map { incident in
        let findings = incident.findings.map(\.code.rawValue).sorted().joined(separator: ",")
        return "\(incident.kind) \(incident.status) \(incident.startedAt) \(incident.rootCause.code) \(findings) "
          + "\(incident.impact.writeOutage?.duration ?? -1)"
      }
  }
}
