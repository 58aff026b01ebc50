package import Model

/// Says which lines are those of the cluster's programs, which may be shared whole.
///
/// A host's journal is one source for all of its programs, so there each program is judged by itself.
package struct ClusterLines {
  private struct Writer: Hashable {
    let source: Int32
    let program: Int32
  }

  private let sources: [Source]
  /// The arrivals of the events of the cluster's programs.
  private let arrivals: Set<Int>
  private var writers: Set<Writer> = []

  package init(_ events: [Event], sources: [Source]) {
    self.sources = sources
    arrivals = Set(events.lazy.filter { $0.role.isOfCluster && $0.kind != .remark }.map(\.arrival))
  }

  /// Needs all batches of a journal before `contains` is asked.
  package mutating func learn(from batch: borrowing LineBatch) {
    for (arrival, record) in zip(batch.firstArrival..., batch.lines) where arrivals.contains(arrival) {
      writers.insert(Writer(source: record.source, program: record.program))
    }
  }

  package func contains(source: Int32, program: Int32) -> Bool {
    guard let own = sources[SourceID(Int(source))] else { return true }
    guard own.framing.isOfHost, program >= 0 else { return !own.isOfUnknownProgram }
    return writers.contains(Writer(source: source, program: program))
  }
}
