public import Model

/// Turns the bytes of one input into lines, however they are split into blocks.
///
/// It does no I/O, so files and live inputs share it. Several inputs share the caller's `SourceTable`.
public struct InputScanner: Sendable {
  var buffer = LineBuffer()
  var period: ChosenPeriod?
  /// The beginning of a file is read in any case: it shows the members and their clocks.
  private static let fewestLines = 20_000
  private var router: LineRouter
  private var textRepair: TextRepair?
  private var sheetRows: SheetRows?
  private var hasLostSeconds = false
  private let unwraps: Bool
  private var hasPackedPart = false

  /// `unwraps` is false where the caller reads files with a `Wrapping` completely.
  public init(input: InputIdentity, unwraps: Bool = true, shapes: ShapeTable.Limits = .usual) {
    router = LineRouter(input: input, shapes: shapes)
    self.unwraps = unwraps
  }

  public mutating func feed(_ bytes: [UInt8], into table: inout SourceTable) -> LineBatch? {
    buffer.append(bytes)
    let batch = take(into: &table)
    if let batch { buffer.spare = batch.bytes }
    return batch
  }

  /// Returns the lines held back for format detection, for live input that pauses.
  public mutating func flush(into table: inout SourceTable) -> LineBatch? { take(into: &table, isDue: true) }

  /// The last line may lack a line feed, and the next file's lines count from 1.
  public mutating func finishFile(into table: inout SourceTable) -> LineBatch? {
    buffer.finish()
    defer { router.number = 0 }
    return take(into: &table, isDue: true)
  }

  /// Drops the unfinished line after a jump in the file, and counts from 1 again.
  mutating func restartAtLine() { (buffer, router.number) = (LineBuffer(), 0) }

  /// Also returns split records whose last part never came.
  public mutating func finish(into table: inout SourceTable) -> LineBatch? {
    buffer.finish()
    return take(into: &table, isDue: true, isLast: true)
  }

  /// A warning if gzip or an archive follows the text, as after `cat app.log app.log.2.gz`, or if the lines are damaged.
  mutating func complaint(path: String) -> InputDiagnostic? {
    if exchange(&hasPackedPart, with: false) { return InputDiagnostic(path, .mixedForms) }
    if exchange(&hasLostSeconds, with: false) { return InputDiagnostic(path, .lostSeconds) }
    return router.cutWidth.map { width in
      let reason = "lines are cut off after \(width) characters, so that their ends are missing"
      let help = "export or print them whole: journalctl --no-pager, or less without -S"
      return InputDiagnostic(path: path, reason: reason, help: help, isLoss: false)
    }
  }

  private static func isPacked(_ line: ArraySlice<UInt8>) -> Bool {
    line.starts(with: [0x1F, 0x8B]) || ArchiveReader.beginsZipOr7z(line)
  }

  /// The batch shares the buffer's bytes, unless records had to be joined.
  mutating func take(into table: inout SourceTable, isDue: Bool = false, isLast: Bool = false) -> LineBatch? {
    let isFirst = textRepair == nil
    guard var block = buffer.take(isDue: isDue || !isFirst) ?? (isLast ? LineBlock() : nil) else { return nil }
    if !isDue, router.number > Self.fewestLines, period?.excludes(block) == true {
      router.number += block.lines.count
      buffer.spare = block.bytes
      return nil
    }
    hasPackedPart = hasPackedPart || block.hasControls && block.lines.contains { Self.isPacked(block.bytes[$0.range]) }
    block.clean()
    if isFirst {
      let beginning = block.beginning
      (sheetRows, hasLostSeconds) = (Wrapping.sheetRows(in: beginning), SheetRows.hasLostSeconds(beginning))
    }
    if let sheetRows { block.join(sheetRows) }
    let repair = textRepair ?? TextRepair(lookingAt: block.beginning)
    textRepair = repair
    block.repair(with: repair)
    if isFirst { router.detectFormat(block, unwraps: unwraps) }
    router.writer.reset(arenaStart: block.filled, capacity: block.lines.count)
    router.route(&block, &table)
    if isLast { router.finish(&table) }
    if !router.writer.arena.isEmpty { block.bytes.replaceSubrange(block.filled..., with: router.writer.arena) }
    return batch(of: block.bytes, &table)
  }

  mutating func batch(of text: UnwrappedText, into table: inout SourceTable) -> LineBatch? {
    router.writer.reset(arenaStart: text.bytes.count, capacity: text.lines.count)
    router.cutWidth = HardWraps.cutWidth(text.bytes.span, at: text.lines.prefix(LineBuffer.sampleLines).map(\.text))
    router.route(text, &table)
    return batch(of: router.writer.arena.isEmpty ? text.bytes : text.bytes + router.writer.arena, &table)
  }

  private func batch(of bytes: [UInt8], _ table: inout SourceTable) -> LineBatch? {
    let lines = router.writer.lines
    guard !lines.isEmpty else { return nil }
    defer { table.nextArrival += lines.count }
    return LineBatch(bytes: bytes, lines: lines, programs: table.programs, firstArrival: table.nextArrival)
  }
}
