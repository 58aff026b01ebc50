import Reporting
import Testing

@testable import Live

@Suite("Commands on the screen")
struct CommandTextTests {
  private static let commands = [
    "docker start pg1",
    "docker cp pg1:/var/lib/postgresql/data /srv/rescue/pg1-data-before-the-rewind && docker start pg1",
    "kubectl exec pg2 -- psql -c 'select * from pg_stat_replication  where application_name = 1' --no-align --tuples-only",
    #"kubectl exec pg2 -- sh -c "echo a\" b   c" and\ one more word that is long enough to be broken somewhere"#,
  ]

  @Test("a broken command is the same command when it is copied", arguments: commands, [30, 60, 79])
  func lines(command: String, width: Int) {
    let lines = CommandText.lines(of: command, width: width)
    #expect(lines.joined(separator: "\n").replacing(" \\\n", with: " ") == command)
    if !command.contains("'"), !command.contains("\"") {
      #expect(lines.allSatisfy { DisplayWidth.of($0) <= max(width, 47) })
    }
  }

  @Test("a long query is broken within its quotation marks, and a comment after it is not broken")
  func query() {
    let command = "psql -c 'SELECT pg_is_in_recovery(), pg_last_wal_replay_lsn() AS at'  # on pg1"
    let lines = CommandText.lines(of: command, width: 39)
    #expect(lines == ["psql -c \\", "'SELECT pg_is_in_recovery(),", "pg_last_wal_replay_lsn() AS at' \\", " # on pg1"])
  }

  @Test("each line of a long comment is a comment")
  func comment() {
    let lines = CommandText.lines(of: "# PATRONI_YML: the file that Patroni was started with", width: 30)
    #expect(lines.count == 2)
    #expect(lines.allSatisfy { $0.hasPrefix("# ") && $0.count <= 30 })
  }
}
