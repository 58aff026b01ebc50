import Analyzer
import Foundation
import Model
import TestSupport
import Testing

/// The files of a sample, a recording or a scenario, from which a test can cut a part as a user would.
struct SavedLog: Sendable, CustomTestStringConvertible {
  var testDescription: String
  /// The lines of each file, by its relative path.
  var files: [String: [Substring]]

  static let samples: [String] = folders(in: "samples")
  static let recordings: [String] = folders(in: "Tests/Chaos")

  static let packedRecordings: [String] = folders(in: "Tests/Chaos/varied").filter { $0.hasSuffix(".tar.xz") }

  static func folders(in parent: String) -> [String] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: Repository.root.path + "/" + parent)) ?? []
    return names.sorted().filter { !$0.hasSuffix(".md") && $0 != "varied" }.map { "\(parent)/\($0)" }
  }

  /// The same share of each file, as `head` and `tail` leave it.
  func cut(to share: ClosedRange<Double>) -> SavedLog {
    let parts = files.mapValues { lines in
      Array(lines[Int(share.lowerBound * Double(lines.count))..<Int(share.upperBound * Double(lines.count))])
    }
    return SavedLog(testDescription: "\(testDescription), cut to \(share)", files: parts)
  }

  /// Seeded cuts: every second one has lost its end, and the others their beginning, too.
  func cuts(_ count: Int) -> [SavedLog] {
    var dice = SeededGenerator(seed: UInt64(files.values.reduce(0) { $0 + $1.count }))
    return (0..<count).map { number in
      let end = Double.random(in: 0.2...1, using: &dice)
      return cut(to: (number.isMultiple(of: 2) ? 0 : .random(in: 0..<end, using: &dice))...end)
    }
  }

  func result(_ options: AnalysisOptions = AnalysisOptions()) throws -> AnalysisResult {
    let scratch = try ScratchDirectory()
    let paths = try files.filter { !$1.isEmpty }.sorted { $0.key < $1.key }.map { name, lines in
      try scratch.write(lines.joined(separator: "\n") + "\n", to: name)
    }
    return BatchAnalysis(options: options).run(paths: paths)
  }
}

extension SavedLog {
  /// `folder` is below the top of the repository.
  ///
  /// Of a recording, only the log is read; zstd files are left out.
  init(folder: String) throws {
    let root = Repository.root.path + "/" + folder
    let names =
      Self.recordings.contains(folder) ? ["compose.log.gz"] : try FileManager.default.subpathsOfDirectory(atPath: root)
    self.init(testDescription: folder, files: [:])
    for name in names {
      let path = root + "/" + name
      guard try FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType == .typeRegular,
        !name.hasSuffix(".zst")
      else { continue }
      let text = try runTool(["gzip", "--decompress", "--force", "--stdout", path]).output
      files[name.replacing(/\.gz$/, with: "")] = Self.lines(of: text)
    }
  }

  /// All logs of a recording, also those that the members and the client wrote into files.
  init(recording: String) throws {
    guard recording.hasSuffix(".tar.xz") else {
      try self.init(folder: recording)
      return
    }
    let archive = Repository.root.path + "/" + recording
    self.init(testDescription: recording, files: [:])
    for name in try runTool(["tar", "--list", "--file", archive]).output.split(separator: "\n").map(String.init)
    where name == "compose.log" || name.hasPrefix("files/") {
      files[name] = Self.lines(of: try runTool(["tar", "--extract", "--to-stdout", "--file", archive, name]).output)
    }
  }

  init(_ scenario: Scenario) {
    let files = ScenarioLog(scenario: scenario).files().mapValues(Self.lines)
    self.init(testDescription: scenario.testDescription, files: files)
  }

  private static func lines(of text: String) -> [Substring] {
    text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).dropLast().map(Substring.init)
  }
}
