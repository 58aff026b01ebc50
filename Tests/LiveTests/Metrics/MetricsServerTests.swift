import Foundation
@testable import Live
import Testing

@Suite("The server for Prometheus")
struct MetricsServerTests {
  /// A connection to a server on the loopback address.
  private final class Client {
    private let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)

    init(port: UInt16) throws {
      var address = sockaddr_in()
      address.sin_family = sa_family_t(AF_INET)
      address.sin_port = port.bigEndian
      address.sin_addr.s_addr = inet_addr("127.0.0.1")
      let descriptor = descriptor
      let result = withUnsafePointer(to: &address) { pointer in
        pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
          connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
        }
      }
      try #require(result == 0)
    }

    deinit {
      close(descriptor)
    }

    func send(_ text: String) {
      _ = Glibc.send(descriptor, text, text.utf8.count, Int32(MSG_NOSIGNAL))
    }

    /// Everything that the server sends until it closes the connection.
    func answer() -> String {
      var text: [UInt8] = []
      var buffer = [UInt8](repeating: 0, count: 65_536)
      while case let count = recv(descriptor, &buffer, buffer.count, 0), count > 0 { text += buffer.prefix(count) }
      return String(decoding: text, as: UTF8.self)
    }
  }

  private func startServer(_ page: MetricsPage = MetricsPage()) throws -> UInt16 {
    let metrics = MetricsStore()
    metrics.post(page, isHealthy: true)
    return try MetricsServer(address: try #require(MetricsServer.Address("127.0.0.1:0")), metrics: metrics).port
  }

  @Test("a port in use is reported")
  func takenPort() throws {
    let taken = try #require(MetricsServer.Address("127.0.0.1:\(try startServer())"))
    #expect(throws: MetricsServer.Unavailable.self) { try MetricsServer(address: taken, metrics: MetricsStore()) }
  }

  @Test("silent clients are sent away after five seconds and hold up nobody")
  func silentClients() throws {
    let port = try startServer()
    let silent = try (0..<50).map { _ in try Client(port: port) }
    silent[0].send("GET /metrics HT")
    let client = try Client(port: port)
    client.send("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n")
    #expect(client.answer().hasSuffix("\r\n\r\nok\n"))
    #expect(!silent[0].answer().contains("200 OK"))
  }

  @Test("a long page reaches a client that sends its request in pieces and reads late")
  func longPage() throws {
    var page = MetricsPage()
    page.gauge("x", "X.", (0..<100_000).map { (["name": "\($0)"], 1) })
    let client = try Client(port: try startServer(page))
    for piece in ["GE", "T /metrics HTTP/1.1\r", "\nHost: x\r\n", "\r", "\n"] {
      client.send(piece)
      usleep(20_000)
    }
    usleep(200_000)
    let answer = client.answer()
    #expect(answer.hasPrefix("HTTP/1.1 200 OK\r\n"))
    #expect(answer.hasSuffix("\r\n\r\n\(page.text)"))
  }

  @Test("an endless head is refused")
  func longHead() throws {
    let client = try Client(port: try startServer())
    client.send("GET /metrics HTTP/1.1\r\nX: " + String(repeating: "x", count: 100_000))
    #expect(client.answer().hasPrefix("HTTP/1.1 400 "))
  }

  @Test("the body of a refused request does not discard the answer")
  func body() throws {
    let client = try Client(port: try startServer())
    client.send("POST /metrics HTTP/1.1\r\nContent-Length: 60000\r\n\r\n")
    for _ in 0..<6 { client.send(String(repeating: "x", count: 10_000)) }
    #expect(client.answer().hasPrefix("HTTP/1.1 405 "))
  }

  /// The status and the body that a request is answered with.
  private func answer(_ request: String, _ metrics: MetricsStore) throws -> (status: String, body: String) {
    let address = try #require(MetricsServer.Address("127.0.0.1:0"))
    let client = try Client(port: MetricsServer(address: address, metrics: metrics).port)
    client.send(request + "\r\n\r\n")
    let text = client.answer()
    let parts = text.components(separatedBy: "\r\n\r\n")
    let status = text.split(separator: " ").dropFirst().first.map(String.init) ?? ""
    return (status, parts.count == 2 ? parts[1] : "")
  }

  @Test("scrapes and health are answered, and nothing else")
  func answers() throws {
    let metrics = MetricsStore()
    var page = MetricsPage()
    page.gauge("up", "Up.", [([:], 1)])
    metrics.post(page, isHealthy: true)
    #expect(try answer("GET /metrics HTTP/1.1", metrics) == ("200", page.text))
    #expect(try answer("GET /metrics?x=1 HTTP/1.1", metrics) == ("200", page.text))
    #expect(try answer("HEAD /metrics HTTP/1.1", metrics) == ("200", ""))
    #expect(try answer("GET /healthz HTTP/1.1", metrics) == ("200", "ok\n"))
    #expect(try answer("GET /other HTTP/1.1", metrics).status == "404")
    #expect(try answer("POST /metrics HTTP/1.1", metrics).status == "405")
    #expect(try answer("?", metrics).status == "400")
    #expect(try answer("GET http://x/metrics HTTP/1.1", metrics) == ("200", page.text))
    metrics.post(page, isHealthy: false)
    #expect(try answer("GET /healthz HTTP/1.1", metrics).status == "503")
  }
}
