public import Model
import Remediation

extension Remedy {
  /// The conditions and the risk of the commands: no format prints commands without them.
  public var cautions: [String] {
    preconditions.map { "First: \($0)" } + (risk.map { ["Risk: \($0)"] } ?? [])
  }

  /// The commands in the form that a script can run as a whole.
  public var block: [String] { CommandBlock(commands).lines }

  /// The commands after their cautions as comments, for formats that take a single text.
  public var script: [String] { commands.isEmpty ? [] : cautions.map { "# \($0)" } + block }
}
