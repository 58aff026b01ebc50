import Algorithms

/// Finds the documents that a service uses: in its variables, else in its mounts, else in its image.
struct FileSearch {
  let documents: [Document]
  /// Those that may have been copied into an image of this stack.
  let spare: [Document]
  /// The programs that no service is known to run, so that one with a meaningless name may.
  let unclaimed: Set<Launch.Program>

  func files(of service: Service) -> [Document] {
    let scripts = scripts(of: service)
    let launches = service.launches + scripts.flatMap(\.launches)
    return scripts
      + Launch.Program.allCases.flatMap { program -> [Document] in
        let paths = launches.filter { $0.program == program }.flatMap(\.paths)
        let inside = (service.embedded + scripts.flatMap(\.embedded)).of(program.kind).filter {
          $0.variable != "PATRONI_CONFIGURATION" || service.launch(of: .patroni)?.paths.isEmpty != false
        }
        if !inside.isEmpty, mayRun(program, service) { return inside }
        if program == .patroni, service.needsNoPatroniFile { return [] }
        return candidates(for: program, in: service).preferring { file in
          paths.contains {
            service.place(of: file)?.isWithin($0.resolved(in: "")) ?? ($0.fileName == file.path.fileName)
          }
        }
        .preferring { program == .patroni && service.names($0) }
      }
  }

  private func mayRun(_ program: Launch.Program, _ service: Service) -> Bool {
    service.programs.contains(program) || service.programs.isEmpty && unclaimed.contains(program)
  }

  private func scripts(of service: Service) -> [Document] {
    let all = mounted(.script, in: service) + built(.script, into: service)
    return recipe(of: service)
      + all.uniqued(on: \.id).filter { !$0.isDockerfile }.preferring { script in
        service.command.contains { $0.fileName == (service.place(of: script) ?? script.path).fileName }
      }
  }

  private func candidates(for program: Launch.Program, in service: Service) -> [Document] {
    let mounted = mounted(program.kind, in: service)
    guard mayRun(program, service) else {
      // One container may run several programs.
      let sources = unclaimed.contains(program) ? copiedPaths(of: service) ?? [] : []
      return mounted.filter(service.mountsAlone) + spare.of(program.kind).filter { sources.contains($0.location) }
    }
    guard mounted.isEmpty else { return mounted }
    // Files that were copied for a ticket have lost their folders.
    let given = spare.of(program.kind).filter {
      $0.origin == .named || $0.path.fileName == service.mount(for: program)?.source.fileName
    }
    let built = service.mount(for: program) == nil ? built(program.kind, into: service) : []
    return built.isEmpty && service.programs.contains(program) ? given : built
  }

  private func mounted(_ kind: Document.Kind, in service: Service) -> [Document] {
    documents.of(kind).filter { $0.origin == .copy ? service.mountsAlone($0) : service.place(of: $0) != nil }
  }

  private func built(_ kind: Document.Kind, into service: Service) -> [Document] {
    guard let context = service.imageFolder else { return [] }
    let sources = copiedPaths(of: service) ?? [context]
    return (service.folder.isWithin(context) ? spare : documents).of(kind).filter { file in
      file.origin != .copy
        && sources.contains { source in
          guard let wildcard = source.firstIndex(where: "*?\(Template.mark)".contains) else {
            return file.location.isWithin(source)
          }
          return file.location.hasPrefix(source[..<wildcard])
        }
    }
  }

  /// Its Dockerfile, if that is among the documents.
  private func recipe(of service: Service) -> [Document] {
    let path = service.imageFolder.map((service.settings["build.dockerfile"]?.text ?? "Dockerfile").resolved)
    return documents.of(.script).filter { $0.location == path }
  }

  /// Nil if they are not known.
  private func copiedPaths(of service: Service) -> [String]? {
    guard let context = service.imageFolder, let recipe = recipe(of: service).first else { return nil }
    let commands = recipe.lines.map(\.text).chunked { line, _ in line.hasSuffix("\\") }
    return commands.flatMap { lines -> [String] in
      let words = lines.joined(separator: " ").split(whereSeparator: " \t[],\"\\".contains).map(String.init)
      guard ["COPY", "ADD"].contains(words.first), !words.contains(where: { $0.hasPrefix("--from") }) else { return [] }
      return words.dropFirst().dropLast().map { "./\($0)".resolved(in: context) }
    }
  }
}

extension Service {
  /// Any image but a program's own may have been built by hand beside the Compose file.
  fileprivate var imageFolder: String? {
    let isStock = ["etcd", "haproxy", "pgbouncer", "spilo"].contains(where: image.hasPrefix)
    return buildFolder ?? (isStock || programs.isEmpty ? nil : folder)
  }

  fileprivate func mountsAlone(_ file: Document) -> Bool { mounts.contains { $0.source == file.location } }

  /// Whether a file is its own among those of all members.
  fileprivate func names(_ file: Document) -> Bool {
    let names = hosts + [environment["patroni.name"]?.value].compacted()
    return file["name"].map(names.contains) == true || settings.all.contains { $0.text.hasSuffix(file.path.fileName) }
  }
}

extension Document {
  fileprivate var launches: [Launch] {
    let naming = lines.map(\.text).filter { line in Launch.Program.allCases.contains { line.contains($0.rawValue) } }
    return Launch.all(in: naming.joined(separator: "\n")) { _ in nil }
  }
}

extension Launch.Program {
  var kind: Document.Kind {
    switch self {
    case .patroni: .patroni
    case .etcd: .etcd
    case .haproxy: .haproxy
    case .pgbouncer: .pgbouncer
    }
  }
}
