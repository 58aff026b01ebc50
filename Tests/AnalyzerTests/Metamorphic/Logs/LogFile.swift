/// One file of a log: its name, and its lines without line ends.
struct LogFile: Hashable {
  var name: String
  var lines: [String]
}

/// The files that are analysed together, in the order in which they are named.
struct LogSet: Hashable {
  var files: [LogFile]

  var lineCount: Int { files.reduce(0) { $0 + $1.lines.count } }

  /// The same files with each line changed; a line that becomes nil is gone.
  func mapLines(_ transform: (String) -> String?) -> LogSet {
    LogSet(files: files.map { LogFile(name: $0.name, lines: $0.lines.compactMap(transform)) })
  }
}
