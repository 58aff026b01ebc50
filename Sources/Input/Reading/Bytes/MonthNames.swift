/// Abbreviated month names as `journalctl` prints them in the languages that PostgreSQL logs were seen in.
enum MonthNames {
  /// From 1 to 12; `9月` and `9월` are September, too.
  static func month(_ word: String) -> Int? {
    let name = word.lowercased().filter { $0 != "." }
    if let month = months[name] { return month }
    guard name.last == "月" || name.last == "월", let month = Int(name.dropLast()) else { return nil }
    return (1...12).contains(month) ? month : nil
  }

  /// From glibc's `abmon` tables: English, German, French, Spanish, Portuguese, Italian, Dutch, Polish, Russian,
  /// Ukrainian, Turkish and Czech.
  private static let names = [
    "jan jän janv ene gen sty янв січ oca led", "feb févr fev lut фев лют şub úno", "mar mär mrz mars mrt мар бер bře",
    "apr avril abr kwi апр кві nis dub", "may mai mag maj mei май мая тра kvě", "jun juin giu cze июн чер haz čen",
    "jul juil lug lip июл лип tem čec", "aug août ago sie авг сер ağu srp", "sep sept set wrz сен вер eyl zář",
    "oct okt out ott paź окт жов eki říj", "nov лис lis ноя kas", "dec déc dez dic gru дек гру ara pro",
  ]

  private static let months: [String: Int] = names.enumerated().reduce(into: [:]) { months, list in
    for name in list.element.split(separator: " ") { months[String(name)] = list.offset + 1 }
  }
}
