import Algorithms
package import Model

/// A script for psql that writes the rows of lost commits into one CSV file for each table.
///
/// Any user of the database can choose a name, so the script has none in a form that psql or SQL could act on.
package struct LostRowQueries {
  private let wal: DivergedWAL
  private let rows: LostRows

  private static let rangesPerLine: Int = 4

  /// Nil if the transactions or their tables are not known.
  package init?(_ wal: DivergedWAL) {
    guard let rows = wal.rows, rows.tables != nil else { return nil }
    (self.wal, self.rows) = (wal, rows)
  }

  package var text: String {
    // A rewritten table is listed with its old file and its new one, and only the old one has a name.
    let tables = (rows.tables ?? []).enumerated().sorted {
      ($0.element.database, $0.element.name.isEmpty ? 1 : 0) < ($1.element.database, $1.element.name.isEmpty ? 1 : 0)
    }
    let parts: [String] = tables.chunked { $0.element.database == $1.element.database }.flatMap { group in
      [connection(to: group[group.startIndex].element.database)] + group.map { query(of: $1, number: $0 + 1) }
    }
    return ([head] + parts).joined(separator: "\n\n") + "\n"
  }

  private var head: String {
    let member: String = Self.fileName(wal.member)
    let doubts: [String?] = [
      wal.areRowsLowerBounds ? "Not all WAL of these transactions was read, so tables or rows may be missing." : nil,
      rows.unlistedTables > 0 ? "There is no query for \(countText(rows.unlistedTables, "more table"))." : nil,
      rows.tables?.isEmpty == true ? "These commits inserted and updated no row of a table." : nil,
    ]
    let lines: [String] =
      [
        "The rows that \(wal.commitsText) on \(member) inserted or updated, as one CSV file for each table.",
        "A file that ends in WHOLE-TABLE.csv has all rows of a table that they rewrote: compare it, and do not merge it.",
        "Deleted rows are only counted, in the report: the copy no longer shows them.",
        "Run this on an isolated copy of \(member)'s data, as `failscope explain salvage_diverged_writes` starts it.",
        "On the new primary, the same transaction IDs belong to other rows.",
      ] + doubts.compacted()
    return lines.map { "-- " + $0 }.joined(separator: "\n")
  }

  /// A temporary table lets the planner join any number of transactions, and lasts for one connection.
  ///
  /// The settings of a database or role are in the catalogue, so the copy has them in spite of its new configuration.
  private func connection(to database: String) -> String {
    let lines: [String] = rows.transactions.chunks(ofCount: Self.rangesPerLine).map { ranges in
      "  " + ranges.map { "(\($0.first), \($0.last))" }.joined(separator: ", ")
    }
    let name: String = database.utf8.map {
      Self.isPlain($0) ? String(Unicode.Scalar($0)) : "%" + $0.digits(2, radix: 16)
    }.joined()
    return """
      \\connect -reuse-previous=on postgresql:///\(name)
      SET statement_timeout = 0;
      SET default_transaction_read_only = off;
      SELECT count(set_config(name, '0', false)) AS timeouts FROM pg_settings
        WHERE name ~ '^(lock|idle_.*|transaction)_timeout$' \\gset
      CREATE TEMPORARY TABLE written_tables (id oid);
      CREATE TEMPORARY TABLE lost_transactions AS
      SELECT generate_series(first::bigint, last::bigint) AS id FROM (VALUES
      \(lines.joined(separator: ",\n"))
      ) AS ranges (first, last);
      ANALYZE pg_temp.lost_transactions;
      """
  }

  /// Either side may have renamed a table since the fork, so the copy looks it up by its file, or else by its name.
  ///
  /// A rewrite gives every row a new `xmin`. Whoever merged such a file would overwrite newer rows, so its name warns.
  private func query(of table: LostRows.Table, number: Int) -> String {
    let title: String =
      table.name.isEmpty ? "file-\(table.file)" : ([table.database] + table.name).joined(separator: ".")
    let file: String = "lost-\(number)-\(Self.fileName(title))"
    let literals: String = table.name.map(Self.literal).joined(separator: ", ")
    let named: String = table.name.isEmpty ? "NULL" : "to_regclass(format('%I.%I', \(literals)))"
    let isLost: String = "xmin::text::bigint IN (SELECT id FROM pg_temp.lost_transactions)"
    return """
      SELECT count(*) > 0 AS is_table, min(oid::regclass::text) AS lost_table, min(oid::bigint) AS lost_id,
        bool_or(relfilenode <> oid AND \(isLost)) AS is_rewritten, bool_or(oid IN (TABLE pg_temp.written_tables)) AS is_written
        FROM pg_class WHERE relkind IN ('r', 'm')
        AND oid = coalesce(pg_filenode_relation(\(table.tablespace), \(table.file)), \(named)) \\gset
      \\if :is_table
      \\if :is_written
      SELECT '\(file).csv' AS not_written, 'another file has the rows of this table' AS because;
      \\else
      INSERT INTO pg_temp.written_tables VALUES (:lost_id);
      SELECT CASE WHEN :'is_rewritten' AND NOT EXISTS (SELECT FROM ONLY :lost_table WHERE NOT \(isLost))
        THEN '\(file).WHOLE-TABLE.csv' ELSE '\(file).csv' END AS lost_file \\gset
      COPY (SELECT * FROM ONLY :lost_table WHERE \(isLost))
      TO STDOUT WITH (FORMAT csv, HEADER) \\g :lost_file
      SELECT :'lost_file' AS written, :'lost_table' AS from_table;
      \\endif
      \\else
      SELECT '\(file).csv' AS not_written, 'the table was dropped, or this file holds TOAST chunks' AS because;
      \\endif
      """
  }

  private static func isPlain(_ byte: UInt8) -> Bool { byte < 0x80 && ByteText.isWord(byte) }

  private static func fileName(_ name: String) -> String {
    String(
      decoding: name.utf8.prefix(140).map { isPlain($0) || ".-".utf8.contains($0) ? $0 : UInt8(ascii: "_") },
      as: UTF8.self
    )
  }

  /// A string constant, with Unicode escapes for all but letters, digits and `_`.
  private static func literal(_ name: String) -> String {
    if name.utf8.allSatisfy(isPlain) { return "'\(name)'" }
    let escaped: [String] = name.unicodeScalars.map { scalar in
      scalar.isASCII && isPlain(UInt8(scalar.value)) ? String(scalar) : "\\+" + scalar.value.digits(6, radix: 16)
    }
    return "U&'\(escaped.joined())'"
  }
}
