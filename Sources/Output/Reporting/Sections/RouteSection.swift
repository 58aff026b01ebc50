import Algorithms
import Model

extension Report {
  /// A site with more parts lists the first ones.
  private static let mostParts: Int = 40

  /// The ways to the members, and the parts that were left out.
  var routeSection: Section {
    let parts: [SitePart] = cluster.parts ?? []
    let routes: [SitePart] = parts.filter {
      $0.placement == .own && [.client, .pooler, .proxy, .backend].contains($0.kind)
    }
    let shown: [SitePart] = (routes + leftOutParts).prefix(Self.mostParts).map(\.self)
    func table(_ placements: [PartPlacement], _ title: String, _ column: (SitePart) -> String) -> Block {
      let rows: [[String]] = shown.filter { placements.contains($0.placement) }.map {
        [$0.title, column($0), $0.reason]
      }
      return .table(
        Table(titles: placements == [.own] ? ["Counted", title, "Why"] : ["Left out", title, "Why"], rows: rows)
      )
    }
    let blocks: [Block] = [
      table([.own], "Route", \.route), table([.foreign, .unplaced], "Place", \.placement.rawValue),
      .text(restText(routes.count + leftOutParts.count - shown.count, "more part")),
      .text(leftOutParts.isEmpty ? "" : "--place NAME=own counts a part that was left out."),
    ]
    return Section(title: "Routes", importance: .details, blocks: blocks)
  }

  private var leftOutParts: [SitePart] { (cluster.parts ?? []).filter { $0.placement != .own } }

  /// Names the parts whose lines do not count, in one row of the screen; nil if there are none.
  var leftOut: Answer? {
    let (services, backends) = leftOutParts.partitioned { $0.kind == .backend }
    let names: [String] = services.map(\.name).distinct + backends.map { "backend \($0.name)" }.distinct
    guard !names.isEmpty else { return nil }
    func text(of count: Int) -> String {
      names.prefix(count).joined(separator: ", ") + (count < names.count ? " and \(names.count - count) more" : "")
    }
    let fitting: Int = (1...min(names.count, Self.mostParts)).last { text(of: $0).count <= Self.roomInRow } ?? 1
    return Answer(.leftOut, text(of: fitting), style: .faint)
  }

  /// What a row of 80 columns has beside its label.
  private static let roomInRow: Int = 66
}

extension SitePart {
  fileprivate var title: String {
    let word: String = kind == .dcs ? "DCS member" : kind.rawValue
    return "\(word) \(name)" + (proxy.map { " in \($0)" } ?? "")
  }

  fileprivate var route: String {
    // A proxy names only the servers whose state has changed, which are rarely those that get the sessions.
    let way: String? = leadsTo.isEmpty ? nil : (kind == .backend ? "checks " : "to ") + leadsTo.joined(separator: ", ")
    let state: String = [use?.rawValue, way].compacted().joined(separator: kind == .backend ? "; " : " ")
    return [state.isEmpty ? nil : state, lost == true ? "lost" : nil].compacted().joined(separator: "; ")
  }

  fileprivate var reason: String {
    let place: String = source.flatMap { source in line.map { " (\(source):\($0))" } } ?? ""
    return words + place
  }

  private var words: String {
    let isOwn: Bool = placement == .own
    return switch tie {
    case .option: "--place says so"
    case .check: "check has found it"
    case .configuration: "a configuration file has it"
    case .manager: "it logs beside Patroni"
    case .replication: "it replicates"
    case .mention: "an own part names it"
    case .target: isOwn ? "it leads to the cluster" : "it leads elsewhere"
    case .timing: isOwn ? "it fails with the cluster" : "it fails with another server"
    case .twin: "it is like an own part"
    case .driver: "it speaks to PostgreSQL"
    case .secondServer: "a primary without Patroni"
    case .secondLock: "it holds another lock"
    case .otherWork: kind == .client ? "it works without a primary" : "it serves another program"
    case .name: "by its name"
    case .alone: "no other is in the logs"
    case .none: "no line ties it to the cluster"
    }
  }
}
