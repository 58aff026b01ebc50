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
}
