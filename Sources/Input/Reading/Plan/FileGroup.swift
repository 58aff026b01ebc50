import Model

/// The pieces of one log, in time order.
struct FileGroup {
  let files: [PlannedFile]
  var name: LogFileName { files[0].name }
  var firstStamp: Stamp? { files.lazy.compactMap { $0.firstStamp }.first }

  /// Groups rotated files; each group takes the position of its first piece.
  static func groups(of found: [PlannedFile]) -> [FileGroup] {
    var files = found
    let folders = OldFolders(found.map(\.name))
    for index in files.indices { files[index].name.folder = folders.home(of: found[index].name) }
    let groups = Dictionary(grouping: files.indices) { index in
      files[index].isRead ? files[index].name.key : "stream \(files[index].path)"
    }
    return groups.values.sorted { $0[0] < $1[0] }.map { places in
      FileGroup(files: inTimeOrder(places.map { files[$0] }))
    }
  }

  /// Sorts the groups that have a time; the others keep their positions.
  static func ordered(_ groups: [FileGroup]) -> [FileGroup] {
    var ordered = groups
    for missing in [Stamp.Missing.nothing, .year] {
      let places = groups.indices.filter { groups[$0].firstStamp?.missing == missing }
      let sorted = places.map { (groups[$0].firstStamp?.milliseconds ?? 0, groups[$0].name.key, groups[$0]) }
        .sorted { ($0.0, $0.1) < ($1.0, $1.1) }
      for (place, group) in zip(places, sorted) { ordered[place] = group.2 }
    }
    return ordered
  }

  /// Whether a file without a time is from before the logs (-1) or after them (1), by its name.
  var side: Int {
    let words = firstStamp == nil ? name.stem.lowercased().split { !$0.isLetter } : []
    return words.contains("before") ? -1 : words.contains("after") || words.contains("now") ? 1 : 0
  }

  /// The folders that name a node (`pg1/patroni.log`): their files do not, and there are several folders or one log.
  static func foldersOfNodes(_ groups: [FileGroup]) -> Set<String> {
    let folders = Dictionary(grouping: groups, by: \.name.folder)
    let nodes = folders.filter { _, logs in logs.allSatisfy { SourceName.isGeneric($0.name.stem) } }
    return Set(nodes.filter { _, logs in folders.count > 1 || logs.count == 1 }.keys)
  }

  /// `nodes` is the result of `foldersOfNodes`.
  func input(_ index: Int, nodes: Set<String>) -> InputPlan.Input {
    // The analysis takes the folder of this path for that of the log.
    let path = (files.first { LogFileName(path: $0.path).folder == name.folder } ?? files[0]).path
    // A shell's `<(…)` is /dev/fd/63, whose number says nothing.
    let isNameless = path == "-" || path.hasPrefix("/dev/")
    let named = SourceName(file: name, isFolderTelling: nodes.contains(name.folder))
    let source = isNameless ? SourceName(name: "stdin") : named
    let identity = InputIdentity(path: path, index: index, name: source.name, program: source.program)
    return InputPlan.Input(
      identity: identity,
      files: files.map(\.path),
      size: files.reduce(0) { $0 + ($1.status?.size ?? 0) }
    )
  }

  /// Without the pieces that begin after a period, or whose successor begins before it; one piece stays on either side.
  func within(_ period: ChosenPeriod?) -> FileGroup {
    let starts = files.compactMap { $0.firstStamp?.missing == .nothing ? $0.firstStamp?.milliseconds : nil }
    // A file named after a weekday may have several weeks.
    guard let period, starts.count == files.count, !files.contains(where: { $0.name.piece == .weekday }) else {
      return self
    }
    let first = starts.lastIndex { $0 < period.printed.from } ?? 0
    return FileGroup(
      files: Array(files[first...max(first, starts.firstIndex { $0 > period.printed.to } ?? files.count - 1)])
    )
  }

  private static func inTimeOrder(_ files: [PlannedFile]) -> [PlannedFile] {
    let stamps = files.compactMap(\.firstStamp)
    let times = stamps.map(\.milliseconds)
    // Without a year, December may follow January: then the names decide.
    let isShort = (times.max() ?? 0) - (times.min() ?? 0) < 183 * 86_400_000
    let isComparable =
      stamps.count == files.count && Set(stamps.map(\.missing)).count == 1 && (isShort || stamps[0].missing == .nothing)
    return files.sorted { left, right in
      let (first, second) = (left.firstStamp?.milliseconds ?? 0, right.firstStamp?.milliseconds ?? 0)
      if isComparable, first != second { return first < second }
      return (left.name.piece, left.path) < (right.name.piece, right.path)
    }
  }
}
