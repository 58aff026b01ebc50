import Algorithms

/// What one Patroni is started with: its files, and the variables of its container or unit.
struct MemberSource: Sendable {
  let settings: Settings
  let location: String
  /// The place of its stack in the inventory, if that is a whole cluster.
  var stack: Int?
  var service: String?
  var version: String?

  /// Copies of one file, also with later changes, agree in it.
  var identity: [String?] {
    [stack.map(String.init), settings["name"]?.value ?? location + (service ?? "")]
      + ["scope", "restapi.connect_address", "postgresql.connect_address"].map { settings[$0]?.text }
  }

  static func all(in inventory: Inventory) -> [MemberSource] {
    let inContainers = inventory.stacks.enumerated().flatMap { index, stack in
      stack.members.flatMap { service -> [MemberSource] in
        let files = merged(service.files.of(.patroni).filter { $0.problem == nil })
        // Its variables belong to one of several files, and nothing says to which.
        let variables = files.count > 1 ? Settings() : service.environment.below("patroni")
        return (files.isEmpty ? [nil] : files.map(Optional.some)).map { file in
          let base = file?.variable == "SPILO_CONFIGURATION" ? service.defaultsOfSpilo : Settings()
          return MemberSource(
            settings: base + settings(of: file, variables: variables, scripts: service.files.of(.script)),
            location: (file ?? stack.files[0]).location,
            stack: stack.isWholeCluster ? index : nil,
            service: service.name
          )
        }
      }
    }
    return inContainers + onHosts(inventory.loose)
  }

  private static func onHosts(_ documents: [Document]) -> [MemberSource] {
    let files = merged(documents.of(.patroni))
    let starters = (documents.of(.environment) + documents.of(.script)).map {
      (document: $0, files: files.nearest(to: $0.location, by: \.location).map(\.id))
    }
    return files.flatMap { file in
      let near = starters.filter { $0.files.contains(file.id) }.map(\.document)
      let (common, named) = near.of(.environment).map { $0.settings.below("patroni") }.partitioned { $0.has("name") }
      return (named.isEmpty ? [Settings()] : named).map { own in
        MemberSource(
          settings: settings(of: file, variables: common.reduce(Settings(), +) + own, scripts: near.of(.script)),
          location: file.location,
          version: file.patroniVersion
        )
      }
    }
  }

  private static func settings(of file: Document?, variables: Settings, scripts: [Document]) -> Settings {
    // With that variable, Patroni ignores the others.
    if let file, file.variable == "PATRONI_CONFIGURATION" { return file.settings }
    let written = (file?.settings ?? Settings()) + variables
    let computed = scripts.flatMap { script -> [Setting] in
      let edit = script.lines.first { $0.text.contains("sed ") && (!script.isDockerfile || $0.text.contains(".y")) }
      let edited = ["name", "restapi.connect_address", "postgresql.connect_address"].compactMap { edit?.with(key: $0) }
      // A branch that may not be taken puts a value in doubt, but adds none.
      let sure = Environment.settings(in: script.unconditionalLines).below("patroni")
      return edited + script.settings.below("patroni").all.filter { (sure[$0.key] ?? written[$0.key]) != nil }
    }
    return written + Settings(computed.map(\.unknown))
  }

  /// Patroni merges the files of a folder; they are such parts if no two of them set the same basic key.
  private static func merged(_ documents: [Document]) -> [Document] {
    documents.sorted { ($0.location.folder, $0.location) < ($1.location.folder, $1.location) }
      .chunked(on: \.location.folder).flatMap { _, files -> [Document] in
        let areParts = ["name", "postgresql.data_dir", "restapi.listen"].allSatisfy { key in
          files.count { $0.settings[key] != nil } <= 1
        }
        guard areParts, var whole = files.first else { return Array(files) }
        whole.settings = files.map(\.settings).reduce(Settings(), +)
        return [whole]
      }
  }
}

extension Document {
  /// The lines of a script outside `if` and `case`.
  fileprivate var unconditionalLines: [Setting] {
    var depth = 0
    return lines.filter { line in
      let verbs = line.text.split(separator: ";").compactMap(\.words.first)
      depth += verbs.count { $0 == "if" || $0 == "case" } - verbs.count { $0 == "fi" || $0 == "esac" }
      return depth <= 0
    }
  }
}

extension Service {
  /// What Spilo's template sets below the user's YAML, as far as rules would take its absence for Patroni's default.
  fileprivate var defaultsOfSpilo: Settings {
    guard let place = files.of(.patroni).first?.settings.all.first else { return Settings() }
    return Settings([
      place.with(key: "scope", text: variables["SCOPE"] ?? String(Template.mark)),
      place.with(key: "name", text: settings["hostname"]?.value ?? name),
      place.with(key: "bootstrap.initdb.0", text: "data-checksums"),
      place.with(key: "bootstrap.dcs.postgresql.use_pg_rewind", text: "true"),
      place.with(key: "bootstrap.dcs.postgresql.parameters.max_connections").unknown,
    ])
  }
}
