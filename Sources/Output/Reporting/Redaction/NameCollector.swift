public import Model
package import Remediation
import State

/// Collects the names to hide: those in the report, and those that log lines mark as names (`host=…`, `user "…"`,
/// `postgres://…@…`).
public struct NameCollector: Sendable {
  private(set) var names: [NameKind: Set<String>] = [:]
  private(set) var paths: Set<String> = []

  public init() {}

  /// Adds the names of members, sources and the cluster.
  public mutating func take(_ report: Report) {
    add(report.cluster.name, as: .cluster)
    add(report.cluster.systemIdentifier, as: .number)
    let members = report.cluster.members.flatMap { [$0.name] + $0.aliases }
    let sources = report.input.sources.flatMap { [$0.name, $0.member] }
    let covered = report.coverage.flatMap { [$0.member, $0.source] }
    // The name of a second server on a member's host is made of that member's.
    let parts: [String] = (report.cluster.parts ?? []).flatMap { part -> [String] in [part.name] + part.leadsTo }
    for name in parts where !name.includes(" ") { addAlias(name) }
    for name in members + (sources + covered).compactMap(\.self) { addAlias(name) }
    for table in report.incidents.flatMap({ $0.impact.lostWrites.wal?.tables ?? [] }) {
      for name in [table.database, table.name] { add(name, as: .database) }
    }
    let rows = report.incidents.flatMap(\.timeline) + (report.timelineOutsideIncidents ?? [])
    for row in rows {
      for name in row.names.hosts { addName(name, .node) }
      for name in row.names.users { addName(name, .user) }
      for name in row.names.databases { addName(name, .database) }
    }
    paths.formUnion((report.input.sources.map(\.path) + rows.compactMap(\.evidence.path)).filter { $0.contains("/") })
    let steps = (report.plan ?? []) + report.remediation + report.incidents.flatMap(\.remediation)
    for command in Set(steps.flatMap { $0.commands + $0.verify }).sorted() { addArguments(of: command) }
  }

  /// Adds the names that only the running cluster has told.
  package mutating func take(_ answers: InsideAnswers) {
    add(answers.cluster.map { String($0.prefix { $0 != "/" }) }, as: .cluster)
    for name in answers.hostNames { addName(name, .node) }
    for user in answers.members.flatMap({ [$0.patroni.container?.user, $0.patroni.container?.superuser] }) {
      add(user, as: .user)
    }
  }

