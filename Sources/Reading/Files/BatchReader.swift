import Model

/// Reads the files of a plan in turn, in batches of lines.
final class BatchReader {
  private typealias OpenedFile = (path: String, stream: ByteStream)

  private let plan: InputPlan
  private var place = (input: 0, file: 0)
  private var file: OpenedFile?
  private var isUnread = true
  private let opener = FileOpener()
  private var scanner = InputScanner(input: .standardInput, unwraps: false)
  private var table = SourceTable()
  private var diagnostics: [InputDiagnostic] = []
  private var bytesRead = 0

  init(_ plan: InputPlan) { self.plan = plan }

  func next(reusing spare: consuming [UInt8]) -> ReadResult {
    if !spare.isEmpty { scanner.buffer.spare = consume spare }
    (diagnostics, bytesRead) = ([], 0)
    var batch: LineBatch?
    while batch == nil, place.input < plan.inputs.count { batch = readOn(plan.inputs[place.input]) }
    return ReadResult(batch: batch, sources: table.sources, diagnostics: diagnostics, bytes: bytesRead)
  }

  private func readOn(_ input: InputPlan.Input) -> LineBatch? {
    guard let file else { return openNext(of: input) }
    let count = scanner.buffer.fill(file.stream.fill)
    bytesRead += count
    guard count > 0 else { return finish(file) }
    guard isUnread else { return scanner.take(into: &table) }
    isUnread = false
    // The beginning of an export that is one long line may show nothing but a list of labels.
    for _ in 0..<3 where !scanner.buffer.unfinishedHead.contains(0x0A) {
      bytesRead += scanner.buffer.fill(file.stream.fill)
    }
    if let obstacle = FileError.obstacle(in: scanner.buffer.unfinishedHead) {
      diagnostics.append(InputDiagnostic(file.path, obstacle))
      scanner.buffer = LineBuffer()
      return finish(file)
    }
    if let wrapping = Wrapping(scanner.buffer.unfinishedHead) { return readWhole(file, wrapping) }
    return scanner.take(into: &table)
  }

  private func openNext(of input: InputPlan.Input) -> LineBatch? {
    if place.file == 0 { scanner = InputScanner(input: input.identity, unwraps: false) }
    guard place.file < input.files.count else {
      place = (place.input + 1, 0)
      return scanner.finish(into: &table)
    }
    let path = input.files[place.file]
    place.file += 1
    do throws(FileError) {
      let source: any ByteSource = if let text = plan.texts[path] { MemorySource(text) } else { try opener.open(path) }
      (file, isUnread) = ((path, ByteStream(source)), true)
    } catch {
      diagnostics.append(InputDiagnostic(path, error))
    }
    return nil
  }

  /// A file with a wrapping, such as a CSV or JSON export, is read completely and unwrapped.
  private func readWhole(_ file: OpenedFile, _ wrapping: Wrapping) -> LineBatch? {
    var text = Array(scanner.buffer.unfinishedHead)
    scanner.buffer = LineBuffer()
    while text.count <= Wrapping.largest, let block = try? file.stream.next() {
      text += block
      bytesRead += block.count
    }
    guard text.count <= Wrapping.largest else {
      let reason = "in this form, no more than \(Wrapping.largest >> 20) MB can be read"
      diagnostics.append(InputDiagnostic(path: file.path, reason: reason, help: "export a shorter time"))
      return finish(file)
    }
    let unwrapped = UnwrappedText(text, wrapping)
    if unwrapped == nil { scanner.buffer.append(text) }
    if unwrapped?.isWhole == false { diagnostics.append(InputDiagnostic(file.path, .mixedForms)) }
    if case .encoded(.mail) = wrapping.form, let attachment = FileError.attachment(in: unwrapped?.bytes ?? []) {
      diagnostics.append(InputDiagnostic(file.path, attachment))
    }
    return unwrapped.flatMap { scanner.batch(of: $0, into: &table) }
  }

  private func finish(_ file: OpenedFile) -> LineBatch? {
    if var fault = file.stream.fault {
      if !isUnread { fault.reason += "; what came before is analysed" }
      diagnostics.append(InputDiagnostic(file.path, fault))
    }
    self.file = nil
    let batch = scanner.finishFile(into: &table)
    if let complaint = scanner.complaint(path: file.path) { diagnostics.append(complaint) }
    return batch
  }
}
