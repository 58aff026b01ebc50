import Model

extension CommandWriter {
  private static let unknownFile = "patronictl -c PATRONI_YML "

  /// Leaves out a file that patronictl often finds itself, and leaves other unknown values to `failscope check`.
  func avoidVariables(in remedy: inout Remedy) {
    let lacksFile = (remedy.commands + remedy.preconditions).contains { $0.contains(Self.unknownFile) }
    func plain(_ texts: [String]) -> [String] { texts.map { $0.replacing(Self.unknownFile, with: "patronictl ") } }
    (remedy.commands, remedy.preconditions, remedy.verify) = (
      plain(remedy.commands), plain(remedy.preconditions), plain(remedy.verify)
    )
    // A host that the log only names may be out of the user's reach.
    let check = isRemote || context.members.contains(where: \.runtime.isDocker) ? dueCheck : nil
    let incomplete = remedy.commands.prefix { !$0.hasPrefix("#") }.firstIndex {
      !Placeholder.askable.isDisjoint(with: CommandBlock.placeholders(in: $0))
    }
    if let check, let incomplete, remedy.urgency == .now {
      let rest = remedy.commands[incomplete...].filter { $0 != check }
      remedy.commands.replaceSubrange(incomplete..., with: [check, "# the check prints this with its values:"] + rest)
    }
    // What even the answers do not tell is for a person to fill in.
    if context.isAsked, let incomplete { remedy.commands.insert("# with your own values:", at: incomplete) }
    if lacksFile, !remedy.commands.contains(where: { $0 == check }) {
      remedy.commands.append(
        CommandBlock.fileHint
          + (check.map { "add -c FILE or run \($0)" } ?? "add -c and the file that Patroni runs with")
      )
    }
  }
}
