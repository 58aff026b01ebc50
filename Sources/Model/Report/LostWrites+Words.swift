extension LoggedLoss {
  /// Such as `shop-1's writes`.
  package var writesText: String {
    let names = clients.map(\.name)
    if let name = names.only { return "\(name)'s writes" }
    return names.count > 3 ? "the writes of \(names.count) clients" : "the writes of \(listText(names))"
  }

  /// Such as `39 writes of shop-1, confirmed from 23:40:02 to 23:40:41`.
  package var lossText: String {
    let losers = clients.filter { $0.lower > 0 || lower == 0 && $0.upper != 0 }
    let counts =
      losers.count > 3
      ? ["\(countText(from: lower, to: upper, "write")) of \(losers.count) clients"]
      : losers.map { "\(countText(from: $0.lower, to: $0.upper, "write")) of \($0.name)" }
    let span = spanText(from: losers.compactMap(\.first?.at).min(), to: losers.compactMap(\.last?.at).max())
    return listText(counts) + (span.map { ", confirmed " + $0 } ?? "")
  }
}

extension DivergedWAL {
  /// Such as `at least 39 commits`.
  package var commitsText: String { (isComplete ? "" : "at least ") + countText(commits ?? 0, "commit") }

  /// Why the commits were not counted, as a sentence; nil if the count is complete.
  package var uncountedText: String? { reason.map { "The commits on \(member) were not counted: \($0)." } }

  /// Whether more rows may have changed than the tables' counts say.
  package var areRowsLowerBounds: Bool { !isComplete || hasWholeTransactions == false }

  /// The commits that were found, their time span and what they change.
  package var sentences: String {
    let span = spanText(from: from, to: to).map { ", " + $0 } ?? ""
    let verb = countedAt != nil ? "existed" : commits == 1 ? "exists" : "exist"
    let count = countedAt.map { ", as check counted at \($0.dateAndTime)" } ?? ""
    let found = "\(commitsText) \(verb) only on \(member)\(span)\(count).".capitalised
    let changed =
      tableTexts + (schemaCommits > 0 ? [tables.isEmpty ? "the schema or temporary tables" : "the schema"] : [])
    let effect = changed.isEmpty ? nil : "\(commits == 1 ? "It changes" : "They change") \(listText(changed))."
    return [found, effect, reason.map { "There may be more: \($0)." }].compactMap(\.self).joined(separator: " ")
  }

  /// How to finish the transactions that are not lost, but wait on the leader; nil if there are none.
  package var preparedText: String? {
    guard !stillPrepared.isEmpty else { return nil }
    let ids: String =
      listText(stillPrepared.prefix(20).map(String.init)) + (stillPrepared.count > 20 ? " and others" : "")
    return "\(member) also committed \(countText(stillPrepared.count, "transaction")) that the leader still has as "
      + "prepared: run COMMIT PREPARED there for the gid of transaction \(ids) in pg_prepared_xacts."
  }

  /// The tables that `sentences` only counts; nil if it names all.
  package var otherTablesText: String? {
    let others = Array(tables.compactMap(text).dropFirst(namedTables))
    guard !others.isEmpty else { return nil }
    let rest: [String] = moreTables > 0 ? ["\(countText(moreTables, "table")) that check --format sql lists"] : []
    return "The other tables: \((others + rest).joined(separator: ", "))."
  }

  private var namedTables: Int { tables.count { $0.name != nil } + moreTables > 3 ? 2 : 3 }

  private var tableTexts: [String] {
    let identified = tables.compactMap(text)
    let shown = identified.prefix(namedTables)
    let others = identified.count + moreTables - shown.count
    var texts = Array(shown)
    if others > 0 { texts.append(countText(others, "more table")) }
    // A file without a name may hold the TOAST chunks of another, so neither these files nor their rows are counted.
    let unidentified = tables.count - identified.count
    if unidentified > 0 {
      texts.append(unidentified == 1 ? "an unidentified table" : "at least one unidentified table")
    }
    return texts
  }

  /// Nil if the table has no name.
  private func text(of table: Table) -> String? {
    guard var name = table.name else { return nil }
    if let database = table.database, tables.contains(where: { $0.database != database }) { name += " in " + database }
    let counts = [(table.inserts, "insert"), (table.updates, "update"), (table.deletes, "delete")].filter { $0.0 > 0 }
    guard !counts.isEmpty else { return name }
    let bound = areRowsLowerBounds ? "at least " : ""
    return "\(name) (\(bound)\(counts.map { countText($0, $1) }.joined(separator: ", ")))"
  }
}

private func spanText(from: Instant?, to: Instant?) -> String? {
  guard let first = from?.timeOfDay.prefix(8), let last = to?.timeOfDay.prefix(8) else { return nil }
  return first == last ? "at \(first)" : "from \(first) to \(last)"
}

extension LostWrites {
  /// The explanation after the logged clients' counts, for a reader who has not seen those.
  package var account: String {
    guard let logged = ofLoggedClients, logged.lower > 0, wal?.hasCommits != true else { return explanation }
    return "\(verdict == .confirmed ? "Lost" : "Probably lost"): \(logged.lossText). \(explanation)"
  }
}
