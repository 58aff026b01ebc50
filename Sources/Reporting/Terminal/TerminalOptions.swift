/// How the terminal report looks.
public struct TerminalOptions: Hashable, Sendable {
  /// Columns, at least 40.
  public var width: Int
  /// The rows of the screen that the short report has to fit: 24 if unknown, and at least 20.
  public var height: Int
  /// Whether to use colours; no information depends on them.
  public var color: Bool
  /// Whether to use ASCII only, for terminals and tickets that cannot show other characters.
  public var ascii: Bool
  /// Whether to print only the first screen, without evidence.
  public var isBrief: Bool
  /// How to get the full report, for the last sentence of the first screen.
  public var rest: String
  /// A command to print below that sentence.
  public var restCommand: String?
  /// How many threads format the incidents; the text does not depend on it.
  public var threads: Int

  public init(
    width: Int = 80,
    height: Int? = nil,
    color: Bool = false,
    ascii: Bool = false,
    isBrief: Bool = false,
    rest: String = "the same command with --full",
    restCommand: String? = nil,
    threads: Int = 1
  ) {
    self.width = max(40, width)
    self.height = max(20, height ?? 24)
    self.color = color
    self.ascii = ascii
    self.isBrief = isBrief
    self.rest = rest
    self.restCommand = restCommand
    self.threads = threads
  }
}
