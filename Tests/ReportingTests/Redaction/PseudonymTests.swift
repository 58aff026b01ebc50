import Model
import Testing

@testable import Reporting

@Suite("Pseudonyms")
struct PseudonymTests {
  private static func redactor(_ lines: [String], key: String? = nil, hidden: Set<Redactable>) -> Redactor {
    var names = NameCollector()
    for line in lines { names.take(line) }
    return Redactor(plan: RedactionPlan(hidden: hidden, key: key), names: names)
  }

  @Test("A name has the same pseudonym everywhere")
  func consistent() {
    let lines = ["host=acme-db1 user=alice", "acme-db1.prod.acme.com is down", "slot acme_db1, acme-db10 and acme-db1"]
    let redactor = Self.redactor(lines, hidden: [.names, .users])
    #expect(redactor.redacted(lines[0]) == "host=node-1 user=user-1")
    #expect(redactor.redacted(lines[1]) == "node-1.example is down")
    #expect(redactor.redacted(lines[2]) == "slot node_1, acme-db10 and node-1")
  }

  @Test("The pseudonym of a backend for reads is one, too")
  func backendForReads() {
    #expect(Self.redactor(["host=acme-replicas"], hidden: [.names]).redacted("acme-replicas") == "replicas-1")
  }

  @Test(
    "A name is replaced after a colour or an escape",
    arguments: ["\u{1B}[36m", "\u{1B}[1;36m", #"\n"#, #"\u003e"#]
  )
  func escaped(_ lead: String) {
    #expect(Self.redactor(["host=acme"], hidden: [.names]).redacted(lead + "acme |") == lead + "node-1 |")
  }

  @Test(
    "Names in the fields of PostgreSQL and Patroni",
    arguments: [
      "jdbc:postgresql://acme1/db?user=acme2&ssl=true",
      "2026-01-02 03:04:05.678 UTC [58] acme1@acme2 FATAL:  no", "2026-01-02 03:04:05 UTC:acme.org(5):a@b:[7]:LOG:  x",
      #"2026-01-02 03:04:05.678 UTC,"acme1","acme2",57,"acme3:5000",6a.39,1,,,,0,FATAL,28P01,"for user ""acme4""",,,"#,
      #"{"remote_host":"acme1","message":"could not translate host name \"acme2\" to address"}"#,
      #"ed": true, "database_system_identifier": "7711169988564066340","#,
      #"Got response: {"database_system_identifier": "7711169988564066340", "patroni": {"scope": "acme"}}"#,
    ]
  )
  func fields(_ line: String) {
    let text = Self.redactor([line], hidden: [.names, .users]).redacted(line)
    #expect(!text.contains("acme") && !text.contains("7711"), "\(text)")
  }

  @Test("Common words are no names")
  func generic() {
    let line = "user=postgres host=localhost dbname=postgres at 127.0.0.1 and ::1, http://DCS_HOST:2379"
    #expect(Self.redactor([line], hidden: Set(Redactable.allCases)).redacted(line) == line)
  }

  @Test(
    "Addresses are replaced by ones reserved for documentation and tests",
    arguments: [
      ("10.20.30.40:5432", "240.0.0.1:5432"), ("fe80::1a2b", "2001:db8::1"), ("from 10.20.30.40.", "from 240.0.0.1."),
      ("fd00:5000::1", "2001:db8::1"), ("fd00::8:44418", "2001:db8::1:44418"), ("fd00::7:5432", "2001:db8::1:5432"),
      ("fd00:1:2:3:a:b:c:d:7000", "2001:db8::1:7000"), ("[fd00::7:5432]:80", "[2001:db8::1]:80"),
      ("host=::ffff:172.31.77.88", "host=::ffff:240.0.0.1"),
    ]
  )
  func addresses(_ text: String, _ expected: String) {
    #expect(Self.redactor([text], hidden: [.addresses]).redacted(text) == expected)
  }

  @Test(
    "Times, versions, LSNs and counters are no addresses",
    arguments: ["21:57:54", "3.5.16", "0/3000000", "1/1/0/0", "PostgreSQL 17.2", "1.2.3.4.5", "::"]
  )
  func noAddresses(_ text: String) {
    #expect(Self.redactor([text], hidden: [.addresses]).redacted(text) == text)
  }

  @Test("An address that was not collected is hidden, too")
  func unannounced() {
    #expect(!Self.redactor([], hidden: [.addresses]).redacted("to 10.1.2.3").contains("10.1.2.3"))
  }

  @Test("With a key, a pseudonym depends only on the name and the key")
  func keyed() {
    let alone = Self.redactor(["host=acme-db2"], key: "k", hidden: [.names]).redacted("acme-db2")
    let among = Self.redactor(["host=acme-db1 host=acme-db2"], key: "k", hidden: [.names]).redacted("acme-db2")
    let other = Self.redactor(["host=acme-db2"], key: "other", hidden: [.names]).redacted("acme-db2")
    #expect(alone == among && alone != other && alone.hasPrefix("node-"))
  }
}
