import Model
import Reading

/// Decides which lines of a post are messages in a form that no head describes.
struct LooseLines {
  private let catalogue: ParserCatalogue
  private let isOneFile: Bool
  /// The wordings that were searched in vain.
  private var unknown: Set<UInt64> = []
  /// Among whole records, a line without a head continues one.
  private var isInLog = false

  init(_ catalogue: ParserCatalogue, isOneFile: Bool) {
    self.catalogue = catalogue
    self.isOneFile = isOneFile
  }

  /// `found` is the usual reading of the line, and `program` what its file or heading names.
  mutating func record(in text: String, _ found: LineExplanation, program: String, _ explainer: inout LineExplainer)
    -> LooseRecord?
  {
    let endsLog = text.hasPrefix("```") || text.hasSuffix(":") && text.first?.isLetter == true
    isInLog = found.stamp != nil || text.hasPrefix("Traceback") || isInLog && !endsLog
    // A client's head is any time at all.
    let hasHead = found.head != nil && found.component.flatMap(catalogue.component(named:))?.component.role != .client
    guard found.event == nil, hasHead ? found.stamp == nil : found.message == nil, !unknown.contains(text.wording)
    else { return nil }
    guard let loose = explainer.looseRecord(in: text, hasHead: hasHead) else {
      unknown.insert(text.wording)
      return nil
    }
    if isInLog, loose.isBare, loose.time == nil { return nil }
    // Among several files one is often a client's, which may use the same words.
    guard !isOneFile, let writer = loose.program else { return loose }
    return catalogue.component(ofProgram: writer) == catalogue.component(ofProgram: program) ? loose : nil
  }
}
