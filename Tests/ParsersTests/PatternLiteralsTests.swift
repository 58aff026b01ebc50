@testable import Parsers
import Testing

/// What is found of one pattern.
struct LiteralCase: CustomTestStringConvertible, Sendable {
  var pattern: String
  var prefixes: [String] = []
  var suffices = false

  var testDescription: String { pattern }
}

struct PatternLiteralsTests {
  @Test(arguments: [
    LiteralCase(pattern: "Leader key released", prefixes: ["Leader key released"], suffices: true),
    LiteralCase(pattern: "^Leader key", prefixes: ["Leader key"], suffices: true),
    LiteralCase(pattern: "Leader key$", prefixes: ["Leader key"]),
    LiteralCase(pattern: "Lock owner: .*", prefixes: ["Lock owner: "], suffices: true),
    LiteralCase(pattern: "Lock owner: .*$", prefixes: ["Lock owner: "]),
    LiteralCase(pattern: "Lock owner: (?!None)", prefixes: ["Lock owner: "]),
    LiteralCase(pattern: "row (?<id>\\d+)(?: of .*)?", prefixes: (0...9).map { "row \($0)" }, suffices: true),
    LiteralCase(pattern: "row (?<id>\\d+) of", prefixes: ["row "]),
    LiteralCase(pattern: "row (?<id>\\d+)\\b", prefixes: ["row "]),
    LiteralCase(pattern: "Lock owner: (?<leader>[^;]+); I am", prefixes: ["Lock owner: "]),
    LiteralCase(pattern: "(?:start|stop)ing up", prefixes: ["starting up", "stoping up"], suffices: true),
    LiteralCase(pattern: "no action\\.  ?i am", prefixes: ["no action. i am", "no action.  i am"], suffices: true),
    LiteralCase(pattern: "[Ll]ocal timeline", prefixes: ["Local timeline", "local timeline"], suffices: true),
    LiteralCase(pattern: "abcd?efgh", prefixes: ["abcefgh", "abcdefgh"], suffices: true),
    LiteralCase(pattern: "a{3}bc", prefixes: ["aaabc"], suffices: true),
    LiteralCase(pattern: "[Nn]o(?i:d)e", prefixes: ["NoDe", "Node", "noDe", "node"], suffices: true),
    LiteralCase(pattern: "raft(?:foo)?+foo", prefixes: ["raftfoofoo"], suffices: true),
    LiteralCase(pattern: "(?x) Leader \\  key", prefixes: ["Leader key"], suffices: true),
    LiteralCase(pattern: "WAL\\x20file \\[x\\]", prefixes: ["WAL file [x]"], suffices: true),
    LiteralCase(pattern: "caf(?:\u{e9}|\u{e8}) is", prefixes: ["caf\u{e9} is", "caf\u{e8} is"], suffices: true),
    LiteralCase(pattern: "cafe\\xC3[\\x80-\\xBF]", prefixes: ["cafe"]),
    LiteralCase(pattern: "(\\w+) \\1"),
    LiteralCase(pattern: "\\S+ became leader"),
    LiteralCase(pattern: "(?i)lag\\d"),
    LiteralCase(pattern: "one|two three"),
    LiteralCase(pattern: ".*"),
  ])
  func findsBeginnings(_ expected: LiteralCase) {
    var patterns = PatternSet()
    let literals = patterns.literals(of: patterns.add(expected.pattern), longest: 64)
    #expect(Set(literals.prefixes.map { String(decoding: $0, as: UTF8.self) }) == Set(expected.prefixes))
    #expect(literals.prefixSuffices == expected.suffices)
  }

  @Test("what an author says is taken where a pattern has no beginning")
  func statedTexts() {
    var message = MessageDefinition(
      location: ParserLocation(file: "f"),
      component: "test",
      name: "m",
      pattern: "\\S+ became leader"
    )
    message.contains = [" became leader"]
    #expect(message.inside == message.contains)
    message.literals.prefixes = [Array("it became".utf8)]
    #expect(message.inside == [])
  }

  @Test(arguments: [
    ("\\S+ became leader", "closing because: x", false),
    ("\\S+ became leader", "9ab became ", true),
    (".*leader", "closing because: x", true),
    ("closing$", "closing because", false),
    ("[a-z]{3,20}: done", "replication: do", true),
    ("[a-z]{3}: done", "replication: do", false),
    ("(?:a|b)*c", "aab", true),
    ("(?:a|b)*c", "aad", false),
    ("clos", "closing", true),
  ])
  func tellsWhichTextsAPatternCannotMatch(_ pattern: String, _ text: String, _ mayMatch: Bool) {
    var patterns = PatternSet()
    let found = patterns.mayMatch(patterns.add(pattern), textBeginningWith: Array(text.utf8))
    #expect(found == mayMatch)
  }
}
