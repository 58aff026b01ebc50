import Model

/// How a request specifies its version of the Model Context Protocol.
enum ProtocolVersion {
  /// Negotiated once, with `initialize`.
  case perSession
  /// Sent with every request, since version 2026-07-28.
  case perRequest

  static let sessionVersions = ["2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"]
  static let requestVersions = ["2026-07-28"]
  static let all = requestVersions + sessionVersions

  private static let key = "io.modelcontextprotocol/protocolVersion"
  private static let capabilitiesKey = "io.modelcontextprotocol/clientCapabilities"

  init(of request: RPCRequest) throws(RPCError) {
    guard let meta = request.params["_meta"], let version = meta[Self.key] else {
      self = .perSession
      return
    }
    guard case .string(let version) = version, case .object? = meta[Self.capabilitiesKey] else {
      throw .invalidParams("_meta needs \(Self.key) and \(Self.capabilitiesKey).")
    }
    guard Self.requestVersions.contains(version) else {
      let data: JSONValue = ["supported": .array(Self.all.map(JSONValue.string)), "requested": .string(version)]
      throw RPCError(code: -32022, message: "Unsupported protocol version", data: data)
    }
    self = .perRequest
  }
}
