import ArgumentParser
import Platform
import Postgres
import Monitor

struct MonitorCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "monitor",
    abstract: "Write and read a row every second and report failures.",
    usage: "failscope monitor [--dsn <conninfo>] [<options>]",
    discussion: """
      The monitor shows what users notice of a failover. It connects as your application does: to a proxy, to a pooler in \
      any mode, or to several hosts. Analyze its output together with the cluster's logs. It stops at Ctrl-C, after \
      --count writes or after --duration seconds.

      At the end, --verify reads the table back. It reports confirmed writes that are lost, writes that are there twice, \
      and phantoms: rows whose write was never confirmed.

      --dsn takes a connection string of libpq; the PG* variables, the service file and .pgpass work, too. To keep a \
      password out of the process list, use .pgpass, PGPASSWORD, env:NAME or file:PATH.

      EXAMPLES:
        failscope monitor --dsn 'host=haproxy user=app dbname=shop' | tee app.log
        failscope monitor --dsn env:MONITOR_DSN --format ndjson --verify
        failscope monitor --dsn 'host=pg1,pg2 target_session_attrs=read-write'
        failscope monitor --dsn postgresql://app@pgbouncer:6432/shop --verify
        PGHOST=pgbouncer PGPORT=6432 failscope monitor --new-connections

      EXIT STATUS:
        0   done; --verify found every confirmed write once
        1   the table could not be read back, or the output not be written
        2   --verify found lost, duplicated or unexpected rows
        64  wrong arguments
        69  libpq is not installed
      """
  )

  @Option(
    help: ArgumentHelp(
      "Database to connect to: 'host=… port=… user=… dbname=…' or postgresql://…, or env:NAME or file:PATH to read it "
        + "from there. (default: PGHOST and the other PG* variables)",
      valueName: "conninfo"
    )
  )
  var dsn: String?

  @Option(
    help: ArgumentHelp(
      "Table to write to; quote it as in SQL if necessary. (default: failscope_monitor)",
      valueName: "name"
    ),
    transform: MonitorValues.table
  )
  var table = Identifier(name: "failscope_monitor")

  @Flag(help: "Do not create the table if it is missing.")
  var noCreate = false

  @Option(
    help: ArgumentHelp("Seconds between two writes. (default: 1)", valueName: "seconds"),
    transform: OptionValues.seconds
  )
  var interval: Double = 1

  @Option(
    help: ArgumentHelp(
      "Seconds to wait for a connection to each host. (default: connect_timeout of the connection string, else 3)",
      valueName: "seconds"
    ),
    transform: MonitorValues.timeout
  )
  var connectTimeout: Double?

  @Option(
    help: ArgumentHelp("Seconds to wait for each statement. (default: 5)", valueName: "seconds"),
    transform: MonitorValues.timeout
  )
  var statementTimeout: Double = 5

  @Flag(help: "Open a new connection for each statement, as short-lived requests do.")
  var newConnections = false

  @Option(
    help: ArgumentHelp("Stop after this many writes.", valueName: "number"),
    transform: OptionValues.number(in: 1...Int.max, "Write a whole number, such as 60")
  )
  var count: Int?

  @Option(help: ArgumentHelp("Stop after this many seconds.", valueName: "seconds"), transform: OptionValues.seconds)
  var duration: Double?

  @Flag(help: "At the end, read the table back and report lost, duplicated and unexpected rows.")
  var verify = false

  @Option(
    help: ArgumentHelp("Seconds to keep trying to read the table back. (default: 30)", valueName: "seconds"),
    transform: OptionValues.seconds
  )
  var verifyTimeout: Double = 30

  @Option(
    help: ArgumentHelp(
      "text: lines such as [21:57:22] WRITE: ID=200, Data='Test data #75', in UTC. ndjson: one JSON object per "
        + "operation."
    )
  )
  var format = LineFormat.text

  func run() throws {
    SignalQueue.begin()
    let library = try ServerAccess.library()
    let target = try ServerAccess.target(dsn, library: library)
    guard dsn != nil || target["host"] != nil || target["hostaddr"] != nil else {
      throw Failure("name a database: --dsn 'host=haproxy user=app dbname=shop', or set PGHOST.", status: .usage)
    }
    let connectTimeout = connectTimeout ?? target["connect_timeout"].flatMap(Double.init).flatMap { $0 > 0 ? $0 : nil }
    let client = MonitorClient(
      target: target,
      table: table,
      connectTimeout: .seconds(min(connectTimeout ?? 3, MonitorValues.longestTimeout)),
      statementTimeout: .seconds(statementTimeout),
      createsTable: !noCreate,
      reconnectsEachTime: newConnections
    )
    var run = MonitorRun(
      client: client,
      interval: interval,
      waker: try Waker.make(),
      clock: { System.now },
      write: { try StandardOutput.write((format == .text ? $0.text : $0.json) + "\n") }
    )
    try run.run(duration: duration, count: count)
    if verify { try run.verify(within: verifyTimeout) }
  }
}

enum MonitorValues {
  /// In seconds.
  static let longestTimeout = 86_400.0

  static func table(_ text: String) throws -> Identifier {
    guard let table = Identifier(text) else { throw ValidationError("Write a table as name, schema.name or \"Name\"") }
    return table
  }

  static func timeout(_ text: String) throws -> Double {
    let seconds = try OptionValues.seconds(text)
    guard seconds >= 0.01, seconds <= longestTimeout else {
      throw ValidationError("Write seconds as a number, such as 3")
    }
    return seconds
  }
}
