/// `host:port`, also in a URL; what a placeholder hides is nil.
struct Address: Hashable, Sendable {
  let host: String?
  let port: Int?

  init(_ text: some StringProtocol) {
    let bare = String(text).split(separator: "://").last?.split(separator: "@").last?.prefix { $0 != "/" } ?? ""
    let colon = bare.hasSuffix("]") ? nil : bare.lastIndex(of: ":")
    let name = bare[..<(colon ?? bare.endIndex)].filter { $0 != "[" && $0 != "]" }
    host = name.isEmpty ? nil : name.lowercased().known
    port = colon.flatMap { Int(bare[$0...].dropFirst()) }
  }

  /// Whether it means the host on which it is used.
  var isLocal: Bool {
    host.map { $0.hasPrefix("127.") || ["localhost", "::1", "0.0.0.0", "::", "*"].contains($0) } ?? false
  }

  var ipv4: UInt32? {
    let parts = host?.split(separator: ".").map { UInt8($0) } ?? []
    return parts.count == 4 && !parts.contains(nil) ? parts.reduce(0) { $0 << 8 | UInt32($1 ?? 0) } : nil
  }

  /// A name may come with or without its domain.
  func hasHost(of other: Address) -> Bool {
    guard let host, let others = other.host else { return false }
    return host == others || ipv4 == nil && (host.hasPrefix(others + ".") || others.hasPrefix(host + "."))
  }
}
