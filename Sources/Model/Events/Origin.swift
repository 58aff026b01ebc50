/// Where fetched lines were written, and so where commands have to go.
///
/// It stands before each line, as in `[from name=pg1 pod=pg1 namespace=db time=written]`, so that a bundle keeps it.
public struct Origin: Hashable, Sendable {
  /// In the order of printing; the unit is last, as all units of a host are one source.
  public enum Key: String, CaseIterable, Sendable {
    case name, host, container, service, project, pod, namespace, context
    /// The operator's resource: its kind and its name.
    case resource, cluster
    /// `written` if the line's runtime noted the time, `shipped` if a collector may have done so later.
    case time
    case unit
  }

  private var values: [Key: String] = [:]
  /// Those of its Compose project, if Docker was asked; no prefix has them.
  public var containers: [ContainerFacts] = []
  package var access = Access()
  package var isPodman = false

  public init(_ values: [Key: String?] = [:]) { for (key, value) in values { self[key] = value } }

  /// Reads what stands between `[from ` and `]`.
  public init(text: String) {
    for pair in text.split(separator: " ").map({ $0.split(separator: "=") }) where pair.count == 2 {
      if let key = Key(rawValue: String(pair[0])) { self[key] = String(pair[1]) }
    }
  }

  /// A value that a shell would interpret becomes a placeholder, since a command without it would go elsewhere.
  public subscript(key: Key) -> String? {
    get { values[key] }
    set {
      values[key] = newValue.map { value in
        let isPlain =
          (1...200).contains(value.utf8.count) && value.first != "-"
          && value.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-:/@".contains($0)) }
        return isPlain ? value : key.rawValue.uppercased()
      }
    }
  }

  public var prefix: String {
    "[from\(Key.allCases.map { key in self[key].map { " \(key.rawValue)=\($0)" } ?? "" }.joined())]"
  }

  /// The framing that its runtime prints.
  public var framing: Framing {
    self[.pod] != nil ? .kubectl : self[.container] ?? self[.service] != nil ? .composeTimestamps : .journaldISO
  }

  /// Each with a leading blank.
  public var kubectlOptions: String { option("namespace", .namespace) + option("context", .context) }
  public var composeOptions: String { option("project-name", .project) }

  /// The command that controls its services.
  package var compose: String { (isPodman ? "podman-compose" : "docker compose") + composeOptions }

  private func option(_ name: String, _ key: Key) -> String { self[key].map { " --\(name)=\($0)" } ?? "" }
}
