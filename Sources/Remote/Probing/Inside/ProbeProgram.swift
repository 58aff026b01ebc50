import Model

/// The Python program of one round of questions; it comes through standard input, and so carries its modules along.
enum ProbeProgram {
  case member, followUp, lineage, wal, tables

  /// In the order of their imports; the last has the round.
  private var modules: [(name: String, source: String)] {
    let own: [(name: String, source: String)] =
      switch self {
      case .member: [("member", EmbeddedFiles.member_py)]
      case .followUp:
        [
          ("wire", EmbeddedFiles.wire_py), ("libpq_settings", EmbeddedFiles.libpq_settings_py),
          ("follow_up", EmbeddedFiles.follow_up_py),
        ]
      case .lineage: [("lineage", EmbeddedFiles.lineage_py)]
      case .wal: [("waldump", EmbeddedFiles.waldump_py), ("wal", EmbeddedFiles.wal_py)]
      case .tables: [("tables", EmbeddedFiles.tables_py)]
      }
    return [("probe", EmbeddedFiles.probe_py)] + own
  }

  func text(asking request: JSONValue) -> String {
    let sources = modules.map { JSONValue.array([.string($0.name), .string($0.source)]) }
    // `python -` searches the working folder for modules, and the probe enters Patroni's, which others may share.
    return """
      import sys
      sys.path[:] = [folder for folder in sys.path if folder.startswith("/")]
      for name, source in \(JSONValue.array(sources).line):
          module = sys.modules[name] = type(sys)(name)
          exec(source, vars(module))
      module.Round.main(\(JSONValue.string(request.line).line))
      """
  }
}
