/// Variables and flags, as settings below `patroni` and `etcd` with the keys that these programs' files use.
enum Environment {
  private static let sections = [
    "restapi", "postgresql", "log", "etcd", "etcd3", "consul", "zookeeper", "kubernetes", "citus",
  ]
  private static let flags = ["-advertise-client-urls", "-listen-client-urls", "-initial-cluster"]

  static func isSetting(_ line: String) -> Bool {
    hasFlag(line) || variables(in: line).contains { key(of: $0.key) != nil }
  }

  static func assignsYAML(_ line: String) -> Bool {
    line.contains("_CONFIGURATION=") && variables(in: line).contains { Document.variableNames.contains($0.key) }
  }

  private static func hasFlag(_ line: String) -> Bool {
    flags.contains(where: line.contains) || line.hasPrefix("ExecStart=") && line.contains("etcd --config-file")
  }

  static func settings(in lines: [Setting]) -> Settings {
    let set = lines.flatMap { line in
      variables(in: line.text).compactMap { name, value in
        key(of: name).map {
          line.with(key: $0, text: value, form: .variable(prefix: String(name.prefix { $0 != "_" })))
        }
      }
    }
    return Settings(set) + (lines.contains { hasFlag($0.text) } ? flags(in: lines) : Settings())
  }

  /// `--key value`, `--key=value`, or `--key` for true.
  static func flags(in lines: [Setting]) -> Settings {
    let words = lines.flatMap { line in line.text.words.filter { $0 != "\\" }.map { line.with(key: "", text: $0) } }
    return Settings(
      words.indices.filter { words[$0].text.hasPrefix("-") }.map { index in
        let next = words.dropFirst(index + 1).first.flatMap {
          $0.text.hasPrefix("-") || words[index].text.hasSuffix("enable-v2") ? nil : $0.text
        }
        let (key, value) = words[index].text.assignment ?? (words[index].text, next ?? "true")
        return words[index].with(key: "etcd." + key.drop { $0 == "-" }, text: value, form: .flag)
      }
    )
  }

  private static func variables(in line: String) -> [(key: String, value: String)] {
    if line.hasPrefix("Environment=") { return line.trimmingPrefix("Environment=").words.compactMap(\.assignment) }
    return String(line.trimmingPrefix("export ").trimmingPrefix("ENV ")).assignment.map { [$0] } ?? []
  }

  private static func key(of variable: String) -> String? {
    let parts = variable.lowercased().split(separator: "_").map(String.init)
    guard parts.count > 1, variable.allSatisfy({ $0.isUppercase || $0.isNumber || $0 == "_" }) else { return nil }
    if parts[0] == "etcd" { return "etcd." + parts.dropFirst().joined(separator: "-") }
    guard parts[0] == "patroni", parts[1] != "configuration" else { return nil }
    if ["superuser", "replication", "rewind"].contains(parts[1]) {
      return "patroni.postgresql.authentication." + parts.dropFirst().joined(separator: ".")
    }
    let depth = sections.contains(parts[1]) && parts.count > 2 ? 2 : 1
    return (parts.prefix(depth) + [parts.dropFirst(depth).joined(separator: "_")]).joined(separator: ".")
  }
}
