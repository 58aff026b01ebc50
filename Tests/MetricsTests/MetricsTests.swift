import Foundation
@testable import Live
import Testing

@Suite("Numbers for Prometheus")
struct MetricsTests {
  @Test("the text format, with escaped labels")
  func page() {
    var page = MetricsPage()
    page.counter("x_total", "Things.", [([:], 3), (["name": "a\"b\\c\nd\u{1}"], 0.25)])
    page.gauge("y", "Others.", [([:], .infinity)])
    #expect(
      page.text == """
        # HELP x_total Things.
        # TYPE x_total counter
        x_total 3
        x_total{name="a\\"b\\\\c\\nd?"} 0.25
        # HELP y Others.
        # TYPE y gauge
        y +Inf

        """
    )
  }

  @Test(
    "addresses",
    arguments: [
      ("127.0.0.1:9187", "127.0.0.1", 9187), ("9187", "127.0.0.1", 9187), (":9187", "127.0.0.1", 9187),
      ("localhost:1", "127.0.0.1", 1), ("[::1]:80", "::1", 80), ("0.0.0.0:9187", "0.0.0.0", 9187),
    ]
  )
  func address(text: String, host: String, port: Int) throws {
    let address = try #require(MetricsServer.Address(text))
    #expect(address.host == host)
    #expect(Int(address.port) == port)
  }

  @Test("no addresses", arguments: ["", "host", "host:", "host:99999", "1.2.3.4:-1"])
  func noAddress(text: String) {
    #expect(MetricsServer.Address(text) == nil)
  }

  /// The status and the body that a request is answered with.
  private func answer(_ request: String, _ metrics: MetricsStore) -> (status: String, body: String) {
    let text = String(decoding: MetricsResponse(to: request, metrics: metrics).bytes, as: UTF8.self)
    let parts = text.components(separatedBy: "\r\n\r\n")
    let status = text.split(separator: " ").dropFirst().first.map(String.init) ?? ""
    return (status, parts.count == 2 ? parts[1] : "")
  }

  @Test("scrapes and health are answered, and nothing else")
  func answers() {
    let metrics = MetricsStore()
    var page = MetricsPage()
    page.gauge("up", "Up.", [([:], 1)])
    metrics.post(page, isHealthy: true)
    #expect(answer("GET /metrics HTTP/1.1", metrics) == ("200", page.text))
    #expect(answer("GET /metrics?x=1 HTTP/1.1", metrics) == ("200", page.text))
    #expect(answer("HEAD /metrics HTTP/1.1", metrics) == ("200", ""))
    #expect(answer("GET /healthz HTTP/1.1", metrics) == ("200", "ok\n"))
    #expect(answer("GET /other HTTP/1.1", metrics).status == "404")
    #expect(answer("POST /metrics HTTP/1.1", metrics).status == "405")
    #expect(answer("", metrics).status == "405")
    metrics.post(page, isHealthy: false)
    #expect(answer("GET /healthz HTTP/1.1", metrics).status == "503")
  }
}
