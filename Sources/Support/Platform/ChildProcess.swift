import Dispatch
import Glibc
import Subprocess
import Synchronization
import SystemPackage

/// A synchronous interface to swift-subprocess, for a main loop that polls the child's output.
///
/// The child has its own process group, so that Ctrl-C does not reach it and its children can be stopped with it.
public final class ChildProcess: Sendable {
  public enum End: Sendable, Hashable {
    case exited(Int32)
    case signalled(Int32)
    case notStarted(reason: String)

    /// The last line of the program's standard error, or else its exit status.
    public func reason(_ errors: @autoclosure () -> [UInt8]) -> String {
      switch self {
      case .exited(let status):
        String(decoding: errors(), as: UTF8.self).split(whereSeparator: \.isNewline).last.map(String.init)
          ?? "exit status \(status)"
      case .signalled(let signal): "killed by signal \(signal)"
      case .notStarted(let reason): reason
      }
    }
  }

  public let output: Descriptor
  public let errors: Descriptor
  /// The id of the process and its group; nil if it could not be started.
  private let id = Mutex<pid_t?>(nil)
  private let status = Mutex<End?>(nil)

  /// Starts a program whose standard input is `input`, or empty; nil if too many files are open.
  public init?(program: String, arguments: [String], input: Int32? = nil) {
    guard let empty = try? FileDescriptor.open("/dev/null", .readOnly, options: .closeOnExec) else { return nil }
    defer { try? empty.close() }
    guard let output = System.pipe(isBlocking: true) else { return nil }
    // The reader only sees the end of the output once our copies of the write ends are closed.
    defer { close(output.writing) }
    guard let errors = System.pipe(isBlocking: true) else {
      close(output.reading)
      return nil
    }
    defer { close(errors.writing) }
    self.output = Descriptor(owning: output.reading)
    self.errors = Descriptor(owning: errors.reading)
    let started = DispatchSemaphore(value: 0)
    Task.detached(executorPreference: QueueExecutor()) {
      await self.run(
        program,
        arguments,
        input: input ?? empty.rawValue,
        output: output.writing,
        errors: errors.writing,
        started: started
      )
    }
    started.wait()
  }

  /// Nil while the process runs.
  public var end: End? { status.withLock { $0 } }

  /// Sends SIGTERM to the process group, and SIGKILL after at most two seconds.
  public func stop() {
    guard let id = id.withLock({ $0 }) else { return }
    if end == nil { killpg(id, SIGTERM) }
    wait(seconds: 2)
    killpg(id, SIGKILL)
    wait(seconds: 1)
  }

  /// Stops a process that has closed its output, after giving it a second to exit with its own status.
  public func finish() {
    wait(seconds: 1)
    stop()
  }

  public func wait(seconds: Int) {
    for _ in 0..<seconds * 100 where end == nil { usleep(10_000) }
  }

  private func run(
    _ program: String,
    _ arguments: [String],
    input: Int32,
    output: Int32,
    errors: Int32,
    started: DispatchSemaphore
  ) async {
    var options = PlatformOptions()
    options.processGroupID = 0
    do {
      _ = try await Subprocess.run(
        program.contains("/") ? .path(FilePath(program)) : .name(program),
        arguments: Arguments(arguments),
        platformOptions: options,
        input: .fileDescriptor(FileDescriptor(rawValue: input), closeAfterSpawningProcess: false),
        output: .fileDescriptor(FileDescriptor(rawValue: output), closeAfterSpawningProcess: false),
        error: .fileDescriptor(FileDescriptor(rawValue: errors), closeAfterSpawningProcess: false)
      ) { execution in
        id.withLock { $0 = execution.processIdentifier.value }
        started.signal()
        // `Subprocess.run` needs a free thread of the cooperative pool to return, so its result may come late.
        let end = Self.waitForExit(of: execution.processIdentifier.value)
        status.withLock { $0 = end }
      }
    } catch {
      guard id.withLock({ $0 == nil }) else { return }
      let cause = Self.isForbidden(program) ? .permissionDenied : (error as? SubprocessError)?.underlyingError
      status.withLock { $0 = .notStarted(reason: cause?.description ?? "\(error)") }
      started.signal()
    }
  }

  /// Detects a program that may not be executed, which swift-subprocess reports as missing.
  private static func isForbidden(_ program: String) -> Bool {
    let folders = getenv("PATH").map { String(cString: $0).split(separator: ":") } ?? []
    let paths = program.contains("/") ? [program] : folders.map { "\($0)/\(program)" }
    return paths.contains { access($0, X_OK) != 0 && errno == EACCES }
  }

  /// Blocks until the process exits, and leaves it to swift-subprocess to reap it.
  private static func waitForExit(of id: pid_t) -> End? {
    var info = siginfo_t()
    while waitid(P_PID, id_t(id), &info, WEXITED | WNOWAIT) != 0 {
      guard errno == EINTR else { return nil }
    }
    let status = info._sifields._sigchld.si_status
    return info.si_code == CLD_EXITED ? .exited(status) : .signalled(status)
  }
}

/// Runs a task outside the cooperative pool, whose threads may all be busy or blocked.
private final class QueueExecutor: TaskExecutor {
  private let queue = DispatchQueue(label: "child")

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}
