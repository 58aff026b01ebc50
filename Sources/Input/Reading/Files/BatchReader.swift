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
  private var starts: [FileStart] = []
  /// The sizes of the finished files as they are stored.
  private var stored = 0
  private var source: (any ByteSource)?
  /// The cutter is nil once all parts are read.
  private var export: (lines: LongExport, cutter: ExportCutter?)?

  /// The parts of the open file that are jumped over.
  private var jumps: [(bytes: Range<Int>, isBefore: Bool)] = []

  init(_ plan: InputPlan) { self.plan = plan }

  func next(reusing spare: consuming [UInt8]) -> ReadResult {
    if !spare.isEmpty { scanner.buffer.spare = consume spare }
    (diagnostics, bytesRead) = ([], 0)
    var batch: LineBatch?
    while batch == nil, place.input < plan.inputs.count {
      batch = readOn(plan.inputs[place.input])
      // The caller shows progress.
      if batch == nil, bytesRead > 16 << 20 {
        batch = LineBatch(bytes: [], lines: [], programs: table.programs, firstArrival: table.nextArrival)
      }
    }
    return ReadResult(
      batch: batch,
      sources: batch == nil ? sourcesWithFiles : table.sources,
      diagnostics: diagnostics,
      bytes: bytesRead,
      stored: stored + (source?.expansion.read ?? 0)
    )
  }

  /// The last result has the files, as no line needs them before the report does.
  private var sourcesWithFiles: [Source] {
    guard starts.count > 1 || plan.isPart else { return table.sources }
    return table.sources.map { source in
      var source = source
      source.files = starts
      return source
    }
  }

  private func readOn(_ input: InputPlan.Input) -> LineBatch? {
    guard let file else { return openNext(of: input) }
    if export != nil { return readExport(file) }
    jump(in: file)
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
    if let period = plan.period, file.path != "-" { jumps = FileProbes(file.path)?.stretches(outside: period) ?? [] }
    return scanner.take(into: &table)
  }

  private func jump(in file: OpenedFile) {
    guard let (bytes, isBefore) = jumps.first, let open = source as? OpenFile, open.expansion.read >= bytes.lowerBound
    else { return }
    jumps.removeFirst()
    guard open.seek(to: Int64(bytes.upperBound), from: 0) != nil else { return }
    open.expansion.read = bytes.upperBound
    scanner.restartAtLine()
    guard isBefore else { return }
    let reason =
      "\(bytes.count >> 20) MB before the chosen time are not read, so lines are numbered as 'tail -c +\(bytes.upperBound + 1)' prints them"
    diagnostics.append(InputDiagnostic(path: file.path, reason: reason, isLoss: false))
  }

  private func openNext(of input: InputPlan.Input) -> LineBatch? {
    if place.file == 0 { scanner = InputScanner(input: input.identity, unwraps: false) }
    scanner.period = plan.period
    guard place.file < input.files.count else {
      place = (place.input + 1, 0)
      return scanner.finish(into: &table)
    }
    let path = input.files[place.file]
    place.file += 1
    starts.append(FileStart(arrival: table.nextArrival, input: input.identity.index, path: path))
    do throws(FileError) {
      let source: any ByteSource = if let text = plan.texts[path] { MemorySource(text) } else { try opener.open(path) }
      (file, isUnread, self.source) = ((path, ByteStream(source)), true, source)
    } catch {
      diagnostics.append(InputDiagnostic(path, error))
    }
    return nil
  }

  /// False if the file ends before the text has that size.
  private func fill(_ text: inout [UInt8], to size: Int, from file: OpenedFile) -> Bool {
    while text.count <= size {
      guard let block = try? file.stream.next() else { return false }
      text += block
      bytesRead += block.count
    }
    return true
  }

  private func readExport(_ file: OpenedFile) -> LineBatch? {
    guard let lines = export?.lines else { return nil }
    do {
      if var cutter = export?.cutter.take() {
        let size = max(LongExport.partSize, 2 * cutter.pending.count)
        let goesOn = size <= Wrapping.largest && fill(&cutter.pending, to: size, from: file)
        if size > Wrapping.largest {
          diagnostics.append(InputDiagnostic(path: file.path, reason: "a row does not end", help: "export it again"))
        }
        if let part = goesOn ? cutter.take() : ExportCutter.Part(text: cutter.pending, linesBefore: cutter.lines) {
          try lines.add(part, isLast: !goesOn)
        }
        if goesOn { export?.cutter = cutter }
        return nil
      }
      if let text = try lines.next() { return scanner.batch(of: text, into: &table) }
      if !lines.isWhole { diagnostics.append(InputDiagnostic(file.path, .mixedForms)) }
    } catch {
      diagnostics.append(
        InputDiagnostic(
          path: file.path,
          reason: "its lines cannot be sorted (\(error))",
          help: "set TMPDIR to a folder with more space"
        )
      )
    }
    return finish(file)
  }

  /// A short export, or a text that has no rows, is read completely and unwrapped.
  private func readWhole(_ file: OpenedFile, _ wrapping: Wrapping) -> LineBatch? {
    var text = Array(scanner.buffer.unfinishedHead)
    scanner.buffer = LineBuffer()
    let isLong = fill(&text, to: 4 * LongExport.partSize, from: file)
    if isLong {
      // A larger sample shows the columns better than the first block did.
      let known = Wrapping(text.prefix(1 << 20)).flatMap { $0.isLike(wrapping) ? $0 : nil } ?? wrapping
      var cutter = ExportCutter(form: known.form, pending: text)
      if let part = cutter.take(), let lines = try? LongExport(known), (try? lines.add(part, isLast: false)) != nil {
        export = (lines, cutter)
        return nil
      }
    }
    if isLong {
      guard let whole = readRest(of: file, after: text) else { return finish(file) }
      text = whole
    }
    let unwrapped = UnwrappedText(text, wrapping)
    if unwrapped == nil { scanner.buffer.append(text) }
    if unwrapped?.isWhole == false { diagnostics.append(InputDiagnostic(file.path, .mixedForms)) }
    if case .encoded(.mail) = wrapping.form, let attachment = FileError.attachment(in: unwrapped?.bytes ?? []) {
      diagnostics.append(InputDiagnostic(file.path, attachment))
    }
    if case .encoded(.slack) = wrapping.form, SlackMessages(text)?.hasSnippet == true {
      diagnostics.append(InputDiagnostic(file.path, .slackSnippet))
    }
    return unwrapped.flatMap { scanner.batch(of: $0, into: &table) }
  }

  /// The text waits in a temporary file until its end shows that it is within the limit; nil if it is not.
  private func readRest(of file: OpenedFile, after beginning: [UInt8]) -> [UInt8]? {
    var (reason, help) = (
      "in this form, no more than \(Wrapping.largest >> 20) MB can be read", "export a shorter time"
    )
    do {
      let spill = try SpillFile()
      try spill.write(beginning)
      while spill.size <= Wrapping.largest {
        guard let block = try? file.stream.next() else { return try spill.read(0..<spill.size) }
        try spill.write(block)
        bytesRead += block.count
      }
    } catch {
      (reason, help) = ("it cannot be unpacked (\(error))", "set TMPDIR to a folder with more space")
    }
    diagnostics.append(InputDiagnostic(path: file.path, reason: reason, help: help))
    return nil
  }

  private func finish(_ file: OpenedFile) -> LineBatch? {
    if var fault = file.stream.fault {
      if !isUnread { fault.reason += "; what came before is analysed" }
      diagnostics.append(InputDiagnostic(file.path, fault))
    }
    stored += source?.expansion.read ?? 0
    (self.file, source, export, jumps) = (nil, nil, nil, [])
    let batch = scanner.finishFile(into: &table)
    if let complaint = scanner.complaint(path: file.path) { diagnostics.append(complaint) }
    return batch
  }
}
