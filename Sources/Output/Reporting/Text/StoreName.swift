public import Model

/// Puts "etcd" or another name in the place of "DCS", if the log shows which one the cluster uses.
///
/// In the same way, "the proxy" becomes HAProxy and "the pooler" PgBouncer.
public struct StoreName: Sendable {
  static let names = [
    "etcd": "etcd", "consul": "Consul", "zookeeper": "ZooKeeper", "exhibitor": "ZooKeeper",
    "kubernetes": "Kubernetes API",
  ]

  fileprivate let name: String?
  /// The names of the known programs, by their role.
  fileprivate let programs: [(role: String, name: String)]

  public init(of report: Report?) {
    let names = (report?.cluster.members.map(\.name) ?? []) + (report?.input.sources.map(\.name) ?? [])
    // Raft runs within Patroni, so its name would not help; a member that is called DCS must keep its name.
    name = report?.cluster.dcs.flatMap { $0 == "raft" || names.contains("DCS") ? nil : Self.names[$0] ?? $0 }
    let components = Set(report?.input.sources.flatMap(\.components) ?? [])
    // `check` asks no other proxy or pooler.
    programs = [("proxy", "HAProxy"), ("pooler", "PgBouncer")].filter {
      components.contains($1.lowercased()) || report?.verdict.asked != nil
    }
  }

  /// The store that all reports name whose incidents concern it.
  public init(ofAll reports: [Report]) {
    let concerned = reports.filter { $0.incidents.contains(where: \.concernsStore) }
    self.init(of: Set(concerned.map(\.cluster.dcs)).count == 1 ? concerned.first : nil)
  }

  /// The name of the DCS alone.
  var withoutPrograms: StoreName { StoreName(name: name, programs: []) }

  private init(name: String?, programs: [(role: String, name: String)]) {
    (self.name, self.programs) = (name, programs)
  }

  /// A sentence with the name; a bare "DCS" stays, since it may be part of a quoted log line.
  public func sentence(_ general: String) -> String {
    let text = programs.reduce(general) { text, program in
      guard text.includes("he " + program.role), !text.includes("proxy or pooler") else { return text }
      return Self.changingUnquoted(text) {
        $0.replacing("The " + program.role, with: program.name).replacing("the " + program.role, with: program.name)
      }
    }
    guard let name, text.includes("DCS") else { return text }
    let (opening, inner) = name.hasSuffix("API") ? ("The \(name)", "the \(name)") : (name, name)
    return Self.changingUnquoted(text) {
      $0.replacing("The DCS", with: opening).replacing("the DCS", with: inner)
        .replacing("DCS outage", with: "\(name) outage")
    }
  }

  /// A code in words, with the name: `dcs_quorum_lost` as `etcd quorum lost`.
  public func words(of code: String) -> String { label(Reporting.words(of: code)) }

  /// A text that quotes no log line, with the name.
  public func label(_ text: String) -> String {
    guard let name, text.includes("DCS") else { return text }
    return Self.changingUnquoted(sentence(text)) { part in
      part.split(separator: " ", omittingEmptySubsequences: false).map { $0 == "DCS" ? name[...] : $0 }
        .joined(separator: " ")
    }
  }

  /// What stands in double quotes comes from the log, such as a path in an error.
  private static func changingUnquoted(_ text: String, _ change: (String) -> String) -> String {
    text.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
      .map { $0.offset.isMultiple(of: 2) ? change(String($0.element)) : String($0.element) }.joined(separator: "\"")
  }
}

extension Incident {
  fileprivate var concernsStore: Bool {
    let codes = [kind.rawValue, rootCause.code.rawValue] + phases.map(\.name.rawValue) + findings.map(\.code.rawValue)
    return codes.joined(separator: " ").contains("dcs")
  }
}

extension Report {
  var store: StoreName { StoreName(of: self) }

  /// The report with the store's name in its sentences.
  public var withStoreName: Report {
    let store = store
    guard store.name != nil || !store.programs.isEmpty else { return self }
    var report = self
    report.changeTexts { text, origin in
      let isComment = origin == .command && text.hasPrefix("# ")
      if origin == .sentence || origin == .step || isComment { text = store.sentence(text) }
    }
    return report
  }
}
