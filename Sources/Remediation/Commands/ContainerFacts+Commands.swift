import Model

/// These values come from inside a container or from a bundle, so none is trusted.
extension ContainerFacts {
  /// With a leading blank.
  var userOption: String { user.map { " --user " + ShellWord.word($0, or: "postgres") } ?? "" }

  /// `docker compose` for its project.
  var compose: String {
    let options = ["project-name", "project-directory", "file", "env-file"].flatMap { option in
      project[option, default: []].map { " --\(option)=" + ShellWord.word($0, or: "PROJECT") }
    }
    return "docker compose" + options.joined()
  }

  /// A command with this container's paths in place of placeholders.
  func filling(_ command: String) -> String {
    let bare =
      paths["PATRONI_YML"] == ""
      ? command.replacing("-c PATRONI_YML ", with: "").replacing("-config PATRONI_YML", with: "-config") : command
    // A placeholder may stand inside quotes, where more quotes would not protect.
    let plain = paths.filter { Placeholder.words.contains($0) && $1.hasPrefix("/") && ShellWord.word($1, or: "") == $1 }
    return Placeholder.filled(bare, with: plain)
  }
}
