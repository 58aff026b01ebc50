import Model

/// Finds the logs at a path: a file, a folder or an archive.
struct FileSearch {
  private(set) var files: [PlannedFile] = []
  private(set) var diagnostics: [InputDiagnostic] = []

  private static let deepest = 16
  private static let mostFiles = 10_000
  /// A larger archive beside logs is a backup, which would take minutes to look through.
  private static let largestArchive = 1 << 30
  /// The budget for caching short files of archives, which saves reading the archive again for each.
  private var room = 32 << 20
  /// The files that are no logs.
  private(set) var others: [String] = []
  private(set) var stored: [(path: String, kind: InputKind)] = []
  /// The identities of the folders searched, and the links to folders in them.
  private(set) var (folders, links): ([[UInt64]?], [String]) = ([], [])
  /// False for files that are followed, which must be opened by their own paths.
  private let joinsParts: Bool
  /// Each split file in an archive takes another pass through it.
  private static let mostSplitFiles = 16

  /// `awaitsMissing` accepts a file that does not exist yet.
  init(_ path: String, awaitsMissing: Bool) {
    joinsParts = !awaitsMissing
    do throws(FileError) {
      let status = path == "-" ? nil : try FileStatus(path)
      var file = PlannedFile(path: path, status: status)
      switch status?.kind {
      case .stream, nil: files.append(file)
      case .regular, .insideArchive:
        let obstacle = file.readHead(from: try FileOpener().open(path))
        note(file)
        switch obstacle {
        case nil where file.kind == .report: break
        case nil: files.append(file)
        case FileError.archive?: list(path, depth: 1)
        case let obstacle?: throw obstacle
        }
      case .folder:
        var folder = path
        while folder.count > 1, folder.hasSuffix("/") { folder.removeLast() }
        walk(folder, depth: 0)
      }
    } catch let error where awaitsMissing && error.isMissing {
      files.append(PlannedFile(path: path))
    } catch {
      complain(path, error.reason, help: error.help)
    }
    guard files.count > Self.mostFiles else { return }
    files.removeLast()
    complain(path, "only the first \(Self.mostFiles) logs in it are read", help: "give fewer of them")
  }

  /// What the analysis leaves out; `isUsed` is offered the files that are no logs.
  func omissions(at path: String, isUsed: (String) -> Bool) -> [InputDiagnostic] {
    if files.isEmpty, let report = stored.first(where: { $0.kind == .report }) {
      return diagnostics + [InputDiagnostic(report.path, .report)]
    }
    var diagnostics = diagnostics
    if files.isEmpty, diagnostics.isEmpty {
      let reason = "no log files in this \(folders.isEmpty ? "archive" : "folder")"
      diagnostics.append(InputDiagnostic(path: path, reason: reason, help: "give the log files themselves"))
    }
    let names = others.filter { !isUsed($0) }.map { String($0.dropFirst(path.count).drop { $0 == "/" }) }
    return diagnostics
      + (names.isEmpty ? [] : [InputDiagnostic(path: path, reason: OtherFilesNote.text(names), isLoss: false)])
  }

  private mutating func note(_ file: PlannedFile) {
    // A bundle's own report counts with the bundle.
    guard file.kind != .text, file.kind != .archive,
      !stored.contains(where: { $0.kind == .bundle && file.path.hasPrefix($0.path + "/") })
    else { return }
    stored.append((file.path, file.kind))
  }

  private mutating func walk(_ folder: String, depth: Int) {
    guard depth <= Self.deepest else {
      return complain(folder, "too many folders in folders", help: "give it by its name")
    }
    do throws(FileError) {
      folders.append(try FileStatus(folder).identity)
      let paths = try FileContents.names(inFolder: folder).map { folder == "/" ? "/\($0)" : "\(folder)/\($0)" }
      let split = SplitSearch(among: joinsParts ? paths : [])
      diagnostics += split.diagnostics
      for path in split.joining(paths) where files.count <= Self.mostFiles {
        guard let status = try? FileStatus(path) else {
          let isLink = FileStatus.isLink(path)
          let (reason, help) = isLink ? ("the link is broken", "") : ("it cannot be opened by this name", "rename it")
          isLink && !PlannedFile(path: path).isNamedAsLog ? others.append(path) : complain(path, reason, help: help)
          continue
        }
        // A link to a folder could lead back here, or to the whole disk.
        if status.kind == .folder { FileStatus.isLink(path) ? links.append(path) : walk(path, depth: depth + 1) }
        if status.kind == .stream { others.append(path) }
        guard status.kind == .regular, look(PlannedFile(path: path, status: status)) == .archive else { continue }
        if status.size <= Self.largestArchive {
          list(path, depth: 1)
        } else {
          complain(path, "too large an archive to be looked through", help: "give it by its name if it holds logs")
        }
      }
    } catch {
      complain(folder, error.reason, help: error.help)
    }
  }

