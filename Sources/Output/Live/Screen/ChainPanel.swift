import Diagnosis
import Model
import Reporting

/// The chain from the client to the members, and the DCS.
struct ChainPanel {
  private typealias Words = [(text: String, style: Style)]

  let screen: LiveScreen
  let chain: Chain

  /// The columns that a member needs beside its name; it is fixed, so that the layout stays when a state changes.
  private static let noteWidth = 28

  private var storeName: StoreName { StoreName(of: screen.state.report) }

  var lines: [ScreenLine] {
    let way = chain.way.enumerated().map { ($0 == 0 ? [] : [(" ── ", Style.faint)]) + words($1) }
    let left = width(way.flatMap(\.self))
    let (members, store) = (members, store)
    guard !way.isEmpty, !members.isEmpty, left + 5 + nameWidth + Self.noteWidth <= screen.size.columns else {
      return (flowed(way) + members + flowed(store)).map(line)
    }
    let isBelowWay = members.count > 1 && width(store.flatMap(\.self)) <= left
    let rows = members.enumerated().map { index, member -> Words in
      let isLast = index == members.count - 1
      let start = (index == 0 ? way : isLast && isBelowWay ? store : []).flatMap(\.self)
      let fork = index == 0 ? (isLast ? " ─── " : " ─┬─ ") : isLast ? "  └─ " : "  ├─ "
      return start + [("".padded(to: left - width(start)) + fork, .faint)] + member
    }
    return (rows + (isBelowWay ? [] : flowed(store))).map(line)
  }

  private var nameWidth: Int {
    min(screen.size.columns / 2, chain.members.map { width([($0.name, .plain)]) }.max() ?? 0)
  }

  /// Where not all have room, those in trouble come first, and the last row counts the others.
  private var members: [Words] {
    let limit = max(2, screen.size.rows / 5)
    let healths: [Chain.Health] = [.broken, .unknown, .working]
    guard chain.members.count > limit else { return chain.members.map { words($0, column: nameWidth) } }
    let ordered = healths.flatMap { health in chain.members.filter { $0.health == health } }
    let rest = ordered.dropFirst(limit - 1)
    return ordered.prefix(limit - 1).map { words($0, column: nameWidth) }
      + [[("\(rest.count) more ", .plain)] + rest.map { mark($0.health) }]
  }

  private var store: [Words] {
    let name = storeName.label("DCS")
    let members = chain.store.filter { !$0.name.isEmpty }
    // Its members may be named after their hosts, as those of PostgreSQL are.
    let isPlain = !members.isEmpty && members.allSatisfy { $0.name.lowercased().contains(name.lowercased()) }
    let parts = chain.store.map { $0.name.isEmpty ? [($0.note, mark($0.health).style)] : words($0) }
    return parts.enumerated().map { [($0 > 0 ? "  " : isPlain ? "" : "\(name): ", .plain)] + $1 }
  }

  private func words(_ part: Chain.ChainPart, column: Int = 0) -> Words {
    let mark = mark(part.health)
    let note = part.note.isEmpty ? "" : " " + storeName.label(part.note)
    let name = screen.line().escaped(part.name).cut(to: screen.size.columns / 2).padded(to: column)
    return [(name + " ", .plain), mark, (note, part.health == .working ? .plain : mark.style)]
  }

  private func mark(_ health: Chain.Health) -> (text: String, style: Style) {
    switch health {
    case .working: ("✓", screen.state.doubt == nil ? .good : .faint)
    case .broken: ("✗", .critical)
    case .unknown: ("?", .warning)
    }
  }

  /// As many items in each row as fit.
  private func flowed(_ items: [Words]) -> [Words] {
    items.reduce(into: []) { rows, item in
      guard let last = rows.last, width(last + item) <= screen.size.columns else { return rows.append(item) }
      rows[rows.count - 1] += item
    }
  }

  private func width(_ words: Words) -> Int { DisplayWidth.of(screen.line().escaped(words.map(\.text).joined())) }

  private func line(_ words: Words) -> ScreenLine { words.reduce(into: screen.line()) { $0.add($1.text, $1.style) } }
}
