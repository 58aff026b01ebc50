import Algorithms
public import Model

extension Classified {
  /// Reduces each client without a parser to its attempts, and each other service to nothing.
  ///
  /// `given` is what the user says of sources by their names.
  public mutating func judgeOutsiders(
    among sources: inout [Source],
    given: [String: GivenPlace],
    _ catalogue: ParserCatalogue
  ) {
    let counted = sources.indices.prefix(tallies.count)
    // failscope's own output quotes the times of other sources, which say nothing about a clock.
    let echoes = counted.filter {
      tallies[$0].components.map { catalogue.components[$0].component.name } == ["failscope"]
    }
    if !echoes.isEmpty { readings.removeAll { echoes.contains($0.source.index) } }
    let open = counted.filter {
      sources[$0].outsider == nil && (tallies[$0].shape != nil || given.place(of: sources[$0].name) == .foreign)
    }
    // The lines between the blocks of a help request, or those of Compose itself, are no program's.
    let sourcesOfInputs = Dictionary(grouping: counted) { sources[$0].input }
    for index in open {
      let isOwnFile = sourcesOfInputs.count > 1 && sourcesOfInputs[sources[index].input]?.count == 1
      sources[index].isOfUnknownProgram =
        sources[index].isNamedByPrefix || isOwnFile || tallies[index].shape?.isClient == true
    }
    guard !open.isEmpty else { return }
    let stems = Set(counted.filter { tallies[$0].shape == nil && tallies[$0].lines > 0 }.map { sources[$0].stem })
    var lines = [[Event]?](repeating: nil, count: sources.count)
    for index in open { lines[index] = [] }
    for index in events.indices where events[index].kind != .remark {
      lines[events[index].source.index]?.append(events[index])
    }

    var finder = TraitFinder(catalogue)
    let component = ClientWords(catalogue)?.component ?? 0
    var kept: [Event] = []
    for index in open {
      let (source, shape) = (sources[index], tallies[index].shape ?? SourceShape())
      // A line that was held back may have had an event from a parser before.
      let own = (lines[index] ?? []).sorted { $0.arrival < $1.arrival }.chunked(on: \.arrival).compactMap { _, same in
        same.last(where: \.kind.isOfClient) ?? same.last
      }
      let commands = own.filter { $0.role == .runtime || $0.role == .operation }
      let place: GivenPlace? = given.place(of: source.name)
      let said: ClientUse? = place?.clientUse
      let isAside = place != .own && !stems.isEmpty && commands.isEmpty && source.isOtherService(besides: stems, shape)
      let isReport = !stems.isEmpty && shape.words.contains(.ownReport)
      guard shape.isClient || isAside || isReport || said == .unrelated else { continue }
      let name = TraitSet(finder.clientTraits(of: source.name).keys)
      var outsider = Outsider(.unrelated, isTied: false)
      if said != .unrelated, !isReport, place != nil || !name.contains(.namesOtherMatter) {
        let attempts = ClientAttempts(own, shape: shape, name: name, given: said, &finder)
        guard let found = attempts.outsider, found.use != .unrelated || isAside else { continue }
        outsider = found
        outsider.isGiven = place != nil
        kept += commands + (outsider.use == .unrelated ? [] : attempts.kept.map(\.ofClient))
      }
      sources[index].outsider = outsider
      tallies[index].componentBits = outsider.use == .unrelated ? 0 : 1 << UInt64(min(component, 63))
      (tallies[index].unrecognizedErrors, tallies[index].samples) = (0, [])
      if outsider.use != .unrelated { tallies[index].recognizedLines = tallies[index].lines }
    }
    let judged = Set(open.filter { sources[$0].outsider != nil })
    guard !judged.isEmpty else { return }
    var waiting = Dictionary(kept.map { ($0.arrival, $0) }) { first, _ in first }
    events = events.compactMap { event in
      guard judged.contains(event.source.index) else { return event }
      return event.kind == .remark ? (sources.count == 1 ? event : nil) : waiting.removeValue(forKey: event.arrival)
    }
    readings.removeAll { judged.contains($0.source.index) }
  }
}

extension Source {
  fileprivate var stem: [Substring] { ServiceName(name).stem }

  /// No parser reads their own logs; Patroni's lines tell whether they work.
  private static let unparsedStores = ["consul", "zoo"]

  /// A member that dies at its start has no line that a parser knows, so a name like the cluster's keeps its errors.
  fileprivate func isOtherService(besides stems: Set<[Substring]>, _ shape: SourceShape) -> Bool {
    let isContainer = isNamedByPrefix && [.compose, .composeTimestamps].contains(framing)
    let hasRun = shape.timedLines >= 20
    let isOwnFile = !isNamedByPrefix && path != "-" && hasRun
    if stem.contains(where: { Self.unparsedStores.contains(where: $0.contains) }) {
      return (isContainer || isOwnFile) && !stems.contains(stem) && hasRun
    }
    return (isContainer || isOwnFile) && !stems.contains(stem)
      && !ServiceName(name).resemblesCluster
  }
}
