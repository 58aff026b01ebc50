import Model

/// One backend of one proxy.
struct Backend: Sendable {
  let proxy: SourceID
  let name: String
  /// The names of its servers, in the order of their first lines.
  var servers: [String] = []
  /// Its UP and DOWN lines, and those that find it empty.
  var checks: [TimedEvent] = []
  /// A request that it has answered.
  var httpRequest: Event?
  var placing: Placing = .unplaced
  /// Whether a line counts more servers than the one that it is about.
  private var countsOthers: Bool = false

  init(proxy: SourceID, name: String) { (self.proxy, self.name) = (proxy, name) }

  /// Nil also if the backend has more servers than the log names.
  var onlyServer: String? { countsOthers ? nil : servers.only }

  /// The backends that lines name, in the order of their proxies and names.
  static func all(in site: SiteLines) -> [Backend] {
    struct Key: Hashable {
      let proxy: SourceID
      let name: String
    }
    var found: [Key: Backend] = [:]
    var servers: [Key: Set<String>] = [:]
    for line in site.of(.proxy) {
      guard let name = line.event[.backend] else { continue }
      let key = Key(proxy: line.event.source, name: name)
      let server: String? = line.event[.server].flatMap {
        !$0.hasPrefix("<") && servers[key, default: []].insert($0).inserted ? $0 : nil
      }
      found[key, default: Backend(proxy: key.proxy, name: name)].add(line, naming: server)
    }
    return found.values.sorted { ($0.proxy, $0.name) < ($1.proxy, $1.name) }
  }

  private mutating func add(_ line: TimedEvent, naming newServer: String?) {
    if let newServer, servers.count < MemberDirectory.most { servers.append(newServer) }
    if line.event.isChangeOfBackend {
      checks.append(line)
      if line.event.fields.integer(.active) ?? 0 > (line.event.kind == .proxyServerUp ? 1 : 0) { countsOthers = true }
    }
    guard httpRequest == nil, line.event.kind == .proxySessionEnded else { return }
    if line.event.fields.integer(.code).map((200..<400).contains) == true { httpRequest = line.event }
  }
}

extension Event {
  var isChangeOfBackend: Bool { kind == .proxyServerUp || kind == .proxyServerDown || kind == .proxyNoServer }

  /// Whether the member's agent has answered a check with another role than the backend wants.
  ///
  /// `tcp-check expect` logs no status code.
  var deniesRole: Bool { self[.code].map { $0 == "503" } ?? shows(.checkDenied) }

  /// Whether the member's agent has answered a check with the role that the backend wants.
  var confirmsRole: Bool { kind == .proxyServerUp && (self[.code] == "200" || shows(.checkAsked)) }

  var isAnsweredCheck: Bool { self[.code] != nil || deniesRole }

  /// Whether a proxy has no server left in the line's backend.
  var emptiesBackend: Bool {
    guard kind == .proxyServerDown else { return kind == .proxyNoServer }
    return fields.integer(.active) == 0 && (fields.integer(.backup) ?? 0) == 0
  }
}
