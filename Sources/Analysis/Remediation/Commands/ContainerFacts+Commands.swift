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

  var serviceWord: String { ShellWord.word(service, or: "SERVICE") }
}
