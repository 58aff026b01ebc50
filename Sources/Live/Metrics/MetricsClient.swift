import Glibc

/// A connection to a client, whose one request is answered on a thread of its own.
struct MetricsClient {
  private static let maximumHeadSize = 8192
  private static let timeout: Duration = .seconds(5)

  /// Closed by `serve`.
  let socket: Int32
  private let deadline = ContinuousClock.now + timeout

  func serve(_ metrics: MetricsStore) {
    defer { close(socket) }
    var head: [UInt8] = []
    while !Self.isComplete(head), head.count <= Self.maximumHeadSize {
      guard let bytes = receive() else { return }
      head += bytes
    }
    let line = String(decoding: head.prefix { $0 != 0x0D && $0 != 0x0A }, as: UTF8.self)
    let response = Self.isComplete(head) ? MetricsResponse(to: line, metrics: metrics) : .headTooLong
    write(response.bytes)
    shutdown(socket, Int32(SHUT_WR))
    // Closing before the client does would discard the answer if more of its request arrives.
    while receive() != nil {}
  }

  /// Whether a request's head has the empty line that ends it.
  private static func isComplete(_ head: [UInt8]) -> Bool {
    let lines = head.prefix(maximumHeadSize).split(separator: 0x0A, omittingEmptySubsequences: false)
    return lines.dropLast().contains { $0.allSatisfy { $0 == 0x0D } }
  }

  /// Nil at the end of the stream or after the deadline.
  private func receive() -> [UInt8]? {
    guard isReady(for: POLLIN) else { return nil }
    let bytes = [UInt8](unsafeUninitializedCapacity: 4096) { buffer, count in
      count = max(0, recv(socket, buffer.baseAddress, buffer.count, 0))
    }
    return bytes.isEmpty ? nil : bytes
  }

  private func write(_ bytes: [UInt8]) {
    let flags = Int32(MSG_NOSIGNAL) | Int32(MSG_DONTWAIT)
    var rest = bytes[...]
    while !rest.isEmpty, isReady(for: POLLOUT) {
      let count = rest.withUnsafeBytes { send(socket, $0.baseAddress, $0.count, flags) }
      guard count > 0 else { return }
      rest = rest.dropFirst(count)
    }
  }

  /// Waits until the client sends or takes data; false if it is too slow.
  private func isReady(for event: Int32) -> Bool {
    let time = ContinuousClock.now.duration(to: deadline) / .milliseconds(1)
    var request = pollfd(fd: socket, events: Int16(event), revents: 0)
    return time > 0 && poll(&request, 1, Int32(time) + 1) > 0
  }
}
