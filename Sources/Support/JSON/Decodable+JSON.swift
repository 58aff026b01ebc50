import FoundationEssentials

extension Decodable {
  /// Reads a value from JSON in UTF-8.
  ///
  /// Throws `DecodingError` if the text is not JSON, lacks a value or has one of another type.
  public init(json text: some Collection<UInt8>) throws { self = try JSONDecoder().decode(Self.self, from: Data(text)) }
}
