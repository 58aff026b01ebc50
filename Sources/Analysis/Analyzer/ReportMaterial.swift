import Configuration
public import Model
public import Reading

/// The input of a report, from one classifier or several.
public struct ReportMaterial: Sendable {
  public var classified: Classified
  public var sources: [Source]
  public var bytes: Int
  /// Errors in the input, one line each.
  public var complaints: [String]
  public var unread = 0
  /// Why lines that were read are left out, as a clause; it forbids an all-clear.
  var whyIncomplete: String?
  /// Whether that is known from more lines than these.
  var isOneCluster = false
  var areSourcesJudged = false
  /// For each input that `JoinedFiles` has split off, the one that was read.
  var joinedInputs: [Int: Int] = [:]
  /// Nil for a long or a live input.
  var post: Post?
  var documents: [Document] = []

  public init(classified: Classified, sources: [Source], bytes: Int, complaints: [String] = []) {
    self.classified = classified
    self.sources = sources
    self.bytes = bytes
    self.complaints = complaints
  }
}
