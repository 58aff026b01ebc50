import FoundationEssentials
import NIOCore
import NIOHTTP1

/// Answers one request and closes the connection.
final class MetricsHandler: ChannelInboundHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias OutboundOut = HTTPServerResponsePart

  private let metrics: MetricsStore
  private var request: HTTPRequestHead?

  init(metrics: MetricsStore) { self.metrics = metrics }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    let part = unwrapInboundIn(data)
    if case .head(let head) = part { request = head }
    guard case .end = part, let request else { return }
    let (status, type, body) = answer(to: request)
    let headers: HTTPHeaders = [
      "Content-Type": type, "Content-Length": "\(body.utf8.count)", "Connection": "close", "Allow": "GET, HEAD",
    ]
    context.write(
      wrapOutboundOut(.head(HTTPResponseHead(version: .http1_1, status: status, headers: headers))),
      promise: nil
    )
    if request.method != .HEAD {
      context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: body)))), promise: nil)
    }
    context.writeAndFlush(wrapOutboundOut(.end(nil))).whenComplete { [channel = context.channel] _ in
      channel.close(promise: nil)
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

  private func answer(to request: HTTPRequestHead) -> (status: HTTPResponseStatus, type: String, body: String) {
    let plain = "text/plain; charset=utf-8"
    guard [.GET, .HEAD].contains(request.method) else {
      return (.methodNotAllowed, plain, "only GET and HEAD are allowed\n")
    }
    switch URLComponents(string: request.uri)?.path {
    case "/metrics": return (.ok, "text/plain; version=0.0.4; charset=utf-8", metrics.text)
    // A silent source must not cause a 503, or an orchestrator would restart failscope.
    case "/healthz": return (metrics.isHealthy ? .ok : .serviceUnavailable, plain, metrics.health)
    default: return (.notFound, plain, "only /metrics and /healthz exist\n")
    }
  }
}
