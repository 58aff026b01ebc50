import Foundation
import Reading
import TestSupport
import Testing

@Suite("No value of a failing statement reaches an output")
struct PlantedValueTests {
  private static let schema = """
    CREATE TABLE people (id int PRIMARY KEY, email text UNIQUE, age int CHECK (age > 0), note varchar(5));
    CREATE TABLE orders (email text REFERENCES people (email), during int4range, EXCLUDE USING gist (during WITH &&));
    CREATE TABLE parts (email text) PARTITION BY LIST (email);
    CREATE TYPE mood AS ENUM ('fine');
    CREATE FUNCTION deny(who text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
      RAISE LOG 'checking %', who; RAISE WARNING '% is late', who;
      RAISE EXCEPTION 'no credit for %', who USING DETAIL = who, HINT = 'call ' || who; END $$;
    """

  /// `%` stands for a word, and `#` for a number.
  private static let statements = [
    "INSERT INTO people VALUES (#, '%'), (NULL, '%')", "INSERT INTO people VALUES (1, '%@example.org'), (1, '%')",
    "INSERT INTO people VALUES (#, E'% St\\n%', 0)", "INSERT INTO people VALUES (NULL, '%')",
    "INSERT INTO people VALUES (#, '%', 1, '% %')", "INSERT INTO orders VALUES ('%')", "INSERT INTO parts VALUES ('%')",
    "INSERT INTO orders (during) VALUES ('[1,#)'), ('[1,#)')", "SELECT '%'::int", "SELECT '{\"%\": \"%\"}'::int",
    "SELECT '% %'::tsquery", "SELECT '{\"%\": %}'::json", "SELECT '%'::mood", "SELECT '%'::uuid", "SELECT '%'::date",
    "SELECT '{%'::text[]", "SELECT '(%'::people", "SELECT '%'::inet", "SELECT '#'::smallint", "SELECT '<%>'::xml",
    "SELECT to_date('%', 'Month')", "SELECT now() AT TIME ZONE '%'", "SELECT \"%\" FROM people", "SELECT % %, % %",
    "SELECT 1 / 0 -- %", "SELECT /* % */ 1 / 0, $x$%\n%$x$", "SELECT deny('%')", "SELECT '%'::regclass", "SELECT '%",
    "SET datestyle = '%'", "SELECT decode('%!', 'base64')", "SELECT jsonb_path_query('{}', 'strict $.%')",
    "COPY people FROM PROGRAM 'echo % %'", "DO $$ BEGIN EXECUTE 'SELECT ''%''::int'; END $$",
    "DO $$ BEGIN ASSERT false, '%'; END $$", "PREPARE p (text) AS SELECT $1::int; EXECUTE p ('%')",
    "SELECT setval('%', #)", "CREATE ROLE x PASSWORD '%' VALID UNTIL '%'", "SELECT format('%', 1) + #",
  ]

  @Test(.slow, arguments: [("C", "stderr"), ("de_DE.UTF-8", "stderr"), ("C", "csvlog"), ("de_DE.UTF-8", "jsonlog")])
  func outputs(language: String, destination: String) throws {
    let scratch = try ScratchDirectory()
    let logs = "/tmp/failscope-logs-\(UUID().uuidString)"
    defer { try? FileManager.default.removeItem(atPath: logs) }
    let server = try PostgresServer(settings: [
      "lc_messages = '\(language)'", "log_statement = all", "log_min_duration_statement = 0", "logging_collector = on",
      "log_destination = \(destination)", "log_directory = '\(logs)'", "log_filename = 'pg1.log'",
    ])
    try server.query(Self.schema)
    var dice = SeededGenerator(seed: UInt64(language.count + destination.count))
    var planted: [String] = []
    for statement in Self.statements {
      let filled = statement.replacing(/[%#]/) { mark in
        let word = String(
          (0..<9).compactMap { _ in (mark.0 == "%" ? "bcdfghklmnprstvz" : "123456789").randomElement(using: &dice) }
        )
        planted.append(word)
        return word
      }
      #expect(throws: PostgresServer.Unavailable.self, "\(filled)") { try server.query(filled) }
    }
    try server.stop()
    let log = try scratch.write(
      String(
        contentsOfFile: "\(logs)/pg1.\(destination == "stderr" ? "log" : destination.dropLast(3))",
        encoding: .utf8
      ),
      to: "in/pg1.log"
    )
    let whole = try failscope([log, "--format=html", "--show-secrets"]).output
    #expect(planted.count(where: whole.contains) > planted.count / 2)

    let commands = [["--full"], ["--json"], ["--format=markdown"], ["--format=html"], ["events", "--kind=remark"]]
    var outputs = try commands.map { try failscope($0 + [log]).output }
    #expect(try failscope(["bundle", log, "-o", scratch.path("out-case.tar.zst")]).errors == "")
    let tail = ["tail", "--format=ndjson", "--events=all", "--state-dir", scratch.path("out")]
    outputs.append(try failscope(tail, input: .file(log)).output)
    for name in try FileManager.default.subpathsOfDirectory(atPath: scratch.url.path) where name.hasPrefix("out") {
      outputs.append(String(decoding: (try? FileContents.decompressed(scratch.path(name))) ?? [], as: UTF8.self))
    }
    for line in outputs.flatMap({ $0.split(separator: "\n") }) {
      #expect(!planted.contains(where: line.contains), "\(line.prefix(400))")
    }
  }
}
