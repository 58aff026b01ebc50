import Foundation
import Model
import TestSupport
import Testing

@Suite("The script on a host's disk", .slow)
struct HostScriptTests {
  enum Tools: String, CaseIterable {
    case debian = "ln -s $(command -v mawk) bin/awk; ln -s $(command -v dash) bin/sh"
    case busybox = "$(command -v busybox) --install -s bin"
  }

  private final class Disk {
    let scratch: ScratchDirectory

    init(_ tools: Tools = .debian, _ files: [String: String], then command: String = ":") throws {
      scratch = try ScratchDirectory()
      _ = try scratch.write("db1", to: "disk/etc/hostname")
      for (path, text) in files { _ = try scratch.write(text, to: "disk/" + path) }
      let line = "cd \(scratch.url.path); mkdir bin; \(tools.rawValue); cd disk; \(command)"
      try #require(runTool(["sh", "-ec", line]).status == 0)
    }

    deinit { _ = try? runTool(["chmod", "-R", "u+rwX", scratch.url.path]) }

    func reply() throws -> String {
      let user = getuid() == 0 ? ["/usr/bin/setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] : []
      return try runTool(
        ["FAILSCOPE_ROOT=\(scratch.path("disk"))", "PATH=\(scratch.path("bin")):/usr/bin:/bin"] + user + ["sh"],
        input: failscope("host-script --since \(Instant(milliseconds: Int64(end - 3600) * 1000).rfc3339)").output
      ).output
    }

    func analysis(_ more: String = "") throws -> BuiltProgram.Outcome {
      try failscope(scratch.write(reply(), to: "db1.txt") + more)
    }
  }

  /// Half an hour into 2026, so that the period spans two years.
  private static let end = 1_767_227_400
  private static let (count, inPeriod) = (12_000, 180)
  private static let beat = "2026-01-01 00:10:00,000 INFO: no action. I am (db1), the leader with the lock\n"
  private static let ready = "2026-01-01 00:10:00.000 UTC [7] LOG:  database system is ready to accept connections\n"

  /// The numbers of the lines that arrive of a log with one every 20 seconds, counted back from its end.
  private func arrivals(_ tools: Tools, _ form: (Int) -> (format: String, hours: Int)) throws -> [Int] {
    let lines = (0..<Self.count).reversed().map { number in
      var (time, parts, text) = (
        Self.end - 20 * number + form(number).hours * 3600, tm(), [UInt8](repeating: 0, count: 2200)
      )
      let format = form(number).format.replacingOccurrences(of: "%s", with: "\(time)")
      gmtime_r(&time, &parts)
      let length = strftime(&text, 2200, format, &parts)
      return String(decoding: text.prefix(length), as: UTF8.self)
        + " \(String(repeating: "x", count: 150)) #\(number)\n"
    }
    let path = "var/log/postgresql/a.log"
    return try Disk(tools, [path: lines.joined()], then: "touch -d @\(Self.end) \(path)").reply()
      .components(separatedBy: " #").compactMap { Int($0.prefix { $0 != "\n" }) }.reversed()
  }

  @Test(
    arguments: Tools.allCases,
    [
      "%F %T.000 UTC [7]", "app@shop %F %T UTC", "INFO %F %T,000", "[7]: user=app1,db=shop,client=192.0.2.7 %F %T -05",
      #"{"level":"info","ts":"%FT%T.000Z","msg":"#, #"{"asctime": "%F %T,000","#, "%b %e %T db1 haproxy[7]:",
      "%s.000 [7]",
      "%Y/%m/%d %T", "2025-01-01 00:00:00 UTC %F %T UTC", "%F %T UTC LOG:  select '2030-01-01 00:00:00'",
    ]
  )
  func aLogIsCutToThePeriodWhateverItsPrefix(tools: Tools, format: String) throws {
    let numbers = try arrivals(tools) { _ in (format, format.hasSuffix("-05") ? -5 : 0) }
    #expect(numbers.elementsEqual(0..<numbers.count) && (Self.inPeriod..<Self.count / 8).contains(numbers.count))
  }

