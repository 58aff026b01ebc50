import Foundation
import Model
import Reporting
import TestSupport
import Testing

@Suite("The queries list the rows of the lost transactions")
struct LostRowQueriesTests {
  private static let names = [
    "orders", "Order Items", "a\"; DROP TABLE orders; --", "x\n\\! touch acted", "`touch acted`", ":USER", "../up",
    "bär😀", "it's",
  ]

  private func script(_ transactions: [Int], _ tables: [LostRows.Table]) throws -> String {
    var wal = DivergedWAL(member: "pg1", commits: transactions.count)
    wal.rows = LostRows(transactions: transactions.map { .init(first: $0, last: $0) })
    wal.rows?.tables = tables
    return try #require(LostRowQueries(wal)).text
  }

  /// The files that the script writes, by name.
  private func run(_ script: String, on server: PostgresServer) throws -> [(name: String, text: String)] {
    let folder = try ScratchDirectory()
    let path = try folder.write(script, to: "lost.sql")
    let command = #"cd "$1" && psql -X -v ON_ERROR_STOP=1 -f "$2" "$3""#
    try PostgresServer.output(
      of: ["sh", "-c", command, "run", folder.url.path, path, server.place],
      environment: ["PGPASSWORD": PostgresServer.password]
    )
    return try folder.names().filter { $0 != "lost.sql" }.sorted().map {
      ($0, try String(contentsOfFile: folder.path($0), encoding: .utf8))
    }
  }

  private func quoted(_ name: String) -> String { "\"\(name.replacing("\"", with: "\"\""))\"" }

  private func number(_ text: String) throws -> Int { try #require(Int(text.filter(\.isNumber))) }

  @Test("No name of a table or database acts, and frozen rows are found", .slow)
  func names() throws {
    let server = try PostgresServer()
    let tables = Self.names.map(quoted)
    try server.query(tables.map { "CREATE TABLE \($0) AS SELECT generate_series(1, 2) AS id;" }.joined())
    let changes = tables.map { "INSERT INTO \($0) VALUES (3); UPDATE \($0) SET id = 4 WHERE id = 1;" }.joined()
    let lost = try number(server.query(changes + "SELECT txid_current()"))
    try server.query("INSERT INTO orders VALUES (5)")
    try server.query("VACUUM FREEZE")
    try server.query("CREATE DATABASE \"host=x b/?c\" TEMPLATE postgres")
    let places = [("postgres", "orders")] + Self.names.dropLast().map { ("host=x b/?c", $0) }
    let listed = places.map { LostRows.Table(database: $0, name: ["public", $1], tablespace: 0, file: 0) }
    let files = try run(script([lost], listed), on: server)
    #expect(files.map(\.text) == Array(repeating: "id\n3\n4\n", count: places.count))
    #expect(files.allSatisfy { $0.name.wholeMatch(of: /lost-\d-[\w.-]+\.csv/) != nil })
  }

  @Test("A table that the lost commits have renamed or dropped does not stop the script", .slow)
  func renamed() throws {
    let server = try PostgresServer()
    let names = ["dropped", "renamed", "kept"]
    try server.query(names.map { "CREATE TABLE \($0) (id int);" }.joined())
    let tables = try names.map { name in
      let file = try number(server.query("SELECT pg_relation_filenode('\(name)')"))
      return LostRows.Table(database: "postgres", name: ["public", name], tablespace: 0, file: file)
    }
    let inserts = zip(names, 1...).map { "INSERT INTO \($0) VALUES (\($1));" }.joined()
    let lost = try number(
      server.query(inserts + "DROP TABLE dropped; ALTER TABLE renamed RENAME TO other; SELECT txid_current()")
    )
    #expect(try run(script([lost], tables), on: server).map(\.text) == ["id\n2\n", "id\n3\n"])
  }

  @Test("Thousands of transactions, in a table that only the copy can name", .slow)
  func many() throws {
    let server = try PostgresServer()
    try server.query("CREATE TABLE \"New one\" (id int)")
    try server.query("DO $$ BEGIN FOR i IN 1..8000 LOOP INSERT INTO \"New one\" VALUES (i); COMMIT; END LOOP; END $$")
    let even = try server.query("SELECT xmin FROM \"New one\" WHERE id % 2 = 0").split(separator: "\n").compactMap {
      Int($0)
    }
    let file = try number(server.query("SELECT pg_relation_filenode('\"New one\"')"))
    let tables = [file, 999_999].map { LostRows.Table(database: "postgres", name: [], tablespace: 0, file: $0) }
    let files = try run(script(even, tables), on: server)
    #expect(files.map { $0.text.split(separator: "\n").compactMap { Int($0) }.sorted() } == [(1...4000).map { $0 * 2 }])
  }

  @Test("A rewritten table gives one file, whose name says that it is the whole table", .slow)
  func rewritten() throws {
    let server = try PostgresServer()
    try server.query("CREATE TABLE orders AS SELECT generate_series(1, 3) AS id")
    let old = try number(server.query("SELECT pg_relation_filenode('orders')"))
    let changes =
      "UPDATE orders SET id = 7 WHERE id = 3; ALTER TABLE orders ALTER id TYPE bigint; SELECT txid_current()"
    let lost = try number(server.query(changes))
    let new = try number(server.query("SELECT pg_relation_filenode('orders')"))
    let tables = [([], new), (["public", "orders"], old)].map {
      LostRows.Table(database: "postgres", name: $0, tablespace: 0, file: $1)
    }
    let files = try run(script([lost], tables), on: server)
    #expect(files.map(\.name) == ["lost-2-postgres.public.orders.WHOLE-TABLE.csv"])
    #expect(files.map(\.text) == ["id\n1\n2\n7\n"])
  }

  @Test("The settings of a database do not stop the script, and large objects are written", .slow)
  func settings() throws {
    let server = try PostgresServer()
    let changes =
      "CREATE TABLE big AS SELECT generate_series(1, 400000) AS id; DO $$ BEGIN PERFORM lo_from_bytea(0, 'x'); END $$;"
    let id = try number(server.query(changes + "SELECT txid_current()"))
    try server.query(
      "ALTER DATABASE postgres SET statement_timeout = 50; ALTER ROLE app SET default_transaction_read_only = on"
    )
    let tables = [["public", "big"], ["pg_catalog", "pg_largeobject"]].map {
      LostRows.Table(database: "postgres", name: $0, tablespace: 0, file: 0)
    }
    #expect(try run(script([id], tables), on: server).map { $0.text.split(separator: "\n").count } == [400_001, 2])
  }

  @Test func theScriptSaysWhatItLeavesOut() throws {
    let text = try script([700], [])
    #expect(text.contains("Deleted rows are only counted") && text.contains("no row of a table"))
  }
}
