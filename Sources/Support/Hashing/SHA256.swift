import CSodium

/// SHA-256 and its HMAC, by libsodium.
package enum SHA256 {
  private static let isReady = sodium_init() >= 0

  package static func hash(_ message: some Sequence<UInt8>) -> [UInt8] {
    let bytes = Array(message)
    return digest { crypto_hash_sha256($0, bytes, UInt64(bytes.count)) }
  }

  package static func hmac(_ message: some Sequence<UInt8>, key: [UInt8]) -> [UInt8] {
    let bytes = Array(message)
    return digest {
      // The function that does it in one call takes only keys of 32 bytes.
      var state = crypto_auth_hmacsha256_state()
      crypto_auth_hmacsha256_init(&state, key, key.count)
      crypto_auth_hmacsha256_update(&state, bytes, UInt64(bytes.count))
      crypto_auth_hmacsha256_final(&state, $0)
    }
  }

  private static func digest(_ write: (UnsafeMutablePointer<UInt8>) -> Void) -> [UInt8] {
    precondition(isReady, "libsodium could not be initialised")
    var digest = [UInt8](repeating: 0, count: crypto_hash_sha256_bytes())
    write(&digest)
    return digest
  }
}
