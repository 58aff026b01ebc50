import CByteScan

/// Iterates over one JSON object or list without building a tree; see `json_walk`.
struct JSONWalker {
  private var walk = json_walk()

  var isList: Bool { walk.is_list }
  var position: Int { walk.at }
  /// Without its quotes.
  var key: Range<Int> { walk.key.start..<walk.key.end }
  /// A string without its quotes; anything else as printed.
  var value: Cell { Cell(walk.value) }

  /// Nil unless an object or a list begins there.
  init?(_ text: Span<UInt8>, _ part: Range<Int>) {
    self.init(valuesFrom: part.lowerBound, to: part.upperBound)
    guard step(text, { json_enter($0, &$1) }) else { return nil }
  }

  /// For a sequence of values without brackets.
  init(valuesFrom start: Int, to end: Int) { (walk.at, walk.end, walk.is_list) = (start, end, true) }

  /// False at the end, or at invalid JSON.
  mutating func next(_ text: Span<UInt8>) -> Bool { step(text) { json_key($0, &$1) && json_value($0, &$1) } }

  /// Reads up to the next member with this name.
  mutating func find(_ name: [UInt8], _ text: Span<UInt8>) -> Bool {
    step(text) { json_find($0, &$1, name, name.count) && json_value($0, &$1) }
  }

  private mutating func step(_ text: Span<UInt8>, _ move: (UnsafePointer<UInt8>?, inout json_walk) -> Bool) -> Bool {
    precondition(0...text.count ~= walk.end)
    return text.withUnsafeBufferPointer { move($0.baseAddress, &walk) }
  }

  /// Nil if the key is absent, null or empty.
  static func text(of name: String, in line: Span<UInt8>) -> String? {
    guard var walker = JSONWalker(line, 0..<line.count), walker.find(Array(name.utf8), line) else { return nil }
    var bytes: [UInt8] = []
    walker.value.encoding.append(walker.value.text, to: &bytes, from: line)
    let isNull = walker.value.encoding == .verbatim && bytes.elementsEqual("null".utf8)
    return bytes.isEmpty || isNull ? nil : String(decoding: bytes, as: UTF8.self)
  }
}
