import Model

extension [ClusterStory] {
  /// Each incident with its short list of rows.
  package func shortText(_ options: TerminalOptions) -> String {
    var page = TerminalPage(options: options)
    for story in self {
      for chapter in story.chapters {
        page.blank()
        if let calm = chapter.calm {
          page.paragraph(calm, style: .faint)
          page.blank()
        }
        page.headline(chapter.title, note: [name(of: story) ?? "", chapter.date].filter { !$0.isEmpty }.list())
        page.rows(of: chapter.timeline)
        for answer in chapter.answers { page.labelled(answer.label, answer.text, style: answer.style, most: 6) }
      }
      page.blank()
      page.paragraph(story.rest, style: .faint)
    }
    if isEmpty { page.paragraph("No line with a time shows the state of a cluster.") }
    return page.text
  }

  /// Of several clusters, one without a name is known by its members.
  private func name(of story: ClusterStory) -> String? {
    (story.states.name ?? (count > 1 ? story.states.members.list() : nil)).map { String($0.prefix(40)) }
  }

  /// For a post-mortem; `isFull` adds all rows with their lines.
  package func markdown(isFull: Bool) -> String {
    typealias Text = MarkdownText
    func table(_ table: Table) -> [String] {
      Ticket<Text>.written(.table(table)).map { [$0.markup($0.rows)] } ?? []
    }
    var parts: [String] = []
    for story in self {
      for chapter in story.chapters {
        parts += [chapter.calm].compactMap { $0.map(Text.prose) }
        parts.append(Text.heading(Text.prose((name(of: story).map { "\($0): " } ?? "") + chapter.title), level: 2))
        if !chapter.date.isEmpty { parts.append(Text.emphasised(Text.prose(chapter.date))) }
        parts += table(chapter.timeline.table)
        let answers = chapter.answers.map { Text.item("\(Text.strong($0.label)) \(Text.prose($0.text))") }
        if !answers.isEmpty { parts.append(answers.joined(separator: "\n")) }
      }
      guard isFull, !story.rows.isEmpty else { continue }
      parts +=
        [Text.heading("All events", level: 2)]
        + table(Timeline(story.rows, phases: story.phases, store: story.store).table)
    }
    return (parts.isEmpty ? ["No line with a time shows the state of a cluster."] : parts).joined(separator: "\n\n")
      + "\n"
  }
}

extension TerminalPage {
  /// With less room for the words, they go below the time and the program.
  private static let fewestWordColumns = 24

  fileprivate mutating func headline(_ title: String, note: String) {
    var lines = wrapped(title, indent: 0, most: 4)
    let note = visible(note)
    if width - DisplayWidth.of(lines.last ?? "") < note.width + 2, note.width > 0 { lines.append("") }
    let last = lines.popLast() ?? ""
    for text in lines { line(Run(text, .strong)) }
    line(Run(last, .strong), Run(cell(note.text, width - DisplayWidth.of(last), right: true), .faint))
  }

  /// The phase stands at the right edge of the last line of its row, or below it.
  fileprivate mutating func rows(of timeline: ShortTimeline) {
    let cells = timeline.cells
    let elapsed = cells.map { $0[1].count }.max() ?? 0
    let writers = min(width * 3 / 10, cells.map { visible($0[2]).width }.max() ?? 0)
    let isTable = width - 13 - elapsed - writers >= Self.fewestWordColumns
    for (row, cells) in zip(timeline.rows, cells) {
      let (writer, words) = (cells[2], cells[3])
      let offset = options.ascii ? cells[1].replacing("−", with: "-") : cells[1]
      let time = cells[0].padded(to: 8) + " " + offset.leftPadded(to: elapsed) + "  "
      let style: Style = row.isMain ? .strong : .plain
      var phase = cells[4]
      guard isTable else {
        item(time, writer, style: .faint, most: 2)
        paragraph(phase.isEmpty ? words : "\(words) (\(phase))", indent: 2, style: style, most: 4)
        continue
      }
      let indent = time.count + writers + 2
      let texts = wrapped(words, indent: indent, most: 2)
      for (index, text) in (texts + [""]).enumerated() where index < texts.count || !phase.isEmpty {
        let space = width - indent - DisplayWidth.of(text)
        let fits = index >= texts.count - 1 && (space >= phase.count + 2 || text.isEmpty)
        let lead = index == 0 ? [Run(time, .faint), Run(cell(writer, writers) + "  ")] : [Run(blanks(indent))]
        line(lead + [Run(text, style), Run(fits && !phase.isEmpty ? cell(phase, space, right: true) : "", .warning)])
        if fits { phase = "" }
      }
    }
  }
}
