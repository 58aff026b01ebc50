public struct ParserFile: Hashable, Sendable {
  public var name: String
  public var text: String

  public init(name: String, text: String) { (self.name, self.text) = (name, text) }

  /// The `*.yaml` files in the order in which their messages are tried.
  public static func inOrder(_ names: some Sequence<String>) -> [String] {
    // Without their ending, `patroni.yaml` comes before `patroni-consul.yaml`.
    names.filter { $0.hasSuffix(".yaml") }.sorted { $0.dropLast(5).lexicographicallyPrecedes($1.dropLast(5)) }
  }
}
