public import Model
import Remediation

/// The report for a terminal: the most important answers first, then the evidence unless the options say brief.
///
/// Only commands may be wider than the terminal, so that they can be copied whole. Control characters of a log are
/// escaped.
public func terminal(_ report: Report, options: TerminalOptions = TerminalOptions()) -> String {
  String(decoding: terminalBytes(report, options: options), as: UTF8.self)
}

/// The terminal report as UTF-8 bytes.
///
/// Converting it to a string would copy tens of megabytes for thousands of incidents.
public func terminalBytes(_ report: Report, options: TerminalOptions = TerminalOptions()) -> [UInt8] {
  if options.isBrief { return BriefReport(summary: Summary(report), options: options).page.output }
  let report = report.withStoreName
  var page = TerminalPage(options: options)
  // With a single incident, the verdict would repeat it.
  if report.incidents.count != 1 { page.verdict(report.verdict) }
  page.section(report.overview)
  page.details(of: report)
  page.footer(
    "\(report.generator.name) \(report.generator.version): \(report.input.linesText). Times are \(zoneName). To have a word "
      + "explained, run for example: failscope explain 'leader lost'"
  )
  return page.output
}

extension TerminalPage {
  mutating func verdict(_ verdict: Verdict) {
    item(verdict.status.rawValue.uppercased() + "  ", verdict.headline, style: verdict.status.style)
  }

  /// A title and an empty row; the note stands at the right of the first row that has room for it.
  mutating func title(_ lead: Run, _ title: Run, note: String) {
    var note = note
    for (index, text) in (wrapped(title.text, indent: lead.text.count, most: 10) + [""]).enumerated() {
      let front = index == 0 ? lead : Run(blanks(text.isEmpty ? 0 : lead.text.count))
      let space = width - front.text.count - DisplayWidth.of(text)
      let fits = space >= note.count + 2 || text.isEmpty
      line(front, Run(text, title.style), Run(fits ? cell(note, space, right: true) : "", .faint))
      if fits { note = "" }
    }
  }

  mutating func footer(_ text: String) {
    blank()
    rule()
    paragraph(text, style: .faint)
  }

}
