import Algorithms
package import Model

/// Groups the lines that report trouble into episodes.
package struct TroubleReader: ReadsConditions {
  private struct Record {
    let line: Occurrence
    var details: [Occurrence] = []
  }

  private struct LinePlace: Hashable {
    let source: SourceID
    let line: Int
  }

  /// All that decides the episode of a known message, so that a loop's lines are answered once.
  private struct Repetition: Hashable {
    let source: SourceID
    let kind: EventKind
    let level: Level?
    let matches: [RuleMatch]
    let message: String
    let member: String?
    let details: RuleEpisode.Key.Details

    func hash(into hasher: inout Hasher) {
      hasher.combine(source.index &* 8191 &+ (matches.first?.number ?? kind.number))
    }
  }

  /// The length of the longest record in lines, including the lines of other sources in between.
  private static let longestRecord = 2000
  /// Beyond these, the lines of one message are not told apart: each episode takes a pass over the log.
  private static let mostEpisodes = 200

  let context: TroubleContext
  var conditions: Conditions { context.conditions }
  private let version: String?
  private let sequences: RuleSequences
  private let ends: TroubleEnds
  private let isEntranceClosed: Bool
  /// The events in time order, then the remarks.
  private var records: [Record] = []
  private let details: [LinePlace: [Occurrence]]
  private(set) var groups: [(episode: RuleEpisode, lines: [Occurrence])] = []
  /// The lines that a rule names as the end of a lasting trouble.
  private(set) var repairs: [RiskCode: [Occurrence]] = [:]

  /// `version` is that of Patroni.
  package init(_ context: TroubleContext, version: String?) {
    self.context = context
    self.version = version
    isEntranceClosed = context.tracks.startup != nil && context.conditions.closedEntrance != nil
    let events = context.log.occurrences.all.filter(\.mayShowTrouble)
    let lines = events + context.log.remarks
    let linked = lines.filter { $0.matches.contains { $0.needsOthers } }.sorted { $0.at < $1.at }
    sequences = RuleSequences(linked.map(\.event), version: version)
    ends = TroubleEnds(context.silences, among: linked)
    details = Dictionary(grouping: lines.filter { $0.record != nil }.sorted { $0.arrival < $1.arrival }) {
      LinePlace(source: $0.source, line: $0.record ?? 0)
    }
    // A routine line that matches a user's rule is a remark first, and may become an event later.
    let hasUsersSign = context.log.remarks.contains { $0.matches.contains(where: \.rule.isUsers) }
    let duplicates = Set(hasUsersSign ? events.map(\.arrival) : [])
    records = (events + context.log.remarks.filter { $0.record == nil && !duplicates.contains($0.arrival) }).map {
      line in
      Record(line: line, details: details(of: line))
    }
    groups = grouped()
    for line in lines where line.matches.contains(where: { $0.rule.ends != nil }) {
      for code in line.matches.whole.compactMap(\.rule.ends) { repairs[code, default: []].append(line) }
    }
  }

  /// The further lines of a record.
  func details(of line: Occurrence) -> [Occurrence] {
    let own = details.isEmpty ? nil : details[LinePlace(source: line.source, line: line.lineNumber)]
    // Each piece of a rotated log counts its lines anew.
    return own?.filter { $0 != line && (0...Self.longestRecord).contains($0.arrival - line.arrival) } ?? []
  }

  /// The episodes in the order of their first lines; `earlier` are the episodes that were open before these lines.
  package func episodes(after earlier: [RuleEpisode], citing evidence: [Evidence], incidents: [Incident])
    -> [RuleEpisode]
  {
    let numbers = Dictionary(grouping: evidence, by: \.source).mapValues { Set($0.map(\.line)) }
    let cited = log.sources.map { numbers[$0.name] ?? [] }
    let dated = incidents.filter(\.startedAt.isDated).sorted { $0.startedAt < $1.startedAt }
    let windows = dated.map { Window(from: $0.startedAt, to: $0.endedAt) }
    var own = groups.compactMap { episode, all -> RuleEpisode? in
      guard let last = all.last, !episode.hasEvent || !context.isRefuted(last) else { return nil }
      var episode = episode
      let lines = episode.answer.rank == .symptom && episode.hasEvent ? Self.lastRun(of: all, after: dated) : all
      if lines[0].at > episode.began, let record = records.last(where: { $0.line.arrival == lines[0].arrival }) {
        episode = self.episode(episode.key, record, answer(to: record) ?? episode.answer)
      }
      episode.last = tracks.evidence(last)
      episode.latest = last.at
      // PgBouncer logs that it closes a client's connection, and then the error that it sent.
      episode.count = last.kind == .poolerClientFailed ? lines.lineCount - lines.count + lines.clients : lines.lineCount
      episode.addition = context.vacancy(from: lines[0], to: last)
      episode.isMended = context.areReadsBack(after: last)
      episode.isCited = all.contains { cited[$0.source]?.contains($0.lineNumber) == true }
      var later = windows[...]
      for line in lines where !episode.isAside && !context.isOver(line) {
        later = later.drop { $0.to.map { $0 < line.at } ?? false }
        episode.isPassing = false
        episode.isAside = !later.prefix { $0.from <= line.at }.contains { $0.contains(line.at) }
      }
      let isSettled = zip(dated, windows).contains { incident, window in
        guard window.contains(last.at) else { return false }
        return incident.status == .resolved
          || (window.to != nil && !episode.answer.isLasting && !episode.answer.isFatal)
      }
      if context.isOver(last) {
        episode.isMended = true
      } else {
        ends.judge(&episode, lines: lines, isSettled: isSettled)
      }
      episode.isOpen = episode.isOpen || episode.closesEntrance
      return episode
    }
    Self.reopenCauses(of: &own)
    let citedByMessage = Dictionary(grouping: own.filter(\.isCited), by: \.message)
    for (index, episode) in own.enumerated() where episode.answer.rank != .cause {
      own[index].isCited = citedByMessage[episode.message, default: []].contains {
        $0.key.member == episode.key.member && $0.key.details == episode.key.details
      }
    }
    own.removeAll { episode in
      let isLoneWarning = episode.pace == nil && !episode.answer.isLasting && episode.answer.level == .warning
      return !episode.hasEvent && (!episode.isOpen || isLoneWarning) && tracks.startup?.contains(episode.latest) == true
    }
    for var old in earlier {
      if let index = own.firstIndex(where: { $0.key == old.key }) {
        own[index].count =
          old.latest < own[index].began ? old.count + own[index].count : max(old.count, own[index].count)
        (own[index].first, own[index].began) = (old.first, old.began)
      } else if old.latest <= log.firstAt + Horizon.series || !old.hasEvent {
        old.closesEntrance = false
        ends.judge(&old, lines: [])
        own.append(old)
      }
    }
    return own.sorted { ($0.began, $0.first.line) < ($1.began, $1.first.line) }
  }

  /// A symptom that paused when an incident was over, and comes back, is a new one.
  private static func lastRun(of lines: [Occurrence], after incidents: [Incident]) -> [Occurrence] {
    let ends = incidents.lazy.filter { $0.status == .resolved }.compactMap(\.endedAt)
    guard let last = lines.last, let end = ends.last(where: { $0 < last.at }) else { return lines }
    let first = lines.partitioningIndex { $0.at > end }
    return first > 0 && lines[first].at >= lines[first - 1].at + Horizon.calm ? Array(lines[first...]) : lines
  }

  /// A program may start in spite of an error, and refuse its work from then on.
  private static func reopenCauses(of episodes: inout [RuleEpisode]) {
    let repeating = episodes.filter { $0.isOpen && $0.count >= 3 && $0.answer.rank == .cause }
    let loops = Dictionary(grouping: repeating, by: \.last.source)
    for (index, cause) in episodes.enumerated()
    where cause.answer.isFatal && cause.answer.rank == .cause && !cause.isOpen {
      episodes[index].isOpen = loops[cause.last.source, default: []].contains {
        $0.component == cause.component && (cause.latest...cause.latest + Horizon.calm).contains($0.began)
      }
    }
  }

  private func grouped() -> [(episode: RuleEpisode, lines: [Occurrence])] {
    let closing = [conditions.lostEntrance, conditions.openPause]
    var (groups, places): ([(episode: RuleEpisode, lines: [Occurrence])], [RuleEpisode.Key: Int]) = ([], [:])
    var known: [Repetition: Int] = [:]
    for record in records {
      let line = record.line
      let closes = closing.contains(line)
      let hasRoom = groups.count < Self.mostEpisodes
      let details = RuleEpisode.Key.Details(
        reason: hasRoom ? line.emptiedBackend ?? line[.reason] : nil,
        state: hasRoom ? line[.state] ?? line[.slot] : nil,
        closesEntrance: closes
      )
      let mayBeInSequence = !record.details.isEmpty && !sequences.rules.isEmpty
      let repetition =
        line.kind == .remark || sequences.explained.contains(line.arrival) || mayBeInSequence
        ? nil
        : Repetition(
          source: line.source,
          kind: line.kind,
          level: line.event.level,
          matches: record.details.reduce(line.matches) { $0 + $1.matches },
          message: line.event.message,
          member: line.member,
          details: details
        )
      if let place = repetition.flatMap({ known[$0] }), !context.isExpected(line, isEntranceClosed: isEntranceClosed) {
        groups[place].lines.append(line)
        continue
      }
      guard let answer = answer(to: record) else { continue }
      let subject =
        answer.rule.flatMap { $0.says.isEmpty ? nil : $0.says }
        ?? (line.event.message.isEmpty && hasRoom ? "\((line[.error] ?? "").wording)" : line.event.message)
      let key = RuleEpisode.Key(
        subject: subject,
        member: line.member,
        source: line.member == nil && answer.isLasting ? log.name(of: line.source) : nil,
        rules: [answer.rule?.id, answer.reason.flatMap { $0.rank == .cause ? $0.id : nil }],
        details: details
      )
      if let repetition { known[repetition] = places[key] ?? groups.count }
      if let place = places[key] {
        groups[place].lines.insert(line, at: groups[place].lines.partitioningIndex { $0.at > line.at })
      } else {
        places[key] = groups.count
        groups.append((episode(key, record, answer), [line]))
      }
    }
    return groups
  }

  /// Nil if the record tells of no trouble.
  private func answer(to record: Record) -> LineAnswer? {
    let line = record.line
    let sequence = ([line] + record.details).firstNonNil { sequences.rules[$0.arrival] }
    let answer = LineAnswer(line.event, details: record.details.map(\.event), sequence: sequence, version: version)
    if answer.rule?.ends != nil { return nil }
    if sequence != nil || answer.rule?.isUsers == true { return answer }
    let level = line.event.level ?? .info
    guard line.kind == .remark else {
      let isTold = line.kind.routine(reason: line[.reason]).isRelevant && (answer.isKnown || level >= .warning)
      return isTold && !context.isExpected(line, isEntranceClosed: isEntranceClosed) ? answer : nil
    }
    guard !sequences.explained.contains(line.arrival) || answer.rank == .cause else { return nil }
    // A function of a client may raise any warning.
    let isOfStatement = level == .warning && record.details.contains(where: \.text.isEmpty)
    if answer.isKnown || answer.rank == .cause { return answer }
    return level >= .warning && !isOfStatement && line[.error] != "" ? answer : nil
  }

  private func episode(_ key: RuleEpisode.Key, _ record: Record, _ answer: LineAnswer) -> RuleEpisode {
    let (line, first) = (record.line, tracks.evidence(record.line))
    var episode = RuleEpisode(
      key: key,
      answer: answer,
      component: line.component,
      message: line.event.message,
      hasEvent: line.kind != .remark,
      first: first,
      last: first,
      began: line.at,
      latest: line.at
    )
    let details = record.details.filter { !$0.text.isEmpty }
    let telling = details.last { $0.event.matches.contains { $0.rule.id == (answer.reason ?? answer.rule)?.id } }
    let shown = line.role == .server ? details : [telling ?? details.last].compactMap(\.self)
    episode.detail = telling.map(tracks.evidence)
    episode.words = shown.isEmpty ? nil : String(shown.map(\.withoutHead).joined(separator: " ").prefix(400))
    episode.closesEntrance = key.details.closesEntrance
    episode.isRecord = line.hasOwnTime
    episode.isOfUpstream = line.isSaidByUpstream

    return episode
  }
}

extension Occurrence {
  fileprivate var withoutHead: Substring {
    ["DETAIL:", "HINT:"].firstNonNil(text.firstRange).map { text[$0.lowerBound...] }
      ?? (hasOwnTime ? self[.error] ?? "" : text)[...]
  }
}
