import Foundation
import Hashing
import Testing

/// The expected values are those of Python's `hashlib` and `hmac`.
struct SHA256Tests {
  @Test(arguments: [
    ("", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="), ("abc", "ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0="),
  ])
  func hashes(text: String, digest: String) {
    #expect(Data(SHA256.hash(text.utf8)).base64EncodedString() == digest)
  }

  @Test(arguments: [
    (0, "JA0tJS8F5E+frgkf+3c5/x9nOgdsNlREGX3RfiqsaE4="),
    (20, "WsCndNqz8JrZT4i7cYoSUvNaSI0EnCJvHShbVXjvRbQ="),
    (32, "MD99cULhzrTt+yWUPMY0mJTLUYh1rftG66Q6GpUo4E0="),
    (131, "PqflOiJ9CNgO5VlbfUUeY48KtRQhuea5SlBXzYUXclI="),
  ])
  func signsWithKeysOfAnyLength(length: Int, code: String) {
    #expect(Data(SHA256.hmac("pg1".utf8, key: Array(repeating: 0xAA, count: length))).base64EncodedString() == code)
  }
}
