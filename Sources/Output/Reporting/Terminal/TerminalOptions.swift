/// How the terminal report looks.
public struct TerminalOptions: Hashable, Sendable {
  /// Columns, at least 40.
  public var width: Int
  /// Whether to use colours; no information depends on them.
  public var color: Bool
  /// Whether to use ASCII only, for terminals and tickets that cannot show other characters.
  public var ascii: Bool
  /// Whether to print only the first screen, without evidence.
  public var isBrief: Bool
  /// What gives the full report, as the subject of the last sentence of the first screen.
  public var rest: String
  /// A command to print below that sentence.
  public var restCommand: String?
  /// How many threads format the incidents; the text does not depend on it.
  public var threads: Int
  /// The arguments with which `failscope check` asks the places that the logs were fetched from.
  package var checkArguments: [String] = []

  public init(
    width: Int = 80,
    color: Bool = false,
    ascii: Bool = false,
    isBrief: Bool = false,
    rest: String = "--full",
    restCommand: String? = nil,
    threads: Int = 1
  ) {
    self.width = max(40, width)
    self.color = color
    self.ascii = ascii
    self.isBrief = isBrief
    self.rest = rest
    self.restCommand = restCommand
    self.threads = threads
  }
}
