import Model

/// A heading before one node's log: `pg1:`, `### Logs of node-2`, `root@pg3:~# journalctl …`.
///
/// It is prose, so it counts only if a record follows.
enum NodeHeading {
  /// Nil if the line is no heading; the name is empty for one like `**PostgreSQL logs**`, which only ends a section.
  static func read(_ bytes: Span<UInt8>, _ line: Range<Int>) -> SourceName? {
    guard 2...120 ~= line.count, mayBegin(bytes, line) else { return nil }
    let text = bytes.text(line)
    // Markdown's fences, journalctl's marks and the heads of Python's tracebacks look like headings, but end nothing.
    guard !["```", "~~~", "-- ", "Process ", "Exception in thread "].contains(where: text.hasPrefix) else { return nil }
    let namesFile: Bool = bytes.extracting(line).holds(Array(".log".utf8))
    return (namesFile ? file(text) : nil) ?? answer(text) ?? prompt(text).flatMap(command) ?? decorated(text)
  }

  /// Whether a line is a prompt whose command keeps only the lines that match a pattern.
  static func isSearch(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    guard 2...400 ~= line.count, mayBegin(bytes, line), let typed = prompt(bytes.text(line))?.typed else {
      return false
    }
    return typed.split(separator: "|").contains { stage in
      let words: [Substring] = stage.split(separator: " ").filter { $0 != "sudo" }
      return searchPrograms.contains(String(words.first ?? "")) && !words.contains(where: invertsMatch)
    }
  }

  private static let searchPrograms: Set<String> = words("grep egrep zgrep rg")

  private static func invertsMatch(_ word: Substring) -> Bool {
    word == "--invert-match" || word.hasPrefix("-") && !word.hasPrefix("--") && word.contains("v")
  }

  /// A quick test of the first and last bytes, which no record passes.
  private static func mayBegin(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    let (first, last) = (bytes[line.lowerBound], bytes[line.upperBound - 1])
    if first == .tab || LineShape.beginsWithDate(bytes, line) { return false }
    // HAProxy's own lines begin with syslog's priority, which looks like a tag.
    if first == UInt8(ascii: "<"), bytes[line.lowerBound + 1].isDigit { return false }
    // Behind a blank, marks at the end underline a traceback's frame.
    if first == .blank, last.isOne(of: "#=_<~-") { return false }
    if last == .colon || first.isOne(of: "$#*=_<>~-") || last.isOne(of: "#*=_<>~-") { return true }
    if bytes.equal(line.suffix(4), ".log") || bytes.equal(line.suffix(6), " hits)") { return true }
    // `user@host` at the beginning, as a prompt has it.
    return line.prefix(48).prefix { bytes[$0] != .blank }.dropFirst().contains { bytes[$0] == UInt8(ascii: "@") }
  }

  /// As in Python's `patroni.dcs.etcd3.Unavailable`.
  private static func isException(_ word: String) -> Bool {
    word.lastIndex(of: ".").map { word[$0...].dropFirst().first?.isUppercase == true } ?? false
  }

  private static func isHost(_ word: String) -> Bool { FramedLine.isHost(word.utf8.span, 0..<word.utf8.count) }

  private static func words(_ text: String) -> Set<String> { Set(text.split(separator: " ").map(String.init)) }

  /// Words that announce a log without naming its node.
  private static let fillers = words(
    """
    log logs logfile logfiles file files output outputs of from on at in the for and a an is are here db database cluster \
    journal journald journalctl systemd service during after before failover switchover restart crash status my our this \
    that was became then later with side running container docker started starting
    """
  )
  /// A number after these is a node's number.
  private static let nodeWords = words("node host server member instance pod vm machine")
  private static let ordinals = ["first": "1", "second": "2", "third": "3", "fourth": "4", "fifth": "5"]
  private static let roles = words(
    "old new former current leader primary master replica standby secondary slave follower"
  )
  private static let times = words("during after before restart crash then later")
  private static let neighbours = words("haproxy pgbouncer etcd monitor app application client")
  private static let programs = [
    "patroni": "patroni", "patroni.log": "patroni", "postgres": "postgresql", "postgresql": "postgresql",
    "postgresql.log": "postgresql", "postgres.log": "postgresql", "pg": "postgresql", "pg_log": "postgresql",
  ]

  /// A line with heading markup, or with a colon at its end.
  private static func decorated(_ text: String) -> SourceName? {
    // Removes tags, as in `<summary>pg1</summary>`.
    let pieces = text.split(separator: "<", omittingEmptySubsequences: false)
    let bare = pieces[0] + pieces.dropFirst().map { $0.drop { $0 != ">" }.dropFirst() }.joined()
    let isMark = { (character: Character) in character.asciiValue?.isOne(of: "#*_=-`~<> \t") ?? (character == "•") }
    let core = bare.drop(while: isMark)
    var body = core
    while let last = body.last, isMark(last) || last == ":" { body.removeLast() }
    guard core.count < text.count && text.first != " " || core.hasSuffix(":") || core.hasSuffix(":**") else {
      return nil
    }
    // `1. ` or `2) ` before a heading.
    let number = body.prefix { $0.isNumber }
    if !number.isEmpty, [". ", ") "].contains(where: body.dropFirst(number.count).hasPrefix) {
      body = body.dropFirst(number.count + 2)
    }
    let words = body.split { $0.asciiValue?.isOne(of: " \t()[]'\"`,:*/") ?? ($0 == "’") }.map {
      $0 == "s" ? "of" : String($0)
    }
    return 1...9 ~= words.count ? heading(words) : nil
  }

