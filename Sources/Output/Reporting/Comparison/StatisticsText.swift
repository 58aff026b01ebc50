import Model

/// The statistics for people.
public struct StatisticsText {
  private let statistics: ReportStatistics
  private let store: StoreName

  public init(_ statistics: ReportStatistics, store: StoreName) { (self.statistics, self.store) = (statistics, store) }

  private static let note =
    "Availability is the share of the covered time without unplanned downtime. Months are those of UTC. ≥ and ≤ mark outages whose length the logs do not show."

  private var title: String {
    let all = statistics.clusters
    let (downtime, covered) = (all.reduce(0) { $0 + $1.downtime }, all.reduce(0) { $0 + $1.covered })
    return
      "\(countText(statistics.incidents, "incident")), \(all.reduce(0) { $0 + $1.planned }) planned; \(all.contains { $0.unmeasured > 0 } ? "at least " : "")"
      + "\(length(downtime)) of unplanned downtime in \(length(covered)) of logs"
  }

  private func length(_ seconds: Double) -> String { seconds == 0 ? "0 s" : durationText(seconds) }

  private var tables: [(title: String, table: Table)] {
    [("Availability", availability), ("Incidents", incidents), ("Causes that recur", causes), ("Durations", durations)]
      .filter { !$0.1.rows.isEmpty }
  }

  private var availability: Table {
    let periods = statistics.clusters.flatMap { whole in
      let months = statistics.months.filter { $0.cluster == whole.cluster }
      return months + (months.count == 1 ? [] : [whole])
    }
    let rows = periods.map { period -> [String] in
      // Rounded down, so that no outage becomes 100 %.
      let share = period.availability.map { Int($0 * 100_000) }.map {
        "\(period.unmeasured > 0 ? "≤ " : "")\($0 / 1000).\(($0 % 1000).digits(3)) %"
      }
      return [
        period.cluster, period.month ?? "all", length(period.covered), "\(period.incidents)",
        (period.unmeasured > 0 ? "≥ " : "") + length(period.downtime), share ?? "",
        period.planned == 0 ? "" : "\(period.planned), \(length(period.plannedDowntime))",
      ]
    }
    return Table(
      titles: ["Cluster", "Month", "Covered", "Failures", "Downtime", "Available", "Planned"],
      rows: rows,
      right: [2, 3, 4, 5]
    )
  }

  private var incidents: Table {
    let rows = statistics.list.map {
      [
        $0.startedAt.map { "\(dateText($0)) \(coarseClockText($0))" } ?? "", $0.cluster,
        store.words(of: $0.kind.rawValue), $0.downtime.map(length) ?? "not known", store.words(of: $0.cause.rawValue),
      ]
    }
    return Table(titles: ["Began", "Cluster", "Kind", "Downtime", "Cause"], rows: rows, right: [3])
  }

  private var causes: Table {
    let failures = statistics.list.filter { !$0.planned }
    let rows = Count.of(failures.map(\.cause.rawValue)).filter { $0.count > 1 }.map { cause in
      [
        store.words(of: cause.name), "\(cause.count)",
        length(failures.filter { $0.cause.rawValue == cause.name }.compactMap(\.downtime).reduce(0, +)),
      ]
    }
    return Table(titles: ["Cause", "Times", "Downtime"], rows: rows, right: [1, 2])
  }

  private var durations: Table {
    let all =
      [("write outage", statistics.writeOutage), ("write outage, not ended", statistics.openWriteOutage)]
      + statistics.phases.map { (store.words(of: $0.name), $0.duration) }
    let rows = all.compactMap { name, times in
      times.map { [name, "\($0.count)"] + [$0.minimum, $0.median, $0.maximum].map(length) }
    }
    return Table(titles: ["Phase", "Times", "Shortest", "Median", "Longest"], rows: rows, right: [1, 2, 3, 4])
  }

  public func terminal(_ options: TerminalOptions) -> String {
    var page = TerminalPage(options: options)
    page.paragraph(title, style: .strong)
    for (title, table) in tables {
      page.blank()
      page.line(Run(title, .strong))
      page.table(table)
    }
    page.blank()
    page.paragraph(Self.note, style: .faint)
    return page.text
  }

  public var markdown: String {
    let parts = tables.map { title, table in
      (["## \(title)\n", MarkdownText.head(of: table)]
        + table.rows.map { MarkdownText.row($0.map { MarkdownText.prose($0, limit: 200) }) }).joined(separator: "\n")
    }
    return (["# \(title)", Self.note] + parts).joined(separator: "\n\n") + "\n"
  }

  public var html: String {
    let longest = statistics.months.map(\.downtime).max() ?? 0
    let bars = statistics.months.map { month in
      Entry(
        lead: month.month ?? "",
        text: "\(month.cluster): \(length(month.downtime)), \(countText(month.incidents, "failure"))",
        span: month.downtime > 0 ? (0, month.downtime / longest) : nil
      )
    }
    let sections =
      [Section(title: "Unplanned downtime by month", importance: .answers, blocks: [.entries(bars)])]
      + tables.map { Section(title: $0, importance: .answers, blocks: [.table($1)]) }
    let parts =
      ["<main><h1>\(HTMLText.escaped(title))</h1>", "<p class=\"soft\">\(Self.note)</p>"]
      + sections.map { HTMLText.section($0, level: 2) }
    return HTMLText.page(title: title, body: parts.joined(separator: "\n") + "</main>")
  }
}