  /// One pass through an archive, then one through each nested archive.
  private mutating func list(_ archive: String, depth: Int) {
    guard depth <= FileOpener.deepest else {
      return complain(archive, "too many archives in archives", help: "unpack it if there are logs in it")
    }
    var (inner, logs): ([String], [String: (size: Int64, head: [UInt8])]) = ([], [:])
    let (knownFiles, knownOthers) = (files.count, others.count)
    do throws(FileError) {
      let reader = try ArchiveReader(try FileOpener().open(archive))
      while files.count <= Self.mostFiles, try reader.next() {
        var file = PlannedFile(path: "\(archive)/\(reader.path)")
        // macOS packs the attributes of `x.log` as `._x.log`.
        if file.name.stem.hasPrefix("._") { continue }
        if let first = logs[file.path] {
          _ = file.readHead(from: reader, kept: first.head.count)
          // A log only grows, so the same start and size show a copy; an unknown size is 0.
          if first.size > 0, first.size == reader.size, first.head == file.firstBytes { continue }
          complain(file.path, "only the first file of this name in the archive is read", help: "unpack the archive")
        } else if look(file, in: reader) == .archive {
          inner.append(file.path)
        }
        if let last = files.last, last.path == file.path { logs[file.path] = (reader.size, last.firstBytes) }
      }
    } catch {
      complain(archive, error.reason, help: error.help)
    }
    if joinsParts { joinParts(among: files[knownFiles...].map(\.path) + others[knownOthers...]) }
    for path in inner { list(path, depth: depth + 1) }
  }

  /// Replaces the parts in an archive, whose names are known only after each has been looked at.
  private mutating func joinParts(among paths: [String]) {
    let split = SplitSearch(among: paths)
    diagnostics += split.diagnostics
    for file in split.files.prefix(Self.mostSplitFiles) {
      let parts = Set(file.parts)
      files.removeAll { parts.contains($0.path) }
      others.removeAll(where: parts.contains)
      diagnostics.removeAll { parts.contains($0.path) }
      if look(PlannedFile(path: file.path)) == .archive {
        complain(file.path, "a split archive is not read in an archive", help: "unpack that archive")
      }
    }
  }

  /// Adds a file to the logs, the complaints or the others; returns `.archive` for an archive instead.
  private mutating func look(_ found: PlannedFile, in reader: ArchiveReader? = nil) -> FileError? {
    var file = found
    do throws(FileError) {
      let source: any ByteSource = if let reader { reader } else { try FileOpener().open(file.path) }
      let kept = reader != nil && room > 0 ? PlannedFile.headSize : PlannedFile.leastSize
      let obstacle = file.readHead(from: source, kept: kept)
      note(file)
      if obstacle == .archive { return obstacle }
      // A runbook or a chart among a ticket's attachments is no lost log.
      let isOther = obstacle == .binary || obstacle?.isDocument == true && !file.mentionsLog
      if let obstacle, !isOther || file.isNamedAsLog { throw obstacle }
      if file.isLog, reader != nil { room -= file.firstBytes.count }
      if file.isLog { files.append(file) } else { others.append(file.path) }
    } catch {
      // Keys and settings are often closed to the user who reads the logs.
      if file.isOfOtherKind { others.append(file.path) } else { complain(file.path, error.reason, help: error.help) }
    }
    return nil
  }

  private mutating func complain(_ path: String, _ reason: String, help: String) {
    diagnostics.append(InputDiagnostic(path: path, reason: reason, help: help))
  }
}
