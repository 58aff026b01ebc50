import Clocks
import Algorithms
import Configuration
import Model
import Reading

/// A short input, cut into its parts: logs, configurations, and what a person wrote around them.
struct Post {
  struct Line {
    enum Content { case record, other, empty, prose, configuration }

    fileprivate(set) var source: SourceID
    let number: Int
    let text: String
    var part: Content
    /// Nil for a line that a collector wrote, which is part of a log in any case.
    fileprivate let path: String?
    /// The name by which an agent calls itself in it.
    fileprivate var writer: String?
    /// `primary` or `standby`, if it is a heartbeat.
    fileprivate var statedRole: String?
    fileprivate var loose: LooseRecord?
    fileprivate var isFenced = false

    fileprivate var bare: Substring { text.trimming(while: \.isWhitespace) }
    fileprivate var isFence: Bool { bare.hasPrefix("```") || bare.hasPrefix("~~~") }
  }

  /// A longer input is taken for nothing but logs.
  static let (mostLines, mostBytes) = (5000, 2 << 20)

  /// The words of prose for the roles in heartbeats.
  private static let roles = ["leader": "primary", "replica": "standby"]

  private(set) var lines: [Line] = []
  private(set) var documents: [Document] = []
  /// Whether each block has got a source by its writer.
  private(set) var hasWriters = false
  /// Those of the input, then those of blocks that the prose gives to another node.
  private(set) var sources: [Source]

  /// Empties the lines of the batches that are no part of a log, and takes unknown prefixes off the others.
  init(_ batches: inout [LineBatch], sources: [Source], catalogue: ParserCatalogue) {
    self.sources = sources
    var explainer = LineExplainer(catalogue: catalogue)
    var looseLines = LooseLines(catalogue, isOneFile: Set(sources.map(\.input)).count == 1)
    for batch in batches {
      for record in batch.lines {
        let (id, text) = (
          SourceID(Int(record.source)), String(decoding: batch.bytes[record.range].prefix(8192), as: UTF8.self)
        )
        let source = sources[id].flatMap {
          Stamp(record.outer) == nil && ![.compose, .kubectl, .stern].contains($0.framing) ? $0 : nil
        }
        let found = source == nil ? nil : explainer.explain(text).first
        let program = record.program < 0 ? "" : batch.programs[Int(record.program)]
        let loose = found.flatMap { looseLines.record(in: text, $0, program: program, &explainer) }
        let isRecord = found?.head != nil || found?.event != nil || loose != nil
        lines.append(
          Line(
            source: id,
            number: Int(record.number),
            text: text,
            part: isRecord ? .record : text.allSatisfy(\.isWhitespace) ? .empty : .other,
            path: source?.path,
            writer: found?.fields[.name],
            statedRole: found?.event == .agentHeartbeat ? Self.roles[found?.fields[.role] ?? ""] : nil,
            loose: loose
          )
        )
      }
    }
    for (_, file) in lines.indices.filter({ lines[$0].path != nil }).chunked(on: { lines[$0].path }) {
      cut(Array(file))
      separateNodes(in: Array(file))
      separateWriters(in: Array(file))
      noteBlocks(in: Array(file))
    }
    rewrite(&batches)
  }

  private func rewrite(_ batches: inout [LineBatch]) {
    let programs = (batches.last?.programs ?? []) + lines.compactMap(\.loose?.program).distinct
    var rest = lines[...]
    for batch in batches.indices {
      batches[batch].programs = programs
      for index in batches[batch].lines.indices {
        var (line, record) = (rest.removeFirst(), batches[batch].lines[index])
        record.source = Int32(line.source.index)
        if [.prose, .configuration].contains(line.part) { record.length = 0 }
        // A replaced byte in the prefix has moved the offset.
        if let loose = line.loose.take(),
          batches[batch].bytes[record.range].starts(with: line.text.utf8.prefix(loose.offset))
        {
          record.start += UInt32(loose.offset)
          record.length -= UInt32(loose.offset)
          record.outer = LineTime(loose.time)
          record.program = Int32(loose.program.flatMap(programs.lastIndex) ?? -1)
        }
        batches[batch].lines[index] = record
      }
    }
  }

