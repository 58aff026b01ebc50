import Model
public import Configuration
public import Reading

/// The configurations that lie beside logs.
struct ConfigurationFiles {
  private(set) var documents: [Document] = []
  private var looks = 0

  /// A folder beside logs may be a whole data directory.
  private static let mostLooks = 2000

  /// False if the file is no configuration.
  mutating func add(_ path: String, isNamed: Bool) -> Bool {
    looks += 1
    guard documents.count < Audit.mostDocuments, looks < Self.mostLooks, ConfigurationFile.mayBe(named: path),
      let file = ConfigurationFile(path), file.text.utf8.count <= Document.largest,
      let document = file.document(isNamed ? .named : Document.Origin(foundAt: path.split(separator: "/").last ?? ""))
    else { return false }
    documents.append(document)
    return true
  }
}

extension InputPlan {
  /// Without the configurations among the paths, as the analysis reads them.
  public init(logsAt paths: [String]) {
    var files = ConfigurationFiles()
    self.init(paths: paths) { files.add($0, isNamed: paths.contains($0)) }
  }
}

extension LineReader {
  /// The first batches, and their parts if they are the whole input.
  mutating func post(_ catalogue: ParserCatalogue) -> (post: Post?, batches: [LineBatch]) {
    var batches: [LineBatch] = []
    var written = 0
    while written <= Post.mostLines, linesRead <= Post.mostLines * 10, bytesRead <= Post.mostBytes {
      guard let batch = next() else { return (Post(&batches, sources: sources, catalogue: catalogue), batches) }
      written += batch.lines.count { $0.length > 0 }
      // A short file must not keep a whole buffer.
      let end = batch.lines.map(\.range.upperBound).max() ?? 0
      batches.append(
        LineBatch(
          bytes: batch.bytes.withUnsafeBytes { Array(UnsafeRawBufferPointer(rebasing: $0.prefix(end + 1))) },
          lines: batch.lines,
          programs: batch.programs,
          firstArrival: batch.firstArrival
        )
      )
    }
    return (nil, batches)
  }
}

extension AnalysisOptions {
  public var documentsOfHosts: [Document] {
    Array(hosts.flatMap(Document.all).prefix(Audit.mostDocuments))
  }
}
