public import Model

/// The report as one page that needs no network; its policy allows only its own style and script.
///
/// Without a script, it shows everything but the list of events. With one, readers can zoom into the swimlanes, see the
/// log lines of each event, search the list and copy commands. `events` are the events of the whole log in order of time;
/// the page has at most 100,000 of them. Text from logs is escaped.
public func html(_ report: Report, events: [PageEvent] = []) -> String {
  HTMLReport(report: report.withStoreName, events: events).page
}

struct HTMLReport {
  let report: Report
  let events: [PageEvent]

  private static let maxEvents = 100_000
  private static let maxIncidents = 50

  var page: String {
    """
    <!DOCTYPE html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="\(policy)">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="referrer" content="no-referrer">
    <title>\(HTMLText.escaped(title, limit: 200))</title>
    <style>\(PageAsset.style.text)</style>
    </head>
    <body>
    <a class="skip" href="#main">Skip to the report</a>
    \(header)
    <main id="main">
    \(sections.filter { !$0.isEmpty }.joined(separator: "\n"))
    </main>
    \(footer)
    <script type="application/json" id="events">\(HTMLText.data(.array(listed.map(\.row))))</script>
    <script>\(PageAsset.script.text)</script>
    </body>
    </html>

    """
  }

  private var policy: String {
    "default-src 'none'; style-src '\(PageAsset.style.hash)'; script-src '\(PageAsset.script.hash)'; "
      + "base-uri 'none'; form-action 'none'"
  }

  private var title: String {
    report.incidents.count == 1 ? report.incidents[0].title : "failscope: \(Summary(report).title)"
  }

  private var listed: ArraySlice<PageEvent> { events.prefix(Self.maxEvents) }

  private var header: String {
    let name = report.cluster.name.map { " of cluster \(HTMLText.code($0))" } ?? ""
    let status = report.verdict.status
    return """
      <header>
      <p class="soft">Incident report\(name)</p>
      <p>\(HTMLText.badge(status.rawValue, status.style)) <strong>\(HTMLText.escaped(report.verdict.headline))</strong></p>
      \(overview)
      </header>
      """
  }

  private var overview: String {
    guard report.incidents.count > 1 else { return "" }
    let all = report.incidentTable
    let shown = Set(report.incidentsByImportance.prefix(Self.maxIncidents).map { String($0.number) })
    let rows = all.rows.map { row in
      let number = shown.contains(row[0]) ? "<a href=\"#incident-\(row[0])\">\(row[0])</a>" : row[0]
      return [number] + row.dropFirst().map { HTMLText.escaped($0, limit: 300) }
    }
    return HTMLText.table(Table(titles: all.titles, rows: rows, right: all.right), caption: "All incidents")
  }

  private var sections: [String] {
    let shown = report.incidentsByImportance.prefix(Self.maxIncidents)
    let incidents = shown.map { number, incident in
      HTMLIncident(incident: incident, number: number, report: report, events: events).markup
    }
    let rest = report.incidents.count - shown.count
    let note = rest > 0 ? "<p>\(countText(rest, "more incident")): see the JSON report.</p>" : ""
    let quiet = report.incidents.isEmpty ? "<h1>State of the cluster: \(report.verdict.status.rawValue)</h1>" : ""
    let others = report.sections.filter { !$0.isEmpty }.map { HTMLText.section($0, level: 2) }
    return incidents + [note, quiet] + others + [eventList]
  }

  private var eventList: String {
    guard !events.isEmpty else { return "" }
    let count = report.input.eventCount
    let cut =
      listed.count < count
      ? "<p>The list has \(groupedText(listed.count)) of \(groupedText(count)) events. Most routine events far from "
        + "an incident are missing, and all after the first \(groupedText(Self.maxEvents)).</p>" : ""
    return """
      <section class="requires-script" aria-labelledby="all-events">
      <h2 id="all-events">Events of the log</h2>\(cut)
      <div class="tools requires-script"><label for="search">Search</label> <input id="search" type="search" autocomplete="off">\
      <span id="count" class="soft" role="status"></span></div>
      <div class="scroller" role="list" tabindex="0" aria-label="Events of the log"></div>
      </section>
      """
  }

  private var footer: String {
    let name = HTMLText.escaped("\(report.generator.name) \(report.generator.version)")
    return """
      <footer><p class="soft">\(name): \(HTMLText.escaped(report.input.linesText)). Times are \(zoneName).</p>\
      <p id="status" role="status" class="soft"></p></footer>
      """
  }
}
