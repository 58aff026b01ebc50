import Parsers

/// Compiles parser files, and the comments in three files of `Vocabulary`.
///
/// A mistake in a file stops the build with its place and reason; the tests try the examples.
let arguments = CommandLine.arguments
guard arguments.count > 5 else {
  exit(saying: ["usage: ParserCompiler OUTPUT.swift EVENTS.swift FIELDS.swift TRAITS.swift PARSER.yaml..."])
}

let files = ParserFile.inOrder(arguments[5...]).map { ParserFile(name: $0, text: text(of: $0)) }
var catalogue = ParserCatalogue()
let mistakes = catalogue.load(files)
guard mistakes.isEmpty else { exit(saying: mistakes.map(\.description)) }

let vocabularies = arguments[2...4].map { vocabulary(in: text(of: $0)) }
save(
  generatedSource(catalogue, files, events: vocabularies[0], fields: vocabularies[1], traits: vocabularies[2]),
  to: arguments[1]
)
