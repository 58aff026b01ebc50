/// A log store's URL as users write it: `loki://host:3100/?{namespace="db"}`.
public struct StoreAddress: Hashable, Sendable {
  enum Kind: String, CaseIterable, Sendable {
    case loki
    case victorialogs
    case elasticsearch
    case opensearch
    case cloudwatch
  }

  let kind: Kind
  let isEncrypted: Bool
  /// `user` or `user:password`; nil if there is none.
  let login: String?
  /// Host and port; empty if an environment variable names the server.
  let host: String
  /// Has no trailing slash.
  var path: String
  /// A filter in the store's query language; empty for everything.
  let selection: String

  public static func isAddress(_ text: String) -> Bool {
    guard let end = text.firstRange(of: "://")?.lowerBound else { return false }
    return kind(String(text[..<end])) != nil
  }

  /// Nil if the text is not a store's URL.
  public init?(_ text: String) {
    guard let mark = text.firstRange(of: "://"), let found = Self.kind(String(text[..<mark.lowerBound])) else {
      return nil
    }
    (kind, isEncrypted) = found
    var rest = text[mark.upperBound...]
    let queryMark = rest.firstIndex(of: "?")
    selection = queryMark.map { Self.decoded(String(rest[rest.index(after: $0)...])) } ?? ""
    rest = rest[..<(queryMark ?? rest.endIndex)]
    let slash = rest.firstIndex(of: "/") ?? rest.endIndex
    let authority = rest[..<slash]
    let at = authority.lastIndex(of: "@")
    login = at.map { Self.unescaped(String(authority[..<$0])) }
    host = String(authority[(at.map { authority.index(after: $0) } ?? authority.startIndex)...])
    var path = rest[slash...]
    while path.last == "/" { path.removeLast() }
    self.path = String(path)
    guard (host + self.path).unicodeScalars.allSatisfy({ $0.value > 0x20 && $0.value != 0x7F }) else { return nil }
    // A password with `/` or `?` ends the host early, and must not be printed as its port.
    let port = host.last == "]" ? nil : host.split(separator: ":", omittingEmptySubsequences: false).dropFirst().last
    guard kind == .cloudwatch || port.map({ UInt16($0) != nil }) ?? true else { return nil }
  }

  /// The address without user and password, for reports and messages.
  public var displayName: String {
    let scheme = isEncrypted ? "\(kind.rawValue)+https" : kind.rawValue
    return "\(scheme)://\(host)\(path)\(selection.isEmpty ? "" : "\(path.isEmpty ? "/" : "")?\(selection)")"
  }

  /// Reads `loki` and `loki+https`.
  private static func kind(_ scheme: String) -> (Kind, Bool)? {
    let parts = scheme.split(separator: "+", omittingEmptySubsequences: false)
    guard let kind = Kind(rawValue: String(parts[0])) else { return nil }
    if parts.count == 1 { return (kind, false) }
    return parts.count == 2 && (parts[1] == "https" || parts[1] == "http") ? (kind, parts[1] == "https") : nil
  }

  /// A selection copied from a browser is percent-encoded; a typed one contains braces or spaces.
  private static func decoded(_ text: String) -> String {
    text.contains { " {\"=|".contains($0) } ? text : unescaped(text)
  }

  static func unescaped(_ text: String) -> String {
    var bytes: [UInt8] = []
    var rest = Array(text.utf8)[...]
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "%"), rest.count >= 2,
        let code = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
      {
        bytes.append(code)
        rest = rest.dropFirst(2)
      } else {
        bytes.append(byte)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
