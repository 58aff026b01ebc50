import Platform

extension ComposeFollower.Command {
  /// The command for the project of this directory.
  ///
  /// In a container of a compose project, which has no project file, it is the project of the container itself.
  public static func here(projectOptions: [String], since: String?) -> Self {
    var command = Self(projectOptions: projectOptions, since: since)
    if projectOptions.isEmpty, let project = OwnContainer.current?.project { command.projectOptions = ["-p", project] }
    return command
  }

  /// The same with `docker-compose`, if only version 1 is installed.
  var standalone: Self? {
    guard !isStandalone, program == "docker",
      !ShortProgram.run(program, ["compose", "version"], seconds: 5).isSuccess,
      let other = ChildProcess(program: "docker-compose", arguments: ["version"])
    else { return nil }
    defer { other.stop() }
    other.wait(seconds: 5)
    // One that is still starting is installed, too.
    guard case .exited(0) = other.end ?? .exited(0) else { return nil }
    return Self(program: "docker-compose", isStandalone: true, projectOptions: projectOptions, since: since)
  }
}
