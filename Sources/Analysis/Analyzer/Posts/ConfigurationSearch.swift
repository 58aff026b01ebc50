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
      } else if path != "-", !System.isPipe(path), InputKind(at: path) == .archive {
        list(path, takes)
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

  private mutating func list(_ archive: String, _ takes: (String) -> Bool) {
    let survey = InputSurvey([archive])
    let hosts = survey.files(.hostOutput, at: archive).filter(takes)
    let files = survey.everything(at: archive).filter { ConfigurationFile.mayBe(named: $0) && !hosts.contains($0) }
      .sorted()
    for loss in survey.losses(at: archive) { complain(loss.line) }
    guard files.count <= Self.mostLooks else {
      return complain("\(archive): there are too many files; give those of one cluster")
    }
    for path in files { read(found: path, Document.Origin(foundAt: path.dropFirst(archive.count + 1))) }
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
        } else if !System.isPipe(path), !takes(path), ConfigurationFile.mayBe(named: name) {
          looks += 1
          if let obstacle = System.obstacle(toReading: path) { complain("\(path): \(obstacle)") }
          read(found: path, Document.Origin(foundAt: path.dropFirst(root.count)))
        }
      }
    }
  }

  private mutating func read(found path: String, _ origin: Document.Origin) {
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
