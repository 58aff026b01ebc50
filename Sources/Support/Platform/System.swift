import CLoading
import Glibc
public import SystemPackage

/// The process and its surroundings.
public enum System {
  public static let standardInput: Int32 = 0
  public static let standardOutput: Int32 = 1
  public static let standardError: Int32 = 2

  public struct CallError: Error, CustomStringConvertible {
    public let code: Errno

    public init(_ code: Errno) { self.code = code }

    public var isBrokenPipe: Bool { code == .brokenPipe }

    /// Such as `permission denied`, to be used within a sentence.
    public var description: String { code.description.prefix(1).lowercased() + code.description.dropFirst() }
  }

  /// Runs calls of swift-system, and gives their error its type.
  @discardableResult
  public static func call<Value>(_ body: () throws -> Value) throws(CallError) -> Value {
    do {
      return try body()
    } catch {
      throw error as? CallError ?? CallError(error as? Errno ?? .ioError)
    }
  }

  /// The result of a call that swift-system lacks; throws its error if it has failed.
  @discardableResult
  static func checked(_ result: Int32) throws(CallError) -> Int32 {
    guard result >= 0 else { throw CallError(Errno(rawValue: errno)) }
    return result
  }

  /// An environment variable; nil if it is not set or empty.
  public static func environment(_ name: String) -> String? {
    guard let value = getenv(name), value.pointee != 0 else { return nil }
    return String(cString: value)
  }

  public static var temporaryFolder: String { environment("TMPDIR") ?? "/tmp" }

  public static func exit(_ status: Int32) -> Never { Glibc.exit(status) }

  // MARK: - Time

  /// Seconds on a monotonic clock.
  public static var uptime: Double { seconds(CLOCK_MONOTONIC) }

  public static var secondsSince1970: Double { seconds(CLOCK_REALTIME) }

  private static func seconds(_ clock: clockid_t) -> Double {
    var time = timespec()
    clock_gettime(clock, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }

  public static var cores: Int { max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN))) }

  public static func sleep(milliseconds: UInt32) { usleep(milliseconds * 1000) }

  // MARK: - Memory

  /// Returns freed memory to the system from now on, for a process that runs for months.
  public static func keepMemorySmall() { keep_memory_small() }

  public static func releaseFreeMemory() { release_free_memory() }
}

extension ArraySlice<UInt8> {
  /// `firstIndex(of:)` would look at one byte at a time.
  public var firstLineFeed: Int? {
    withUnsafeBytes { bytes in
      bytes.baseAddress.flatMap { start in memchr(start, 0x0A, count).map { startIndex + start.distance(to: $0) } }
    }
  }
}
