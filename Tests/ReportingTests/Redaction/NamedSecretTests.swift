import TestSupport
import Testing

@testable import Reporting

@Suite("A named secret is hidden in any syntax")
struct NamedSecretTests {
  private static let redactor = Redactor(plan: RedactionPlan())
  private static let names = [
    "password", "Password", "PGPASSWORD", "db_password", "dbPassword", "spring.datasource.password", "client_secret",
    "accessToken", "api-key", "db_pass", "private_key",
  ]
  /// `§` stands for the name, and `¤` for the value.
  private static let forms = [
    "<§>¤</§>", "<a:§ type=\"text\">¤</a:§>", "<§><![CDATA[¤]]></§>", "&lt;§&gt;¤&lt;/§&gt;", "<db §=\"¤\"/>",
    "<property name=\"§\" value=\"¤\"/>", "<entry key=\"§\">¤</entry>", "<name>§</name><value>¤</value>",
    #"[{"name":"§","value":"¤"}]"#, "{Name:§ Value:¤ ValueFrom:nil}", "['tool', '--§', '¤']", #"["tool","--§","¤"]"#,
    "[tool, --§, ¤]", #""tool" "--§" "¤""#, "tool --§ ¤ -v", "tool -§ ¤ -v", "-D§=¤", "[('§', '¤')]", "[(b'§', b'¤')]",
    "[§, ¤]",
    #"{§,<<"¤">>}"#, #"#{<<"§">> => <<"¤">>}"#, #"{:§ "¤"}"#, "Array ( [§] => ¤ )", #"["§"]=> string(8) "¤""#,
    #"s:8:"§";s:8:"¤";"#, #"§: (string) (len=8) "¤""#, "env['§'] = '¤'", "{'§': ['¤', '¤']}", "map[§:[¤]]",
    "{§:¤ ¤ Port:1}", "Server=a;§={¤; ¤};Port=1", "/login?user[§]=¤&a=1", "/go?to=a%3F§%3D¤", "%7B%22§%22%3A%22¤%22%7D",
    "https://¤@git.example/a", "https://¤:x-oauth-basic@git.example/a", "with §: ¤", "{'§': Vault(b'¤')}",
    "{ §: [String: '¤'] }", "{ §: { value: '¤' } }", "+ env '§=¤ ¤'", #"§='¤'\''¤'"#,
    "{ §: \u{1B}[32m'¤'\u{1B}[39m }", "\"§\"\u{1B}[0m: \u{1B}[0;32m\"¤\"", #"{"value":"¤","name":"§"}"#,
    "['curl', '-u', 'app:¤']", "§:¤",
  ]

  private struct Writer {
    var random: SeededGenerator

    mutating func one<Choice>(of choices: [Choice]) -> Choice {
      choices[Int.random(in: choices.indices, using: &random)]
    }

    /// A map or structure, with any quotes and separators.
    mutating func structure() -> String {
      let quote = one(of: ["\"", "'", "\\\"", "&quot;", "`"])
      let (key, string) = (one(of: ["", quote]), one(of: ["", quote, quote]))
      let separator = one(of: [":", ": ", " : ", "=", " = ", "=>", " => ", " -> ", " := "])
      let wrapper = string.isEmpty ? ("", "") : one(of: [("", ""), ("", ""), ("Some(", ")"), ("b", ""), ("[", "]")])
      let value = wrapper.0 + string + (string.isEmpty ? "¤" : one(of: ["¤", "¤ ¤", "¤}, ¤"])) + string + wrapper.1
      let fields = [("host", string + "pg1" + string), ("§", value), ("port", "5432")].shuffled(using: &random)
      let (open, close) = one(of: [("{", "}"), ("&main.Config{", "}"), ("Config { ", " }"), ("map[", "]"), ("%{", "}")])
      return open + fields.map { key + $0 + key + separator + $1 }.joined(separator: one(of: [", ", " "])) + close
    }

