import Model

/// The row below the title which says that the members log into files that were not given.
struct UnreadFiles {
  let answer: Answer

  init?(in report: Report) {
    let logs: [Coverage] = report.coverage.filter { $0.lacks == .file }
    guard let command = logs.first?.command, let members = Missing.names(logs.compactMap(\.member).distinct) else {
      return nil
    }
    let programs: [String] = logs.map { $0.component == "postgresql" ? "PostgreSQL" : "Patroni" }.distinct
    let verb: String = programs.count == 1 ? "logs" : "log"
    answer = Answer(.missing, "\(listText(programs)) \(verb) into files on \(members). To read those, too: \(command)")
  }
}
