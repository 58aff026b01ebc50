import Algorithms

/// The header of a `patronictl list`, by which its rows are read whatever columns a version or an option adds.
struct MemberColumns {
  private let titles: [Substring]

  private static let lagTitles: [Substring] = ["Lag in MB", "Lag", "Replay Lag"]

  /// Nil for any other line, and for the tables of early versions, which have no roles.
  init?(header: String) {
    titles = Self.cells(of: header)
    guard titles.contains("Member"), titles.contains("Role") else { return nil }
  }

  /// Without this column, a title has begun the listing.
  var namesCluster: Bool { titles.contains("Cluster") }

  /// The row in the order of columns that the parsers know, and its cluster; nil if it does not fit the header.
  func usualForm(of row: String) -> (line: String, scope: String?)? {
    let cells: [Substring] = Self.cells(of: row)
    // Tabs at the end of a line are trimmed.
    guard cells.count == titles.count || row.first != "|" && cells.count < titles.count else { return nil }
    func cell(among wanted: [Substring]) -> Substring? {
      titles.lastIndex(where: wanted.contains).flatMap { $0 < cells.count ? cells[$0] : nil }
    }
    let position: Substring? = cell(among: ["Replay LSN"]).flatMap { $0.contains("/") ? $0 : nil }
    let usual: [Substring] =
      ["Member", "Host", "Role", "State", "TL"].map { cell(among: [$0]) ?? "" } + [position].compactMap(\.self)
      + [cell(among: Self.lagTitles) ?? ""]
    return ("| " + usual.joined(separator: " | ") + " |", cell(among: ["Cluster"]).map(String.init))
  }

  private static func cells(of line: String) -> [Substring] {
    guard line.first == "|" else { return line.split(separator: "\t", omittingEmptySubsequences: false) }
    return line.split(separator: "|", omittingEmptySubsequences: false).dropFirst().dropLast().map {
      $0.trimming(while: \.isWhitespace)
    }
  }
}