    /// As it is, or as a field of JSON, logfmt or CSV.
    mutating func line(_ form: String, name: String) -> String {
      let value = one(of: ["LEAK", "x9LEAK", "LEAK-1_LEAK", "LEAK!LEAK", "äLEAK", "7LEAK+LEAK"])
      let text = "ERROR: no login: \(form) (refused)".replacing("§", with: name).replacing("¤", with: value)
      let escaped = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
      return one(of: [
        text, text, "{\"log\":\"\(escaped)\"}", "msg=\"\(escaped)\"", "1,\"\(text.replacing("\"", with: "\"\""))\"",
      ])
    }
  }

  @Test(arguments: 0..<20 as Range<UInt64>) func onlyTheValueIsHidden(seed: UInt64) {
    var writer = Writer(random: SeededGenerator(seed: seed))
    for form in Self.forms + (0..<60).map({ _ in writer.structure() }) {
      let line = writer.line(form, name: writer.one(of: Self.names))
      let text = Self.redactor.redacted(line)
      #expect(!text.contains("LEAK"), "\(line)")
      #expect(
        ["pg1", "5432", "(refused)"].allSatisfy { text.contains($0) == line.contains($0) },
        "\(line) gave \(text)"
      )
      #expect(Self.redactor.redacted(text) == text)
      guard form.contains("§") else { continue }
      let harmless = writer.line(form, name: writer.one(of: ["user", "password_file", "secretName", "token_type"]))
      #expect(Self.redactor.redacted(harmless) == harmless)
    }
  }

  @Test(arguments: ["readonly", "password", "service, user: app", "swordfish was refused"])
  func ordinaryWordMayBeThePassword(rest: String) {
    #expect(Self.redactor.redacted("password: " + rest).hasPrefix("password: [hidden]"))
  }

  @Test func theKeyFileOfEtcdctlIsNoSecret() {
    let command = "etcdctl --cert=/tls/client.pem --key=/tls/client-key alarm disarm"
    #expect(Self.redactor.redacted(command) == command)
    for line in ["tool --key=/swordfish", "tool --cert=/tls/client.pem --key=swordfish"] {
      #expect(!Self.redactor.redacted(line).contains("swordfish"))
    }
  }

  @Test(arguments: names) func sentencesStayWhole(name: String) {
    let reasons = [
      "Permission denied", "No such file or directory", "connection refused", "unbound variable", "parameter not set",
      "context deadline exceeded", "403 Forbidden", "password authentication failed", "[Errno 2] missing",
    ]
    let subjects = ["cannot read /run/secrets/§: ", "could not refresh §: ", "start.sh: line 3: §: ", "open \"§\": "]
    let others = [
      "KeyError: '§'", "failed to get §: vault is sealed", "failed to read §: AccessDeniedException: no",
      "column \"§\" of relation \"a\" does not exist", "index on (§, email) is missing", "§::text",
      "usage: tool <§> <host>", "option --§ requires an argument", "dial tcp §:8200: timeout",
      "columns ['§', 'a', 'b']",
      #"{"§":null,"a":1}"#, #"{"§":{"a":1}}"#, "ssh://admin@§/a", "the §, however, is old",
    ]
    var writer = Writer(random: SeededGenerator(seed: UInt64(name.count)))
    for form in subjects.flatMap({ subject in reasons.map { subject + $0 } }) + others {
      let line = writer.line(form, name: name)
      #expect(Self.redactor.redacted(line) == line)
    }
  }

  @Test(arguments: 0..<4 as Range<UInt64>) func halfALineUncoversNoOtherSecret(seed: UInt64) {
    var writer = Writer(random: SeededGenerator(seed: seed))
    for form in Self.forms + (0..<10).map({ _ in writer.structure() }) {
      let line = writer.line(form, name: "password")
      for length in stride(from: Int(seed), to: line.count, by: 4) {
        #expect(!Self.redactor.redacted("pwd=hunter2 " + line.prefix(length)).contains("hunter2"))
        #expect(!Self.redactor.redacted(line.dropFirst(length) + " pwd=hunter2").contains("hunter2"))
      }
    }
  }
}
