public import Configuration
public import Model

extension Audit {
  private func findings(_ kind: Finding.Kind) -> [Finding] { findings.filter { $0.kind == kind } }

  private var placeholderNotes: [String] {
    documents.filter(\.hasPlaceholders).map {
      "\($0.path) has placeholders; the values that they stand for are not judged."
    }.distinct
  }

  public func terminalText(_ options: TerminalOptions) -> String {
    var page = TerminalPage(options: options)
    let (mistakes, questions, choices) = (findings(.mistake), findings(.unclear), findings(.choice))
    let asked = questions.isEmpty ? "" : ", \(countText(questions.count, "question"))"
    let read = documents.filter { $0.problem == nil }
    let counts =
      "\(countText(mistakes.count, "mistake"))\(asked) and \(countText(choices.count, "choice")) in \(countText(read.count, "file"))"
    let word = !mistakes.isEmpty ? "MISTAKES" : !isComplete ? "INCOMPLETE" : questions.isEmpty ? "PASSED" : "QUESTIONS"
    page.item(
      word + "  ",
      "\(counts) (\(read.map(\.kind.rawValue).distinct.sorted().list())).",
      style: word == "PASSED" ? VerdictStatus.healthy.style : Severity.critical.style
    )
    if let failover {
      let proxy =
        failover.proxy.map { "up to \(durationText($0)) for the proxy's checks" } ?? "a proxy's checks are not counted"
      let pooler = failover.pooler.map { "up to \(durationText($0)) until PgBouncer logs in again, " } ?? ""
      page.blank()
      page.paragraph(
        "If the primary's host is lost, writes fail for \(Int(failover.total.lowerBound)) to \(Int(failover.total.upperBound)) s and the time of the promotion: up to \(Int(failover.lock.upperBound)) s for the leader lock, \(pooler)and \(proxy)."
      )
    }
    for (title, group) in [
      ("Mistakes", mistakes), ("Questions", questions), ("Choices, which may be intended", choices),
    ] where !group.isEmpty {
      page.blank()
      page.line(Run(title, .strong))
      for (index, finding) in group.enumerated() {
        let places =
          finding.places.prefix(3).map { "\($0.path):\($0.line)" }.list()
          + (finding.places.count > 3 ? " and others" : "")
        if index > 0 { page.blank() }
        page.paragraph(
          "\(places)  [\(finding.rule.rawValue)]",
          indent: 2,
          style: finding.kind == .choice ? .faint : .warning
        )
        page.paragraph("\(finding.problem) \(finding.rule.consequence)", indent: 4)
        if let question = finding.question { page.paragraph("\(question) If so:", indent: 4) }
        // PgBouncer and systemd take a comment at the end of a line for a part of its value.
        let lines = finding.instead.split(separator: "\n").flatMap { line -> [String] in
          guard !line.contains("ctl "), let mark = line.ranges(of: "  # ").last else { return [String(line)] }
          return ["# \(line[mark.upperBound...]):", String(line[..<mark.lowerBound])]
        }
        for line in lines { page.command(line, indent: 6) }
      }
    }
    if !isComplete {
      page.blank()
      page.line(Run("Not judged", .strong))
      for omission in omissions where omission.reason != .unused { page.paragraph(omission.text + ".", indent: 2) }
    }
    let notes = omissions.filter { $0.reason == .unused }.map { $0.text + "." } + placeholderNotes
    if !notes.isEmpty { page.blank() }
    for note in notes { page.paragraph(note, style: .faint) }
    return page.text
  }

  /// The format `failscope.audit/1`.
  public var json: JSONValue {
    let found = findings.map { finding -> JSONValue in
      [
        "code": .string(finding.rule.rawValue), "kind": finding.kind == .mistake ? "mistake" : "choice",
        "places": .array(finding.places.map { ["path": .string($0.path), "line": .integer($0.line)] }),
        "problem": .string(finding.problem), "consequence": .string(finding.rule.consequence),
        "instead": .string(finding.instead), "question": finding.question.map { .string($0) } ?? .null,
      ]
    }
    return [
      "schema": "failscope.audit/1",
      "files": .array(documents.map { ["path": .string($0.path), "kind": .string($0.kind.rawValue)] }),
      "findings": .array(found),
      "failover": failover.map { ["min_s": .number($0.total.lowerBound), "max_s": .number($0.total.upperBound)] }
        ?? .null,
      "complete": .boolean(isComplete),
      "warnings": .array((omissions.map(\.text) + placeholderNotes).map { .string($0) }),
    ]
  }
}
