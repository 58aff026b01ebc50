import Algorithms

/// A container of a Compose file.
struct Service: Sendable {
  struct Mount: Sendable {
    /// Resolved, as a document's location is.
    let source: String
    let target: String
  }

  let name: String
  let settings: Settings
  /// Of the Compose file.
  let folder: String
  /// Its variables by their names, with those of its `env_file`.
  let variables: [String: String]
  /// What its variables and the flags of its command set.
  let environment: Settings
  /// The documents that it has taken variables from.
  let environmentFiles: [Document]
  let mounts: [Mount]
  /// The words of its entry point and its command.
  let command: [String]
  let launches: [Launch]
  /// The configurations in its variables and its command.
  let embedded: [Document]
  /// The configurations and scripts that it uses.
  var files: [Document] = []

  /// Each file is laid over those before it.
  static func all(in files: [Document], among documents: [Document]) -> [Service] {
    let layers = files.flatMap { file in
      Dictionary(grouping: file.settings.below("services").all) { String($0.key.prefix { $0 != "." }) }.map {
        (name: $0.replacing("/", with: "."), layer: Layer(settings: Settings($1).below($0), file: file))
      }
    }
    return Dictionary(grouping: layers, by: \.name).sorted { $0.key < $1.key }.map {
      Service($0, layers: $1.map(\.layer), among: documents)
    }
  }

  private init(_ name: String, layers: [Layer], among documents: [Document]) {
    let folder = "..".resolved(in: layers[0].file.location)
    (self.name, self.folder) = (name, folder)
    settings = layers.map(\.settings).reduce(Settings(), +)
    environmentFiles = layers.flatMap(\.settings.all).filter { $0.key.hasPrefix("env_file") }.compactMap { named in
      documents.first { $0.location == named.text.resolved(in: folder) }
    }
    let lines = environmentFiles.flatMap(\.lines) + layers.flatMap(\.variables)
    let words = ["entrypoint", "arguments"].flatMap { key in
      layers.last { $0.settings.has(key) }?.settings.list(key) ?? []
    }
    variables = Dictionary(lines.compactMap(\.text.assignment).map { ($0.key, $0.value) }) { $1 }
    environment = Environment.settings(in: lines) + Environment.flags(in: words)
    command = words.flatMap(\.text.words)
    launches = Launch.all(in: words.map(\.text).joined(separator: " ")) { _ in nil }
    mounts = layers.reversed().flatMap(\.mounts).uniqued(on: \.target).map {
      Mount(source: $0.resolved(in: folder), target: $1)
    }
    embedded = (environmentFiles.map(\.embedded) + layers.map(\.embedded)).last { !$0.isEmpty } ?? []
  }

  var hosts: [String] { [name] + ["hostname", "container_name"].compactMap { settings[$0]?.value } }
  var hasFixedAddress: Bool { settings.has("network_mode") || settings.all.contains { $0.name == "ipv4_address" } }
  var buildFolder: String? {
    settings.has("build") ? ((settings["build"] ?? settings["build.context"])?.text ?? ".").resolved(in: folder) : nil
  }
  /// Without its registry.
  var image: String { settings["image"]?.text.fileName ?? "" }
  var isSpilo: Bool { image.contains("spilo") || variables["SPILO_CONFIGURATION"] != nil }

  /// What its command, its variables or its names show; one image often serves several programs.
  var programs: [Launch.Program] {
    if !launches.isEmpty { return launches.map(\.program) }
    if isSpilo || environment.has("patroni.name") || variables["PATRONI_CONFIGURATION"] != nil { return [.patroni] }
    guard settings.has("image", "build"), !(name + image).contains("exporter") else { return [] }
    func named(in text: String) -> Launch.Program? { Launch.Program.allCases.last { text.contains($0.rawValue) } }
    let mayRunImage = command.isEmpty || command.contains { $0.hasPrefix("/") }
    let program =
      named(in: name) ?? (environment.has("patroni") ? .patroni : nil) ?? (mayRunImage ? named(in: image) : nil)
    return program.map { [$0] } ?? []
  }

  func runs(_ program: Launch.Program) -> Bool { programs.contains(program) || !files.of(program.kind).isEmpty }

  func launch(of program: Launch.Program) -> Launch? { launches.last { $0.program == program } }

  /// Whether its variables are all that Patroni is given.
  var needsNoPatroniFile: Bool {
    launch(of: .patroni)?.paths.isEmpty ?? (isSpilo || variables["PATRONI_CONFIGURATION"] != nil)
  }

  /// Where it mounts a file, alone or with its folder.
  func place(of file: Document) -> String? {
    mounts.filter { file.location.isWithin($0.source) }.max { $0.source.count < $1.source.count }.map {
      ($0.target + file.location.dropFirst($0.source.count)).resolved(in: "")
    }
  }

  /// The mount whose names suit a program's configuration, for when the file itself is not at hand.
  func mount(for program: Launch.Program) -> Mount? {
    let fitting = mounts.filter {
      switch program {
      case .patroni, .etcd: $0.target.isYAMLName
      case .haproxy: $0.target.hasSuffix(".cfg")
      case .pgbouncer: $0.target.hasSuffix(".ini")
      }
    }
    let named = fitting.filter { ($0.source.fileName + $0.target).contains(program.rawValue) }
    return named.count == 1 ? named[0] : fitting.count == 1 && programs.contains(program) ? fitting[0] : nil
  }
}

/// What one Compose file says about a service.
private struct Layer {
  let settings: Settings
  let file: Document

  /// As `NAME=value`.
  var variables: [Setting] {
    settings.below("environment").all.map { Int($0.key) == nil ? $0.with(key: "", text: "\($0.key)=\($0.text)") : $0 }
  }

  /// Volumes and configs, each in the short and in the long form.
  var mounts: [(source: String, target: String)] {
    settings.all.compactMap { entry in
      guard Int(entry.name) != nil || entry.name == "source" else { return nil }
      let parts = entry.text.split(separator: ":").map(String.init)
      let target = settings[entry.key.dropLast(entry.name.count) + "target"]?.text ?? parts.dropFirst().first
      if entry.key.hasPrefix("configs.") {
        return file["configs.\(entry.text).file"].map { ($0, target ?? "/" + entry.text) }
      }
      // Any other source is the name of a volume.
      guard entry.key.hasPrefix("volumes."), let source = parts.first, source.contains(where: "./".contains) else {
        return nil
      }
      return target.map { (source, $0) }
    }
  }

  /// A block of several lines begins below its key.
  var embedded: [Document] {
    let assigned = variables.compactMap { variable -> Document? in
      guard let name = Document.variableNames.first(where: { variable.text.hasPrefix("\($0)=") }) else { return nil }
      let line = variable.text.contains("\n") ? variable.line + 1 : variable.line
      return file.part(variable: name, yaml: variable.text.dropFirst(name.count + 1), line: line)
    }
    let written = ["entrypoint", "arguments"].flatMap(settings.list).flatMap { script -> [Document] in
      let lines = script.text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
      return file.writtenParts(in: lines, line: script.line + 1)
    }
    return assigned + written
  }
}
