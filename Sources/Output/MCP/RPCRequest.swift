import Model
import Reporting

/// A request of JSON-RPC 2.0.
struct RPCRequest {
  /// Nil for a notification, which must not be answered.
  var id: JSONValue?
  var method: String
  /// An object.
  var params: JSONValue

  /// Nil if the message is a response, since this program never sends requests.
  init?(_ message: JSONValue) throws(RPCError) {
    guard case .object = message else { throw .invalidRequest("A message is a JSON object.") }
    guard let method = message["method"]?.string else {
      if message["result"] != nil || message["error"] != nil { return nil }
      throw .invalidRequest("The method is missing.")
    }
    guard message["jsonrpc"] == "2.0" else { throw .invalidRequest("jsonrpc must be \"2.0\".") }
    id = Self.id(of: message)
    if id == nil, message["id"] != nil { throw .invalidRequest("The id must be a string or an integer.") }
    self.method = method
    params = message["params"] ?? [:]
    guard case .object = params else { throw .invalidParams("params must be an object.") }
  }

  /// Nil if it is missing, or neither a string nor an integer.
  static func id(of message: JSONValue) -> JSONValue? {
    switch message["id"] {
    case .string?, .integer?: message["id"]
    default: nil
    }
  }
}

struct RPCError: Error {
  var code: Int
  var message: String
  var data: JSONValue?

  static func parseError(_ message: String) -> RPCError { RPCError(code: -32700, message: message) }
  static func invalidRequest(_ message: String) -> RPCError { RPCError(code: -32600, message: message) }
  static func methodNotFound(_ message: String) -> RPCError { RPCError(code: -32601, message: message) }
  static func invalidParams(_ message: String) -> RPCError { RPCError(code: -32602, message: message) }

  /// The answer to the request with this id; null if the id could not be read.
  func answer(to id: JSONValue?) -> JSONValue {
    var members = [JSONMember("code", .integer(code)), JSONMember("message", .string(visible(message)))]
    if let data { members.append(JSONMember("data", data)) }
    return ["jsonrpc": "2.0", "id": id ?? .null, "error": .object(members)]
  }
}
