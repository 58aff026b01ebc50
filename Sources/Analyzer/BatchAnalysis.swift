import Model
import Reading

public struct BatchAnalysis: Sendable {
  private let options: AnalysisOptions

  public init(options: AnalysisOptions) { self.options = options }

  /// A path is a file, a directory, or `-`; an unreadable one becomes a complaint, and the rest is analysed.
  public func run(paths: [String], progress: (AnalysisProgress) -> Void = { _ in }) -> AnalysisResult {
    var catalogue = ParserCatalogue.bundled
    let mistakes = options.parserDirectories.flatMap { catalogue.load(directory: $0) }
    let plan = InputPlan(paths: paths)
    // Only a single unfiltered input delivers lines near each other in time together, and the latest ones last.
    let isInOrder = plan.inputs.count == 1 && options.since == nil && options.until == nil
    var folding: RoutineFolding = options.keepsRoutine ? .none : isInOrder ? .inOrder : .outOfOrder
    (folding.since, folding.until) = (options.since, options.until)
    var analysis = Analysis(
      catalogue: catalogue,
      options: options,
      folding: folding,
      window: isInOrder && !options.keepsRoutine ? options.window : nil,
      compactsInBackground: options.threads > 1
    )
    var reader = LineReader(plan: plan, readsAhead: options.threads > 1 && plan.isLarge)
    var pasted = PastedLines()
    while let batch = reader.next() {
      pasted.consume(batch)
      analysis.consume(batch, sources: reader.sources)
      progress(AnalysisProgress(bytes: reader.bytesRead, lines: reader.linesRead))
    }
    analysis.finish()
    let complaints = mistakes.map(\.description) + reader.diagnostics.map(Self.line)
    var result = analysis.result(
      sources: reader.sources,
      bytes: reader.bytesRead,
      complaints: complaints,
      unread: reader.diagnostics.count(where: \.isLoss)
    )
    pasted.explain(in: &result, catalogue, options)
    return result
  }

  private static func line(_ diagnostic: InputDiagnostic) -> String {
    let help = diagnostic.help.isEmpty ? "" : "; \(diagnostic.help)"
    return "\(diagnostic.path): \(diagnostic.reason)\(help)"
  }
}
