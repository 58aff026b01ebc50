import Platform
import SystemPackage
import WebClient

/// One run of the script through the user's `ssh` or `docker`.
final class HostConnection {
  private let child: ChildProcess
  private let host: String
  private var reply = HostReply()
  private var errors: [UInt8] = []

  init?(_ address: HostAddress, script: String, usesSudo: Bool) {
    guard let input = try? TemporaryFile.nameless(holding: script, orIn: System.temporaryFolder) else { return nil }
    defer { try? input.close() }
    // An image's PATH may begin with a folder of another user.
    let shell = address.isContainer ? ["/bin/sh", "-s"] : [usesSudo ? "sudo -n sh -s" : "sh -s"]
    guard
      let child = ChildProcess(
        program: address.isContainer ? "docker" : "ssh",
        arguments: address.arguments + shell,
        input: input.rawValue
      )
    else { return nil }
    (self.child, host) = (child, address.host)
  }

  deinit { child.stop() }

  var descriptors: [Int32] { [child.output.number, child.errors.number] }

  /// Nil at the end.
  func read(ready: Set<Int32>) -> [HostReply.Part]? {
    if ready.contains(child.errors.number) { readErrors() }
    guard ready.contains(child.output.number) else { return [] }
    return child.output.read(upTo: 256 << 10).flatMap { $0.isEmpty ? nil : reply.parts(of: $0) }
  }

  private func readErrors() { errors = (errors + (child.errors.read(upTo: 65536) ?? [])).suffix(300) }

  /// Why it has ended early.
  func reason() -> String {
    child.finish()
    if System.isReadable([child.errors.number]) { readErrors() }
    return child.end?.reason(errors) ?? "no answer"
  }

  /// The same with the cure for `ssh`.
  func failure() -> String {
    let reason = reason()
    if case .notStarted? = child.end { return "ssh cannot be started; install OpenSSH's client" }
    let cures = [
      ("sudo", "allow sudo without a password, or leave out --sudo"), ("Host key", "check its key with 'ssh \(host)'"),
      ("Permission denied", "load your key with ssh-add, or name the account as in ssh://USER@\(host)"),
      ("resolve", "check the name"),
    ]
    return
      "\(reason.hasSuffix(".") ? String(reason.dropLast()) : reason); \(cures.first { reason.contains($0.0) }?.1 ?? "check that the host runs and that 'ssh \(host)' works")"
  }

  /// What a mark says about lines that do not arrive for another reason than a refusal.
  static func loss(_ word: String, of path: String) -> String? {
    switch word {
    case "failed": "\(path) could not be read to its end"
    case "broken": "the link \(path) leads nowhere; mount the disk that it points to"
    case "skipped": "\(path) is not read, since it lies behind a link or is not named like a log; give a copy of it"
    default: nil
    }
  }

  static func refusal(of paths: [String]) -> String {
    let more = paths.count > 3 ? " and \(paths.count - 3) more" : ""
    return
      "no permission to read \(paths.prefix(3).joined(separator: ", "))\(more); add --sudo\(paths == ["journal"] ? ", or join the group systemd-journal" : "")"
  }
}
