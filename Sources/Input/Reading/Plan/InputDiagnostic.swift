/// A problem with an input, for the report.
public struct InputDiagnostic: Hashable, Sendable {
  public var path: String
  /// A clause without a full stop: `permission denied`.
  public var reason: String
  /// Empty if nothing can be done.
  public var help: String = ""
  /// Whether lines are missing because of it, which forbids an all-clear.
  public var isLoss: Bool = true
}

extension InputDiagnostic {
  init(_ path: String, _ error: FileError) { self.init(path: path, reason: error.reason, help: error.help) }

  /// Nothing is missing if the folder is empty or holds PostgreSQL's data.
  init(linkToFolder link: String) {
    self.init(path: link, reason: "a link to a folder is not followed", help: "give it by its name if it holds logs")
    let isData = link.split(separator: "/").suffix(2).contains { ["pg_wal", "pg_xlog", "pg_tblspc"].contains($0) }
    isLoss = !isData && (try? FileContents.names(inFolder: link))?.isEmpty != true
  }
}