  /// Gives a block without a name to the member whose role the prose names above it: "The replica shows:".
  private mutating func separateNodes(in file: [Int]) {
    var blocks: [(role: String?, lines: [Int])] = []
    var role: String?
    for (isProse, run) in file.filter({ lines[$0].part != .empty }).chunked(on: { lines[$0].part == .prose }) {
      if isProse {
        role = run.last { !lines[$0].isMarkup }.flatMap { lines[$0].role }
      } else if run.contains(where: { lines[$0].part == .record }) {
        blocks.append((role ?? Set(run.compactMap { lines[$0].statedRole }).only, Array(run)))
      }
    }
    var writers: [String?: Set<String>] = [:]
    for (role, block) in blocks {
      for writer in block.compactMap({ lines[$0].writer }) { writers[role, default: []].insert(writer) }
    }
    guard Set(blocks.compactMap(\.role)).count > 1, writers[nil] == nil else { return }
    for case (let role?, let block) in blocks where !block.contains(where: { lines[$0].writer != nil }) {
      if let candidates = writers[role] {
        lines[block[0]].writer = candidates.only
        continue
      }
      guard var own = sources[lines[block[0]].source], !own.isNamedByPrefix else { continue }
      (own.name, own.isNamedByPrefix) = (role, true)
      if !sources.contains(own) { sources.append(own) }
      for index in block { lines[index].source = SourceID(sources.firstIndex(of: own) ?? 0) }
    }
  }

  /// A fence, a heading or a prompt begins a block, and a block has one writer.
  ///
  /// If a block names none or several, the lines stay one stream, in which only their contents show a writer.
  private mutating func separateWriters(in file: [Int]) {
    guard let shared = file.first.map({ lines[$0].source }), sources[shared]?.isNamedByPrefix == false else { return }
    let blocks = file.filter { lines[$0].source == shared }.split { lines[$0].part == .prose || lines[$0].isPrompt }
      .filter { $0.contains { lines[$0].part == .record } }
    let writers = blocks.compactMap { Set($0.compactMap { lines[$0].writer }).only }
    guard writers.count == blocks.count, Set(writers).count > 1, let source = sources[shared] else { return }
    hasWriters = true
    var sourceOfWriter = [writers[0]: shared]
    for (block, writer) in zip(blocks, writers) {
      if sourceOfWriter[writer] == nil {
        sourceOfWriter[writer] = SourceID(sources.count)
        sources.append(source)
      }
      for index in block { lines[index].source = sourceOfWriter[writer] ?? shared }
    }
  }

  /// A source whose last record is followed by prose ends where the author has ended it.
  ///
  /// Prose between its records shows nothing, as initdb writes sentences, too.
  private mutating func noteBlocks(in file: [Int]) {
    var endsAtProse: [SourceID: Bool] = [:]
    for (line, next) in file.filter({ [.record, .prose].contains(lines[$0].part) }).adjacentPairs() {
      if lines[line].part == .record { endsAtProse[lines[line].source] = lines[next].part == .prose }
      if lines[next].part == .record { endsAtProse[lines[next].source] = false }
    }
    for (source, isEnded) in endsAtProse where isEnded { sources[source.index].isBlock = true }
  }

  private mutating func cut(_ file: [Int]) {
    var isFenced = false
    for index in file {
      if lines[index].isFence { isFenced.toggle() }
      lines[index].isFenced = isFenced
    }
    // A diff, as `patronictl edit-config` prints it, lacks most of a configuration and so says nothing about defaults.
    var isInDiff = false
    for index in file {
      let text = lines[index].text
      isInDiff =
        text.hasPrefix("@@ -") || isInDiff && lines[index].part == .other && text.first.map("+- ".contains) == true
      if isInDiff { lines[index].part = .prose }
    }
    for (mayConfigure, run) in file.chunked(on: { lines[$0].mayConfigure }) where mayConfigure {
      // A second member's file begins with the same key as the first one's.
      let key = run.firstNonNil { lines[$0].topKey }
      for part in run.chunked(by: { key == nil || lines[$1].topKey != key }) { take(part) }
    }
    // A person does not repeat a sentence as a client does.
    let sentences = file.filter { lines[$0].part == .other && lines[$0].isSentence }
    let single = Set(
      Dictionary(grouping: sentences) { lines[$0].text.filter(\.isLetter) }.values.filter { $0.count < 8 }.joined()
    )
    var followsLog = false
    for index in file {
      if lines[index].part == .other, lines[index].isMarkup || !followsLog && single.contains(index) {
        lines[index].part = .prose
      }
      followsLog = lines[index].part == .record || lines[index].part == .other && followsLog
    }
  }

