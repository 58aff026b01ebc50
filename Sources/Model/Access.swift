/// How the user's machine reaches a host or a Compose project; no word of it is quoted yet.
package struct Access: Hashable, Sendable {
  /// The arguments with which `failscope check` asks the same cluster.
  package var check: [String] = []
  /// The arguments of `ssh` before a command for this host; empty if the user types commands there.
  package var ssh: [String] = []
  /// The values of placeholders on this host.
  package var paths: [String: String] = [:]
  /// The systemd unit of each program on this host.
  package var units: [String: String] = [:]

  package init() {}
}
