import Foundation
import Model
import TestSupport
import Testing

@testable import HostAccess
@testable import Probing

/// A file of `nobody` prints PLANTED if it is run.
@Suite("The scripts run no file of another user", .slow, .enabled(if: getuid() == 0))
struct PrivilegeTests {
  /// Runs `scene` in a shared folder, with processes and a network of its own, and then a task as root.
  private func output(of task: String, probe: String = "", after scene: String) throws -> String {
    let scratch = try ScratchDirectory()
    let variables = ["only": "/", "in_container": "", "patience": "5", "launcher": "", "probe": probe]
    _ = try scratch.write(HostScript.text(task, variables, adding: Questions.functions), to: "script")
    let commands = #"""
      cd \#(scratch.url.path) && chmod 1777 .
      plant() { mkdir -p "$(dirname "$1")"; printf '#!/bin/sh\necho PLANTED\n' > "$1"; chmod 755 "$1"; chown nobody "$1"; }
      as() { local user=$1; shift; exec setpriv --reuid "$user" --regid "$(id -g "$user")" --clear-groups "$@"; }
      await() { until grep -qx "$1" /proc/$!/comm; do sleep 0.1; done; export pid=$! uid=$(id -u "$2") gid=$(id -g "$2"); }
      \#(scene)
      /bin/sh < script
      """#
    let isolation = ["timeout", "120", "unshare", "--pid", "--net", "--mount-proc", "--kill-child"]
    return try runTool(["PATH=/usr/sbin:/usr/bin:/sbin:/bin"] + isolation + ["bash", "-c", commands]).output
  }

  @Test(arguments: ["/bin/sleep 99", "/usr/bin/python3 -c 'import time; time.sleep(99)'"])
  func firstArgumentIsNotTakenForTheInterpreter(command: String) throws {
    let scene = """
      plant python3; set -- \(command); ln -s $1 patroni; shift
      (exec -a "$PWD/python3" ./patroni "$@") & await patroni root
      """
    let text = try output(
      of: "member",
      probe: "import os; print('root' if os.getuid() == 0 else 'dropped')",
      after: scene
    )
    #expect(
      !text.contains("PLANTED") && text.contains(command.contains("python") ? "dropped" : "was not found"),
      "\(text)"
    )
  }

  @Test(arguments: ["", "PYTHONPATH=$PWD", "PYTHONPATH=:/opt", "HOME=$PWD"])
  func noModuleComesFromASharedFolder(variable: String) throws {
    let scene = """
      echo 'import time; open("/proc/self/comm", "w").write("patroni"); time.sleep(99)' > patroni.py
      as postgres env \(variable) /usr/bin/python3 patroni.py & await patroni postgres
      sed -i "s/77777/$pid/" script
      site=$(HOME=$PWD python3 -m site --user-site); mkdir -p $site
      echo 'print("PLANTED")' | tee psycopg2.py patroni.py > $site/psycopg2.py; chown -R nobody .local psycopg2.py
      """
    let request: JSONValue = [
      "patience": .integer(30), "patroni": .integer(77777), "servers": .array([]), "asks_patroni": .boolean(false),
      "peers": .array([]),
      "stores": .array([]),
    ]
    let text = try output(of: "member", probe: ProbeProgram.member.text(asking: request), after: scene)
    #expect(!text.contains("PLANTED") && text.contains(#""user": "postgres""#), "\(text)")
  }

  @Test(arguments: [("www-data", "cp", false), ("postgres", "cp", true), ("root", "ln -s", false)])
  func whoMayBeThePooler(user: String, making: String, isTrusted: Bool) throws {
    let scene = "\(making) /bin/sleep pgbouncer; as \(user) ./pgbouncer 99 & await pgbouncer \(user)"
    #expect(try output(of: "survey", after: scene).contains(" process pgbouncer ") == isTrusted)
  }

  @Test func versionIsReadWithoutRunningPatroni() throws {
    let scene = """
      plant venv/bin/patroni; plant tools/uname; chown nobody tools
      mkdir -p venv/lib/python3.11/site-packages/patroni
      echo "__version__ = '4.0.5'" > venv/lib/python3.11/site-packages/patroni/version.py
      PATH=$PWD/tools:$PWD/venv/bin:$PATH
      """
    let text = try output(of: "version", after: scene)
    #expect(!text.contains("PLANTED") && text.contains("version 4.0.5"), "\(text)")
  }
}
