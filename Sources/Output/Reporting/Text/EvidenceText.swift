import Model

extension Evidence {
  /// The log and the number of the line: `pg2:57`.
  var place: String { "\(log):\(line)" }

  /// The source, and its file if it has several: `db2/patroni.log.5.gz`.
  var log: String {
    guard let file = path?.split(separator: "/").last, file != "-" else { return source }
    return file.hasPrefix(source) ? String(file) : "\(source)/\(file)"
  }
}

extension Incident {
  /// All evidence of the incident, each line once, in order of time; lines without a time come last.
  var allEvidence: [Evidence] {
    let all =
      rootCause.evidence + phases.flatMap(\.evidence) + findings.flatMap(\.evidence) + impact.lostWrites.evidence
    return all.distinct.sorted { ($0.at?.milliseconds ?? .max) < ($1.at?.milliseconds ?? .max) }
  }
}
