import Model
import Foundation
import TestSupport
import Testing

@testable import Reporting

@Suite("The report as a page")
struct HTMLTests {
  @Test("The policy allows the page's own style and script, and nothing else", .slow)
  func policy() throws {
    let scratch = try ScratchDirectory()
    let page = html(.failover)
    let program = """
      import base64, hashlib, re, sys
      page = open(sys.argv[1], newline="").read()
      for name in "style", "script":
          [text] = re.findall(f"<{name}>(.*?)</{name}>", page, re.DOTALL)
          digest = base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()
          assert f"{name}-src 'sha256-{digest}';" in page, name
      """
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3", "-c", program, try scratch.write(page, to: "page.html")]
    try process.run()
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    #expect(page.contains("default-src 'none'"))
  }

  @Test(
    "Nothing in a log becomes an element, an attribute or the end of a script",
    .sweep,
    arguments: HostileText.all.indices.sample(1)
  )
  func hostileText(_ index: Int) throws {
    let text = HostileText.all[index]
    let report = try HostileText.report(with: text)
    let event = PageEvent(
      at: report.incidents[0].startedAt,
      uncertainty: 0,
      source: text,
      line: 1,
      component: text,
      member: text,
      kind: "client.write_failed",
      text: text
    )
    let page = html(report, events: [event])
    let unsafe = page.unicodeScalars.first { $0 != "\n" && $0.isUnsafe }
    #expect(unsafe == nil, "U+\(unsafe.map { String($0.value, radix: 16) } ?? "")")
    #expect(page.matches(of: #/<script/#).count == 2)
    #expect(page.matches(of: #/<\/script/#).count == 2)
    #expect(!page.contains("<img") && !page.contains("<!--"))
    #expect(Self.unknownElements(in: page) == [])
  }

  @Test("Every incident has its section, and several an overview")
  func overview() {
    var report = Report.failover
    report.incidents += report.incidents
    let page = html(report)
    #expect(page.contains("id=\"incident-1\"") && page.contains("id=\"incident-2\""))
    #expect(page.contains("href=\"#incident-2\""))
    #expect(page.matches(of: #/class="chart"/#).count == 1)
  }

  @Test func lostWritesAreRedAfterTheRecovery() {
    var report = Report.failover
    (report.verdict.status, report.incidents[0].status) = (.recovered, .resolved)
    let marks = [
      "badge critical\">writes lost<", "class=\"answers critical\"", "<dd><span class=\"loss critical\">YES",
    ]
    report.incidents[0].impact.lostWrites.verdict = .none
    #expect(!marks.contains(where: html(report).contains))
    report.incidents[0].impact.lostWrites.verdict = .confirmed
    #expect(marks.allSatisfy(html(report).contains))
  }

  @Test("Without an incident, the heading is no all-clear")
  func heading() {
    var report = Report.quiet
    report.verdict.status = .unknown
    #expect(html(report).contains(#/<h1><span class="badge \w+">unknown</#))
  }

  @Test("A promotion gets a timeline only if the log shows that it is a new one")
  func timelineOfPromotion() {
    var incident = Report.failover.incidents[0]
    #expect(incident.bars.contains { $0.timelines != nil })
    incident.timelineFrom = nil
    incident.timeline.removeAll { $0.kind == EventKind.timelineSelected.rawValue }
    #expect(incident.bars.allSatisfy { $0.timelines == nil })
  }

  /// Names of elements that the page never writes itself.
  private static func unknownElements(in page: String) -> [String] {
    let known: Set<String> = [
      "html", "head", "meta", "title", "style", "body", "a", "header", "main", "footer", "script", "p", "strong",
      "span",
      "code", "pre", "h1", "h2", "h3", "div", "dl", "dt", "dd", "table", "thead", "tbody", "tr", "th", "td", "ul", "li",
      "br", "button", "svg", "defs", "pattern", "line", "circle", "g", "rect", "text", "path", "details", "summary",
      "section", "select", "option", "input", "article",
    ]
    return page.matches(of: #/<\/?([A-Za-z][^\s>\/]*)/#).map { String($0.output.1) }.filter { !known.contains($0) }
  }
}
