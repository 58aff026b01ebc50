import Clocks
import Algorithms
import CByteScan
import Configuration
import Model
import Reading

/// A short input, cut into its parts: logs, configurations, and what a person wrote around them.
struct Post {
  struct Line {
    enum Part { case record, other, empty, prose, configuration }

    let source: SourceID
    let number: Int
    let text: String
    var part: Part
    /// Nil for a line that a collector wrote, which is part of a log in any case.
    fileprivate let path: String?
    fileprivate var isFenced = false

    fileprivate var bare: Substring { text.trimming(while: \.isWhitespace) }
    fileprivate var isFence: Bool { bare.hasPrefix("```") || bare.hasPrefix("~~~") }
  }

  /// A longer input is taken for nothing but logs.
  static let (mostLines, mostBytes) = (5000, 2 << 20)

  private(set) var lines: [Line] = []
  private(set) var documents: [Document] = []

  /// Empties the lines of the batches that are no part of a log.
  init(_ batches: inout [LineBatch], sources: [Source], catalogue: ParserCatalogue) {
    var explainer = LineExplainer(catalogue: catalogue)
    for batch in batches {
      for record in batch.lines {
        let (id, text) = (
          SourceID(Int(record.source)), String(decoding: batch.bytes[record.range].prefix(8192), as: UTF8.self)
        )
        let source = sources[id].flatMap {
          Stamp(record.outer) == nil && ![.compose, .kubectl, .stern].contains($0.framing) ? $0 : nil
        }
        let found = source == nil ? nil : explainer.explain(text).first
        let isRecord = found?.head != nil || found?.event != nil
        lines.append(
          Line(
            source: id,
            number: Int(record.number),
            text: text,
            part: isRecord ? .record : text.allSatisfy(\.isWhitespace) ? .empty : .other,
            path: source?.path
          )
        )
      }
    }
    for (_, file) in lines.indices.filter({ lines[$0].path != nil }).chunked(on: { lines[$0].path }) {
      cut(Array(file))
    }
    var parts = lines.map(\.part)[...]
    for batch in batches.indices {
      for index in batches[batch].lines.indices where [.prose, .configuration].contains(parts.popFirst()) {
        batches[batch].lines[index].length = 0
      }
    }
  }

  private mutating func cut(_ file: [Int]) {
    var isFenced = false
    for index in file {
      if lines[index].isFence { isFenced.toggle() }
      lines[index].isFenced = isFenced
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

  func count(of part: Line.Part) -> Int { lines.count { $0.part == part } }

  /// As in `Patroni version: 4.0.6`, or in the output of `patroni --version`.
  var patroniVersion: String? {
    lines.lazy.filter { $0.part == .prose || $0.part == .other && $0.text.hasPrefix("patroni") }.firstNonNil { line in
      let words = line.text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "." }
      let next = words.drop { $0 != "patroni" && $0 != "patronictl" }.dropFirst().first { $0 != "version" }?
        .trimmingPrefix("v")
      return next.flatMap { $0.split(separator: ".").compactMap { Int($0) }.count == 3 ? String($0) : nil }
    }
  }

  /// What the rest of a record says about its reason: its DETAIL and HINT, or the error that ends its traceback.
  func detail(ofLine place: Int) -> String? {
    let later = lines[(place + 1)...].lazy.prefix(300).filter { [source = lines[place].source] in
      $0.source == source && $0.part != .empty
    }
    let notes = later.prefix(2).map { line in
      ["DETAIL", "HINT"].firstNonNil(line.text.firstRange).map { line.text[$0.lowerBound...] }
    }
    if case let found = notes.prefix(while: { $0 != nil }).compactMap(\.self), !found.isEmpty {
      return String(found.joined(separator: " ").prefix(400))
    }
    guard later.first?.text.contains("Traceback") == true else { return nil }
    let error = Array(later.dropFirst().prefix { $0.text.first?.isNumber != true }).last { line in
      let name = line.bare.prefix { !$0.isWhitespace }
      return name.hasSuffix(":")
        && (name.contains(".") || name.lowercased().hasSuffix("error:") || name.hasSuffix("Exception:"))
        && !line.text.hasPrefix(" ")
    }
    return error.map { String($0.bare.prefix(400)) }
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

  fileprivate var topKey: Substring? { text.first?.isWhitespace == false ? key : nil }

  fileprivate var mayConfigure: Bool {
    guard part == .other, !isFence else { return part == .empty }
    if bare.hasPrefix("#") { return isFenced || !text.hasPrefix("##") }
    return text.first?.isWhitespace == true || key != nil || bare.hasPrefix(";")
      || bare.hasPrefix("[") && bare.hasSuffix("]") && !bare.contains(" ")
      || Self.proxyWords.contains(bare.prefix { !$0.isWhitespace })
  }

  fileprivate var isMarkup: Bool {
    isFence || !isFenced && ["##", "**", "- [", "<details", "</details", "<summary"].contains(where: bare.hasPrefix)
  }

  /// Words without an error level or a time before them; a line that may be of a log stays one that is not understood.
  fileprivate var isSentence: Bool {
    let words = bare.trimmingPrefix { "-*> ".contains($0) }.split(separator: " ")
    guard !isFenced, let first = words.first, first.first?.isLetter == true,
      !first.contains(where: "=:[(|".contains) || words.count == 1, !ErrorWords.occur(in: text.utf8.span)
    else { return false }
    let plain = words.count { $0.trimming(while: \.isPunctuation).allSatisfy(\.isLetter) }
    return plain * 2 >= words.count && (first.first?.isUppercase == true || bare.hasSuffix(":"))
      && !bare.hasPrefix("Traceback") && !bare.hasPrefix("During handling")
  }
}
