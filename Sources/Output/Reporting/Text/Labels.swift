public import Model

/// A code as reports print it: `read_only_window` as `read-only window`, `dcs_outage` as `DCS outage`.
public func words(of code: String) -> String {
  var text = ""
  for word in code.utf8.split(separator: UInt8(ascii: "_")).map({ String(Substring($0)) }) {
    if !text.isEmpty { text += text.hasSuffix("read") && word.hasPrefix("only") ? "-" : " " }
    text += spelled[word] ?? word
  }
  return text
}

private let spelled = [
  "dcs": "DCS", "dns": "DNS", "wal": "WAL", "id": "ID", "patroni": "Patroni", "postgres": "PostgreSQL", "ttl": "TTL",
]

extension PhaseName {
  var label: String { words(of: rawValue) }
}

extension Phase {
  public var label: String { member.map { "\(name.label) \($0)" } ?? name.label }

  var tookText: String { durationText(duration, atLeast: minimum) }
}

extension Observer {
  /// Whose log shows an outage, as the end of a sentence.
  var label: String {
    switch self {
    case .client: "seen by clients"
    case .proxy: "seen by the proxy"
    case .server: "seen by PostgreSQL"
    case .cluster: "inferred from the log"
    }
  }
}

extension DualPrimaryVerdict {
  /// The answer to whether two members were writable at the same time.
  var label: String {
    switch self {
    case .proven: "yes"
    case .possible: "possibly"
    case .excluded: "no"
    case .unknown: "not known"
    }
  }
}

extension Incident {
  /// Kind and start: `failover, began 2025-08-10 21:57:23 UTC`.
  var labels: String {
    words(of: kind.rawValue) + (startedAt.isDated ? ", began \(startText(startedAt)) \(zoneName)" : "")
  }
}

extension SettingOrigin {
  var label: String {
    switch self {
    case .logged: "printed in the log"
    case .configured: "from the configuration"
    case .inferred: "inferred from the log"
    }
  }
}

extension ZoneOrigin {
  var label: String {
    switch self {
    case .explicit: "printed in the log"
    case .inferred: "inferred from other lines"
    case .option: "set with --timezone"
    case .assumed: "assumed"
    }
  }
}

/// A confidence as a word; the scores of rival causes are no probabilities, and can add up to more than 1.
func certaintyText(_ confidence: Double) -> String {
  switch confidence {
  case 0.895...: "very likely"
  case 0.7...: "likely"
  default: "uncertain"
  }
}

/// What a list leaves out: `and 3 more lines`; empty unless `count` is positive.
func restText(_ count: Int, _ noun: String) -> String { count > 0 ? "and \(countText(count, noun))" : "" }
