extension JSONWalker {
  /// Nil if the key is absent, null or empty.
  static func text(of name: String, in line: Span<UInt8>) -> String? {
    guard var walker = JSONWalker(line, 0..<line.count), walker.find(Array(name.utf8), line) else { return nil }
    var bytes: [UInt8] = []
    walker.value.encoding.append(walker.value.text, to: &bytes, from: line)
    let isNull = walker.value.encoding == .verbatim && bytes.elementsEqual("null".utf8)
    return bytes.isEmpty || isNull ? nil : String(decoding: bytes, as: UTF8.self)
  }
}
