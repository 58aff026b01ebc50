/// The configuration of a program in a container, in which `variables` are the `NAME=value` of its environment.
extension Document {
  /// Nil if it is missing, not known, or secret.
  public subscript(key: String) -> String? { settings[key]?.value }

  /// What Patroni makes of its files and its variables.
  public static func patroni(files: [Document], variables: [String], at path: String) -> Document {
    let settings = files.map(\.settings).reduce(Settings(), +) + settings(of: variables, at: path).below("patroni")
    var whole = Document(.patroni, path: files.first?.path ?? path, settings: settings)
    whole.hasPlaceholders = files.contains(where: \.hasPlaceholders)
    return whole
  }

  public static func etcd(command: [String], variables: [String], image: String, at path: String) -> Document {
    let flags = Environment.flags(in: command.flatMap(Template.masked).map { Setting("", $0, path: path, line: 1) })
    let version = Setting("version", image.imageVersion, path: path, line: 1)
    let settings = (settings(of: variables, at: path) + flags).below("etcd") + Settings([version])
    return Document(.etcd, path: path, settings: settings)
  }

  /// A Compose file with these keys for each service.
  public static func compose(services: [String: [String: String]], at path: String) -> Document {
    let all = services.flatMap { name, values in
      values.map { Setting("services.\(name).\($0)", $1, path: path, line: 1) }
    }
    return Document(.compose, path: path, settings: Settings(all))
  }

  private static func settings(of variables: [String], at path: String) -> Settings {
    let lines = variables.enumerated().map { Setting("", $1, path: path, line: $0 + 1) }
    return Environment.settings(in: lines.filter { !$0.text.contains(where: \.isNewline) })
  }
}
