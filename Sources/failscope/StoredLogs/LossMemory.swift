import ClusterFacts
import DockerAccess
import JSON
import Model
import Platform

/// Keeps the commits that `check` has counted in the user's cache, since the repair removes them from the member.
///
/// A cache that cannot be read or written only costs those counts, and a warning.
struct LossMemory {
  private let containers: Set<String>
  private let systems: Set<String>
  private let cache: String? = System.cacheFolder
  private var folder: String? { cache.map { $0 + "/failscope/losses" } }

  private static let lifetime: Double = 90 * 86_400
  private static let largestFile: Int = 8 << 20

  /// Nil for input that names no running cluster.
  init?(_ fetched: borrowing FetchedLogs) {
    guard fetched.project != nil || !fetched.answers.isEmpty else { return nil }
    containers = fetched.project?.containerIDs ?? []
    systems = Set(fetched.answers.flatMap(\.members).compactMap(\.data?.systemIdentifier))
  }

  /// Those of this cluster.
  func counts() -> [CountedLoss] {
    guard let folder, let names = try? System.names(inFolder: folder) else { return [] }
    return names.filter { $0.hasSuffix(".json") }.compactMap { count(at: "\(folder)/\($0)") }
      .filter { $0.isOfCluster(containers: containers, systems: systems) }
  }

  private func count(at path: String) -> CountedLoss? {
    guard System.age(ofFile: path) ?? 0 < Self.lifetime else {
      System.delete(path)
      return nil
    }
    let count: CountedLoss? = try? CountedLoss(json: Descriptor.open(path).read(upTo: Self.largestFile) ?? [])
    if let count, count.schema == CountedLoss.currentSchema { return count }
    Complaint.write("\(path) cannot be read, so the report lacks the commits that an earlier check has counted.")
    return nil
  }

  /// Stores the counts that this run has made.
  func keep(countsIn report: Report, at instant: Instant) {
    for incident in report.incidents {
      guard let wal = incident.impact.lostWrites.wal, wal.hasCommits == true, wal.countedAt == nil,
        let key = incident.key
      else { continue }
      do {
        try store(CountedLoss(wal, at: instant, key: key, containers: containers.sorted()))
      } catch {
        Complaint.write(
          "the count of lost commits could not be kept in \(folder ?? "~/.cache"). Save this report before the repair."
        )
      }
    }
  }

  private func store(_ count: CountedLoss) throws {
    guard let cache, let folder else { throw Failure("there is no cache") }
    for step in [cache, cache + "/failscope", folder] { try System.makeFolder(step) }
    let name: String = stableDigest("\(count.systemIdentifier ?? "")|\(count.key)")
    let path: String = "\(folder)/\(name).json"
    let stored: CountedLoss? = try? CountedLoss(json: Descriptor.open(path).read(upTo: Self.largestFile) ?? [])
    if let stored, !count.reading.knowsAsMuch(as: stored.reading) { return }
    try System.replaceFile(path, with: Array(json(count).utf8))
  }
}