  private mutating func take(_ run: ArraySlice<Int>) {
    let part = run.trimming { lines[$0].part == .empty || lines[$0].bare.hasPrefix("#") }
    guard let first = part.first.map({ lines[$0] }), documents.count < Audit.mostDocuments,
      let document = Document(
        part.map { lines[$0].text }.joined(separator: "\n"),
        path: first.path ?? "",
        firstLine: first.number
      )
    else { return }
    documents.append(document)
    for index in run where lines[index].part != .empty { lines[index].part = .configuration }
  }

  func count(of part: Line.Content) -> Int { lines.count { $0.part == part } }

  /// As in `Patroni version: 4.0.6`, or in the output of `patroni --version`.
  var patroniVersion: String? {
    lines.lazy.filter { $0.part == .prose || $0.part == .other && $0.text.hasPrefix("patroni") }.firstNonNil { line in
      let words = line.text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "." }
      let next = words.drop { $0 != "patroni" && $0 != "patronictl" }.dropFirst().first { $0 != "version" }?
        .trimmingPrefix("v")
      return next.flatMap { $0.split(separator: ".").compactMap { Int($0) }.count == 3 ? String($0) : nil }
    }
  }

}

extension Post.Line {
  private static let proxyWords: Set<Substring> = [
    "global", "defaults", "listen", "frontend", "backend", "server", "option", "timeout", "mode", "bind",
    "default-server", "http-check", "maxconn", "log", "retries", "stats", "export",
  ]

  private var key: Substring? {
    let word = bare.prefix { $0.isLetter || $0.isNumber || "_-.*\"".contains($0) }
    let rest = bare.dropFirst(word.count)
    // A label such as `Config:` or `patroni.yml:` is no key.
    let isYAML = (rest == ":" || rest.hasPrefix(": ")) && word.first?.isUppercase != true && !word.contains(".")
    return !word.isEmpty && (isYAML || rest.drop { $0 == " " }.first == "=") ? word : nil
  }

  /// The last role that a sentence names before its colon.
  fileprivate var role: String? {
    guard bare.hasSuffix(":") else { return nil }
    return text.lowercased().split { !$0.isLetter }.reversed().firstNonNil { word in
      ["primary", "master", "leader"].contains(word)
        ? "primary" : ["standby", "replica", "secondary", "slave"].contains(word) ? "standby" : nil
    }
  }

  fileprivate var topKey: Substring? { text.first?.isWhitespace == false ? key : nil }

  fileprivate var mayConfigure: Bool {
    guard part == .other, !isFence else { return part == .empty }
    if bare.hasPrefix("#") { return isFenced || !text.hasPrefix("##") }
    return text.first?.isWhitespace == true || key != nil || bare.hasPrefix(";")
      || bare.hasPrefix("[") && bare.hasSuffix("]") && !bare.contains(" ")
      || Self.proxyWords.contains(bare.prefix { !$0.isWhitespace })
  }

  /// As in `[root@db1 ~]# journalctl` or `$ tail patroni.log`.
  fileprivate var isPrompt: Bool {
    let head = bare.prefix(80)
    return part == .other
      && (head.hasPrefix("$ ") || head.contains("@") && ["# ", "$ "].contains(where: head.contains))
  }

  /// Without what it quotes between backticks.
  private var ownWords: String { text.split(separator: "`", omittingEmptySubsequences: false).striding(by: 2).joined() }

  fileprivate var isMarkup: Bool {
    isFence || !isFenced && ["##", "**", "- [", "<details", "</details", "<summary"].contains(where: bare.hasPrefix)
  }

  /// Words without an error level or a time before them; a line that may be of a log stays one that is not understood.
  fileprivate var isSentence: Bool {
    let words = bare.trimmingPrefix { "-*> ".contains($0) }.split(separator: " ")
    guard !isFenced, let first = words.first, first.first?.isLetter == true,
      !first.contains(where: "=:[(|".contains) || words.count == 1, case let own = ownWords,
      !ErrorWords.occur(in: own.utf8.span), !text.beginsWithTime
    else { return false }
    let plain = words.count { $0.trimming(while: \.isPunctuation).allSatisfy(\.isLetter) }
    return plain * 2 >= words.count && (first.first?.isUppercase == true || bare.hasSuffix(":"))
      && !bare.hasPrefix("Traceback") && !bare.hasPrefix("During handling")
  }
}
