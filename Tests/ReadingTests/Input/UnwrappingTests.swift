import Foundation
import Model
@testable import Reading
import TestSupport
import Testing

/// One log in the forms in which log stores, viewers and spreadsheets hand it over.
@Suite struct UnwrappingTests {
  struct Entry {
    var at: String
    var who: String
    var text: String
  }

  static let log = [
    Entry(
      at: "2025-08-10T21:57:21.333Z",
      who: "pg1",
      text: "2025-08-10 21:57:21,333 INFO: no action. I am (pg1), the leader"
    ),
    Entry(at: "2025-08-10T21:57:22.010Z", who: "monitor", text: "[21:57:22] WRITE: ID=200, Data='Test \"data\" #75'"),
    Entry(
      at: "2025-08-10T21:57:23.629Z",
      who: "pg2",
      text: "2025-08-10 21:57:23.629 UTC [50] FATAL:  could not receive data"
    ),
    Entry(at: "2025-08-10T21:57:23.630Z", who: "pg2", text: "\tserver closed the connection unexpectedly"),
    Entry(
      at: "2025-08-10T21:57:41.104Z",
      who: "haproxy",
      text: "<129>Aug 10 21:57:41 haproxy[8]: Server p/pg1 is DOWN"
    ),
    Entry(
      at: "2025-08-10T21:57:43.740Z",
      who: "pg2",
      text: "2025-08-10 21:57:43,740 INFO: promoted self to leader; by lock"
    ),
  ]

  struct Form: CustomTestStringConvertible {
    var name: String
    var write: @Sendable ([Entry]) -> String

    var testDescription: String { name }
  }

