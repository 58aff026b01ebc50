public import Model

/// The sources and programs of all inputs.
///
/// A name in a prefix is one source within a folder, so that hand-split pieces of a log join up. In another folder it
/// may belong to another cluster or day.
public struct SourceTable: Sendable {
  public private(set) var sources: [Source] = []
  public private(set) var programs: [String] = []
  /// The next line's position among the lines of all inputs.
  public internal(set) var nextArrival = 0

  /// Hostile input may have any number of names; further ones go to the input's own source.
  private static let limit = 4096

  private var named: [UInt64: LineOrigin] = [:]
  private var identifiers: [UInt64: Int32] = [:]
  private var units: [Int32: String] = [:]

  public init() {}

  /// Nil if the table is full.
  mutating func origin(_ bytes: Span<UInt8>, _ found: FramedLine, _ input: InputIdentity) -> LineOrigin? {
    let key = bytes.key(found.name, kind: input.folder ^ UInt64(found.nameKind.rawValue))
    if let origin = named[key] { return origin }
    guard named.count < Self.limit else { return nil }
    let place = found.nameKind == .origin ? Origin(text: bytes.text(found.name)) : nil
    let origin = addSource(
      of: input,
      framing: place?.framing ?? found.framing,
      named: name(bytes.text(found.name), found.nameKind)
    )
    sources[origin.source.index].origin = place
    sources[origin.source.index].isOfPodman =
      found.nameKind == .container && found.name.lowerBound > 0 && bytes[found.name.lowerBound - 1] == UInt8(ascii: "[")
    named[key] = origin

    return origin
  }

  /// The origin for a heading, which is the same as for a prefix with that host's name.
  mutating func section(_ node: String, of input: InputIdentity) -> LineOrigin? {
    let found = FramedLine(framing: .plain, nameKind: .host, name: 0..<node.utf8.count, payload: 0..<0)
    return origin(node.utf8.span, found, input)
  }

  /// Without `prefix`, the source is named after the input.
  mutating func addSource(of input: InputIdentity, framing: Framing, named prefix: SourceName? = nil) -> LineOrigin {
    let (name, isNamed) = (prefix?.name ?? input.name, prefix != nil)
    let pod = (prefix ?? SourceName(file: LogFileName(path: input.path), isFolderTelling: false)).pod
    sources.append(
      Source(name: name, path: input.path, input: input.index, framing: framing, isNamedByPrefix: isNamed, pod: pod)
    )
    return LineOrigin(source: SourceID(sources.count - 1), program: program(isNamed ? prefix?.program : input.program))
  }

  /// For a source whose first lines had no framing.
  mutating func setFraming(_ framing: Framing, of source: SourceID) {
    guard sources.indices.contains(source.index), sources[source.index].framing == .plain else { return }
    sources[source.index].framing = framing
  }

  mutating func setViewer(_ viewer: LogViewer?, of source: SourceID?) {
    if let viewer, let source { sources[source.index].viewer = viewer }
  }

  mutating func noteBlock(of source: SourceID) { sources[source.index].isBlock = true }

  mutating func notePieces(of source: SourceID) { sources[source.index].isInPieces = true }

  mutating func noteSearch(of source: SourceID) { sources[source.index].isSearched = true }

  mutating func noteUnit(of origin: LineOrigin) {
    if let unit = units[origin.program] { sources[origin.source.index].units.insert(unit) }
  }

  /// The index of a syslog identifier; -1 if it is empty or the table is full.
  mutating func program(_ bytes: Span<UInt8>, _ range: Range<Int>) -> Int32 {
    guard !range.isEmpty else { return -1 }
    if let index = identifiers[bytes.key(range)] { return index }
    guard identifiers.count < Self.limit else { return -1 }
    let index = Int32(truncatingIfNeeded: programs.count)
    identifiers[bytes.key(range)] = index
    // `patroni.service` and `postgresql@15-main` are the programs patroni and postgresql.
    var name = bytes.text(range)
    if name.hasSuffix(".service") { name.removeLast(8) }
    if let at = name.firstIndex(of: "@"), at > name.startIndex {
      units[index] = name
      name = String(name[..<at])
    }
    programs.append(name)
    return index
  }

  mutating func program(_ name: String?) -> Int32 {
    let bytes = Array((name ?? "").utf8)
    return program(bytes.span, 0..<bytes.count)
  }

  private func name(_ printed: String, _ kind: FramedLine.NameKind) -> SourceName {
    switch kind {
    case .none, .container, .host: return SourceName(name: printed)
    case .path: return SourceName(file: LogFileName(path: printed), isFolderTelling: true)
    case .origin:
      let origin = Origin(text: printed)
      return origin[.pod].map { name("\($0)/\(origin[.container] ?? "main")", .pod) }
        ?? SourceName(name: origin[.name] ?? "log")
    case .pod:
      // `pod/container`, `pod container` or only `pod`
      let parts = printed.split(maxSplits: 1) { $0 == "/" || $0 == " " }.map(String.init)
      let source = PodName.source(pod: parts.first ?? printed, container: parts.last ?? printed)
      // Two pods of one deployment must not become one source's name.
      let isTaken = sources.contains { $0.isNamedByPrefix && $0.name == source.name }
      return isTaken ? SourceName(name: source.pod ?? printed, pod: source.pod) : source
    }
  }
}

public struct InputIdentity: Hashable, Sendable {
  /// As given on the command line; `-` for standard input.
  public let path: String
  /// The index of the input in reading order; the pieces of a rotated log are one input.
  public var index: Int
  public var name: String
  public var program: String?
  var folder: UInt64

  public init(path: String, index: Int, name: String, program: String? = nil) {
    self.path = path
    self.index = index
    self.name = name
    self.program = program
    let bytes = Array(path.utf8)
    folder = bytes.span.hash(0..<(bytes.lastIndex(of: UInt8(ascii: "/")) ?? 0))
  }

  public static let standardInput = InputIdentity(path: "-", index: 0, name: "stdin")
}
