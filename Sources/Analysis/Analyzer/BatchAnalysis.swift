import Diagnosis
import Configuration
import Model
import Reading

public struct BatchAnalysis: Sendable {
  private let options: AnalysisOptions

  public init(options: AnalysisOptions) { self.options = options }

  /// A path is a file, a directory, or `-`; an unreadable one becomes a complaint, and the rest is analysed.
  public func run(paths: [String], progress: (AnalysisProgress) -> Void = { _ in }) -> AnalysisResult {
    var catalogue = ParserCatalogue.bundled
    let mistakes = options.parserDirectories.flatMap { catalogue.load(directory: $0) }
    var files = ConfigurationFiles()
    // A bundle counts the lines of all files.
    let period = options.keepsSightings ? nil : ChosenPeriod(since: options.since, until: options.until)
    var plan = InputPlan(
      paths,
      options.survey,
      readsHostOutput: options.hosts.isEmpty,
      isSorted: options.arePathsSorted,
      period: period
    ) {
      files.add($0, isNamed: paths.contains($0))
    }
    let (documents, complaints) = (files.documents + options.documentsOfHosts, mistakes.map(\.description))
    var result = run(plan, documents, catalogue, complaints, rereads: plan.isRepeatable, progress)
    if plan.isRepeatable, plan.inputs.count > 1, result.joinsNamesakes {
      plan = plan.apart
      result = run(plan, documents, catalogue, complaints, rereads: true, progress)
    }
    result.reading = (plan, catalogue)
    return result
  }

  /// With `rereads`, several files with too many events are read a second time, side by side.
  private func run(
    _ plan: InputPlan,
    _ files: [Document],
    _ catalogue: ParserCatalogue,
    _ mistakes: [String],
    rereads: Bool,
    _ progress: (AnalysisProgress) -> Void
  ) -> AnalysisResult {
    var options = options
    options.correlation.configured = options.configuration?.configured ?? ConfiguredCluster.all(in: files)
    let window = options.since == nil && options.until == nil && !options.keepsRoutine ? options.window : nil
    // Only a single unfiltered input delivers lines near each other in time together, and the latest ones last.
    let isInOrder = plan.inputs.count == 1 && options.since == nil && options.until == nil
    var folding: RoutineFolding = options.keepsRoutine ? .none : isInOrder ? .inOrder : .outOfOrder
    (folding.since, folding.until) = (options.since, options.until)
    func reread(_ sample: ReportMaterial) -> AnalysisResult {
      var sideBySide = SideBySide(plan, sample: sample, catalogue: catalogue, options: options)
      if let result = sideBySide?.result(progress: progress) { return result }
      sideBySide = nil
      return run(plan, files, catalogue, mistakes, rereads: false, progress)
    }
    if case (var material, let isSample)? = ParallelInputs(
      plan,
      catalogue,
      options,
      folding: folding,
      window: rereads ? window : nil
    )?.read(progress: progress) {
      (material.complaints, material.documents) = (mistakes + material.complaints, files)
      return isSample ? reread(material) : ReportMaker(catalogue: catalogue, options: options).result(of: material)
    }
    var reader = LineReader(plan: plan, readsAhead: self.options.threads > 1 && plan.isLarge)
    var (post, beginning) = reader.post(catalogue)
    beginning.reverse()
    let documents = files + (post?.documents ?? [])

    options.correlation.configured = options.configuration?.configured ?? ConfiguredCluster.all(in: documents)
    var analysis = Analysis(
      catalogue: catalogue,
      options: options,
      folding: folding,
      window: isInOrder ? window : nil,
      compactsInBackground: options.threads > 1
    )
    (analysis.post, analysis.documents) = (post, documents)
    var (pasted, first) = (PastedLines(), FirstLines())
    var isSampled = false
    while let batch = beginning.popLast() ?? reader.next() {
      pasted.consume(batch)
      first.consume(batch)
      analysis.consume(batch, sources: post?.sources ?? reader.sources)
      if rereads, !isInOrder, let window, analysis.heldEvents > window * ParallelInputs.windowsHeld {
        analysis.keepSample(of: window / 4)
        isSampled = true
      }
      progress(
        AnalysisProgress(bytes: reader.bytesRead, lines: reader.linesRead, done: reader.storedBytesRead, of: plan.size)
      )
    }
    analysis.finish()
    let complaints = mistakes + reader.diagnostics.map(\.line)
    let unread = reader.diagnostics.count(where: \.isLoss)
    if isSampled {
      analysis.keepSample(of: (window ?? 0) / 4)
      let sample = analysis.material(
        sources: post?.sources ?? reader.sources,
        bytes: reader.bytesRead,
        complaints: complaints,
        unread: unread
      )
      // Its tables for each source would otherwise stay in memory during the next reading.
      _ = consume analysis
      return reread(sample)
    }
    var result = analysis.result(
      sources: post?.sources ?? reader.sources,
      bytes: reader.bytesRead,
      complaints: complaints,
      unread: unread
    )
    pasted.explain(in: &result, catalogue, options)
    result.export = first.outline(in: result)
    return result
  }

}
