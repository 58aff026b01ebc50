import Parsers

/// Compiles parser files, and the comments in two files of `Vocabulary`.
///
/// A mistake in a file stops the build with its place and reason; the tests try the examples.
let arguments = CommandLine.arguments
guard arguments.count > 4 else {
  exit(saying: ["usage: ParserCompiler OUTPUT.swift EVENTS.swift FIELDS.swift PARSER.yaml..."])
}

let files = ParserFile.inOrder(arguments[4...]).map { ParserFile(name: $0, text: text(of: $0)) }
var catalogue = ParserCatalogue()
let mistakes = catalogue.load(files)
guard mistakes.isEmpty else { exit(saying: mistakes.map(\.description)) }

let vocabularies = arguments[2...3].map { vocabulary(in: text(of: $0)) }
save(generatedSource(catalogue, files, events: vocabularies[0], fields: vocabularies[1]), to: arguments[1])
