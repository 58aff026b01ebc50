import Foundation
@testable import Platform
import Testing

/// These tests are synchronous on purpose: on one core, they block the only thread of the cooperative pool.
@Suite("Child processes")
struct ChildProcessTests {
  private func shell(_ script: String, seconds: Int = 20) -> ShortProgram.End {
    ShortProgram.run("sh", ["-c", script], seconds: seconds)
  }

  private func firstLine(of child: ChildProcess) -> String {
    String(decoding: child.output.read(upTo: 100)?.dropLast() ?? [], as: UTF8.self)
  }

  private func eventually(_ condition: () -> Bool) -> Bool {
    for _ in 0..<1000 where !condition() { usleep(10_000) }
    return condition()
  }

  @Test("the result has the output, or the reason for the failure")
  func results() {
    #expect(shell("cat; echo done") == .init(isSuccess: true, output: "done\n"))
    #expect(shell("exit 3") == .init(isSuccess: false, output: "exit status 3"))
    #expect(shell("echo one >&2; echo two >&2; exit 1").output == "two")
    #expect(shell("kill -PIPE $$").output == "killed by signal 13")
    #expect(shell("sleep 60", seconds: 1).output == "it ran for more than 1 s and was stopped")
  }

  @Test("a program that cannot be started is reported with the system's error")
  func notStarted() {
    #expect(ShortProgram.run("/no/such/program", [], seconds: 1).output == "No such file or directory")
    #expect(ShortProgram.run("no-such-program", [], seconds: 1).output == "No such file or directory")
    #expect(ShortProgram.run("/dev/null", [], seconds: 1).output == "Permission denied")
  }

  @Test("a process group that ignores SIGTERM is killed, and the child is reaped")
  func stop() throws {
    let script = "trap '' TERM; sleep 60 & echo $$; wait"
    let child = try #require(ChildProcess(program: "sh", arguments: ["-c", script]))
    let id = try #require(pid_t(firstLine(of: child)))
    #expect(getpgid(id) == id)
    child.stop()
    #expect(eventually { child.end == .signalled(SIGKILL) })
    #expect(eventually { kill(id, 0) != 0 })
    // The pipe hangs up only when `sleep` is gone, too.
    var request = pollfd(fd: child.output.number, events: Int16(POLLIN), revents: 0)
    #expect(poll(&request, 1, 10_000) == 1)
  }
}
