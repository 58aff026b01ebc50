package import Analyzer
import Model
import Reporting

extension AnalysisResult {
  private static let shownColumns = 12
  private static let longestColumn = 40
  private static let advice = "Run 'failscope parsers list' to see which logs failscope reads."

  /// Why no line was recognised, and what to do.
  package var refusal: String {
    let lines = report.input.lines
    let none = lines == 1 ? "the only line was not recognised" : "none of \(lines) lines was recognised"
    guard let export else { return "\(none).\(services) \(Self.advice)" }
    let source = sources[export.source.index]
    let which = sources.allSatisfy { $0.input == source.input } ? "" : "\(none). \(source.path): "
    return which + Self.cause(export)
  }

  /// A sentence with a blank before it; empty if no prefix names a service.
  private var services: String {
    let names: [String] = sources.filter(\.isNamedByPrefix).map(\.name).distinct
    guard !names.isEmpty else { return "" }
    let rest: Int = names.count - Self.shownColumns
    let list: String = names.prefix(Self.shownColumns).map(Self.shortened).joined(separator: ", ")
    return " No line is from Patroni, PostgreSQL, etcd, HAProxy or PgBouncer; the services are \(list)"
      + (rest > 0 ? " and \(rest) more." : ".")
  }

  private static func cause(_ export: ExportOutline) -> String {
    let (row, column) = export.isJSON ? ("JSON object", "key") : ("row", "column")
    let rows =
      switch export.rows {
      case nil: "no \(row) has a log line"
      case 1: "the only \(row) has no log line"
      case let count?: "\(groupedText(count)) \(row)s, none has a log line"
      }
    let rest = export.columns.count - shownColumns
    let names = export.columns.prefix(shownColumns).map(shortened).joined(separator: ", ")
    let remedy = export.messageColumn.map { "'\(shortened($0))' holds no line of a known program. \(advice)" }
    return "\(rows); \(column)s are \(names)\(rest > 0 ? " and \(rest) more" : ""); "
      + (remedy ?? "export the message \(export.isJSON ? "field" : "column") too.")
  }

  private static func shortened(_ name: String) -> String {
    let scalars = name.unicodeScalars
    return scalars.count > longestColumn ? String(scalars.prefix(longestColumn)) + "…" : name
  }
}
