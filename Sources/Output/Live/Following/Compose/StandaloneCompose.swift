/// Handles two peculiarities of `docker-compose`, version 1.
///
/// It does not follow a container that is started again until the command itself is restarted. And it prints the output of
/// `docker-compose run`, which may be a report of failscope.
struct StandaloneCompose {
  /// Containers that have stopped.
  private var names: Set<[UInt8]> = []
  private var due = Double.infinity
  private var backoff = pauses

  /// Each start of the command prints the whole log, so it must be rare.
  private static let pauses = Backoff(first: 10, longest: 60)
  private static let words = Array(" exited with code ".utf8)

  /// Whether to restart the command now, to find out whether containers are back.
  func isRestartDue(at uptime: Double) -> Bool { !names.isEmpty && uptime >= due }

  mutating func started(at uptime: Double) {
    due = uptime + backoff.next()
  }

  /// Whether to keep a line; false for the output of `run`, and for the repeated message that a container has stopped.
  mutating func isWanted(_ line: ArraySlice<UInt8>) -> Bool {
    if let container = ComposePrefix(line)?.name {
      if Self.isOfRun(container) { return false }
      // The name before the lines lacks the project.
      if !names.isEmpty { names = names.filter { !$0.suffix(container.count).elementsEqual(container) } }
      return true
    }
    guard let end = line.firstRange(of: Self.words) else { return true }
    backoff = Self.pauses
    return names.insert(Array(line[..<end.lowerBound])).inserted
  }

  /// The names of containers from `docker-compose run` end with an id instead of a number.
  private static func isOfRun(_ name: [UInt8]) -> Bool {
    let end = name.suffix(13)
    return end.count == 13 && end.first == UInt8(ascii: "_")
      && end.dropFirst().allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
  }
}
