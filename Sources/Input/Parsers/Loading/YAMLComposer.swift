import CYAML

/// Builds the nodes of a YAML document from libyaml's events.
package final class YAMLComposer {
  private let file: String
  private let text: UnsafeMutableBufferPointer<UInt8>
  /// libyaml keeps this address, so the parser must not move.
  private let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
  private var anchors: [String: YAMLNode] = [:]
  private var hasDocument = false
  private var allowsRepeatedKeys = false

  private static let deepestLevel = 100

  private init(_ text: String, file: String) {
    self.file = file
    self.text = .allocate(capacity: text.utf8.count)
    _ = self.text.initialize(from: text.utf8)
    parser.initialize(to: yaml_parser_t())
    yaml_parser_initialize(parser)
    yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    yaml_parser_set_input_string(parser, self.text.baseAddress, self.text.count)
  }

  deinit {
    yaml_parser_delete(parser)
    parser.deallocate()
    text.deallocate()
  }

  package static func root(of text: String, file: String, allowsRepeatedKeys: Bool = false) throws(ParserDiagnostic)
    -> YAMLNode
  {
    let composer = YAMLComposer(text, file: file)
    composer.allowsRepeatedKeys = allowsRepeatedKeys
    if let root = try composer.node(level: 0)?.sequence?.first { return root }
    throw ParserDiagnostic(file: file, "the file is empty")
  }

  /// Nil at the end of the enclosing node; the first node is the stream, a sequence of documents.
  private func node(level: Int) throws(ParserDiagnostic) -> YAMLNode? {
    var event = yaml_event_t()
    guard yaml_parser_parse(parser, &event) == 1 else { throw mistake }
    defer { yaml_event_delete(&event) }
    let place = location(event.start_mark)
    var node = YAMLNode(location: place)
    let anchor: UnsafeMutablePointer<yaml_char_t>?
    switch event.type {
    case YAML_STREAM_START_EVENT:
      (node.sequence, anchor) = (try nodes(level: level, place), nil)
    case YAML_DOCUMENT_START_EVENT:
      if hasDocument { throw ParserDiagnostic(place, "not YAML: there is a second document") }
      hasDocument = true
      return try nodes(level: level, place).first
    case YAML_SCALAR_EVENT:
      let bytes = UnsafeBufferPointer(start: event.data.scalar.value, count: event.data.scalar.length)
      (node.scalar, anchor) = (String(decoding: bytes, as: UTF8.self), event.data.scalar.anchor)
    case YAML_ALIAS_EVENT:
      if let node = anchors[String(cString: event.data.alias.anchor)] { return node }
      throw ParserDiagnostic(place, "not YAML: found undefined alias")
    case YAML_SEQUENCE_START_EVENT:
      (node.sequence, anchor) = (try nodes(level: level + 1, place), event.data.sequence_start.anchor)
    case YAML_MAPPING_START_EVENT:
      (node.mapping, anchor) = (try pairs(level: level + 1, place), event.data.mapping_start.anchor)
    default: return nil
    }
    if let anchor { anchors[String(cString: anchor)] = node }
    return node
  }

  private func nodes(level: Int, _ place: ParserLocation) throws(ParserDiagnostic) -> [YAMLNode] {
    guard level <= Self.deepestLevel else {
      throw ParserDiagnostic(place, "there are more than \(Self.deepestLevel) levels")
    }
    var nodes: [YAMLNode] = []
    while let node = try node(level: level) { nodes.append(node) }
    return nodes
  }

  private func pairs(level: Int, _ place: ParserLocation) throws(ParserDiagnostic) -> [(key: YAMLNode, value: YAMLNode)]
  {
    let nodes = try nodes(level: level, place)
    var keys: Set<String> = []
    return try stride(from: 0, to: nodes.count - 1, by: 2).map { index throws(ParserDiagnostic) in
      if let key = nodes[index].scalar, !keys.insert(key).inserted, !allowsRepeatedKeys {
        throw ParserDiagnostic(nodes[index].location, "a key occurs twice: \(key)")
      }
      return (nodes[index], nodes[index + 1])
    }
  }

  private var mistake: ParserDiagnostic {
    let parser = parser.pointee
    guard let problem = parser.problem else { return ParserDiagnostic(file: file, "not enough memory") }
    let isUnreadable = parser.error == YAML_READER_ERROR
    let place = isUnreadable ? location(ofByte: Int(parser.problem_offset)) : location(parser.problem_mark)
    return ParserDiagnostic(place, "not YAML: \(String(cString: problem))")
  }

  private func location(_ mark: yaml_mark_t) -> ParserLocation {
    ParserLocation(file: file, line: Int(mark.line) + 1, column: Int(mark.column) + 1)
  }

  /// For an invalid character, libyaml gives only the byte offset.
  private func location(ofByte offset: Int) -> ParserLocation {
    let lines = text.prefix(offset).split(separator: 0x0A, omittingEmptySubsequences: false)
    let column = String(decoding: lines[lines.count - 1], as: UTF8.self).unicodeScalars.count + 1
    return ParserLocation(file: file, line: lines.count, column: column)
  }
}
