import Model

/// What an input is, by its first bytes alone: its name, its place and the way it came do not count.
package enum InputKind: Sendable {
  /// A log, or whatever else is read line by line.
  case text
  case archive
  case bundle
  /// Of `failscope analyze --format json`.
  case report
  /// Of `failscope host-script`.
  case hostOutput

  package static let greetingOfHost = Array("failscope.host/1 ".utf8)

  private static let recordsInBanner = 2

  /// `head` is decompressed.
  init(_ head: [UInt8], obstacle: FileError?) {
    guard obstacle != .archive else {
      self = head.starts(with: "failscope-bundle/manifest.json".utf8) ? .bundle : .archive
      return
    }
    self = .text
    var records = 0
    for line in head.lines {
      if head[line].starts(with: Self.greetingOfHost) { self = .hostOutput }
      if head[line].first == UInt8(ascii: "{"), Self.beginsReport(head[line.lowerBound...]) { self = .report }
      // A log that quotes such a beginning stays a log.
      if Self.isRecord(line, in: head) { records += 1 }
      if self != .text || records > Self.recordsInBanner { return }
    }
  }

  /// A pipe can still be read from its start afterwards; what cannot be opened counts as text.
  package init(at path: String) {
    let isStream = path == "-" || (try? FileStatus(path))?.kind == .stream
    let head = isStream ? OpenFile.peek(path) : (try? ByteStream(path))?.bytes(upTo: PlannedFile.headSize) ?? []
    self.init(head, obstacle: FileError.obstacle(in: head[...]))
  }

  /// Whether a text is more than a banner.
  package static func hasLog(in text: [UInt8]) -> Bool { text.lines.count { isRecord($0, in: text) } > recordsInBanner }

  private static func isRecord(_ line: Range<Int>, in text: [UInt8]) -> Bool {
    line.prefix(16).contains { text.span.looksLike("00:00:00", at: $0, end: line.upperBound) }
      || LineShape.isRecord(text.span, line) || LineShape.record(in: text.span, line) != nil
  }

  /// Also with sorted keys.
  private static func beginsReport(_ text: ArraySlice<UInt8>) -> Bool {
    [#"{"schema":"failscope.report/"#, #"{"cluster":{"dcs":"#].contains {
      text.prefix(100).lazy.filter { $0 > .blank }.starts(with: $0.utf8)
    }
  }
}

/// The files at some paths, each looked into once.
package struct InputSurvey: Sendable {
  private(set) var searches: [String: FileSearch] = [:]

  package init(_ paths: [String] = []) {
    for path in paths where searches[path] == nil { searches[path] = FileSearch(path, awaitsMissing: false) }
  }

  /// Those that failscope itself has written.
  package func files(_ kind: InputKind, at path: String) -> [String] {
    searches[path]?.stored.filter { $0.kind == kind }.map(\.path) ?? []
  }

  /// Without those in bundles.
  package func logs(at path: String) -> [String] {
    let bundles = files(.bundle, at: path).map { $0 + "/" }
    return searches[path]?.files.filter { $0.kind == .text }.map(\.path).filter {
      !bundles.contains(where: $0.hasPrefix)
    } ?? []
  }

  package func everything(at path: String) -> [String] { searches[path].map { $0.files.map(\.path) + $0.others } ?? [] }

  /// What could not be read.
  package func losses(at path: String) -> [InputDiagnostic] { searches[path]?.diagnostics.filter(\.isLoss) ?? [] }
}
