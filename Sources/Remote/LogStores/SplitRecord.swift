import Analyzer
import Model
import Parsers

/// Puts a JSON line of etcd or CloudNativePG together again that a shipper has taken apart into fields.
enum SplitRecord {
  static let messageKeys = ["msg", "record.message"]
  /// In the order in which the programs print them.
  static let keys =
    (["level", "ts", "logger", "caller", "msg", "logging_pod", "record"] + ParserCatalogue.bundled.jsonKeys).distinct

  /// Nil for any other document.
  static func line(of fields: [String: String]) -> String? {
    guard fields["level"] != nil, fields["ts"] != nil, let message = fields["msg"] ?? fields["_msg"] else { return nil }
    let members = keys.compactMap { key -> JSONMember? in
      if let text = key == "msg" ? message : fields[key] { return JSONMember(key, .string(text)) }
      let inner = fields.filter { key == "record" && $0.key.hasPrefix("record.") }.sorted { $0.key < $1.key }
      return inner.isEmpty
        ? nil : JSONMember(key, .object(inner.map { JSONMember(String($0.dropFirst(key.count + 1)), .string($1)) }))
    }
    return JSONValue.object(members).line
  }
}

extension ParserCatalogue {
  /// The keys that heads require and that messages read.
  fileprivate var jsonKeys: [String] {
    components.flatMap(\.heads).compactMap(\.record).filter { $0.names.contains("ts") }.flatMap(\.requires).filter {
      !$0.hasPrefix("!")
    }
      + messages.flatMap(\.keys).map(\.value)
  }
}
