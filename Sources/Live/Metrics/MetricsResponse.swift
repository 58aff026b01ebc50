/// The HTTP response to one request (RFC 9112).
struct MetricsResponse {
  var status: String
  var type = "text/plain; charset=utf-8"
  var body: String
  /// Whether the request was `HEAD`, whose response has no body.
  var isHead = false

  static let headTooLong = MetricsResponse(
    status: "431 Request Header Fields Too Large",
    body: "the request is too long\n"
  )

  var bytes: [UInt8] {
    let head = [
      "HTTP/1.1 \(status)", "Content-Type: \(type)", "Content-Length: \(body.utf8.count)", "Connection: close",
      "Allow: GET, HEAD", "", "",
    ]
    return Array((head.joined(separator: "\r\n") + (isHead ? "" : body)).utf8)
  }
}

extension MetricsResponse {
  /// `request` is the request's first line.
  init(to request: String, metrics: MetricsStore) {
    let words = request.split(separator: " ", omittingEmptySubsequences: false)
    let method = words.first ?? ""
    let target = words.count == 3 ? words[1].prefix { $0 != "?" } : ""
    switch (method, target) {
    case ("GET", "/metrics"), ("HEAD", "/metrics"):
      self.init(status: "200 OK", type: "text/plain; version=0.0.4; charset=utf-8", body: metrics.text)
    case ("GET", "/healthz"), ("HEAD", "/healthz"):
      // A silent source must not cause a 503, or an orchestrator would restart failscope.
      self.init(status: metrics.isHealthy ? "200 OK" : "503 Service Unavailable", body: metrics.health)
    case ("GET", _), ("HEAD", _):
      self.init(status: "404 Not Found", body: "only /metrics and /healthz exist\n")
    default:
      self.init(status: "405 Method Not Allowed", body: "only GET and HEAD are allowed\n")
    }
    isHead = method == "HEAD"
  }
}
