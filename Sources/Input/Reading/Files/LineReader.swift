public import Model

/// Reads all inputs of a plan in batches of lines, in bounded memory.
///
/// Release a batch before asking for the next one, or its buffer is copied instead of reused.
public struct LineReader: ~Copyable {
  public private(set) var sources: [Source] = []
  /// Includes those of the plan.
  public private(set) var diagnostics: [InputDiagnostic]
  public private(set) var bytesRead = 0
  public private(set) var linesRead = 0
  /// The bytes before any decompression, to compare with `InputPlan.size`.
  public private(set) var storedBytesRead = 0

  /// Takes a buffer to reuse.
  private let read: (consuming [UInt8]) -> ReadResult
  /// The buffer of the last batch; nil at the end of all inputs.
  private var spare: [UInt8]? = []

  /// `readsAhead` reads on another thread; the batches are the same.
  public init(plan: InputPlan, readsAhead: Bool = false) {
    read = readsAhead ? ReadAhead(plan).next : BatchReader(plan).next
    diagnostics = plan.diagnostics
  }

  public mutating func next() -> LineBatch? {
    guard spare != nil else { return nil }
    // A second reference would make the reader copy its array on the next change.
    sources = []
    let result = read(spare.take() ?? [])
    sources = result.sources
    diagnostics += result.diagnostics
    bytesRead += result.bytes
    storedBytesRead = result.stored
    linesRead += result.batch?.lines.count ?? 0
    spare = result.batch?.bytes
    return result.batch
  }
}

struct ReadResult: Sendable {
  /// Nil at the end of all inputs.
  var batch: LineBatch?
  var sources: [Source]
  var diagnostics: [InputDiagnostic]
  var bytes: Int
  var stored: Int
}
