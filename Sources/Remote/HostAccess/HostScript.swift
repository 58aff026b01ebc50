public import Model
import Secrets

/// The POSIX script that runs on a host.
public enum HostScript {
  public static func collecting(from start: Instant, to end: Instant) -> String {
    text("collect", ["since": "\(start.milliseconds / 1000)", "until": "\(end.milliseconds / 1000)"])
  }

  /// Everything but the logs.
  public static var describing: String { text("describe", [:]) }

  /// The configuration, also the files that only an audit needs.
  public static var auditing: String { text("audit", [:]) }

  static func text(_ task: String, _ variables: [String: String], adding more: String = "") -> String {
    let values = variables.map { "\($0)='\(escaped($1))'\n" }.sorted().joined()
    let files = [EmbeddedFiles.privileges_sh, EmbeddedFiles.collect_sh, EmbeddedFiles.secrets_sh]
    let functions = files.joined(separator: "\n")
    let rule = SecretRule.lists.map { ([$0.name] + $0.words).joined(separator: " ") }.joined(separator: "\n")
    return "#!/bin/sh\n\(values)secret_rule='\(rule)'\n\(functions)\(more)\nmain \(task) < /dev/null\n"
  }

  /// By bytes, since a quote and an accent behind it are one character.
  private static func escaped(_ value: String) -> String {
    let parts = value.utf8.split(separator: UInt8(ascii: "'"), omittingEmptySubsequences: false)
    return String(decoding: Array(parts.joined(separator: #"'\''"#.utf8)), as: UTF8.self)
  }
}
