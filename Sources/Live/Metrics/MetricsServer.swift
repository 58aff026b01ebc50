import Dispatch
import Glibc

/// Answers `GET /metrics` and `GET /healthz` over HTTP, one request per connection.
public struct MetricsServer: Sendable {
  public struct Address: Hashable, Sendable {
    public var host: String
    public var port: UInt16

    /// Reads `HOST:PORT`, `[::1]:PORT`, `:PORT` or `PORT`.
    ///
    /// The default host is the loopback address.
    public init?(_ text: String) {
      let colon = text.lastIndex(of: ":")
      guard let port = UInt16(colon.map { text[text.index(after: $0)...] } ?? text[...]) else { return nil }
      var host = colon.map { String(text[..<$0]) } ?? ""
      if host.hasPrefix("["), host.hasSuffix("]") { host = String(host.dropFirst().dropLast()) }
      if host.isEmpty || host == "localhost" { host = "127.0.0.1" }
      self.host = host
      self.port = port
    }
  }

  public struct Unavailable: Error {
    public var reason: String
  }

  /// Further clients wait in the listen backlog.
  private static let maximumClients = 100

  let listener: Int32

  /// Starts listening; the host must be an IP address.
  public init(address: Address, metrics: MetricsStore) throws(Unavailable) {
    let listener = try Self.listen(on: address)
    self.listener = listener
    // `accept` blocks, so it must stay off the cooperative pool.
    DispatchQueue(label: "metrics").async { Self.serve(listener, metrics) }
  }

  /// Gives each client a thread, so that none of them waits for a slow one.
  private static func serve(_ listener: Int32, _ metrics: MetricsStore) {
    let slots = DispatchSemaphore(value: maximumClients)
    while true {
      slots.wait()
      let socket = accept(listener, nil, nil)
      guard socket >= 0 else {
        // Without free descriptors, `accept` fails at once and this loop would spin.
        usleep(10_000)
        slots.signal()
        continue
      }
      _ = fcntl(socket, F_SETFD, FD_CLOEXEC)
      DispatchQueue(label: "client").async {
        MetricsClient(socket: socket).serve(metrics)
        slots.signal()
      }
    }
  }

  private static func listen(on address: Address) throws(Unavailable) -> Int32 {
    var hints = addrinfo()
    hints.ai_flags = AI_NUMERICHOST
    hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
    var found: UnsafeMutablePointer<addrinfo>?
    guard getaddrinfo(address.host, String(address.port), &hints, &found) == 0, let place = found?.pointee else {
      throw Unavailable(reason: "\(address.host) is not an IP address")
    }
    defer { freeaddrinfo(found) }
    let flags = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
    let listener = socket(place.ai_family, flags, 0)
    var isOn: Int32 = 1
    if listener >= 0 { setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &isOn, socklen_t(MemoryLayout<Int32>.size)) }
    guard listener >= 0, bind(listener, place.ai_addr, place.ai_addrlen) == 0, Glibc.listen(listener, SOMAXCONN) == 0
    else {
      let reason = String(cString: strerror(errno))
      close(listener)
      throw Unavailable(reason: reason)
    }
    return listener
  }
}