  @Test(arguments: Tools.allCases) func otherDatesCostNoLine(tools: Tools) throws {
    let forms: [(Int) -> (format: String, hours: Int)] = [
      { $0 == 0 ? ("'2030-01-01 00:00:00'", 0) : ("%F %T UTC", 0) },
      { $0 == 0 ? ("%F %T,000", 12) : ("%F %T.000 UTC", 0) },
      { $0 < 20 ? ("%F %T JST", 9) : ("%F %T EST", -5) },
      { _ in ("no date", 0) },
    ]
    for form in forms {
      // Long lines, so that the period is larger than the part that is always sent.
      let numbers = try arrivals(tools) { (form($0).format + ($0 < Self.inPeriod ? "%2000t" : ""), form($0).hours) }
      #expect(numbers.starts(with: 0..<Self.inPeriod), "\(form(0))")
    }
  }

  @Test(arguments: Tools.allCases) func absoluteLinksStayOnTheDisk(tools: Tools) throws {
    let reply = try Disk(
      tools,
      ["data/shop/conf/db1.yml": "scope: shop\nname: db1\n", "data/shop/log/patroni/patroni.log": Self.beat],
      then: "mkdir etc/patroni; ln -s /data/shop pg; ln -s /pg/log/../conf/db1.yml etc/patroni/patroni.yml; "
        + "ln -s /usr/share/zoneinfo/Asia/Tokyo etc/localtime"
    ).reply()
    for words in [Self.beat, "scope: shop", "zone +0900 Asia/Tokyo"] { #expect(reply.contains(words)) }
  }

  @Test(arguments: Tools.allCases) func whatSettingsNameIsCollected(tools: Tools) throws {
    var files = [
      "etc/patroni/a.yml": "log: {level: INFO, dir: '/srv/my logs'}\npostgresql:\n  data_dir: /srv/pg  # here\n",
      "etc/patroni_env.conf": "PATRONI_LOG_DIR=/srv/agent\n",
      "etc/repmgr/17/repmgr.conf": "log_file='/srv/repmgrd.log'\n",
      "etc/pgbouncer/pgbouncer.ini": "logfile = /srv/pooler.log\n%include database.txt\n",
      "etc/pgbouncer/database.txt": "shop = host=db1\n", "srv/pg/postgresql.auto.conf": "log_directory = 'lines'\n",
    ]
    let logs = ["my logs/patroni.log", "agent/patroni.log", "repmgrd.log", "pooler.log.1", "pg/lines/a.log"]
    for path in logs.map({ "srv/" + $0 }) + ["var/log/patroni.log"] { files[path] = Self.beat }
    let reply = try Disk(tools, files).reply()
    for path in files.keys { #expect(reply.contains("/disk/\(path) \n"), "\(path)") }
  }

  @Test(arguments: [
    ("ln -s /data/shop pg", "/pg leads nowhere"), ("ln -s pg pg", "/pg leads nowhere"),
    ("echo x > other; ln -s /other var/log/patroni/b.log", "/other is not read"),
    ("mkdir -p pg/data/log; cd pg/data; echo x > log/Mon; echo stderr log/Mon > current_logfiles", "/Mon is not read"),
    ("mkdir -p pg/log/postgres; chmod 0 pg/log", "no permission to read"),
    ("mkdir -p pg/data; chmod 0 pg/data", "no permission to read"),
  ])
  func whatIsNotReadIsNamed(command: String, words: String) throws {
    let outcome = try Disk(.debian, ["var/log/patroni/patroni.log": Self.beat], then: command).analysis()
    #expect(outcome.status == 1 && outcome.errors.contains(words), "\(outcome.errors)")
  }

  @Test(arguments: Tools.allCases) func closedSettingsAreNoMissingLines(tools: Tools) throws {
    let outcome = try Disk(
      tools,
      [
        "var/log/patroni/patroni.log": Self.beat, "var/log/postgresql/postgresql.log": Self.ready,
        "etc/patroni/a.yml": "",
      ],
      then: "mkdir -p pg/data; chmod 0 pg/data etc/patroni/a.yml"
    ).analysis(" --format json")
    #expect(outcome.status == 0 && outcome.output.contains("Some settings of db1 are unknown"), "\(outcome.errors)")
  }

  @Test func aHostWithoutLogsGivesNoZone() throws {
    let disk = try Disk(.debian, [:])
    let reply = try disk.reply().replacing(#/ zone .*/#, with: " zone +0100 Europe/Berlin")
    let outcome = try failscope("\(disk.scratch.write(reply, to: "db1.txt")) \(failover)")
    #expect(outcome.hasOneComplaint && outcome.errors.contains("no log of that time"), "\(outcome.errors)")
  }
}
