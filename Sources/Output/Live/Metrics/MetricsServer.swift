import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization
import SystemPackage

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

  /// A client that has not finished by then is sent away.
  private static let timeout = TimeAmount.seconds(5)
  /// A scrape now and then needs no more than one thread.
  private static let threads = MultiThreadedEventLoopGroup(numberOfThreads: 1)

  /// The port on which it listens: the system chooses one if the address has port 0.
  let port: UInt16

  /// Starts listening; the host must be an IP address.
  public init(address: Address, metrics: MetricsStore) throws(Unavailable) {
    guard let place = try? SocketAddress(ipAddress: address.host, port: Int(address.port)) else {
      throw Unavailable(reason: "\(address.host) is not an IP address")
    }
    let clients = ClientCount()
    let server = ServerBootstrap(group: Self.threads)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .childChannelOption(.allowRemoteHalfClosure, value: true)
      .childChannelInitializer { channel in
        let deadline = channel.eventLoop.scheduleTask(in: Self.timeout) { channel.close(promise: nil) }
        channel.closeFuture.whenComplete { _ in
          deadline.cancel()
          clients.leave()
        }
        guard clients.enter() else { return channel.close() }
        return channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.configureHTTPServerPipeline()
          try channel.pipeline.syncOperations.addHandler(MetricsHandler(metrics: metrics))
        }
      }
    do {
      port = UInt16(try server.bind(to: place).wait().localAddress?.port ?? 0)
    } catch {
      throw Unavailable(reason: (error as? IOError).map { Errno(rawValue: $0.errnoCode).description } ?? "\(error)")
    }
  }
}

/// Limits the connections, so that they cannot take the descriptors that log files need.
private final class ClientCount: Sendable {
  private static let maximum = 100
  private let count = Atomic(0)

  /// False if there are too many.
  func enter() -> Bool { count.add(1, ordering: .relaxed).newValue <= Self.maximum }

  func leave() { count.subtract(1, ordering: .relaxed) }
}
