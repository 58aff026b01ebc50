import Glibc
import SystemPackage

extension System {
  /// Waits until a descriptor is readable, up to `seconds`; returns those that are.
  public static func wait(for descriptors: [Int32], seconds: Double) -> Set<Int32> {
    var requests = descriptors.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    let limit = Int32(min(60_000, max(0, (seconds * 1000).rounded(.up))))
    guard poll(&requests, nfds_t(requests.count), limit) > 0 else { return [] }
    return Set(requests.filter { $0.revents != 0 }.map(\.fd))
  }

  public static func isReadable(_ descriptors: [Int32]) -> Bool {
    !descriptors.isEmpty && !wait(for: descriptors, seconds: 0).isEmpty
  }

  /// Whether a descriptor becomes writable within `seconds`; also true for errors, which the write will report.
  public static func isWritable(_ descriptor: Int32, seconds: Double) -> Bool {
    var request = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
    return poll(&request, 1, Int32(seconds * 1000)) > 0
  }

  public static func write(_ bytes: [UInt8], to descriptor: Int32) throws(CallError) {
    var rest = bytes[...]
    try call {
      while !rest.isEmpty {
        do {
          rest = rest.dropFirst(try rest.withUnsafeBytes { try FileDescriptor(rawValue: descriptor).write($0) })
        } catch Errno.wouldBlock {
          // Another program may have made the terminal or pipe non-blocking.
          _ = isWritable(descriptor, seconds: 1)
        }
      }
    }
  }

  /// Replaces standard input by a file.
  public static func readStandardInput(from path: String) throws(CallError) {
    try withFile(path, .readOnly) { _ = try $0.duplicate(as: .standardInput) }
  }

  /// Moves standard input to another descriptor and leaves an empty one in its place.
  ///
  /// Otherwise a tool that reads standard input, for example through `/dev/stdin`, would consume the agent's messages.
  public static func takeStandardInput() throws(CallError) -> Int32 {
    let taken = try checked(fcntl(standardInput, F_DUPFD_CLOEXEC, 3))
    try readStandardInput(from: "/dev/null")
    return taken
  }

  /// Lets a pipe hold a megabyte, which saves context switches.
  public static func enlargePipe(_ descriptor: Int32) {
    // F_SETPIPE_SZ, which Swift does not import.
    _ = fcntl(descriptor, 1031, Int32(1 << 20))
  }

  /// A pipe that child processes do not inherit; nil if there are no file descriptors left.
  static func pipe(isBlocking: Bool) -> (reading: Int32, writing: Int32)? {
    guard let ends = try? FileDescriptor.pipe() else { return nil }
    for end in [ends.readEnd.rawValue, ends.writeEnd.rawValue] {
      _ = fcntl(end, F_SETFD, FD_CLOEXEC)
      if !isBlocking { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
    }
    return (ends.readEnd.rawValue, ends.writeEnd.rawValue)
  }
}

/// Wakes a `poll` loop through a pipe, which stays open until the process ends.
public struct Waker: Sendable {
  public let descriptor: Int32
  private let writing: Int32

  /// Nil if there are no file descriptors left.
  public init?() {
    guard let ends = System.pipe(isBlocking: false) else { return nil }
    (descriptor, writing) = ends
  }

  public func wake() { _ = try? FileDescriptor(rawValue: writing).writeAll([1]) }

  public func drain() { while Descriptor.read(descriptor, upTo: 64)?.count == 64 {} }
}
