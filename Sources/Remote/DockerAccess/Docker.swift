import Platform

/// Why Docker gave no answer, and the cure if one is known.
public struct DockerError: Error {
  public let reason: String

  init(_ reason: String) { self.reason = reason }

  /// From what a failed `docker` has printed.
  init(complaint: String, status: String) {
    let lines = complaint.split(whereSeparator: \.isNewline)
    let cures = [
      (["not a docker command", "unknown command", "Usage:  docker [OPTIONS]"], "install Docker Compose 2 or newer"),
      (["permission denied while trying to connect"], "use sudo, or join the group docker"),
      (["daemon running", "daemon is running", "error during connect"], "start Docker, or check DOCKER_HOST"),
      (["no configuration file"], "go to the project's folder, or name it: --compose -- -p NAME"),
    ]
    let cure = cures.first { $0.0.contains { complaint.contains($0) } }.map { "; " + $0.1 }
    let line = complaint.contains("--help'") ? lines.first : lines.last
    var words = (line ?? status[...]).prefix(300)
    while let last = words.last, ".? ".contains(last) { words.removeLast() }
    reason = words + (cure ?? "")
  }

  var isMissingFile: Bool {
    ["could not find the file", "no such container:path", "daemon: no such file", "could not be found on container"]
      .contains { reason.lowercased().contains($0) }
  }
}

/// Runs the user's `docker`.
final class Docker {
  /// Seconds that a command may be silent.
  private let patience: Double
  /// Set once further questions are useless.
  private(set) var obstacle: DockerError?
  private var received = 0
  /// The files that several containers have in common, by where they come from.
  var commonFiles: [String: [File]] = [:]
  var progress: (Int) -> Void = { _ in }

  init(patience: Double) { self.patience = patience }

  func text(_ arguments: [String]) throws -> String {
    var bytes: [UInt8] = []
    try run(arguments, limit: 32 << 20) { bytes += $0 }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Gives the output of one command to another, like a shell's pipe.
  func pipe(_ source: [String], into sink: [String]) throws {
    guard let child = ChildProcess(program: "docker", arguments: source) else {
      throw DockerError("too many files are open")
    }
    defer { child.stop() }
    try run(sink, input: child.output.number, limit: 1 << 20) { _ in }
    child.wait(seconds: 5)
    guard child.end != .exited(0) else { return }
    let complaint = System.isReadable([child.errors.number]) ? child.errors.read(upTo: 16384) ?? [] : []
    throw DockerError(complaint: String(decoding: complaint, as: UTF8.self), status: "the copy broke off")
  }

  /// Hands over the output as it arrives, and returns the warnings.
  @discardableResult
  func run(_ arguments: [String], input: Int32? = nil, limit: Int, take: ([UInt8]) throws -> Void) throws -> String {
    if let obstacle { throw obstacle }
    guard let child = ChildProcess(program: "docker", arguments: arguments, input: input) else {
      throw DockerError("too many files are open")
    }
    defer { child.stop() }
    var open: Set = [child.output.number, child.errors.number]
    var (errors, heard, room) = ([UInt8](), System.uptime, limit)
    while !open.isEmpty {
      if System.isInterrupted { obstacle = DockerError("stopped with Ctrl-C") }
      if System.uptime - heard > patience { obstacle = DockerError("Docker has not answered for \(Int(patience)) s") }
      if let obstacle { throw obstacle }
      for descriptor in System.wait(for: Array(open), seconds: 0.1) {
        let bytes = Descriptor.read(descriptor, upTo: 256 << 10) ?? []
        if bytes.isEmpty {
          open.remove(descriptor)
        } else if descriptor == child.errors.number {
          errors = (errors + bytes).suffix(16384)
        } else {
          (heard, room, received) = (System.uptime, room - bytes.count, received + bytes.count)
          guard room >= 0 else { throw DockerError("it is larger than \(limit >> 20) MiB") }
          try take(bytes)
          progress(received)
        }
      }
    }
    child.wait(seconds: 5)
    switch child.end {
    case .exited(0): return String(decoding: errors, as: UTF8.self)
    case .notStarted: throw DockerError("this needs the program 'docker', which is not installed or may not be run")
    case let end:
      throw DockerError(complaint: String(decoding: errors, as: UTF8.self), status: end?.reason([]) ?? "it hangs")
    }
  }
}

extension Error {
  /// All other errors here are those of temporary files.
  var dockerReason: String { (self as? DockerError)?.reason ?? "\(self); set TMPDIR to another folder" }
}
