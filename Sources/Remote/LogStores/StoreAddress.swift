import Algorithms
import FoundationEssentials
import Model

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
    // The selection is in the store's own language, in which `#` and `%` mean other things than in a URL.
    let place = text[mark.upperBound...].prefix { $0 != "?" }
    selection = Self.decoded(String(text[place.endIndex...].dropFirst()))
    let authority = place.prefix { $0 != "/" }
    path = String(place[authority.endIndex...].trimmingSuffix { $0 == "/" })
    if kind == .cloudwatch {
      // The name or ARN of a log group is no host.
      (login, host) = (nil, String(authority))
    } else {
      // A password with `/` or `?` ends the host early, and must not be printed as its port.
      guard let url = URLComponents(typed: "//" + authority), url.port ?? 0 <= UInt16.max else { return nil }
      (login, host) = (url.login, url.hostAndPort)
    }
    guard (host + path).unicodeScalars.allSatisfy({ $0.value > 0x20 && $0.value != 0x7F }) else { return nil }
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
    text.contains { " {\"=|".contains($0) } ? text : URLComponents(typed: "?" + text)?.query ?? text
  }
}

extension URLComponents {
  /// Takes a URL as people type it: some characters are escaped and others are not, and `#` begins no fragment.
  init?(typed text: String) {
    let bare = #/%(?![0-9A-Fa-f]{2})|[^-A-Za-z0-9._~:/?@\[\]%]|[@\[\]](?=[^/]*@)/#
    self.init(string: text.replacing(bare) { percentEncoded(String($0.0)) })
  }

  /// `user` or `user:password`.
  var login: String? { user.map { user in password.map { "\(user):\($0)" } ?? user } }

  var hostAndPort: String { (host ?? "") + (port.map { ":\($0)" } ?? "") }
}
