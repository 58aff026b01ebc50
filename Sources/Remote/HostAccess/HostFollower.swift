public import Model

/// Follows the logs of a host, and goes on where it was after a broken connection.
public final class HostFollower {
  public struct Block: Sendable {
    /// The same for all files of one log.
    public let path: String
    public let host: String, program: String
    public let bytes: [UInt8]
  }

  public let address: HostAddress
  private let usesSudo: Bool
  private var name: String
  private var connection: HostConnection?
  /// For the script: the start, and how far each file and the journal were read.
  private var variables: [String: String]
  /// Counts only once its position has arrived, so that no line comes twice.
  private var open: (kind: LogKind, bytes: [UInt8])?
  private var (nextStart, lastHeard) = (-Double.infinity, 0.0)
  private var (refused, broken): (Set<String>, String?) = ([], nil)
  private var loss: String?
  /// Whether the connection has delivered anything, and whether none has since the last one ended.
  private var (hasAnswered, hasEnded) = (false, false)
  /// Whether the lines that were there at the start are still arriving.
  public var isBehind: Bool { variables["at_round"] == nil && !hasEnded }

  /// The script prints a mark each second.
  private static let patience = 30.0
  private static let (mostBytes, mostFiles) = (256 << 20, 10_000)

  public init(_ address: HostAddress, since: Instant, usesSudo: Bool) {
    (self.address, self.usesSudo, name, variables) = (
      address, usesSudo, address.host, ["since": "\(since.milliseconds / 1000)"]
    )
  }

  /// Follows only the logs in `folders`, whose names, like that of the data directory, must need no escapes.
  public convenience init(_ container: ContainerFacts, folders: [String], since: Instant) {
    self.init(HostAddress(container, as: container.user), since: since, usesSudo: false)
    variables["only"] = folders.joined(separator: "\n")
    variables["pgdata"] = container.paths["DATA_DIRECTORY"]
    // Docker lets a program run on when its client is gone.
    variables["rounds"] = "60"
  }

  public var descriptors: [Int32] { connection?.descriptors ?? [] }

  /// Why lines do not arrive, and the cure.
  public var failure: String? { broken ?? (refused.isEmpty ? loss : HostConnection.refusal(of: refused.sorted())) }

  public func stop() { (connection, nextStart) = (nil, .infinity) }

  public func read(ready: Set<Int32>, uptime: Double) -> [Block] {
    guard let connection else {
      if uptime >= nextStart {
        (connection, lastHeard) = (
          HostConnection(address, script: HostScript.text("follow", variables), usesSudo: usesSudo), uptime
        )
      }
      return []
    }
    let parts = connection.read(ready: ready)
    if parts?.isEmpty == false { (lastHeard, hasAnswered) = (uptime, true) }
    guard let parts, uptime - lastHeard < Self.patience, open?.bytes.count ?? 0 < Self.mostBytes else {
      broken = failure(of: connection, isClosed: parts == nil)
      nextStart = uptime + (broken == nil && hasAnswered ? 0.2 : 2)
      (self.connection, open, refused, loss, hasAnswered, hasEnded) = (nil, nil, [], nil, false, true)
      return []
    }
    return parts.compactMap(take)
  }

  /// Nil for a container that does not run, since that writes no lines.
  private func failure(of connection: HostConnection, isClosed: Bool) -> String? {
    guard address.isContainer else { return isClosed ? connection.failure() : "it hangs, or sends too much at once" }
    guard isClosed, !hasAnswered else { return nil }
    let reason = connection.reason()
    let isAtRest = ["is not running", "paused", "is restarting", "state improper", "no such container"].contains {
      reason.lowercased().contains($0)
    }
    return isAtRest ? nil : "its log files are not read: \(reason)"
  }

  private func take(_ part: HostReply.Part) -> Block? {
    switch part {
    case .bytes(let bytes): open?.bytes += bytes
    case .mark("host", let value) where !address.isContainer: name = value.asHostName ?? name
    case .mark("refused", let path) where refused.count < 100: refused.insert(String(path.prefix(300)))
    case .mark("log", let path):
      open = (LogKind(path: path), [])
      refused.remove(path)
    case .mark("at", let position):
      let words = position.split(separator: " ")
      let isPlain =
        position.utf8.count < 400
        && position.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || " =;".contains($0)) }
      guard isPlain, words.count == 2, !words[0].contains(where: "=;".contains), variables.count < Self.mostFiles else {
        return nil
      }
      (variables["at_\(words[0])"], broken, hasEnded) = (String(words[1]), nil, false)
      return open.take().map {
        Block(path: "\(address.text)/\($0.program).\($0.ending)", host: name, program: $0.program, bytes: $1)
      }
    case .mark(let word, let path): loss = loss ?? HostConnection.loss(word, of: String(path.prefix(300)))
    }
    return nil
  }
}
