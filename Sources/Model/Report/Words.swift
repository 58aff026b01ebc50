import Algorithms

/// Whether an incident is over.
public enum IncidentStatus: String, Codable, CaseIterable, Hashable, Sendable {
  /// Service and redundancy have been restored.
  case resolved
  /// Writes work again, but a member has not recovered.
  case degraded
  /// There is no writable primary at the end of the log, or clients still fail.
  case ongoing
}

public enum Severity: String, Codable, CaseIterable, Hashable, Sendable {
  /// Writes failed, or data is in danger.
  case critical
  /// Redundancy or routing is impaired.
  case warning
  /// Planned, or only for information.
  case info

  /// 0 for the most serious.
  public var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}

/// The state of the cluster at the end of the log.
public enum VerdictStatus: String, Codable, CaseIterable, Hashable, Sendable {
  case healthy, recovered, degraded, outage, unknown
}

public enum MemberRole: String, Codable, CaseIterable, Hashable, Sendable {
  case leader
  case replica
  case syncStandby = "sync_standby"
  case standbyLeader = "standby_leader"
  case unknown
}

public enum MemberState: String, Codable, CaseIterable, Hashable, Sendable {
  case running, streaming, stopped
  case startFailed = "start_failed"
  case diverged, unreachable, unknown
}

/// How soon a remedy is needed.
public enum Urgency: String, Codable, CaseIterable, Hashable, Sendable {
  case now, soon, later
}

/// Whose lines show an impact window, the most reliable first.
public enum Observer: String, Codable, CaseIterable, Hashable, Sendable {
  case client, proxy, server, cluster
}

public enum LostWritesVerdict: String, Codable, CaseIterable, Hashable, Sendable {
  case none, possible, confirmed, unknown
}

/// Whether two members accepted writes at the same time.
public enum DualPrimaryVerdict: String, Codable, CaseIterable, Hashable, Sendable {
  case proven, possible, excluded, unknown
}

/// How a source's time zone was determined.
public enum ZoneOrigin: String, Codable, CaseIterable, Hashable, Sendable {
  /// The lines print it.
  case explicit
  /// Inferred from other lines.
  case inferred
  /// Given on the command line.
  case option
  /// Not known; UTC is assumed.
  case assumed
}

/// How a source's clock offset was determined.
public enum OffsetOrigin: String, Codable, CaseIterable, Hashable, Sendable {
  /// This is the clock that the others are compared with.
  case reference
  /// Inferred from events whose order is known.
  case inferred
  /// Not known; an offset of zero is assumed.
  case assumed
}

/// How a setting's value was determined.
public enum SettingOrigin: String, Codable, CaseIterable, Hashable, Sendable {
  /// A line prints it.
  case logged
  /// A configuration that was given with the logs has it.
  case configured
  /// It follows from the times of lines.
  case inferred
}

/// Texts as a list in a sentence: `a`, `a and b`, `a, b and c`.
public func listText(_ items: [String]) -> String {
  guard let last = items.last, items.count > 1 else { return items.first ?? "" }
  return items.dropLast().joined(separator: ", ") + " and " + last
}

/// A count with its noun: `1 write`, `5 writes`, `12,345 writes`.
public func countText(_ count: Int, _ noun: String) -> String {
  "\(groupedText(count)) \(noun)\(count == 1 ? "" : "s")"
}

/// A number with commas between groups of three digits.
public func groupedText(_ number: Int) -> String {
  let digits = String(number.magnitude)
  var text = ""
  for (index, digit) in digits.enumerated() {
    if index > 0, (digits.count - index) % 3 == 0 { text.append(",") }
    text.append(digit)
  }
  return number < 0 ? "-" + text : text
}

/// A count that may be uncertain: `5 writes`, `4 to 6 writes`, `up to 2 writes`, `at least 5 writes`.
package func countText(from lower: Int, to upper: Int?, _ noun: String) -> String {
  guard let upper else { return "at least " + countText(lower, noun) }
  if lower == upper { return countText(upper, noun) }
  return "\(lower == 0 ? "up" : groupedText(lower)) to \(countText(upper, noun))"
}

/// Names with the verb that fits their number; nil if there are none.
package func clause(_ names: [String], _ one: String, _ several: String) -> String? {
  names.isEmpty ? nil : "\(listText(names)) \(names.count == 1 ? one : several)"
}

/// Bytes in the unit that fits: `152 bytes`, `1.3 kB`, `18 MB`.
public func bytesText(_ bytes: Int) -> String {
  guard bytes >= 1000 else { return bytes == 1 ? "1 byte" : "\(bytes) bytes" }
  var (value, units) = (Double(bytes) / 1000, ["kB", "MB", "GB", "TB"][...])
  while value >= 999.5, units.count > 1 { (value, units) = (value / 1000, units.dropFirst()) }
  let tenths = Int((value * 10).rounded())
  let number = value >= 10 || tenths % 10 == 0 ? "\(Int(value.rounded()))" : "\(tenths / 10).\(tenths % 10)"
  return "\(number) \(units[units.startIndex])"
}

extension Sequence where Element: Hashable {
  /// Each element once, in the order in which they first occur.
  public var distinct: [Element] { Array(uniqued()) }
}
