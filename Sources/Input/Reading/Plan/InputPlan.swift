public import Model
/// The files to read, their order, and the names of their sources.
public struct InputPlan: Sendable {
  /// One input: a file, standard input, or the pieces of a rotated log.
  public struct Input: Hashable, Sendable {
    public var identity: InputIdentity
    /// In time order; `-` is standard input.
    public var files: [String]
    /// In bytes, as they are stored.
    public var size = 0

    /// The files as if all lay in the log's folder, for copies that do not keep the folders.
    package var filesInOneFolder: [String] {
      let folder = identity.path.dropLast(identity.path.reversed().prefix { $0 != "/" }.count)
      return files.map { String(folder) + String($0.split(separator: "/").last ?? "") }
    }
  }

  /// In reading order.
  public private(set) var inputs: [Input] = []
  public private(set) var diagnostics: [InputDiagnostic] = []
  /// Whether a second thread is worth starting.
  public private(set) var isLarge = false
  /// False with a pipe, which can be read only once.
  public private(set) var isRepeatable = false

  /// The contents of short files, which need not be opened again.
  private(set) var texts: [String: [UInt8]] = [:]

  /// Set if lines outside it may be left out.
  private(set) var period: ChosenPeriod?
  /// The bytes of all files; nil with a pipe or an archive.
  public private(set) var size: Int?

  /// Whether other inputs are read beside it.
  private(set) var isPart = false

  public static let largeSize = 4 << 20

  /// Rotated files become one input, copies are left out, and inputs are sorted by their first time.
  ///
  /// `awaitsMissing` accepts files that do not exist yet, for `tail`. `takes` is offered the files that are no logs.
  public init(
    paths: [String],
    awaitsMissing: Bool = false,
    period: ChosenPeriod? = nil,
    takes: (String) -> Bool = { _ in false }
  ) {
    self.init(
      paths,
      InputSurvey(),
      awaitsMissing: awaitsMissing,
      readsHostOutput: awaitsMissing,
      period: period,
      takes: takes
    )
  }

  /// `readsHostOutput` takes that for a log, where nobody has unpacked it; `isSorted` paths are those of a plan.
  package init(
    _ paths: [String],
    _ survey: InputSurvey,
    awaitsMissing: Bool = false,
    readsHostOutput: Bool,
    isSorted: Bool = false,
    period: ChosenPeriod?,
    takes: (String) -> Bool
  ) {
    var files: [PlannedFile] = []
    var found: Set<[UInt64]> = []
    let named = Set(paths)
    let split = SplitSearch(among: awaitsMissing ? [] : paths)
    diagnostics = split.diagnostics
    // The order in which they were given must change nothing.
    let distinct = split.joining(isSorted ? paths : named.sorted()).filter {
      named.count == 1 || !PlannedFile(path: $0).isOfOtherKind || !takes($0)
    }
    let searches = distinct.map { survey.searches[$0] ?? FileSearch($0, awaitsMissing: awaitsMissing) }
    let searched = Set(searches.flatMap(\.folders))
    for (path, search) in zip(distinct, searches) {
      let links = search.links.filter { !searched.contains((try? FileStatus($0))?.identity) }
      diagnostics +=
        search.omissions(at: path) { named.contains($0) || takes($0) } + links.map(InputDiagnostic.init(linkToFolder:))
      // Two paths may lead to the same file.
      files += search.files.filter { file in (file.status?.identity).map { found.insert($0).inserted } ?? true }
    }
    if !readsHostOutput { files.removeAll { $0.kind == .hostOutput } }
    isRepeatable = files.allSatisfy { $0.path != "-" && $0.status?.kind != .stream }
    for file in files where file.isWhole { texts[file.path] = file.firstBytes }
    let duplicates = DuplicateFiles(files)
    diagnostics += duplicates.diagnostics
    let groups = FileGroup.groups(of: duplicates.originals).map { $0.within(period) }
    self.period = period
    let nodes = FileGroup.foldersOfNodes(groups)
    inputs = FileGroup.ordered(groups).sorted { !isSorted && $0.side < $1.side }.enumerated().map { index, group in
      group.input(index, nodes: nodes)
    }
    if files.allSatisfy({ $0.status?.kind == .regular }) { size = inputs.reduce(0) { $0 + $1.size } }
    isLarge = groups.contains { group in
      group.files.reduce(0) { $0 + ($1.path == "-" ? Self.largeSize : $1.status?.size ?? 0) } >= Self.largeSize
    }
  }

  /// An instant before which the log does not end, if a large file shows one without being read.
  public var earliestEnd: Instant? { inputs.compactMap { $0.files.last.flatMap { FileProbes($0)?.earliestEnd } }.max() }

  /// The plan in which a name in a prefix is another source in each input.
  package var apart: InputPlan {
    var plan = self
    for index in inputs.indices { plan.inputs[index].identity.folder &+= UInt64(index) << 8 }
    return plan
  }

  /// Whether a name in a prefix is the same source in both inputs.
  package func sharesNames(_ one: Int, _ other: Int) -> Bool {
    inputs[one].identity.folder == inputs[other].identity.folder
  }

  /// The plan for one of its inputs, without the diagnostics.
  public func only(_ input: Input) -> InputPlan {
    var plan = self
    (plan.inputs, plan.diagnostics, plan.isPart) = ([input], [], true)
    return plan
  }
}
