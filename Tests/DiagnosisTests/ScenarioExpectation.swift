import Model
import Remediation
import Reporting

/// One expectation of a scenario, checked against a report.
///
/// `key[2]` speaks of the second incident, `key` of the first. Alternatives are separated by `|`, several codes by commas.
/// `findings` names some of the findings, `all_findings` all of them. In `screen`, `full` and `timeline`, ` … ` stands for any text.
struct ScenarioExpectation {
  let key: String
  let index: Int
  let value: String

  init(key: String, value: String) {
    let parts = key.split { $0 == "[" || $0 == "]" }.map(String.init)
    self.key = parts.first ?? key
    index = parts.count > 1 ? (Int(parts[1]) ?? 1) - 1 : 0
    self.value = value
  }

  private var codes: [String] { value == "none" ? [] : value.split { $0 == "," || $0 == " " }.map(String.init) }

  /// What does not hold, in words; empty if all is right.
  func complaints(about report: Report) -> [String] {
    switch key {
    case "framing", "misleads_beside", "misleads_without", "unit": return []
    case "kind", "kinds": return kinds(report.incidents.map(\.kind.rawValue))
    case "verdict": return one(of: report.verdict.status.rawValue)
    case "headline", "no_headline":
      let headline = report.verdict.headline
      return headline.contains(value) == (key == "headline") ? [] : ["\(key) \(value): \(headline)"]
    case "notable", "no_notable":
      let meanings = report.notable.map(\.meaning)
      return meanings.contains { $0.contains(value) } == (key == "notable") ? [] : ["\(key) \(value): \(meanings)"]
    case "has_noise": return one(of: "\(report.notable.contains { $0.noise == true })")
    case "screen", "no_screen", "full", "timeline":
      let options = TerminalOptions(width: 600, isBrief: key != "full")
      let screen =
        key == "timeline"
        ? ClusterStory.all(in: report, timelines: []).shortText(options) : terminal(report, options: options)
      let rest = value.split(separator: " … ").reduce(Optional(screen[...])) { rest, words in
        rest?.firstRange(of: words).map { screen[$0.upperBound...] }
      }
      return (rest != nil) == (key != "no_screen") ? [] : ["\(key) \(value): \(screen)"]
    case "top_says":
      let summaries = report.findings.map(\.summary)
      return summaries.contains { $0.contains(value) } ? [] : ["\(key) \(value): \(summaries)"]
    case "line_advice":
      let advice = report.notable.compactMap(\.advice)
      return advice.contains { $0.contains(value) } ? [] : ["\(key) \(value): \(advice)"]
    case "lacks_standby": return one(of: "\(report.verdict.state?.contains("no standby") == true)")
    case "dcs": return one(of: report.cluster.dcs ?? "None")
    case "top": return present(in: report.findings.map(\.code.rawValue))
    case "no_top": return absent(from: report.findings.map(\.code.rawValue))
    case "all_top": return all(of: report.findings.map(\.code.rawValue))
    case "top_remedy": return one(of: report.remediation.first?.code.rawValue ?? "none")
    case "plan": return kinds((report.plan ?? []).map { $0.code.rawValue + ($0.member.map { "=\($0)" } ?? "") })
    case "pastes", "no_pastes", "pastes_at_once", "no_pastes_at_once":
      // What only waits for a value counts, too, unless it has to run at once.
      let beforeCure = ["failscope check ", "# only after the copy, or if you need none:", "# only if the count is 0"]
      let waits = key.hasSuffix("at_once") ? [] : beforeCure
      let blocks = (report.plan ?? []).map { $0.commands.filter { !waits.contains(where: $0.hasPrefix) } }
      let lines = blocks.flatMap { CommandBlock($0).lines }.filter { !$0.hasPrefix("#") }
      return lines.contains { $0.contains(value) } != key.hasPrefix("no_") ? [] : ["\(key) \(value): \(lines)"]
    case "members": return present(in: report.cluster.members.map { "\($0.name)=\($0.stateAtEnd.rawValue)" })
    default:
      guard report.incidents.indices.contains(index) else { return ["there is no incident \(index + 1)"] }
      return complaints(about: report.incidents[index])
    }
  }

