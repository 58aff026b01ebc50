import Configuration
import Platform
import Reading

/// A text file that may be a configuration.
struct ConfigurationFile {
  let path: String
  /// One byte more than a configuration may have, at most.
  let text: String

  static var workingFolder: String { System.realPath(of: ".") ?? "" }
  private static let prose = ["md", "txt", "log", "rst", "html"]
  private static let sourceCode = Set(
    "py pyc pyi swift go rs c h cc cpp java kt cs js jsx ts tsx rb php pl lua clj sql css svg feature".split(
      separator: " "
    )
  )

  static func isProse(_ path: String) -> Bool { prose.contains { path.hasSuffix("." + $0) } }

  /// Manuals, logs and source code only quote configurations.
  static func mayBe(named path: String) -> Bool {
    let endings = (path.split(separator: "/").last ?? "").split(separator: ".").dropFirst()
    return (!isProse(path) || endings.last == "txt") && !sourceCode.contains(endings.last ?? "")
      && !endings.contains { $0 == "log" || $0 == "csv" || $0 == "jsonl" }
  }

  init?(_ path: String) {
    guard !System.isPipe(path), let bytes = try? FileContents.decompressed(path, limit: Document.largest + 1),
      !bytes.contains(0)
    else { return nil }
    (self.path, text) = (path, String(decoding: bytes, as: UTF8.self))
  }

  func document(_ origin: Document.Origin) -> Document? {
    let isCut = text.utf8.count > Document.largest
    guard let document = isCut ? Document(beginning: text, path: path) : Document(text, path: path),
      origin == .named || !document.isLookalike
    else { return nil }
    return document.located(in: Self.workingFolder, origin: origin)
  }

  /// As a manifest of Kubernetes does, or the values of a chart.
  var wrapsPatronisSettings: Bool {
    [".yml", ".yaml"].contains(where: path.hasSuffix)
      && ["  loop_wait:", "  retry_timeout:", "PATRONI_CONFIGURATION", "SPILO_CONFIGURATION"].contains(
        where: text.contains
      )
  }
}
