import Model
import Remediation

/// A part of a report that every format writes in its own markup.
///
/// Its texts are raw; each format escapes them, and leaves out what is empty.
struct Section {
  enum Importance: Int {
    /// A ticket shows these and collapses all others.
    case answers
    /// Steps that can wait; their commands matter more than any description.
    case advice
    case causes
    case story
    /// Dropped first if a ticket is too long.
    case details
  }

  var title: String
  /// The result in a few words.
  var note = ""
  let importance: Importance
  var blocks: [Block]
  /// For the plan: its steps as on the first screen, which a format with folds shows in front of the rest.
  var briefSteps: [Entry] = []

  var isEmpty: Bool { blocks.allSatisfy(\.isEmpty) }
}

enum Block {
  case text(String)
  case table(Table)
  case entries([Entry])
  case lines([Evidence])

  case timeline(Timeline)

  var isEmpty: Bool {
    switch self {
    case .text(let text): text.isEmpty
    case .table(let table): table.rows.isEmpty
    case .entries(let entries): entries.isEmpty
    case .lines(let lines): lines.isEmpty

    case .timeline(let timeline): timeline.rows.isEmpty
    }
  }
}

struct Table {
  let titles: [String]
  let rows: [[String]]
  /// The indices of right-aligned columns.
  var right: Set<Int> = []
}

/// A finding, a cause, a step or the like.
struct Entry {
  /// A terminal quotes no more of its lines.
  static let mostLines = 3

  /// A short label in front: a severity, an urgency or a duration.
  var lead: String
  var style = Style.plain
  var title = ""
  var text = ""
  /// The conditions and risks of the commands.
  var cautions: [String] = []
  var commands: [CommandPassage] = []
  /// How to verify that the commands worked.
  var checks: [String] = []
  /// Secondary information.
  var note = ""
  var evidence: [Evidence] = []
  /// Further evidence, which is quoted above.
  var citations: [Evidence] = []
  /// Evidence that is only cited by its place.
  var unquoted: [Evidence] = []
  /// Whether it is something to do.
  var isStep = false
  /// What stands for the whole entry in a format that cannot fold it.
  var gist: String?
  /// The entry's position within the outage, from 0 to 1, for formats that draw it.
  var span: (from: Double, to: Double)?
  /// Nil for all of its lines.
  var quotesInTerminal: Int?

  /// The title, the text and the note in one paragraph.
  var sentences: String {
    let rest = [text, note].filter { !$0.isEmpty }.list(separator: " ")
    return title.isEmpty || rest.isEmpty ? title + rest : "\(title). \(rest)"
  }

  /// The places of the first log lines: `pg2:57, pg1:12`.
  var places: String { evidence.prefix(3).map(\.place).list() }
}

extension [Entry] {
  /// Whether they are steps, which need more room between them than a list of facts.
  var haveCommands: Bool { contains { !$0.commands.isEmpty } }
}

extension Section {
  /// Findings with their evidence, the most severe first.
  static func findings(_ findings: [Finding], title: String, importance: Importance, store: StoreName) -> Section {
    let sorted = Severity.allCases.flatMap { severity in findings.filter { $0.severity == severity } }
    let entries = sorted.map { finding in
      let place = finding.member.map { " on \($0)" } ?? ""
      let doubt = finding.confidence < 0.895 ? " (\(certaintyText(finding.confidence)))" : ""
      return Entry(
        lead: finding.severity.rawValue,
        style: finding.severity.style,
        title: store.words(of: finding.code.rawValue) + place + doubt,
        text: finding.summary,
        evidence: finding.evidence,
        quotesInTerminal: 1
      )
    }
    return Section(title: title, importance: importance, blocks: [.entries(entries)])
  }

  /// Steps with commands to copy.
  static func steps(_ remedies: [Remedy], title: String, importance: Importance, store: StoreName) -> Section {
    let entries = remedies.enumerated().map { index, remedy in
      let findings = remedy.answers.map { store.words(of: $0.rawValue) }
      let reason = findings.isEmpty ? "" : "Because of: \(findings.list()). "
      return Entry(
        lead: "\(index + 1). \(remedy.urgency.rawValue)",
        style: remedy.urgency.style,
        text: remedy.summary,
        cautions: remedy.cautions,
        commands: CommandPassage.all(in: remedy.commands),
        checks: remedy.verify,
        note: "\(reason)More: failscope explain \(remedy.code.rawValue)",
        isStep: true,
        gist: remedy.urgency == .later ? "\(remedy.summary) (failscope explain \(remedy.code.rawValue))" : nil
      )
    }
    let note = "failscope runs none of these commands"
    return Section(title: title, note: note, importance: importance, blocks: [.entries(entries)])
  }

  /// The same section with the plan in its brief form.
  func headed(by plan: [Remedy]) -> Section {
    var section = self
    section.briefSteps = plan.briefs.enumerated().map { $1.entry("Step \($0 + 1)") }
    return section
  }

  /// The brief steps as a section, and the rest as another; nil unless it has them.
  var briefAndDetails: (brief: Section, details: Section)? {
    guard !briefSteps.isEmpty else { return nil }
    return (
      Section(title: title, importance: importance, blocks: [.entries(briefSteps)]),
      Section(title: "All conditions, alternatives and checks", note: note, importance: importance, blocks: blocks)
    )
  }

  /// Lines that report trouble outside the incidents, each with its meaning and advice.
  static func notable(_ lines: some Sequence<Notable>) -> Section {
    var advice: Set<String> = []
    let entries = lines.map { line in
      Entry(
        lead: line.severity.rawValue,
        style: line.severity.style,
        text: line.sentence + (line.detail.map { " " + $0 } ?? ""),
        // Lines with the same cause have the same advice.
        note: line.advice.flatMap { line.open != false && advice.insert($0).inserted ? "Advice: \($0)" : nil } ?? "",
        evidence: [line.evidence]
      )
    }
    let joined = entries.reduce(into: [Entry]()) { all, entry in
      let same = all.lastIndex { $0.lead == entry.lead && $0.text == entry.text && $0.evidence.count < Entry.mostLines }
      if let same, entry.note.isEmpty { all[same].evidence += entry.evidence } else { all.append(entry) }
    }
    return Section(title: "Other lines worth checking", importance: .answers, blocks: [.entries(joined)])
  }

  /// The full log lines, for formats that cite only their locations elsewhere.
  static func evidence(_ lines: [Evidence]) -> Section {
    Section(title: "Evidence", importance: .details, blocks: [.lines(lines)])
  }
}
