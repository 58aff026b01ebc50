import Algorithms

/// The services that Compose starts together, each with the files that it uses.
struct Stack: Sendable {
  /// A Compose file, and one that is laid over it.
  let files: [Document]
  private(set) var services: [Service]
  /// Whether Compose takes another file of the folder unless it is told otherwise.
  let isAlternative: Bool

  var folder: String { "..".resolved(in: files[0].location) }
  var members: [Service] { services.filter { $0.runs(.patroni) } }
  /// One with fewer members may be the share of one host.
  var isWholeCluster: Bool { members.count > 1 }
  var documents: [Document] { files + services.flatMap { $0.files + $0.environmentFiles } }

  static func all(in documents: [Document]) -> [Stack] {
    let files = documents.of(.compose).filter { $0.problem == nil && $0.origin != .copy }.sorted {
      ($0.location.folder, $0.location.count) < ($1.location.folder, $1.location.count)
    }
    let stacks = files.chunked(on: \.location.folder).flatMap { _, files -> [Stack] in
      let (others, overrides) = files.dropFirst().partitioned { $0.path.fileName.contains(".override.") }
      let base = Array(files.prefix(1))
      return [Stack(base + overrides, among: documents, isAlternative: false)]
        + others.map { file in
          let alone = Stack([file], among: documents, isAlternative: true)
          let isWhole = alone.services.allSatisfy { $0.settings.has("image", "build", "extends") }
          return isWhole ? alone : Stack(base + [file], among: documents, isAlternative: true)
        }
    }
    return stacks.map { $0.findingFiles(among: documents, beside: stacks) }
  }

  private init(_ files: [Document], among documents: [Document], isAlternative: Bool) {
    (self.files, self.isAlternative) = (files, isAlternative)
    services = Service.all(in: files, among: documents)
  }

  private func findingFiles(among documents: [Document], beside stacks: [Stack]) -> Stack {
    let mounted = Set(stacks.flatMap(\.services).flatMap(\.mounts).map(\.source))
    let inner = stacks.map(\.folder).filter { $0 != folder && $0.isWithin(folder) }
    let search = FileSearch(
      documents: documents,
      spare: documents.filter {
        $0.origin != .copy && !mounted.contains($0.location) && !inner.contains(where: $0.location.isWithin)
      },
      unclaimed: Set(Launch.Program.allCases).subtracting(services.flatMap(\.programs))
    )
    var stack = self
    for index in services.indices { stack.services[index].files = search.files(of: services[index]) }
    return stack
  }

  /// The services whose configuration is not among the documents.
  var omissions: [Omission] {
    let extending = services.filter { $0.settings.has("extends") }.map { "what \($0.name) extends" }
    let included = (files.contains { $0.settings.has("include") } ? ["what it includes"] : []) + extending
    let variables = services.filter { !$0.programs.isEmpty }.flatMap { service in
      service.settings.all.filter { named in
        named.key.hasPrefix("env_file") && !["required", "format"].contains(named.name)
          && !service.environmentFiles.contains { $0.location == named.text.resolved(in: service.folder) }
      }.map {
        Omission(.unjudged, "\(files[0].path): no settings were read from its env_file \($0.text); use --compose")
      }
    }
    return variables + included.map { Omission(.unjudged, "\(files[0].path): \($0) is not merged; use --compose") }
      + product(services, [Launch.Program.patroni, .haproxy, .pgbouncer]).compactMap { service, program in
        guard service.programs.contains(program), service.files.of(program.kind).isEmpty else { return nil }
        if let mount = service.mount(for: program) {
          let path = mount.source.isWithin(folder) ? "." + mount.source.dropFirst(folder.count) : mount.source
          return Omission(.unread, "\(files[0].path): it mounts \(path), which is not among the files; name that too")
        }
        return Omission(.unjudged, "\(files[0].path): the file of \(program.rawValue) was not found; use --compose")
      }
  }
}
