package import Model

/// `ssh://[user@]host[:port]`; all else is left to the user's configuration of ssh.
public struct HostAddress: Hashable, Sendable {
  public let text: String
  public let host: String
  /// For `ssh` or `docker`, up to the command.
  let arguments: [String]
  /// The arguments of `ssh` as a person would type them.
  private(set) var typed: [String] = []
  private(set) var isContainer = false

  /// A container, which `docker exec` reaches as `ssh` does a host.
  package init(_ container: ContainerFacts, as user: String?) {
    (text, host, isContainer) = ("docker://\(container.source)", container.source, true)
    arguments = ["exec", "--interactive"] + (user.map { ["--user=\($0)"] } ?? []) + [container.name]
  }

  public static func isAddress(_ text: String) -> Bool { text.hasPrefix("ssh://") }

  public init?(_ text: String) {
    guard
      let found = text.wholeMatch(
        of: #/ssh://(?:(\w[\w.@-]*)@)?(?:(\w[\w.-]*)|\[([0-9A-Fa-f:.]+)\])(?::([0-9]{1,5}))?/?/#
      )
    else { return nil }
    (self.text, host) = (text.hasSuffix("/") ? String(text.dropLast()) : text, String(found.2 ?? found.3 ?? ""))
    // Several hosts at once cannot ask for passwords.
    var words = [
      "-T", "-oBatchMode=yes", "-oConnectTimeout=10", "-oServerAliveInterval=5", "-oClearAllForwardings=yes",
      "-oForwardAgent=no", "-oRemoteCommand=none",
    ]
    if let user = found.1 { words += ["-l", String(user)] }
    if let port = found.4 { words += ["-p", String(port)] }
    arguments = words + ["--", host]
    typed = (found.4.map { ["-p", String($0)] } ?? []) + [found.1.map { "\($0)@\(host)" } ?? host]
  }
}
