import CByteScan
import Model
public import Configuration
import Platform
import Reading

/// The configurations in files, folders and pasted texts.
public struct ConfigurationFiles {
  public private(set) var documents: [Document] = []
  /// What could not be read, one line each.
  public private(set) var complaints: [String] = []
  private var looks = 0

  /// A folder beside logs may be a whole data directory.
  private static let mostLooks = 2000
  private static let prose = ["md", "txt", "log", "rst", "html"]

  init() {}

  /// `-` is standard input.
  public init(paths: [String]) {
    for path in paths {
      if let obstacle = path == "-" ? nil : System.obstacle(toReading: path) {
        complaints.append("\(path): \(obstacle)")
      } else if System.isDirectory(path) {
        walk(path.hasSuffix("/") ? path : path + "/", depth: 0)
      } else if path == "-" || System.isPipe(path) || Self.isProse(path) || !add(path) {
        var reader = LineReader(plan: InputPlan(paths: [path]))
        let found = reader.post(.bundled).post?.documents ?? []
        if found.isEmpty {
          complaints.append("\(path): no configuration of Patroni, PostgreSQL, etcd, HAProxy, PgBouncer or repmgr")
        }
        documents += found
      }
    }
    if isFull {
      complaints.append(
        "only the first \(Audit.mostDocuments) configurations among \(Self.mostLooks) files are read; give those of one cluster"
      )
    }
    complaints += documents.compactMap(\.problem)
  }

  private var isFull: Bool { documents.count >= Audit.mostDocuments || looks >= Self.mostLooks }

  private static func isProse(_ path: String) -> Bool { prose.contains { path.hasSuffix("." + $0) } }

  private mutating func walk(_ folder: String, depth: Int) {
    guard depth < 10, let names = try? System.names(inFolder: folder) else {
      return complaints.append("\(folder): the folder cannot be read")
    }
    for name in names.sorted() where (!name.hasPrefix(".") || name == ".env") && !isFull {
      looks += 1
      if System.isDirectory(folder + name) {
        walk(folder + name + "/", depth: depth + 1)
      } else if let obstacle = System.obstacle(toReading: folder + name) {
        complaints.append("\(folder + name): \(obstacle)")
      } else {
        add(folder + name)
      }
    }
  }

  /// False if the file is no configuration; a manual only quotes one.
  @discardableResult
  mutating func add(_ path: String) -> Bool {
    looks += 1
    guard !isFull, !System.isPipe(path), !Self.isProse(path) || path.hasSuffix(".txt"),
      let bytes = try? FileContents.decompressed(path, limit: Document.largest + 1), !bytes.contains(0),
      var document = Document(String(decoding: bytes, as: UTF8.self), path: path)
    else { return false }
    document.locate(in: System.realPath(of: ".") ?? "")
    documents.append(document)
    return true
  }
}

extension LineReader {
  /// The first batches, and their parts if they are the whole input.
  mutating func post(_ catalogue: ParserCatalogue) -> (post: Post?, batches: [LineBatch]) {
    var batches: [LineBatch] = []
    while linesRead <= Post.mostLines, bytesRead <= Post.mostBytes {
      guard let batch = next() else { return (Post(&batches, sources: sources, catalogue: catalogue), batches) }
      // A short file must not keep a whole buffer.
      let end = batch.lines.map(\.range.upperBound).max() ?? 0
      batches.append(
        LineBatch(
          bytes: batch.bytes.prefix(end + 1).map(\.self) + repeatElement(0, count: Int(TEXT_PADDING)),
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
    hosts.flatMap { $0.files.sorted { $0.key < $1.key } }.prefix(Audit.mostDocuments).compactMap {
      Document($1, path: $0)
    }
  }
}
