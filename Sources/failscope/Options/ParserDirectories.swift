import Analyzer
import BundledParsers
import Platform
import Reading

enum ParserDirectories {
  /// `~/.config/failscope/parsers`, or the same below `$XDG_CONFIG_HOME`; nil if the directory does not exist.
  static var configured: String? {
    let base = System.environment("XDG_CONFIG_HOME") ?? System.environment("HOME").map { $0 + "/.config" }
    guard let directory = base.map({ $0 + "/failscope/parsers" }), System.isDirectory(directory) else { return nil }
    return directory
  }

  /// The configured directory and those of `--parsers`; files in later directories take precedence.
  static func all(with given: [String]) -> [String] { (configured.map { [$0] } ?? []) + given }

  /// The bundled parsers in compact form, extended by the files in `directories`.
  ///
  /// Prints mistakes in these files to standard error.
  static func catalogue(_ directories: [String]) -> ParserCatalogue {
    extended(.bundled, by: directories)
  }

  /// One component with comments and examples, which the compact form lacks.
  static func documentation(of component: String, _ directories: [String]) -> ParserCatalogue {
    var catalogue = ParserCatalogue()
    _ = catalogue.load(bundledFiles.filter { describes($0, component) }, findsLiterals: false)
    return extended(catalogue, by: directories)
  }

  /// The bundled parser files in their original form.
  static var bundledFiles: [ParserFile] { ParserFile.unpacked(BundledParsers.sources) }

  private static func extended(_ catalogue: ParserCatalogue, by directories: [String]) -> ParserCatalogue {
    var catalogue = catalogue
    for directory in directories {
      for diagnostic in catalogue.load(directory: directory) { Complaint.write(diagnostic.description) }
    }
    return catalogue
  }

  /// Whether a file describes a component; a text search is faster than parsing the file.
  private static func describes(_ file: ParserFile, _ component: String) -> Bool {
    file.text.hasPrefix("component: \(component)\n") || file.text.contains("\ncomponent: \(component)\n")
  }
}
