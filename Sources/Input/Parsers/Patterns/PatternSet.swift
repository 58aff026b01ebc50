import CPCRE2

/// PCRE2 patterns that share their match data, each compiled on first use.
///
/// They match bytes, so lines need no valid encoding. They have only named captures, and may use a name
/// twice (https://www.pcre.org/current/doc/html/pcre2api.html).
public struct PatternSet: ~Copyable {
  private(set) var sources: [String] = []
  /// Nil if malformed or not compiled yet.
  private var codes: [OpaquePointer?] = []
  private let compileContext: OpaquePointer?
  private let matchContext: OpaquePointer?
  private let matchData: OpaquePointer?
  private let stack: OpaquePointer?
  private let isNative: Bool
  private let isAnchored: Bool
  /// A copy of the text that a pattern without an anchor searches.
  private var subject = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 256)

  private static let maximumCaptures = 32
  /// For each 64 KiB: enough for a linear pattern, and some ten milliseconds at worst, so that no line hangs the program.
  private static let mostSteps: UInt32 = 1_000_000
  /// `PCRE2_UNSET`, a macro that Swift cannot import.
  private static let unset: Int = ~0
  private static let options =
    UInt32(PCRE2_NO_AUTO_CAPTURE) | UInt32(PCRE2_DUPNAMES) | UInt32(PCRE2_NEVER_UTF)
    | UInt32(PCRE2_NEVER_UCP) | UInt32(PCRE2_NEVER_BACKSLASH_C)

  /// `isNative` enables PCRE2's JIT compiler; without `isAnchored`, a pattern may match anywhere in a text.
  public init(isNative: Bool = true, isAnchored: Bool = true) {
    (self.isNative, self.isAnchored) = (isNative, isAnchored)
    compileContext = pcre2_compile_context_create_8(nil)
    matchContext = pcre2_match_context_create_8(nil)
    matchData = pcre2_match_data_create_8(UInt32(Self.maximumCaptures + 1), nil)
    stack = isNative ? pcre2_jit_stack_create_8(32 * 1024, 512 * 1024, nil) : nil
    pcre2_set_newline_8(compileContext, UInt32(PCRE2_NEWLINE_LF))
    pcre2_set_match_limit_8(matchContext, Self.mostSteps)
    pcre2_set_depth_limit_8(matchContext, 2_000)
    pcre2_set_heap_limit_8(matchContext, 4_096)
    if let stack { pcre2_jit_stack_assign_8(matchContext, nil, UnsafeMutableRawPointer(stack)) }
  }

  deinit {
    subject.deallocate()
    for code in codes { pcre2_code_free_8(code) }
    pcre2_jit_stack_free_8(stack)
    pcre2_match_data_free_8(matchData)
    pcre2_match_context_free_8(matchContext)
    pcre2_compile_context_free_8(compileContext)
  }

  public mutating func add(_ pattern: String) -> Int {
    sources.append(pattern)
    codes.append(nil)
    return sources.count - 1
  }

  /// A pattern that does not compile matches nothing.
  public mutating func match(_ index: Int, in text: Span<UInt8>) -> MatchOutcome {
    guard let code = codes[index] ?? (try? code(index)) else { return .unmatched }
    let status: Int32 = isAnchored ? status(of: code, text) : search(code, text, from: 0)
    return status >= 0 ? .matched : status == PCRE2_ERROR_NOMATCH ? .unmatched : .exhausted
  }

  /// Whether a pattern without an anchor matches anywhere; the positions from `guess` on are tried first.
  public mutating func occurs(_ index: Int, in text: Span<UInt8>, guess: Int) -> Bool {
    guard let code = codes[index] ?? (try? code(index)) else { return false }
    let start: Int = isAnchored || !text.indices.contains(guess) ? 0 : guess
    if search(code, text, from: start) >= 0 { return true }
    guard start > 0 else { return false }
    pcre2_set_offset_limit_8(matchContext, start - 1)
    defer { pcre2_set_offset_limit_8(matchContext, Self.unset) }
    return search(code, text, from: 0) >= 0
  }

  /// The JIT code searches in blocks of sixteen bytes, also at the end, so it gets a copy with room behind it.
  private mutating func search(_ code: OpaquePointer, _ text: Span<UInt8>, from start: Int) -> Int32 {
    if subject.count < text.count + 16 {
      subject.deallocate()
      subject = .allocate(capacity: 2 * text.count + 16)
    }
    let copy: UnsafeMutableBufferPointer<UInt8> = subject.extracting(0..<text.count)
    text.withUnsafeBytes { UnsafeMutableRawBufferPointer(copy).copyMemory(from: $0) }
    return status(of: code, copy.span, from: start)
  }

  /// PCRE2's result code, which is negative without a match.
  @inline(__always)
  borrowing func status(of code: OpaquePointer, _ text: Span<UInt8>, _ options: UInt32 = 0, from start: Int = 0)
    -> Int32
  {
    let (data, context) = (matchData, matchContext)
    let furtherBlocks = UInt32(truncatingIfNeeded: min(text.count >> 16, 16))
    if furtherBlocks > 0 { pcre2_set_match_limit_8(context, Self.mostSteps * (1 + furtherBlocks)) }
    defer { if furtherBlocks > 0 { pcre2_set_match_limit_8(context, Self.mostSteps) } }
    return text.withUnsafeBufferPointer { bytes in
      let status = pcre2_jit_match_8(code, bytes.baseAddress, bytes.count, start, options, data, context)
      guard status == PCRE2_ERROR_JIT_BADOPTION else { return status }
      return pcre2_match_8(code, bytes.baseAddress, bytes.count, start, options, data, context)
    }
  }

  /// Valid only after a successful match; nil if the group took no part in it.
  public func capture(_ group: Int) -> Range<Int>? {
    guard 0...Self.maximumCaptures ~= group, let offsets = pcre2_get_ovector_pointer_8(matchData) else { return nil }
    let (start, end) = (offsets[group * 2], offsets[group * 2 + 1])
    return start != Int.max && start >= 0 && start <= end ? start..<end : nil
  }

  /// Sorted by name; empty if the pattern does not compile.
  public mutating func captures(of index: Int) -> [(name: String, group: Int)] {
    guard let code = try? code(index) else { return [] }
    var count: UInt32 = 0
    var entrySize: UInt32 = 0
    var table: UnsafePointer<UInt8>?
    pcre2_pattern_info_8(code, UInt32(PCRE2_INFO_NAMECOUNT), &count)
    pcre2_pattern_info_8(code, UInt32(PCRE2_INFO_NAMEENTRYSIZE), &entrySize)
    pcre2_pattern_info_8(code, UInt32(PCRE2_INFO_NAMETABLE), &table)
    guard let table else { return [] }
    return (0..<Int(count)).map { row in
      let entry = table + row * Int(entrySize)
      return (name: String(cString: entry + 2), group: Int(entry[0]) << 8 | Int(entry[1]))
    }
  }

  /// Throws if a pattern is malformed, has too many captures, or has multibyte characters in brackets.
  mutating func prepare(_ index: Int) throws(Mistake) {
    _ = try code(index)
    var isInBrackets = false
    var isEscaped = false
    for (offset, byte) in sources[index].utf8.enumerated() {
      if isInBrackets, byte >= 0x80 {
        let help = "Patterns work on bytes: write (?:ä|ö) instead of [äö]."
        throw Mistake(reason: "brackets hold a character beyond ASCII", help: help, offset: offset)
      }
      if !isEscaped, byte == UInt8(ascii: "[") { isInBrackets = true }
      if !isEscaped, byte == UInt8(ascii: "]") { isInBrackets = false }
      isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
    }
  }

  mutating func code(_ index: Int) throws(Mistake) -> OpaquePointer {
    if let code = codes[index] { return code }
    var status: Int32 = 0
    var offset = 0
    let (context, options) = (
      compileContext, Self.options | (isAnchored ? PCRE2_ANCHORED : UInt32(PCRE2_USE_OFFSET_LIMIT))
    )
    let code = sources[index].withUTF8 { text in
      pcre2_compile_8(text.baseAddress, text.count, options, &status, &offset, context)
    }
    guard let code else { throw Mistake(reason: Self.message(for: status), offset: offset) }
    var groups: UInt32 = 0
    pcre2_pattern_info_8(code, UInt32(PCRE2_INFO_CAPTURECOUNT), &groups)
    guard groups <= Self.maximumCaptures else {
      pcre2_code_free_8(code)
      throw Mistake(reason: "the pattern has more than \(Self.maximumCaptures) captures")
    }
    if isNative { pcre2_jit_compile_8(code, UInt32(PCRE2_JIT_COMPLETE)) }
    codes[index] = code
    return code
  }

  private static func message(for status: Int32) -> String {
    var buffer = [UInt8](repeating: 0, count: 256)
    let length = pcre2_get_error_message_8(status, &buffer, buffer.count)
    return length > 0 ? String(decoding: buffer[..<Int(length)], as: UTF8.self) : "error \(status)"
  }
}

public enum MatchOutcome {
  case matched
  case unmatched
  /// The limits were reached first; the line counts as unmatched.
  case exhausted
}
