import Model
import Platform

/// PostgreSQL's csvlog in a pod of Spilo, whose times are in `log_timezone`.
///
/// Names such as CST are ambiguous, so a zone's offset is the distance of a file's last record from its last change.
struct SpiloLog {
  private let start: Instant
  /// In nanoseconds, by the name of the zone.
  private var offsets: [String: Int64] = ["UTC": 0, "GMT": 0]
  private var latest: Int64?
  private var isInRecords = false
  /// Why records were left out.
  private(set) var problem: String?

  /// A week of these files may have gigabytes, so the default is a day.
  init(since: Instant?) { start = since ?? Instant(milliseconds: Int64(System.secondsSince1970 - 86_400) * 1000) }

  /// Prints `LAST RECORD'S TIME,LAST CHANGE` for each file, a line `-`, and the records that may be recent enough.
  var script: String {
    func text(_ instant: Instant) -> String { String(instant.rfc3339.prefix(19)).replacing("T", with: " ") }
    let (utc, westmost) = (text(start), text(start.advanced(bySeconds: -12 * 3600)))
    return #"""
      PATH=/usr/bin:/bin
      cd "${PGLOG:-/home/postgres/pgdata/pgroot/pg_log}" || exit
      for file in ./*.csv; do
        echo "$(tail -c 1000000 "$file" | grep -a '^2...-..-.. ' | tail -n 1 | cut -d, -f1),$(date -r "$file" +%s)"
      done
      echo -
      awk 'FNR == 1 { on = 0 } /^2...-..-.. / && $0 >= ($3 ~ /^UTC,/ ? "\#(utc)" : "\#(westmost)") { on = 1 } on' ./*.csv
      """#
  }

  /// The time of the script's next line; nil if it is to be left out.
  mutating func time(of line: ArraySlice<UInt8>) -> Int64? {
    let cells = String(decoding: line.prefix(48), as: UTF8.self).split(separator: ",", omittingEmptySubsequences: false)
    let words = cells[0].split(separator: " ")
    if cells == ["-"] { isInRecords = true }
    if cells.count > 1, words.count == 3, let local = Instant.nanoseconds("\(words[0])T\(words[1])Z") {
      let zone = String(words[2])
      if isInRecords {
        latest = offsets[zone].map { local - $0 }
        if latest == nil { problem = "the offset of its time zone \(zone) is not known" }
      } else if offsets[zone] == nil, let changed = Double(cells[1]) {
        let minutes = (Double(local) / 1e9 - changed) / 60
        let offset = (minutes / 15).rounded() * 15
        if abs(minutes - offset) < 0.5, abs(offset) <= 14 * 60 { offsets[zone] = Int64(offset) * .nanosecondsPerMinute }
      }
    }
    return latest.flatMap { $0 / 1_000_000 >= start.milliseconds ? $0 : nil }
  }
}
