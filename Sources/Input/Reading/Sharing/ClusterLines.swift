package import Model

/// Says which lines are those of the cluster's programs, all of which may be shared.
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
  private let foreign: Set<SourceID>

  /// `foreign` are the servers, proxies and poolers of other applications.
  package init(_ events: [Event], sources: [Source], without foreign: Set<SourceID>) {
    (self.sources, self.foreign) = (sources, foreign)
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
    guard !foreign.contains(SourceID(Int(source))) else { return false }
    guard own.framing.isOfHost, program >= 0 else { return !own.isOfUnknownProgram }
    return writers.contains(Writer(source: source, program: program))
  }
}
