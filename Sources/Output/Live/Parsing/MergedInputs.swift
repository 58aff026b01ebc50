import Analyzer
import Model
import Reading

/// Joins the events of several inputs as if they had been read one after another.
///
/// The result does not depend on the order in which the inputs delivered their lines.
struct MergedInputs {
  private(set) var material = ReportMaterial(classified: Classified(), sources: [], bytes: 0)
  /// The positions of each input's events in `material`.
  private(set) var ranges: [Range<Int>] = []

  init(_ inputs: [LiveInput]) {
    if inputs.count == 1, let input = inputs.first {
      ranges = [0..<input.events.count]
      material = ReportMaterial(classified: input.classified, sources: input.sources, bytes: input.bytes)
      return
    }
    var arrivals = 0
    for input in inputs {
      ranges.append(material.classified.events.count..<material.classified.events.count + input.events.count)
      material.append(
        ReportMaterial(classified: input.classified, sources: input.sources, bytes: input.bytes),
        after: arrivals
      ) { $0.name == $1.name }
      arrivals += input.lines
    }
  }

}