  private func complaints(about incident: Incident) -> [String] {
    let cause = incident.rootCause
    switch key {
    case "status": return one(of: incident.status.rawValue)
    case "severity": return one(of: incident.severity.rawValue)
    case "old": return one(of: incident.oldPrimary ?? "None")
    case "new": return one(of: incident.newPrimary ?? "None")
    case "dual": return one(of: incident.impact.dualPrimary.rawValue)
    case "cause": return one(of: cause.code.rawValue)
    case "cause_member": return one(of: cause.member ?? "None")
    case "contributing": return present(in: cause.contributing.map(\.code.rawValue))
    case "no_contributing": return absent(from: cause.contributing.map(\.code.rawValue))
    case "alternatives": return present(in: cause.alternatives.map(\.code.rawValue))
    case "findings": return present(in: incident.findings.map(\.code.rawValue))
    case "no_findings": return absent(from: incident.findings.map(\.code.rawValue))
    case "all_findings": return all(of: incident.findings.map(\.code.rawValue))
    case "remedies": return present(in: incident.remediation.map(\.code.rawValue))
    case "first_remedy": return one(of: incident.remediation.first?.code.rawValue ?? "none")
    case "no_remedies": return absent(from: incident.remediation.map(\.code.rawValue))
    case "all_remedies":
      // Which logs are missing is seldom what a scenario is about.
      let found = incident.remediation.map(\.code.rawValue)
      return all(of: found.filter { $0 != "collect_more_logs" || codes.contains($0) })
    case "phases": return present(in: incident.phases.map(\.name.rawValue))
    case "span":
      let spans = incident.phases.map { phase in
        let ends = [phase.from, phase.to].map { $0.map { "\($0.seconds(since: ScenarioLog.start))" } ?? "" }
        return "\(phase.name.rawValue)="
          + ends.map { $0.hasSuffix(".0") ? $0.dropLast(2) : $0[...] }.joined(separator: "..")
      }
      return present(in: spans)
    case "no_phases": return absent(from: incident.phases.map(\.name.rawValue))
    case "waits":
      let waits = incident.downtime.map(\.waitingFor)
      return waits.contains(value) ? [] : ["\(key): \(value) not among \(waits)"]
    case "lost_writes": return one(of: incident.impact.lostWrites.verdict.rawValue)
    case "loss_scope": return one(of: incident.impact.lostWrites.scope?.rawValue ?? "null")
    case "outages":
      let ends = incident.impact.writeOutages.map {
        [$0.from, $0.to].map { $0.map { "\(Int($0.seconds(since: ScenarioLog.start)))" } ?? "" }
      }
      return all(of: ends.map { $0.joined(separator: "..") })
    case "other_causes": return all(of: (incident.otherOutages ?? []).map(\.cause.code.rawValue))
    case "wal_bytes": return one(of: incident.impact.lostWrites.walBytes.map(String.init) ?? "null")
    case "says", "no_says":
      let said = [incident.title, incident.summary, cause.explanation] + incident.findings.map(\.summary)
      return said.contains { $0.contains(value) } == (key == "says") ? [] : ["\(key) \(value): \(said)"]
    case "tells":
      let told = incident.timeline.map(\.summary) + [incident.impact.lostWrites.explanation]
      return told.contains { $0.contains(value) } ? [] : ["\(key) \(value): \(told)"]
    case "advises":
      let advice = incident.remediation.map(\.summary)
      return advice.contains { $0.contains(value) } ? [] : ["no remedy says \(value): \(advice)"]
    default: return ["\(key) is no expectation"]
    }
  }

  private func kinds(_ found: [String]) -> [String] {
    let fits =
      found.count == codes.count && zip(found, codes).allSatisfy { $1.split(separator: "|").contains(Substring($0)) }
    return fits ? [] : ["\(key): \(found) instead of \(codes)"]
  }

  private func one(of found: String) -> [String] {
    value.split(separator: "|").contains(Substring(found)) ? [] : ["\(key): \(found) instead of \(value)"]
  }

  private func present(in found: [String]) -> [String] {
    let missing = codes.filter { code in !code.split(separator: "|").contains { found.contains(String($0)) } }
    return missing.isEmpty ? [] : ["\(key): \(missing) not among \(found)"]
  }

  private func all(of found: [String]) -> [String] {
    Set(found) == Set(codes) ? [] : ["\(key): \(found) instead of \(codes)"]
  }

  private func absent(from found: [String]) -> [String] {
    let wrong = codes.filter { found.contains($0) }
    return wrong.isEmpty ? [] : ["\(key): \(wrong) among \(found)"]
  }
}
