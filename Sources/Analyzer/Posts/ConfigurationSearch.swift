public import Configuration
import Platform
import Reading

/// Finds the configurations in the paths that are to be audited, and names what it leaves out.
public struct ConfigurationSearch {
  public private(set) var documents: [Document] = []
  public private(set) var omissions: [Omission] = []
  private var looks = 0

  private static let mostLooks = 2000
  private static let foreignFolders = ["node_modules", "site-packages", "__pycache__"]

  /// `-` is standard input, and `takes` is offered each file first.
  public init(paths: [String], takes: (String) -> Bool) {
    for path in paths {
      if let obstacle = path == "-" ? nil : System.obstacle(toReading: path) {
        complain("\(path): \(obstacle)")
      } else if System.isDirectory(path) {
        walk(path.hasSuffix("/") ? path : path + "/", takes)
      } else if !takes(path) {
        read(named: path)
      }
    }
  }

  private mutating func complain(_ text: String) { omissions.append(Omission(.unread, text)) }

  private mutating func read(named path: String) {
    if path != "-", !ConfigurationFile.isProse(path), let document = ConfigurationFile(path)?.document(.named) {
      return documents.append(document)
    }
    var reader = LineReader(plan: InputPlan(paths: [path]))
    let found = reader.post(.bundled).post?.documents ?? []
    if found.isEmpty {
      complain("\(path): no configuration of Patroni, PostgreSQL, etcd, HAProxy, PgBouncer or repmgr")
    }
    documents += found.map { $0.located(in: ConfigurationFile.workingFolder, origin: .named) }
  }

  /// Level by level, so that a large subfolder cannot hide the files at the top.
  private mutating func walk(_ root: String, _ takes: (String) -> Bool) {
    var (folders, seen) = ([root][...], Set<String?>())
    while let folder = folders.popFirst() {
      guard seen.insert(System.realPath(of: folder)).inserted else { continue }
      guard let names = try? System.names(inFolder: folder) else {
        complain("\(folder): the folder cannot be read")
        continue
      }
      // Neither a virtualenv nor a data directory has a configuration in its subfolders.
      let isLeaf = names.contains("pyvenv.cfg") || names.contains("PG_VERSION")
      for name in names.sorted() where !name.hasPrefix(".") || name.hasPrefix(".env") {
        let path = folder + name
        guard looks < Self.mostLooks, documents.count <= Audit.mostDocuments else {
          return complain(
            "\(root): there are too many files, and the search ends at \(path); give those of one cluster"
          )
        }
        if System.isDirectory(path) {
          looks += 1
          if !isLeaf, !Self.foreignFolders.contains(name) { folders.append(path + "/") }
        } else if ConfigurationFile.mayBe(named: name), !takes(path) {
          looks += 1
          read(found: path, Document.Origin(foundAt: path.dropFirst(root.count)))
        }
      }
    }
  }

  private mutating func read(found path: String, _ origin: Document.Origin) {
    if let obstacle = System.obstacle(toReading: path) { return complain("\(path): \(obstacle)") }
    guard let file = ConfigurationFile(path) else { return }
    if let document = file.document(origin) {
      documents.append(document)
    } else if origin != .copy, file.wrapsPatronisSettings {
      omissions.append(
        Omission(.unjudged, "\(path) is skipped: it has Patroni's settings inside another program's file")
      )
    }
  }
}
