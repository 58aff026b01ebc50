extension Redactor {
  /// The line with its service name of Docker Compose in a column of this width.
  public static func aligned(_ line: String, width: Int) -> String {
    guard let name = composeName(line), let bar = line.firstIndex(of: "|") else { return line }
    return name + String(repeating: " ", count: max(0, width - name.count)) + " " + line[bar...]
  }

  /// The service name in front of a line of `docker compose logs`.
  public static func composeName(_ line: String) -> String? {
    guard let bar = line.firstIndex(of: "|") else { return nil }
    let column = line[..<bar]
    let name = column.prefix { $0 != " " }
    let isName = !name.isEmpty && name.allSatisfy { $0.isLetter || $0.isNumber || "-_.".contains($0) }
    return isName && column.dropFirst(name.count).allSatisfy { $0 == " " } ? String(name) : nil
  }
}
