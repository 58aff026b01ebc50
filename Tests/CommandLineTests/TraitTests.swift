import Foundation
import TestSupport
import Testing

@Suite("Traits in a user's parser files")
struct TraitTests {
  private let rule = """
    traits:
      - trait: store_rights
        events: [dcs.unreachable]
        pattern: 'token has expired'
        examples: ['ACL: token has expired']
        near_misses: ['lease has expired']
    """

  @Test func areAddedToTheBundledOnes() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(rule, to: "own.yaml")
    let line = "2026-05-12 10:00:00,000 ERROR: Request to server http://dcs:2379 failed: token has expired"
    #expect(try failscope(["parsers", "test", scratch.url.path]).status == 0)
    #expect(
      try failscope(["parsers", "match", "--parsers", scratch.url.path, line]).output.contains(
        "mentions_etcd, store_rights"
      )
    )
  }

  @Test(arguments: [
    ("store_rights", "rights", "there is no trait"), ("dcs.unreachable", "dcs.gone", "there is no event"),
    ("ACL: token", "ACL: key", "not found in its example"), ("lease", "a token", "found in its near miss"),
    ("pattern: '", "pattern: '(", "parenthesis"),
  ])
  func mistakesAreNamed(right: String, wrong: String, complaint: String) throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(rule.replacing(right, with: wrong), to: "own.yaml")
    let outcome = try failscope(["parsers", "test", scratch.url.path])
    #expect(outcome.status != 0 && (outcome.output + outcome.errors).contains(complaint))
  }
}
