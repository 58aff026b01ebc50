import DockerAccess
import Live
import Platform

/// The words after `--compose`: paths, and from the first option on those for `docker compose`.
struct ComposeArguments {
  let paths: [String]
  let options: [String]

  init(_ words: [String]) {
    paths = Array(words.prefix { $0 == "-" || !$0.hasPrefix("-") })
    options = Array(words.dropFirst(paths.count))
  }

  /// Throws `Failure` if there is no Docker or no such project.
  func project(patience: Double = 60) throws -> ComposeProject {
    let options = ComposeFollower.Command.here(projectOptions: options, since: nil).projectOptions
    do {
      return try System.catchingInterrupt(orTermination: true) {
        Result { try ComposeProject(options: options, patience: patience) }
      }.get()
    } catch let error as DockerError {
      throw Failure("--compose: \(error.reason).")
    }
  }
}
