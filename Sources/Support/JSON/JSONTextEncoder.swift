/// The value as indented JSON with a line break at the end, in the key order of its declaration.
///
/// Every key is there; what is missing is `null`. Throws `EncodingError` for a number that JSON cannot hold.
public func json(_ value: some Encodable) throws -> String {
  var text: [UInt8] = []
  try json(value) { text += $0 }
  return String(decoding: text, as: UTF8.self)
}

/// Encodes JSON in chunks of UTF-8, so that the text of thousands of incidents is never in memory at once.
///
/// Throws `EncodingError` for a number that JSON cannot hold, and what `take` throws.
public func json(_ value: some Encodable, take: ([UInt8]) throws -> Void) throws {
  try withoutActuallyEscaping(take) { take in
    let encoder = JSONTextEncoder(take: take)
    try encoder.add(value)
    try take(encoder.writer.output + "\n".utf8)
  }
}

extension JSONValue {
  /// The value that `encodable` encodes, with the keys in that order.
  ///
  /// Throws `EncodingError` for a number that JSON cannot hold.
  public init(encoding encodable: some Encodable) throws {
    self = JSONValue(parsing: try json(encodable).utf8) ?? .null
  }
}

/// A streaming JSON encoder.
///
/// Foundation's encoder loses the order of the keys and leaves out what is missing, and loading it delays the start of
/// the program.
private final class JSONTextEncoder: Encoder {
  /// The buffer is flushed when it exceeds this many bytes.
  private static let chunkSize = 1 << 16

  var writer = JSONWriter()
  private let take: ([UInt8]) throws -> Void

  init(take: @escaping ([UInt8]) throws -> Void) { self.take = take }

  /// Writes a value and closes the arrays and objects that it opened.
  func add(_ value: some Encodable) throws {
    let depth = writer.depth
    try value.encode(to: self)
    writer.close(to: depth)
    guard writer.output.count > Self.chunkSize else { return }
    try take(writer.output)
    writer.output.removeAll(keepingCapacity: true)
  }

  // MARK: The encoder's interface

  var codingPath: [any CodingKey] { [] }
  var userInfo: [CodingUserInfoKey: Any] { [:] }

  func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    writer.begin("{", "}")
    return KeyedEncodingContainer(Members<Key>(encoder: self, depth: writer.depth))
  }

  func unkeyedContainer() -> any UnkeyedEncodingContainer {
    writer.begin("[", "]")
    return Elements(encoder: self, depth: writer.depth)
  }

  func singleValueContainer() -> any SingleValueEncodingContainer { self }
}

private struct Members<Key: CodingKey>: KeyedEncodingContainerProtocol {
  let encoder: JSONTextEncoder
  let depth: Int

  var codingPath: [any CodingKey] { [] }

  private func value(of key: Key) -> JSONTextEncoder {
    encoder.writer.close(to: depth)
    encoder.writer.write(key: key.stringValue)
    return encoder
  }

  func encode(_ value: some Encodable, forKey key: Key) throws { try self.value(of: key).add(value) }
  func encode(_ value: String, forKey key: Key) { self.value(of: key).writer.write(.string(value)) }
  func encode(_ value: Double, forKey key: Key) throws { try self.value(of: key).encode(value) }
  func encode(_ value: Int, forKey key: Key) { self.value(of: key).writer.write(.integer(value)) }
  func encodeNil(forKey key: Key) { value(of: key).writer.write(.null) }

  private func encodeOrNull(_ value: (some Encodable)?, forKey key: Key) throws {
    if let value { try encode(value, forKey: key) } else { encodeNil(forKey: key) }
  }

  func encodeIfPresent(_ value: Bool?, forKey key: Key) throws { try encodeOrNull(value, forKey: key) }
  func encodeIfPresent(_ value: Int?, forKey key: Key) throws { try encodeOrNull(value, forKey: key) }
  func encodeIfPresent(_ value: Double?, forKey key: Key) throws { try encodeOrNull(value, forKey: key) }
  func encodeIfPresent(_ value: String?, forKey key: Key) {
    self.value(of: key).writer.write(value.map(JSONValue.string) ?? .null)
  }
  func encodeIfPresent<Value: Encodable>(_ value: Value?, forKey key: Key) throws {
    try encodeOrNull(value, forKey: key)
  }

  func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type, forKey key: Key) -> KeyedEncodingContainer<Nested>
  {
    value(of: key).container(keyedBy: type)
  }

  func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { value(of: key).unkeyedContainer() }
  func superEncoder() -> any Encoder { encoder }
  func superEncoder(forKey key: Key) -> any Encoder { value(of: key) }
}

private struct Elements: UnkeyedEncodingContainer {
  let encoder: JSONTextEncoder
  let depth: Int

  var codingPath: [any CodingKey] { [] }
  /// Elements are not counted.
  var count: Int { 0 }

  private var next: JSONTextEncoder {
    encoder.writer.close(to: depth)
    return encoder
  }

  func encode(_ value: some Encodable) throws { try next.add(value) }
  func encodeNil() { next.writer.write(.null) }
  func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type) -> KeyedEncodingContainer<Nested> {
    next.container(keyedBy: type)
  }

  func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer { next.unkeyedContainer() }
  func superEncoder() -> any Encoder { next }
}

extension JSONTextEncoder: SingleValueEncodingContainer {
  func encodeNil() { writer.write(.null) }
  func encode(_ value: Bool) { writer.write(.boolean(value)) }
  func encode(_ value: String) { writer.write(.string(value)) }
  func encode(_ value: some Encodable) throws { try add(value) }

  func encode(_ value: some Encodable & BinaryInteger) throws {
    guard let integer = Int(exactly: value) else { throw refusal(of: value) }
    writer.write(.integer(integer))
  }

  func encode(_ value: some Encodable & BinaryFloatingPoint) throws {
    guard value.isFinite else { throw refusal(of: value) }
    writer.write(.number(Double(value)))
  }

  private func refusal(of value: Any) -> EncodingError {
    .invalidValue(value, .init(codingPath: [], debugDescription: "JSON cannot hold this number"))
  }
}
