import Algorithms
import Model

extension Service {
  var facts: ContainerFacts {
    let container = settings["container_name"]?.value
    var facts = ContainerFacts(name: container ?? "", source: container ?? name + "-1", service: name)
    func value(_ key: String, of kind: Document.Kind) -> String? {
      environment["\(kind.rawValue).\(key)"].map(\.value) ?? Set(files.of(kind).compactMap { $0[key] }).only
    }
    let isStore = programs.contains(.etcd) || environment.has("etcd.listen-client-urls") || !files.of(.etcd).isEmpty
    let names = [settings["hostname"]?.value, value("name", of: .patroni), isStore ? value("name", of: .etcd) : nil]
    facts.aliases = names.compacted().filter { $0.isPlain && !$0.isEmpty }.distinct
    let paths = [
      "PATRONI_YML": path(of: .patroni) ?? variables["PATRONICTL_CONFIG_FILE"],
      "DATA_DIRECTORY": value("postgresql.data_dir", of: .patroni), "HAPROXY_CFG": path(of: .haproxy),
    ]
    facts.paths = paths.compactMapValues(\.self).filter { $1.hasPrefix("/") && $1.isPlain }
    if needsNoPatroniFile, facts.paths["PATRONI_YML"] == nil { facts.paths["PATRONI_YML"] = "" }
    return facts
  }

  private func path(of program: Launch.Program) -> String? {
    if let named = launch(of: program)?.paths.first {
      if named.hasPrefix("/"), named.known != nil { return named }
      if let folder = settings["working_dir"]?.value, named.known != nil { return named.resolved(in: folder) }
    }
    if program == .patroni {
      if needsNoPatroniFile || variables["PATRONICTL_CONFIG_FILE"] != nil { return nil }
      // The image's entry point is then Patroni itself.
      if programs == [.patroni], let argument = command.only, argument.isYAMLName { return argument }
    }
    let own = files.of(program.kind)
    // Of a template, a script makes the real file somewhere else.
    guard own.isEmpty else {
      return own.contains { $0.hasPlaceholders || $0.isEmbedded } ? nil : own.compactMap(place).only
    }
    return mount(for: program).flatMap {
      ["templ", "tmpl", "tpl"].contains(where: $0.target.contains) ? nil : $0.target
    }
  }
}
