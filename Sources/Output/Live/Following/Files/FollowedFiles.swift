import Platform
import Reading

/// Follows the logs in the files, folders and patterns that the user named, including those that appear later.
final class FollowedFiles {
  private(set) var identities: [InputIdentity]
  /// Events from the last scan that `read` has not returned yet.
  private var pending: [FollowedInputs.Arrival] = []

  let paths: WatchedPaths
  private var logs: [FollowedLog] = []
  /// Files that could not be read at the last scan.
  private var unreadable: [InputDiagnostic] = []
  /// The inputs whose logs were deleted since the last call of `takeDeleted`.
  private var deleted: [Int] = []
  /// Files that were read under another name.
  private var copies: Set<String> = []
  private var nextScan = -Double.infinity

  /// Scans for new files take at most this share of the time, and begin at most once a second.
  private static let share = 0.05
  private static let shortestPause = 1.0

  /// `words` are files, folders and patterns; inputs with a checkpoint keep their indices.
  init(_ words: [String], start: FileFollower.Start, checkpoints: [InputCheckpoint]) {
    identities = checkpoints.map(\.identity)
    paths = WatchedPaths(words, isFirstRun: checkpoints.isEmpty)
    let plan = InputPlan(paths: paths.current, awaitsMissing: true)
    unreadable = plan.diagnostics.filter(\.isLoss)
    for found in plan.inputs where found.files != ["-"] { add(found, start, checkpoints) }
  }

  /// Whether there is nothing to follow, now or later.
  var isEmpty: Bool { logs.isEmpty && !paths.canGrow }

  var unreadableFiles: [UnreadableFile] {
    unreadable.map { UnreadableFile(path: $0.path, reason: $0.reason) }
      + logs.compactMap { log in log.openError.map { UnreadableFile(path: log.place.path, reason: $0) } }
  }

  /// Adds a pipe or command, and returns the index of its input.
  func addStream(_ identity: InputIdentity) -> Int {
    if let known = identities.firstIndex(where: { $0.path == identity.path }) { return known }
    return add(identity)
  }

  func takeDeleted() -> [Int] { exchange(&deleted, with: []) }

  var backlog: [Int] { logs.filter { !$0.hasReachedEnd }.map(\.input) }

  func read(uptime: Double, skipping: [Int] = []) -> [FollowedInputs.Arrival] {
    if uptime >= nextScan, paths.canGrow || !unreadable.isEmpty { scan(uptime) }
    return exchange(&pending, with: [])
      + logs.filter { !skipping.contains($0.input) }.flatMap { log in
        log.read().map { FollowedInputs.Arrival(input: log.input, event: $0, place: log.place) }
      }
  }

  // MARK: - New files

  private func scan(_ uptime: Double) {
    let start = ContinuousClock.now
    let plan = InputPlan(paths: paths.current, awaitsMissing: true)
    let earlier = Set(unreadable)
    unreadable = plan.diagnostics.filter(\.isLoss)
    for diagnostic in unreadable where !earlier.contains(diagnostic) {
      pending.append(FollowedInputs.Arrival(input: 0, event: .note("\(diagnostic.path): \(diagnostic.reason)")))
    }
    for found in plan.inputs where found.files != ["-"] { update(found) }
    let all = Set(plan.inputs.flatMap(\.files))
    for log in logs where log.isGone && log.files.isDisjoint(with: all) {
      pending.append(FollowedInputs.Arrival(input: log.input, event: .fileEnded))
      deleted.append(log.input)
    }
    copies.formIntersection(all)
    logs.removeAll { $0.isGone && $0.files.isDisjoint(with: all) }
    nextScan = uptime + max(Self.shortestPause, (ContinuousClock.now - start) / .seconds(1) / Self.share)
  }

  private func update(_ found: InputPlan.Input) {
    guard let log = logs.first(where: { !$0.files.isDisjoint(with: found.files) }) else {
      return add(found, .beginning, [])
    }
    // An empty file has no time stamp to sort it by.
    let filled = found.files.filter { FileState(path: $0).map { $0.size > 0 } ?? false }
    guard filled.count < found.files.count else { return log.update(found.files) }
    if let files = InputPlan(paths: filled).inputs.first?.files { log.update(files) }
  }

  private func add(_ found: InputPlan.Input, _ start: FileFollower.Start, _ checkpoints: [InputCheckpoint]) {
    let index =
      checkpoints.firstIndex { $0.isSameLog(as: found) } ?? checkpoints.firstIndex { $0.wasRenamed(to: found) }
    var files = found.files
    if index == nil, let last = files.lastIndex(where: { wasRead($0, checkpoints) }) {
      // The older files of this log were already read.
      copies.insert(files[last])
      files.removeSubrange(...last)
      if files.isEmpty { return }
    }
    let position = index.flatMap { checkpoints[$0].position }
    let input = index ?? successor(of: found.identity) ?? add(found.identity)
    logs.append(FollowedLog(input: input, files: files, start: start, position: position))
  }

  /// Whether a file is one that was read under another name, and renamed or copied since.
  private func wasRead(_ file: String, _ checkpoints: [InputCheckpoint]) -> Bool {
    copies.contains(file) || logs.contains { $0.hasRead(file) }
      || checkpoints.contains { $0.position?.isHeld(by: file) ?? false }
  }

  /// The input of a deleted log with the same name, such as that of a restarted pod.
  private func successor(of identity: InputIdentity) -> Int? {
    let candidates = identities.indices.filter { index in
      identities[index].name == identity.name && identities[index].program == identity.program
        && identities[index].path != "-"
    }
    return candidates.first { index in !logs.contains { $0.input == index } }
  }

  private func add(_ identity: InputIdentity) -> Int {
    var identity = identity
    identity.index = identities.count
    identities.append(identity)
    return identity.index
  }
}
