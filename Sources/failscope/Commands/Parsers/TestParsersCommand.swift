import ArgumentParser
import Platform
import Reading

struct TestParsersCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "test",
    abstract: "Check parser files and run their examples.",
    discussion: """
      Without a directory, this checks the built-in files and those in ~/.config/failscope/parsers. It prints each mistake \
      with file and line, and then ends with status 1.
      """
  )

  @Argument(help: ArgumentHelp("Directory with parser files.", valueName: "dir"), completion: .directory)
  var directory: String?

  func run() throws {
    var mistakes = 0
    var count = 0
    if directory == nil {
      let files = ParserDirectories.bundledFiles
      count += files.count
      mistakes += report(ParserCheck.check(files))
    }
    if let directory = directory ?? ParserDirectories.configured {
      let (files, unreadable) = ParserFile.all(in: directory)
      guard !files.isEmpty || !unreadable.isEmpty else {
        throw Failure("\(directory) has no parser files. Their names must end in .yaml.")
      }
      count += files.count
      let base = holdsBundledFiles(files) ? ParserCatalogue() : ParserDirectories.catalogue([])
      mistakes += report(unreadable + ParserCheck.check(files, onTopOf: base))
    }
    guard mistakes == 0 else { throw ExitStatus.notAnalyzed }
    let files = count == 1 ? "1 parser file is" : "\(count) parser files are"
    try StandardOutput.write("\(files) correct, and all examples pass.\n")
  }

  /// Whether the directory holds failscope's own parser files: they then replace the bundled ones.
  private func holdsBundledFiles(_ files: [ParserFile]) -> Bool {
    func names(_ files: [ParserFile]) -> Set<Substring> {
      Set(files.map { $0.name.split(separator: "/").last ?? "" })
    }
    return names(ParserDirectories.bundledFiles).isSubset(of: names(files))
  }

  /// Prints mistakes as compilers do, so that editors can jump to them, and returns how many there are.
  private func report(_ diagnostics: [ParserDiagnostic]) -> Int {
    for diagnostic in diagnostics { Complaint.write(diagnostic) }
    return diagnostics.count
  }
}