  private static func json(_ text: String) -> String {
    "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\t", with: "\\t") + "\""
  }

  private static func quoted(_ text: String) -> String { "\"" + text.replacing("\"", with: "\"\"") + "\"" }

  private static func nanoseconds(_ entry: Entry) -> String {
    "\(Instant(rfc3339: entry.at)?.milliseconds ?? 0)000000"
  }

  private static let forms = [
    Form(name: "a reply with streams and values") { log in
      let streams = Dictionary(grouping: log, by: \.who).sorted { $0.key < $1.key }.map { who, entries in
        let values = entries.reversed().map { "[\"\(nanoseconds($0))\", \(json($0.text))]" }.joined(separator: ", ")
        return "{\"stream\": {\"job\": \"db\", \"container\": \"\(who)\"}, \"values\": [\(values)]}"
      }
      return "{\"status\": \"success\", \"data\": {\"result\": [\(streams.joined(separator: ", "))]}}"
    },
    Form(name: "search hits with three quotes around a value") { log in
      let hits = log.map { entry in
        let message = entry.text.contains("\"") ? "\"\"\"\(entry.text)\"\"\"" : json(entry.text)
        return "{\"at\": \"\(entry.at)\", \"message\": \(message), \"pod\": \"\(entry.who)\"}"
      }
      return "{\"hits\": [\n\(hits.joined(separator: ",\n"))\n]}\n"
    },
    Form(name: "a table without a header that begins with the line") { log in
      log.map { "\($0.text.contains(",") ? quoted($0.text) : $0.text),\($0.who),\($0.at)\n" }.joined()
    },
    Form(name: "a table with numbered rows and drawn bars") { log in
      log.enumerated().map { " \($0 + 1). │ \($1.at) │ \($1.who) │ \($1.text) │\n" }.joined()
    },
    Form(name: "a page with a line for each cell") { log in
      let rows = log.map { entry in
        let cells = [entry.at, entry.who, entry.text.replacing("<", with: "&lt;").replacing(">", with: "&gt;")]
        return "<tr>\n" + cells.map { "  <td>\($0)</td>\n" }.joined() + "</tr>\n"
      }
      return "<table>\n\(rows.joined())</table>\n"
    },
    Form(name: "YAML with folded values") { log in
      log.map { entry in
        let value = entry.text.hasPrefix("<") ? entry.text : json(entry.text)
        let folded = value.replacing(" is ", with: " is\n  ").replacing(" not ", with: " not\\\n  \\ ")
        return "---\npod: \(entry.who)\ntext: \(folded)\ntime: '\(entry.at)'\n"
      }.joined()
    },
    Form(name: "search hits over many lines") { log in
      let hits = log.reversed().map {
        "    {\n      \"_source\": {\"@timestamp\": \"\($0.at)\", \"message\": \(json($0.text)),\n"
          + "        \"container\": {\"name\": \"\($0.who)\"}, \"tags\": [\"a\", \"b\"]}\n    }"
      }
      return "{\n  \"took\": 4,\n  \"hits\": {\"total\": 6, \"hits\": [\n\(hits.joined(separator: ",\n"))\n  ]}\n}\n"
    },
    Form(name: "an object a line, with a tag") { log in
      log.map { "db.\($0.who): [\(nanoseconds($0)), {\"name\": \"\($0.who)\", \"log\": \(json($0.text))}]\n" }.joined()
    },
    Form(name: "attributes as keys and values") { log in
      log.map {
        "{\"resource\": {\"attributes\": [{\"key\": \"container.name\", \"value\": {\"stringValue\": \"\($0.who)\"}}]}, "
          + "\"records\": [{\"timeUnixNano\": \"\(nanoseconds($0))\", \"body\": {\"stringValue\": \(json($0.text))}}]}\n"
      }.joined()
    },
    Form(name: "a table, newest first") { log in
      "Date,Host,Service,Content\r\n"
        + log.reversed().map { "\($0.at),db-host,\($0.who),\(quoted($0.text))\r\n" }.joined()
    },
    Form(name: "a table with semicolons below a title") { log in
      "Exported by nobody\n\"time\";\"message\";\"source\"\n"
        + log.map { "\"\($0.at)\";\(quoted($0.text));\"\($0.who)\"\n" }.joined()
    },
    Form(name: "lines behind a time and a stream") { log in
      log.map { "\($0.at.dropLast())+00:00 \($0.who)/app/77b629195665a72b \($0.text)\n" }.joined()
    },
    Form(name: "lines behind labels") { log in
      log.map { "\($0.at) {container=\"\($0.who)\", host=\"db\"} \($0.text)\n" }.joined()
    },
    Form(name: "lines in quotes behind names") { log in
      log.map { "time=\($0.at) host=\($0.who) msg=\(json($0.text))\n" }.joined()
    },
    Form(name: "YAML") { log in
      log.map {
        let text = $0.text.replacing("'", with: "''")
        return "---\nlabels:\n  app: db\npod: \($0.who)\ntext: '\(text)'\ntimestamp: '\($0.at)'\n"
      }.joined()
    },
    Form(name: "YAML with its texts in blocks, from Windows") { log in
      log.map { "pod: \($0.who)\r\ntimestamp: \($0.at)\r\ntext: |\r\n  \($0.text)\r\n" }.joined()
    },
    Form(name: "records of psql") { log in
      log.map { "-[ RECORD 1 ]--\nat   | \($0.at)\nnode | \($0.who)\nline | \($0.text)\n" }.joined()
    },
    Form(name: "a table drawn with bars") { log in
      "| time | node | line |\n| --- | --- | --- |\n"
        + log.map { "| \($0.at) | \($0.who)   | \($0.text) |\n" }.joined()
    },
    Form(name: "members in lists of fields and values") { log in
      let rows = log.map { entry in
        let members = [("@timestamp", entry.at), ("@message", entry.text), ("@logStream", entry.who)]
        return "[\(members.map { "{\"field\": \"\($0)\", \"value\": \(json($1))}" }.joined(separator: ", "))]"
      }
      return "{\"results\": [\(rows.joined(separator: ",\n"))], \"status\": \"Complete\"}"
    },
    Form(name: "what Ruby prints, behind a tag") { log in
      log.map { "\($0.at) db.\($0.who): {\"log\"=>\(json($0.text)), \"name\"=>\"\($0.who)\"}\n" }.joined()
    },
    Form(name: "what Python prints") { log in
      log.map {
        let text = $0.text.replacing("'", with: "\\'").replacing("\t", with: "\\t")
        return "{'at': '\($0.at)', 'who': '\($0.who)', 'text': '\(text)'}\n"
      }.joined()
    },
    Form(name: "what Node.js prints") { log in
      log.map { "{ at: '\($0.at)', who: '\($0.who)', text: \(json($0.text)) }\n" }.joined()
    },
    Form(name: "values in lists, and with marks") { log in
      log.map {
        let text = json($0.text)
        let fields = "\"at\": [\"\($0.at)\"], \"line\": [\(text)], \"who\": [\"\($0.who)\"]"
        return "{\"highlight\": {\"line\": [\(text)]}, \(fields)}\n"
      }.joined()
    },
    Form(name: "a table with labels in a cell") { log in
      "labels,Time,Line,id\n"
        + log.enumerated().map { index, entry in
          let labels = quoted("{\"app\":\"db\",\"container\":\"\(entry.who)\"}")
          return "\(labels),\(entry.at),\(quoted(entry.text)),\(index)_5\n"
        }.joined()
    },
    Form(name: "an object for each number") { log in
      let rows = log.enumerated().map {
        "\"\($0)\": {\"at\": \"\($1.at)\", \"who\": \"\($1.who)\", \"line\": \(json($1.text))}"
      }
      return "{\(rows.joined(separator: ", "))}"
    },
    Form(name: "a list for each column") { log in
      let columns = [("at", log.map(\.at)), ("node", log.map(\.who)), ("line", log.map(\.text))]
      return "{\(columns.map { "\"\($0)\": [\($1.map(json).joined(separator: ", "))]" }.joined(separator: ", "))}"
    },
    Form(name: "an object for each column, with numbered values") { log in
      let columns = [("at", log.map(\.at)), ("line", log.map(\.text)), ("node", log.map(\.who))]
      return "{"
        + columns.map { name, values in
          "\"\(name)\": {\(values.enumerated().map { "\"\($0)\": \(json($1))" }.joined(separator: ", "))}"
        }.joined(separator: ", ") + "}"
    },
    Form(name: "objects in a table's cells") { log in
      "_id,_source\n"
        + log.enumerated().map { index, entry in
          let object = "{\"when\": \"\(entry.at)\", \"line\": \(json(entry.text)), \"node\": \"\(entry.who)\"}"
          return "\(index),\(quoted(object))\n"
        }.joined()
    },
  ]

  private static func read(_ name: String, _ bytes: [UInt8]) throws -> [ReadLine] {
    let folder = try TemporaryFolder()
    return read([try folder.write(name, bytes)])
  }

  private static func read(_ paths: [String]) -> [ReadLine] {
    var reader = LineReader(plan: InputPlan(paths: paths))
    var lines: [ReadLine] = []
    while let batch = reader.next() { lines += ReadLine.lines(batch, reader.sources) }
    #expect(reader.diagnostics.allSatisfy { $0.reason.contains("other file") })
    return lines
  }

  @Test(arguments: forms)
  func givesTheLinesWithTheirTimesAndNames(form: Form) throws {
    let lines = try Self.read("export.txt", Array(form.write(Self.log).utf8))
    #expect(lines.map(\.payload) == Self.log.map(\.text))
    #expect(lines.map(\.source) == Self.log.map(\.who))
    #expect(lines.map { $0.outer?.instant } == Self.log.map { Instant(rfc3339: $0.at) })
  }

  /// Grafana's download, Docker Desktop's export, and syslog without a host.
  @Test(arguments: ["1754863063740\t2025-08-10T21:57:43.740Z\t", "2025-08-10 23:57:43 ", "Aug 10 23:57:43 db[707]: "])
  func takesOffATimeWithoutAName(prefix: String) throws {
    let texts = [1, 4, 0, 2].map { Self.log[$0].text }
    let lines = try Self.read("pg2.txt", Array(texts.map { prefix + $0 + "\n" }.joined().utf8))
    #expect(lines.map { "\($0.source) \($0.payload)" } == texts.map { "pg2 " + $0 })
    #expect(lines.allSatisfy { $0.outer != nil })
  }

  /// Lines of one second repeat the number, as the lines of a pod repeat its name.
  @Test(arguments: ["", ".740", "740", "740000", "740000000"])
  func takesAUnixTimeForNoPod(fraction: String) throws {
    let log = Self.log.prefix(5)
    let text = log.map { "1754863063\(fraction) \($0.who) \($0.text)\n" }.joined()
    let lines = try Self.read("export.txt", Array(text.utf8))
    #expect(lines.map { "\($0.source) \($0.payload)" } == log.map { "\($0.who) \($0.text)" })
    #expect(lines.allSatisfy { $0.outer?.milliseconds == (fraction.isEmpty ? 1_754_863_063_000 : 1_754_863_063_740) })
  }

  /// Each writer's lines stand together, and no collector's time is beside them.
  private static let groupedForms = [
    grouped("a string for each writer", open: "{", separator: ",\n", close: "}") { who, lines in
      "\(json(who)): \(json(lines.joined(separator: "\n")).replacing("\n", with: "\\n"))"
    },
    grouped("an object for each writer between prose", open: "TASK [debug] ****\n") { who, lines in
      "ok: [\(who)] => {\n  \"lines\": [\n    \(lines.map(json).joined(separator: ",\n    "))\n  ]\n}\n"
    },
    grouped("a line for each writer") { who, lines in "\(who) | rc=0 | (stdout) \(lines.joined(separator: "\\n"))" },
    grouped("numbered lines below a path") { who, lines in
      "logs/\(who).log\n" + lines.enumerated().map { "\($0 + 1):\($1)\n" }.joined()
    },
    grouped("a path between rules") { who, lines in ":::::\n\(who).log\n:::::\n" + lines.joined(separator: "\n") },
    grouped("the results of an Ansible command") { who, lines in
      "\(who) | CHANGED | rc=0 >>\n" + lines.joined(separator: "\n")
    },
    grouped("a host before each line, as pdsh prints it") { who, lines in
      lines.map { "\(who): \($0)" }.joined(separator: "\n")
    },
    grouped("no blank behind the bar, as nerdctl prints it") { who, lines in
      lines.map { "\(who) |\($0)" }.joined(separator: "\n")
    },
    grouped("indented lines below a name") { who, lines in "\(who):" + lines.map { "\n    \($0)" }.joined() },
    grouped("matches of grep with their context") { who, lines in
      lines.enumerated().map { $0 % 2 == 0 ? "\(who).log:\($0 + 1):\($1)" : "\(who).log-\($0 + 1)-\($1)" }
        .joined(separator: "\n")
    },
  ]

  private static func grouped(
    _ name: String,
    open: String = "",
    separator: String = "\n",
    close: String = "",
    _ write: @escaping @Sendable (String, [String]) -> String
  ) -> Form {
    Form(name: name) { log in
      let writers = Dictionary(grouping: log, by: \.who).sorted { $0.key < $1.key }
      return open + writers.map { write($0, $1.map(\.text)) }.joined(separator: separator) + close + "\n"
    }
  }

  /// The longer log does not fit into the first block, from which the form is detected.
  @Test(.slow, arguments: groupedForms, [3, 300])
  func givesEachWritersLines(form: Form, copies: Int) throws {
    let log = (0..<copies).flatMap { _ in Self.log.filter { !$0.text.hasPrefix("\t") } }
    let texts = Set(log.map(\.text))
    let lines = try Self.read("export.txt", Array(form.write(log).utf8)).filter { texts.contains($0.payload) }
    let (read, written) = (lines.map { "\($0.source) \($0.payload)" }, log.map { "\($0.who) \($0.text)" })
    #expect(Set(read) == Set(written))
    #expect(read.count == written.count)
  }

  @Test(.slow) func leavesALineWholeWhoseEscapedFeedsBeginNoRecord() throws {
    let long = Self.log[0].text + String(repeating: "\\n2025-03-11,", count: 60_000)
    let texts = Array(repeating: Self.log[0].text, count: 60) + [long]
    let text = texts.enumerated().map { "pg\($0 % 3) > \($1)\n" }.joined()
    #expect(try Self.read("export.txt", Array(text.utf8)).map(\.payload.utf8.count) == texts.map(\.utf8.count))
  }

  @Test func readsASpreadsheetsOnlyColumn() throws {
    let log = (0..<20).flatMap { _ in Self.log }
    let rows = log.map { "\($0.who) | \($0.text)" }.map { $0.contains(",") ? Self.quoted($0) : $0 }
    let lines = try Self.read("export.csv", Array(rows.joined(separator: "\n").utf8))
    #expect(lines.map { "\($0.source) \($0.payload)" } == log.map { "\($0.who) \($0.text)" })
  }

  @Test func looksBeyondTheFirstBlockOfOneLongLine() throws {
    let log = (0..<300).flatMap { _ in Self.log }
    let columns = [log.map { "{\"job\": \"db\", \"pod\": \"\($0.who)\"}" }, log.map { Self.json($0.text) }]
    let text = "{\"values\": [" + columns.map { "[\($0.joined(separator: ","))]" }.joined(separator: ",") + "]}"
    let lines = try Self.read("frames.json", Array(text.utf8))
    #expect(lines.map { "\($0.source) \($0.payload)" } == log.map { "\($0.who) \($0.text)" })
  }

  /// What has a row on each line can be followed while it grows.
  @Test(arguments: ["an object a line, with a tag", "lines behind a time and a stream", "lines behind labels"])
  func givesTheSameInPortions(name: String) throws {
    let form = try #require(Self.forms.first { $0.name == name })
    let bytes = Array(form.write(Self.log).utf8)
    let lines = ReadLine.read(bytes)
    #expect(lines.map(\.payload) == Self.log.map(\.text))
    #expect(lines.map(\.source) == Self.log.map(\.who))
    #expect(lines.map { $0.outer?.instant } == Self.log.map { Instant(rfc3339: $0.at) })
    #expect(ReadLine.read(bytes, portions: [7]) == lines)
  }

  @Test func readsTimesAsSpreadsheetsAndViewersWriteThem() throws {
    let times: [(String, String)] = [
      ("\"Aug 10, 2025 @ 23:57:59.788\"", "2025-08-10T23:57:59.788Z"),
      ("\"8/10/2025, 11:57:59.788 PM\"", "2025-08-10T23:57:59.788Z"),
      ("10.08.2025 23:57", "2025-08-10T23:57:00Z"), ("1754863063741", "2025-08-10T21:57:43.741Z"),
      ("31/12/2025 12:30:05 AM", "2025-12-31T00:30:05Z"),
      ("Sun Aug 10 23:57:59 CEST 2025", "2025-08-10T23:57:59Z"), ("10 Aug 2025 23:57:59", "2025-08-10T23:57:59Z"),
      ("\"Sun, 10 Aug 2025 21:57:59 GMT\"", "2025-08-10T21:57:59Z"), ("10-Aug-2025 23:57", "2025-08-10T23:57:00Z"),
      ("10/Aug/2025:21:57:59 +0000", "2025-08-10T21:57:59Z"), ("2025/08/10 21:57:59.5", "2025-08-10T21:57:59.500Z"),
      ("20250810T215759Z", "2025-08-10T21:57:59Z"), ("/Date(1754863063741)/", "2025-08-10T21:57:43.741Z"),
      ("8/10/25 11:57:59 PM", "2025-08-10T23:57:59Z"), ("2025-08-10 23:57:59 CEST", "2025-08-10T23:57:59Z"),
    ]
    for (written, instant) in times {
      let text = "at,who,line\n\(written),pg1,\"\(Self.log[0].text)\"\n\(written),pg2,\"\(Self.log[2].text)\"\n"
      let lines = try Self.read("table.csv", Array(text.utf8))
      #expect(lines.map(\.source) == ["pg1", "pg2"])
      #expect(lines.map { $0.outer?.milliseconds } == [0, 1].map { _ in Instant(rfc3339: instant)?.milliseconds })
    }
  }

  @Test(.slow, arguments: [600, 12_000])
  func findsTheWritersBehindALongStream(length: Int) throws {
    let form = try #require(Self.forms.first { $0.name == "a reply with streams and values" })
    let log = [Entry](repeating: Self.log[0], count: length) + [Entry](repeating: Self.log[5], count: 100)
    let lines = try Self.read("export.json", Array(form.write(log).utf8))
    #expect(lines.map(\.source) == log.map(\.who))
  }

  @Test func takesNoOtherColumnForTheWriter() throws {
    let rows = (0..<1000).map {
      "\(Self.log[0].at),pg1,\($0 < 600 ? "info" : "error"),\(Self.quoted(Self.log[0].text))\n"
    }
    let lines = try Self.read("table.csv", Array(("at,host,level,line\n" + rows.joined()).utf8))
    #expect(Set(lines.map(\.source)) == ["table"])
  }

  @Test(arguments: ["a reply with streams and values", "search hits over many lines", "a table, newest first"])
  func keepsTheOrderOfLinesWithOneTime(name: String) throws {
    let form = try #require(Self.forms.first { $0.name == name })
    var log = Self.log.map { Entry(at: $0.at, who: "pg2", text: $0.text) }
    log[0].who = "pg1"
    log[3].at = log[2].at
    let lines = try Self.read("export.txt", Array(form.write(log).utf8))
    #expect(lines.map(\.payload) == log.map(\.text))
  }

  @Test(
    arguments: [
      #"{"level":"warn","ts":"2025-08-10T21:57:21.333Z","msg":"lost leader"}"#,
      #"{"asctime": "2025-08-10 21:57:21,333", "levelname": "INFO", "message": "no action"}"#,
    ],
    ["a table, newest first", "search hits over many lines"]
  )
  func findsRecordsThatAreObjects(record: String, name: String) throws {
    let form = try #require(Self.forms.first { $0.name == name })
    let log = Self.log.map { Entry(at: $0.at, who: $0.who, text: record) }
    #expect(try Self.read("export.txt", Array(form.write(log).utf8)).map(\.payload) == log.map(\.text))
  }

  @Test func sortsStreamsByTheDigitsBehindTheMilliseconds() throws {
    let streams = [("pg1", 3, 0), ("pg2", 1, 2), ("monitor", 2, 1)].map { who, nanoseconds, index in
      let values = "[[\"175486304133300000\(nanoseconds)\", \(Self.json(Self.log[index].text))]]"
      return "{\"stream\": {\"container\": \"\(who)\"}, \"values\": \(values)}"
    }
    let lines = try Self.read("export.json", Array("{\"result\": [\(streams.joined(separator: ", "))]}".utf8))
    #expect(lines.map(\.source) == ["pg2", "monitor", "pg1"])
  }

  @Test func findsAnObjectBehindATime() throws {
    let record = #"{"message": "no action", "@timestamp": "2025-08-10 21:57:21,333", "levelname": "INFO"}"#
    let lines = try Self.read("000000", Array(Self.log.map { "\($0.at) \(record)\n" }.joined().utf8))
    #expect(lines.map(\.payload) == Self.log.map { _ in record })
  }

  @Test func losesNoRowForWantOfQuotes() throws {
    let text = "at,who,line\n" + Self.log.map { "\($0.at),\($0.who),\($0.text)\n" }.joined()
    // The header is a line of nobody.
    let lines = try Self.read("table.csv", Array(text.utf8)).filter { $0.isNamedByPrefix }
    #expect(lines.map(\.payload) == Self.log.map(\.text))
    #expect(lines.map(\.source) == Self.log.map(\.who))
  }

  /// Clients choose what they request, and logs quote it.
  @Test(arguments: ["<134>Aug 10 21:57:20 haproxy[8]: GET /<html><script>", "<pre>GET /<script>"])
  func hidesNothingBehindTagsInALog(first: String) throws {
    let text = ([first] + Self.log.map(\.text)).joined(separator: "\n")
    let lines = try Self.read("haproxy.log", Array(text.utf8))
    #expect(lines.map(\.payload).suffix(Self.log.count) == Self.log.map(\.text)[...])
  }

  /// The only line that is found would tell another story than all of them.
  @Test func takesNoLineOutOfWhatIsNotUnderstood() throws {
    let others = (0..<50).map { _ in Self.log[5].text }.joined(separator: " ")
    let text = "{\"line\": \(Self.json(Self.log[0].text)), \"more\": \(Self.json(others))}"
    let lines = try Self.read("export.json", Array(text.utf8))
    #expect(lines.map(\.payload) == [text])
  }

  @Test func leavesOutTimesAtWhichTheLogWasPrinted() throws {
    let text = Self.log.map { "2025-08-10T22:10:30.7881250Z \($0.who)  | \($0.text)\n" }.joined()
    let lines = try Self.read("job.txt", Array(text.utf8))
    #expect(lines.map(\.payload) == Self.log.map(\.text))
    #expect(lines.map(\.source) == Self.log.map(\.who))
    #expect(lines.allSatisfy { $0.outer == nil })
  }

  @Test(arguments: ["%d ", "%6d\t", "%d:", "%d. ", "+", "- "])
  func takesOffWhatStandsBeforeAllLines(format: String) throws {
    let entries = Self.log + Self.log
    let log = entries.map { "\($0.who)  | \($0.text)" } + ["pg1 exited with code 137"]
    let text = log.enumerated().map { String(format: format, $0 + 1) + $1 + "\n" }.joined()
    let lines = try Self.read("copied.txt", Array(text.utf8))
    #expect(lines.map(\.payload) == entries.map(\.text) + ["pg1 exited with code 137"])
    #expect(lines.dropLast().map(\.source) == entries.map(\.who))
  }

  /// As k9s shows it.
  @Test func readsALogInAFrame() throws {
    let lines = (10..<15).map { "2025-08-10 21:57:\($0),740 INFO: Lock owner: pg2; I am pg1" }
    let framed = ["┌─ Logs ─┐"] + lines.map { "│ \($0)   │" } + ["└────────┘"]
    #expect(try Self.read("screen.txt", Array(framed.joined(separator: "\n").utf8)).map(\.payload) == lines)
  }

  @Test func readsListsOfLinesAndALogInOneText() throws {
    let nodes = Dictionary(grouping: Self.log + Self.log + Self.log, by: \.who).filter { $0.key.hasPrefix("pg") }
    let lists = nodes.sorted { $0.key < $1.key }.map { who, entries in
      "\"\(who)\": [\(entries.map { Self.json($0.text) }.joined(separator: ", "))]"
    }
    let lines = try Self.read("lists.json", Array("{\(lists.joined(separator: ", "))}".utf8))
    #expect(lines.map(\.source) == nodes.flatMap { $1.map(\.who) }.sorted())
    let copied = Self.log.map { Self.json("\($0.who)  | \($0.text)") }.joined(separator: ", ")
    #expect(try Self.read("copied.json", Array("[\(copied)]".utf8)).map(\.source) == Self.log.map(\.who))
    let log = Self.log.map { "\($0.who)  | \($0.text)\n" }.joined()
    let ticket = "{\"id\": 7, \"text\": \(Self.json("Logs:\n" + log).replacing("\n", with: "\\n"))}"
    let pasted = try Self.read("ticket.json", Array(ticket.utf8)).filter { $0.isNamedByPrefix }
    #expect(pasted.map(\.payload) == Self.log.map(\.text))
    #expect(pasted.map(\.source) == Self.log.map(\.who))
  }

  @Test func readsPagesMailsAndDockersFrames() throws {
    let text = Self.log.map { "\($0.who)  | \($0.text)\n" }.joined()
    let escaped = text.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing("\"", with: "&quot;")
    let page =
      "<!DOCTYPE html>\n<html><head><title>x</title></head><body><p>Logs:</p><pre>\(escaped)</pre></body></html>"
    let attached = Data(text.utf8).base64EncodedString(options: [.lineLength76Characters, .endLineWithCarriageReturn])
    let mail =
      "From: a@b.c\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=\"b1\"\r\n\r\n--b1\r\nContent-Transfer-Encoding: base64\r\n\r\n\(attached)\r\n--b1--\r\n"
    let frames = Self.log.flatMap { entry in
      let line = Array("\(entry.who)  | \(entry.text)\n".utf8)
      return [2, 0, 0, 0, 0, 0, 0, UInt8(line.count)] + line
    }
    let rows = Self.log.map { "<tr><td>\($0.who)</td><td>\($0.text.replacing("<", with: "&lt;"))</td></tr>" }
    let table = "<table><tr><th>node</th><th>line</th></tr>\(rows.joined())</table>"
    let returns = text.replacing("\n", with: "\r")
    let printable =
      "From: a@b.c\nMIME-Version: 1.0\nContent-Transfer-Encoding: quoted-printable\n\n"
      + text.replacing("=", with: "=3D").replacing("\t", with: "=09").replacing("leader", with: "lea=\r\nder")
    for file in [page, mail, printable, table, returns].map({ Array($0.utf8) }) + [frames] {
      let lines = try Self.read("saved.txt", file).filter { $0.isNamedByPrefix }
      #expect(lines.map(\.payload) == Self.log.map(\.text))
      #expect(lines.map(\.source) == Self.log.map(\.who))
    }
  }

  @Test(.slow) func readsArchivesWithoutUnpackingThem() throws {
    let folder = try TemporaryFolder()
    let text = Self.log.filter { $0.who == "pg2" }.map { $0.text + "\n" }.joined()
    let script = """
      import bz2, io, lzma, sys, tarfile, zipfile
      folder, text = sys.argv[1], sys.argv[2].encode()
      def tar(name, data):
          out = io.BytesIO()
          with tarfile.open(fileobj=out, mode="w:gz") as archive:
              info = tarfile.TarInfo(name); info.size = len(data)
              archive.addfile(info, io.BytesIO(data))
          return out.getvalue()
      with zipfile.ZipFile(folder + "/ticket.zip", "w") as archive:
          archive.writestr("logs/pg2.log", text)
          archive.writestr("logs/readme.md", "nothing")
          archive.writestr("__MACOSX/logs/._pg2.log", bytes([0, 5, 22, 7, 0, 2, 0, 0]))
      with zipfile.ZipFile(folder + "/nested.zip", "w") as archive: archive.writestr("inner.tgz", tar("a/pg2.log", text))
      open(folder + "/logs.tar.gz", "wb").write(tar("pg2.log", text))
      open(folder + "/pg2.log.xz", "wb").write(lzma.compress(text))
      open(folder + "/pg2.log.bz2", "wb").write(bz2.compress(text))
      """
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3", "-c", script, folder.path, text]
    try process.run()
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    for name in ["ticket.zip", "nested.zip", "logs.tar.gz", "pg2.log.xz", "pg2.log.bz2", "ticket.zip/logs/pg2.log"] {
      let lines = Self.read(["\(folder.path)/\(name)"])
      #expect(lines.map(\.payload) == Self.log.filter { $0.who == "pg2" }.map(\.text), "\(name)")
      #expect(lines.allSatisfy { $0.source == "pg2" }, "\(name)")
      let notes = InputPlan(paths: ["\(folder.path)/\(name)"]).diagnostics.map(\.reason)
      #expect(notes == (name == "ticket.zip" ? ["1 other file was not read: logs/readme.md"] : []), "\(name)")
    }
  }

  @Test func copiesNoLongNameToEachOfItsMembers() throws {
    let members = (0..<20_000).map { "\"m\($0)\": \($0)" }.joined(separator: ", ")
    let wide = "{\"\(String(repeating: "k", count: 200_000))\": {\(members)}}\n"
    let log = Self.log.map { "{\"who\": \"\($0.who)\", \"line\": \(Self.json($0.text))}\n" }.joined()
    let lines = try Self.read("wide.json", Array((log + wide).utf8))
    #expect(lines.map(\.payload) == Self.log.map(\.text))
  }

  @Test func readsDeepObjectsInOnePass() throws {
    let log = Self.log.map { "{\"who\": \"\($0.who)\", \"line\": \(Self.json($0.text))}\n" }.joined()
    let deep = String(repeating: #"{"k":{"k":1},"l":"#, count: 20_000) + "1" + String(repeating: "}", count: 20_000)
    let lines = try Self.read("deep.json", Array((log + deep).utf8))
    #expect(lines.map(\.payload) == Self.log.map(\.text))
  }

  @Test(.slow) func survivesAnythingThatLooksLikeAnExport() throws {
    var generator = Generator(state: 25)
    let folder = try TemporaryFolder()
    for round in 0..<200 {
      var bytes = Array(Self.forms[round % Self.forms.count].write(Self.log).utf8)
      for _ in 0..<Int.random(in: 1...6, using: &generator) {
        let place = Int.random(in: 0..<bytes.count, using: &generator)
        switch Int.random(in: 0..<4, using: &generator) {
        case 0: bytes[place] = [0x22, 0x5C, 0x7B, 0x5D, 0x2C, 0x0A, 0x00, 0xFF].randomElement(using: &generator) ?? 0
        case 1: bytes.removeSubrange(place..<min(place + 40, bytes.count))
        case 2: bytes.insert(contentsOf: bytes[..<min(place, 60)], at: place)
        default: bytes = Array(bytes[...place])
        }
        if bytes.isEmpty { bytes = [0x0A] }
      }
      var reader = LineReader(plan: InputPlan(paths: [try folder.write("broken-\(round).txt", bytes)]))
      while let batch = reader.next() {
        for line in batch.lines { #expect(line.start + line.length <= batch.bytes.count) }
      }
    }
  }
}
