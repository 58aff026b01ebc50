import FailscopeKit

let report = try LogAnalyzer().report(onPaths: Array(CommandLine.arguments.dropFirst()))
print("The cluster is \(report.verdict.status).")
for incident in report.incidents {
  print(incident.title)
}
for step in report.plan ?? [] {
  print("Next: \(step.summary)")
}