  /// Commands have names that no other part of a report needs: the scope, the project, and the way to a host.
  private mutating func addArguments(of command: String) {
    let words = command.split { " \"'".contains($0) }.map(String.init)
    let scope = words.drop { $0 != "patronictl" }.drop { !["reinit", "restart", "remove"].contains($0) }.dropFirst()
    let project = words.drop { $0 != "--compose" }.drop { $0 != "-p" }.dropFirst()
    for name in scope.prefix(1) + project.prefix(1) where name != "CLUSTER" { addName(name, .cluster) }
    guard words.first == "ssh" else { return }
    for (before, word) in zip(words.dropFirst(), words.dropFirst(2)) where !word.hasPrefix("-") {
      let isTarget = !before.hasPrefix("-") || ["-n", "-t", "--"].contains(before)
      if before == "-l" { addName(word, .user) }
      if isTarget || before == "-J" { take("ssh://\(word.trimmingPrefix("ssh://"))/") }
      if isTarget { return }
    }
  }

  public mutating func take(_ text: String) { take(ByteText(text), depth: 4) }

  /// `depth` limits how many layers of quoting are decoded.
  private mutating func take(_ text: ByteText, depth: Int) {
    var start = 0
    for field in depth > 0 ? QuotedField.all(in: text) : [] {
      addField(field, of: text)
      guard field.hasEscapes(in: text) else { continue }
      addNames(in: text, start..<field.range.lowerBound)
      take(field.decoded(in: text).text, depth: depth - 1)
      start = field.range.upperBound
    }
    addNames(in: text, start..<text.count)
    addPrefix(of: text)
  }

  private mutating func addNames(in text: ByteText, _ range: Range<Int>) {
    var index = range.lowerBound
    while index < range.upperBound {
      defer { index += 1 }
      guard text.isBoundary(index) else { continue }
      if let address = AddressScanner.address(in: text, at: index) {
        add(text.text(address), as: .address)
        index = address.upperBound - 1
      } else {
        addNames(in: text, at: index)
      }
    }
  }

  // MARK: - Fields of PostgreSQL and Patroni

  /// The fields of csvlog, jsonlog and Patroni's REST API.
  private mutating func addField(_ field: QuotedField, of text: ByteText) {
    var value: String { text.text(field.range) }
    switch field.name(in: text) {
    case "user_name": addName(value, .user)
    case "database_name": addName(value, .database)
    case "remote_host", "connection_from":
      if !value.hasPrefix("["), !AddressScanner.isAddress(value) { addName(String(value.prefix { $0 != ":" }), .node) }
    case "scope": addName(value, .cluster)
    default: break
    }
  }

  /// `%u@%d`, `%r` and `client=%h` in `log_line_prefix`, which ends with a level, a colon and two blanks.
  private mutating func addPrefix(of text: ByteText) {
    guard let end = (0..<min(text.count, 512)).first(where: { text[$0] == .colon && text.has(":  ", at: $0) }),
      text.at(end - 1) >= 0x80 || (0x41...0x5A).contains(text.at(end - 1))
    else { return }
    let isName = { (byte: UInt8) in ByteText.isWord(byte) || byte == .hyphen || byte == .dot }
    let words = text.bytes[..<end].split { !isName($0) }
    for word in words {
      var name: String { text.text(word.indices) }
      if text[word.endIndex] == .at {
        // A unit of systemd, such as postgresql@15-main, looks the same.
        guard name == "postgres" || NameKind.node.lead(for: name) != name else { continue }
        addName(name, .user)
        addName(String(decoding: text.bytes[(word.endIndex + 1)...].prefix(while: isName), as: UTF8.self), .database)
      } else if text.has("client=", at: word.startIndex - 7)
        || text[word.endIndex] == UInt8(ascii: "(") && ByteText.isDigit(text.at(word.endIndex + 1))
      {
        // What stands beside a colon may be a group of an IPv6 address.
        let isGroup = word.count <= 4 && word.allSatisfy(ByteText.isHexadecimal)
        if !isGroup { addName(name, .node) }
      }
    }
  }

  // MARK: - Names after keywords

  private mutating func addNames(in text: ByteText, at index: Int) {
    switch ByteText.lowercased(text[index]) {
    case UInt8(ascii: "h"): addValue(after: ["hostname", "hostaddr", "host name", "host"], .node, text, index)
    case UInt8(ascii: "n"): addValue(after: ["namespace"], .cluster, text, index)
    case UInt8(ascii: "p"):
      addValue(after: ["project-name", "project"], .cluster, text, index)
      addInstance(text, index)
    case UInt8(ascii: "i"): addValue(after: ["identity"], .user, text, index)
    case UInt8(ascii: "l"): addValue(after: ["ldapserver"], .node, text, index)
    case UInt8(ascii: "u"): addValue(after: ["username", "user"], .user, text, index)
    case UInt8(ascii: "r"): addValue(after: ["role"], .user, text, index)
    case UInt8(ascii: "d"):
      addValue(after: ["dbname", "database", "db"], .database, text, index)
      addValue(after: ["database_system_identifier"], .number, text, index)
    case UInt8(ascii: "s"):
      addValue(after: ["server at"], .node, text, index)
      addSession(text, index)
    case UInt8(ascii: "c"): addSession(text, index)
    case .colon: addAuthority(text, index)
    default: break
    }
  }

  /// Accepts `key=value`, `key="value"`, `"key":"value"` and `key "value"`.
  private mutating func addValue(after keys: [StaticString], _ kind: NameKind, _ text: ByteText, _ index: Int) {
    guard let key = keys.first(where: { text.has($0, at: index) }) else { return }
    var place = index + key.utf8CodeUnitCount
    guard !ByteText.isWord(text.at(place)) else { return }
    let isQuotedKey = ByteText.isQuote(text.at(place))
    if isQuotedKey { place += 1 }
    place = text.skipping([.blank], from: place)
    let mark = text.at(place)
    let hasMark = mark == .equals || isQuotedKey && mark == .colon
    if hasMark { place = text.skipping([.blank], from: place + 1) }
    let quote = text.at(place)
    if ByteText.isQuote(quote), hasMark || !isQuotedKey {
      let end = text.upTo([quote], from: place + 1, within: Self.maxValueLength)
      if text.at(end) == quote { addList(text.text(place + 1..<end), kind) }
    } else if mark == .equals {
      addList(text.text(place..<text.upTo(Self.ends, from: place, within: Self.maxValueLength)), kind)
    }
  }

  /// A value may list several hosts, separated by commas; a slash begins a socket path, and `=` another key.
  private mutating func addList(_ value: String, _ kind: NameKind) {
    for name in value.split(whereSeparator: { $0 == "," || $0 == "&" }).prefix(while: { !$0.contains("=") })
    where !name.hasPrefix("/") && !name.contains(" ") {
      addName(String(name), kind)
    }
  }

  /// Debian names folders and units after the cluster: `postgresql/15/shop`, `postgresql@15-shop`.
  private mutating func addInstance(_ text: ByteText, _ index: Int) {
    guard text.has("postgresql", at: index), "/@-".utf8.contains(text.at(index + 10)) else { return }
    let end = text.first(in: (index + 11..<text.count).prefix(3)) { !ByteText.isDigit($0) && $0 != .dot }
    guard end > index + 11, "/-".utf8.contains(text.at(end)), ByteText.isLetter(text.at(end + 1)) else { return }
    let rest = (end + 1..<text.count).prefix(Self.maxValueLength)
    let name = text.text(end + 1..<text.first(in: rest) { !ByteText.isWord($0) && $0 != .hyphen })
    let isOfPrograms = text.has("usr/lib/", at: index - 8) || text.has("share/", at: index - 6)
    if !isOfPrograms, name != "bin" { addName(name, .cluster) }
  }

  /// PgBouncer's prefix for clients (`C-`) and servers (`S-`): `C-0x55d0: database/user@address:port` (`src/util.c`).
  private mutating func addSession(_ text: ByteText, _ index: Int) {
    guard text.has("c-0x", at: index) || text.has("s-0x", at: index) else { return }
    let start = text.upTo([.colon], from: index, within: 64) + 1
    guard text.at(start) == .blank else { return }
    let slash = text.upTo([.slash, .blank], from: start + 1, within: Self.maxValueLength)
    let at = text.upTo([.at, .blank], from: slash, within: Self.maxValueLength)
    guard text.at(slash) == .slash, text.at(at) == .at else { return }
    addName(text.text(start + 1..<slash), .database)
    addName(text.text(slash + 1..<at), .user)
  }

  /// `scheme://user:password@host:port/path`.
  private mutating func addAuthority(_ text: ByteText, _ index: Int) {
    guard text.has("//", at: index + 1) else { return }
    let host = SecretMask.password(ofAddressIn: text, at: index)?.upperBound ?? index + 3
    let end = text.upTo(Self.ends + [.slash, UInt8(ascii: ">")], from: host, within: Self.maxValueLength)
    var authority = text.text(min(index + 3, end)..<end)
    if let at = authority.lastIndex(of: "@") {
      addName(String(authority[..<at].prefix { $0 != ":" }), .user)
      authority = String(authority[authority.index(after: at)...])
    }
    guard !authority.hasPrefix("["), !AddressScanner.isAddress(authority) else { return }
    addName(String(authority.prefix { $0 != ":" }), .node)
  }

  // MARK: - Adding

  /// An alias may be `backend/server`.
  private mutating func addAlias(_ alias: String) {
    for part in alias.split(separator: "/") { addName(String(part), .node) }
  }

  /// Also adds the host name without its domain.
  private mutating func addName(_ name: String, _ kind: NameKind) {
    guard !AddressScanner.isAddress(name), name.utf8.allSatisfy({ $0 >= 0x20 && $0 != UInt8(ascii: "*") }) else {
      return
    }
    add(name, as: kind)
    if kind == .node, let label = name.split(separator: ".").first, label.count < name.count {
      add(String(label), as: kind)
    }
  }

  private mutating func add(_ name: String?, as kind: NameKind) {
    guard let name, !name.isEmpty, name.utf8.count <= 255 else { return }
    guard kind == .address || kind == .number || !GenericWords.contains(name) else { return }
    names[kind, default: []].insert(name)
  }

  /// Limits the search from each position, so that long lines do not take too long.
  private static let maxValueLength = 256

  private static let ends: [UInt8] = Array(" \t\r\n;\"'(){}[]".utf8)
}
