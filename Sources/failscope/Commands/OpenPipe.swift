import Dispatch
import Live
import Platform
import Synchronization
import SystemPackage

/// Stands between a pipe and the analysis, and shows the live screen while the pipe stays open.
///
/// The analysis gets every byte as if it read the pipe itself, so the report does not depend on whether the screen was
/// shown. Ctrl-C ends its input.
final class OpenPipe: Sendable {
  /// A command that prints a saved log has usually ended after this many seconds.
  static let patience = 1.5
  /// A pipe that delivers more bytes a second is still printing old lines.
  private static let liveRate = 512 * 1024.0
  /// The screen begins with at most this many of the bytes read so far.
  private static let maxBacklog = 8 << 20

  private let source: FileDescriptor
  private let analysis: FileDescriptor
  private let work = DispatchGroup()
  private let interrupted = Atomic(false)

  /// Takes over standard input; `screen` is shown after `delay` seconds.
  init(screen: TailCommand?, after delay: Double) throws {
    source = try FileDescriptor.standardInput.duplicate()
    let ends = try FileDescriptor.pipe()
    analysis = ends.writeEnd
    try ends.readEnd.closeAfter { _ = try ends.readEnd.duplicate(as: .standardInput) }
    SignalQueue.begin()
    DispatchQueue.global().async(group: work) { [self] in
      if let backlog = relay(until: screen == nil ? .infinity : System.uptime + delay) {
        ProgressLine.isHidden.store(true, ordering: .relaxed)
        try? screen?.show(StandardInputFollower(descriptor: source.rawValue, backlog: backlog) { self.pass($0[...]) })
      }
      SignalQueue.end()
      try? source.close()
      try? analysis.close()
    }
  }

  /// Whether Ctrl-C came before the pipe had printed its old lines.
  var isInterrupted: Bool { interrupted.load(ordering: .relaxed) }

  /// Gives the terminal back.
  func finish() {
    // The analysis may have stopped reading early.
    try? System.readStandardInput(from: "/dev/null")
    SignalQueue.requestEnd()
    work.wait()
  }

  /// Passes bytes on, and returns the latest lines when it is time for the screen; nil if the input ends before.
  private func relay(until due: Double) -> ArraySlice<UInt8>? {
    var (backlog, block) = (ArraySlice<UInt8>(), [UInt8](repeating: 0, count: 64 * 1024))
    var sample = (start: System.uptime, bytes: 0)
    while true {
      let ready = System.wait(for: [source.rawValue, SignalQueue.descriptor], seconds: 0.05)
      let signals = SignalQueue.take(isReady: true)
      if signals.contains(.suspend) { SignalQueue.suspend() }
      if signals.contains(.end) {
        interrupted.store(true, ordering: .relaxed)
        return nil
      }
      if ready.contains(source.rawValue) {
        guard let count = try? block.withUnsafeMutableBytes({ try source.read(into: $0) }), count > 0 else {
          return nil
        }
        pass(block[..<count])
        sample.bytes += count
        backlog += block[..<count]
        if backlog.count > Self.maxBacklog {
          backlog = Array(backlog.suffix(Self.maxBacklog / 2).drop { $0 != 0x0A })[...]
        }
      }
      let now = System.uptime
      guard now - sample.start >= 0.25 else { continue }
      let isCalm = Double(sample.bytes) < Self.liveRate * (now - sample.start) && !System.isReadable([source.rawValue])
      // Before the first line, ssh or sudo may be asking for a password; compressed bytes are nothing to watch.
      if now >= due, isCalm, backlog.contains(0x0A), !backlog.suffix(4096).contains(0) { return backlog }
      sample = (now, 0)
    }
  }

  private func pass(_ bytes: ArraySlice<UInt8>) { _ = try? analysis.writeAll(bytes) }
}