  private static func heading(_ words: [String]) -> SourceName? {
    let lower = words.map { $0.lowercased() }
    let program = lower.compactMap { programs[$0] }.last
    let roles = lower.filter(roles.contains)
    var names: [String] = []
    for (index, word) in lower.enumerated() {
      guard programs[word] == nil, !roles.contains(word), !fillers.contains(word), !nodeWords.contains(word) else {
        continue
      }
      let (before, after) = (index > 0 ? lower[index - 1] : "", index + 1 < lower.count ? lower[index + 1] : "")
      if let ordinal = ordinals[word], nodeWords.contains(after) {
        names.append(after + ordinal)
      } else {
        names.append(nodeWords.contains(before) && Int(word) != nil ? before + word : words[index])
      }
    }
    // A digit or a separator distinguishes a name from words like `Result:`.
    let telling = names.filter { $0.contains { $0.isNumber || "-._".contains($0) } && !isException($0) }
    // `After the etcd restart:` is about a time, not a log.
    let core = names.map { $0.lowercased() }.filter { $0 != "finished" }
    if core.count == 1, neighbours.contains(core[0]), !lower.contains(where: times.contains) {
      return SourceName(name: core[0])
    }
    // In a sentence, a word like `pg_wal` or `max_connections` is a folder or a setting.
    let isIdentifier = telling.allSatisfy { $0.contains("_") && !$0.contains(where: \.isNumber) }
    if let name = telling.first, telling.count == 1, names.count <= (isIdentifier ? 1 : 3), isHost(name) {
      return SourceName(name: name, program: program)
    }
    guard names.isEmpty else { return nil }
    return SourceName(name: roles.joined(separator: " "), program: program)
  }

  /// `logs/pg1.log` or `pg1.log (49 hits)`, as `more`, ripgrep and editors print it above a file's lines.
  private static func file(_ text: String) -> SourceName? {
    let words = text.replacing("\\", with: "/").split(separator: " ")
    guard let path = words.first, path.hasSuffix(".log"), words.count == 1 || words[1].hasPrefix("(") else {
      return nil
    }
    // `postgresql.log` alone belongs to the node that was named before.
    let found = SourceName(file: LogFileName(path: String(path)), isFolderTelling: true)
    return SourceName.isGeneric(found.name) && !neighbours.contains(found.name) ? nil : found
  }

  /// `pg1 | CHANGED | rc=0 >>`, which Ansible prints before what a host answered.
  private static func answer(_ text: String) -> SourceName? {
    guard text.hasSuffix(">>") else { return nil }
    let words = text.split(separator: "|").map { String($0.split(separator: " ").first ?? "") }
    guard words.count == 3, words[2].hasPrefix("rc="), isHost(words[0]) else { return nil }
    return SourceName(name: words[0])
  }

  /// `postgres@pg1:~$ tail …`, `[root@pg1 ~]# journalctl …`, `$ docker logs pg1`, `# kubectl logs pg-0 -c postgres`.
  private static func prompt(_ text: String) -> (typed: Substring, host: String?)? {
    if text.hasPrefix("$ ") || text.hasPrefix("# ") { return (text.dropFirst(2), nil) }
    guard text.utf8.contains(UInt8(ascii: "@")), let at = text.firstIndex(of: "@"), !text[..<at].contains(" ") else {
      return nil
    }
    let tail = text[at...].dropFirst()
    let host = tail.prefix { $0.isLetter || $0.isNumber || "-._".contains($0) }
    // The command follows `:~$ `, ` ~]# ` or `% `.
    var rest = tail.dropFirst(host.count)
    if rest.first == ":" {
      rest = rest.drop { !" $#%".contains($0) }
    } else if rest.first == " " {
      rest = rest.dropFirst().drop { !" ]".contains($0) }
      guard rest.popFirst() == "]" else { return nil }
    }
    guard let sign = rest.popFirst(), "$#%".contains(sign), isHost(String(host)) else { return nil }
    return (rest, String(host))
  }

  private static func command(_ typed: Substring, host: String?) -> SourceName? {
    let words = typed.split(separator: " ").map(String.init).drop { $0 == "sudo" }
    let text = words.joined(separator: " ")
    let viewers: [String: Framing] = [
      "docker": .dockerJSON, "podman": .dockerJSON, "docker compose": .compose, "docker-compose": .compose,
      "kubectl": .kubectl, "oc": .kubectl,
    ]
    // Options may stand before the verb too.
    let plain = operands(in: words)
    if let verb = plain.firstIndex(of: "logs"), let framing = viewers[plain[..<verb].joined(separator: " ")] {
      guard plain.count == verb + 2, let name = plain[verb + 1].split(separator: "/").last, isHost(String(name)) else {
        return nil
      }
      return SourceName(name: String(name), viewer: LogViewer(framing, command: text, target: String(name)))
    }
    guard let host else { return nil }
    let program = text.contains("patroni") ? "patroni" : text.contains("postgres") ? "postgresql" : nil
    return SourceName(name: host, program: program)
  }

  /// The words that are neither an option nor an option's value.
  private static func operands(in command: ArraySlice<String>) -> [String] {
    let valued = words("-n --namespace -c --container --tail --since --until --context")
    let all = Array(command.prefix { !["|", ">", "2>&1"].contains($0) })
    return all.indices.filter { !all[$0].hasPrefix("-") && ($0 == 0 || !valued.contains(all[$0 - 1])) }.map { all[$0] }
  }
}
