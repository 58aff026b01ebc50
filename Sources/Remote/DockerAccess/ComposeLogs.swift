import Reading
public import Model
import Platform

/// Copies of a project's logs, in files that last as long as this does.
public final class ComposeLogs {
  /// Each copy below `path`, and what reports call it.
  public private(set) var files: [(local: String, title: String)] = []
  /// What did not arrive.
  public private(set) var losses: [String] = []
  public private(set) var notes: [String]
  private var folder: ScratchFolder

  private static let (mostBytes, mostFiles) = (4 << 30, 1000)
  /// Seconds around the period, whose lines show the state at its ends.
  private static let margin = 300.0

  public var path: String { folder.path }

  /// `progress` gets the bytes so far.
  public init(of project: ComposeProject, since: Instant?, until: Instant?, progress: @escaping (Int) -> Void) throws {
    folder = try ScratchFolder()
    notes =
      project.history.notes
      + project.surveys.filter { !$0.documents.isEmpty }.compactMap { survey in
        since.flatMap { project.history.note(on: survey.container, stoppedBefore: $0) }
      }
    project.docker.progress = progress
    let start = since?.advanced(bySeconds: -Self.margin)
    let end = until?.advanced(bySeconds: Self.margin)
    let period = [start.map { "--since=\($0.rfc3339)" }, end.map { "--until=\($0.rfc3339)" }].compactMap(\.self)
    do {
      let arguments = project.compose + ["logs", "--timestamps", "--no-color"] + period
      let warnings = try project.docker.run(arguments, limit: Self.mostBytes) {
        try append($0, to: "compose/logs/compose.log", title: project.title)
      }
      addUnreadable(in: warnings, of: project)
    } catch {
      losses.append("lines of the containers are missing: \(error.dockerReason)")
    }
    try append(Array(project.history.text.utf8), to: "compose/logs/docker.log", title: project.title + "/events")
    // A volume may have logs of earlier containers, whose other lines are gone.
    let oldest = start ?? project.surveys.compactMap(\.container.createdAt).min()
    for survey in project.surveys {
      for logs in survey.logFolders {
        do {
          try copy(logs, from: survey.container, changedSince: oldest, docker: project.docker)
        } catch {
          losses.append("lines in \(survey.container.title(of: logs.path)) are missing: \(error.dockerReason)")
        }
      }
    }
  }

  /// Replaces the paths of the copies by their titles.
  public func rename(_ text: inout String) {
    guard text.utf8.count > path.utf8.count, text.contains(path) else { return }
    for file in files { text.replace("\(path)/\(file.local)", with: file.title) }
    text.replace(path + "/", with: "")
  }

  /// Compose only warns of a container whose logging driver cannot be read, and succeeds.
  private func addUnreadable(in warnings: String, of project: ComposeProject) {
    let names = warnings.matches(of: #/Can't retrieve logs for \\?"([A-Za-z0-9_.-]+)/#).map { String($0.1) }
    for name in names.distinct {
      let survey = project.surveys.first { $0.container.facts.name == name }
      let member = survey?.container.variable("PATRONI_NAME").flatMap { $0.isName && $0 != name ? "\($0) in " : nil }
      let text = "the log of \(member ?? "")\(name) is missing: its logging driver cannot be read"
      if survey?.mayBeOfCluster == false, project.problems.isEmpty {
        notes.append("Docker: \(text).")
      } else {
        losses.append(text)
      }
    }
  }

  private func append(_ bytes: [UInt8], to local: String, title: String) throws {
    guard !bytes.isEmpty else { return }
    try folder.append(bytes, to: local)
    if files.last?.local != local { files.append((local, title)) }
  }

  private func copy(
    _ logs: ContainerSurvey.LogFolder,
    from container: Container,
    changedSince: Instant?,
    docker: Docker
  ) throws {
    // pg_rewind ends with the label, and pg_basebackup with the manifest.
    let marks = logs.data.map { ["\($0)/backup_label", "\($0)/backup_label.old", "\($0)/backup_manifest"] } ?? []
    let copiedAt = try marks.compactMap { try docker.lastChange(of: $0, in: container) }.max()
    var arrived: [(part: String, name: String, ending: String, changedAt: Int)] = []
    let transfer = Result {
      try docker.copy(logs.path, from: container, limit: Self.mostBytes) { name, header in
        guard let name, let ending = logs.ending(of: name), header.size > 0, header.changedAt >= copiedAt ?? 0,
          header.changedAt >= (changedSince?.milliseconds ?? 0) / 1000
        else { return nil }
        guard files.count + arrived.count < Self.mostFiles else {
          throw DockerError("there are too many files; use --since")
        }
        let part = ".part\(arrived.count)"
        try folder.append([], to: part)
        arrived.append((part, name, ending, header.changedAt))
        return { try self.folder.append(Array($0), to: part) }
      }
    }
    // Rotated files count backwards, and an archive is in the order of names, which may be weekdays.
    for copy in arrived.sorted(by: { $0.changedAt < $1.changedAt }) {
      let local =
        "\(container.facts.source)/\(logs.program)/\(logs.program).\(copy.ending).\(2 * Self.mostFiles - files.count)"
      let part = "\(path)/\(copy.part)"
      let file = try Descriptor.open(part)
      defer { System.delete(part) }
      let inherited = copiedAt.flatMap { InheritedLines(in: file, changedAt: copy.changedAt, copiedAt: $0) }
      // A server may start in the second in which the copy ends.
      if copy.changedAt == copiedAt, inherited?.endsAtChange != true { continue }
      try folder.append([], to: local)
      files.append((local, container.title(of: "\(logs.path)/\(copy.name)")))
      if let inherited {
        try inherited.remove(from: file) { try folder.append($0, to: local) }
      } else {
        System.move(part, to: "\(path)/\(local)")
      }
    }
    try transfer.get()
  }
}

extension ContainerSurvey.LogFolder {
  /// The format of a file; nil if it is not this log, since the folder may be any, even the data directory.
  fileprivate func ending(of name: String) -> String? {
    guard name.hasPrefix(stem), name.hasPrefix("patroni.") == (program == "patroni") else { return nil }
    let isDated = !stem.isEmpty && !name.contains(".") && name.contains(where: \.isNumber)
    return ["csv", "json", "log"].first { name.contains("." + $0) } ?? (isDated ? "log" : nil)
  }
}
