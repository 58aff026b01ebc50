extension Document {
  /// PgBouncer reads an included file as if it stood there, in the same section.
  func withIncludedFiles(among documents: [Document]) -> Document {
    guard kind == .pgbouncer, lines.contains(where: { $0.text.hasPrefix("%include") }) else { return self }
    var (whole, section) = (self, "")
    func expanded(_ lines: [Setting]) -> [Setting] {
      lines.flatMap { line -> [Setting] in
        if line.text.hasPrefix("[") { section = line.text }
        guard line.text.hasPrefix("%include"), let name = line.text.words.last?.fileName else { return [line] }
        let parts = documents.filter { $0.path.fileName == name && $0.id != id && $0.problem == nil }
        if let part = parts.nearest(to: location, by: \.location).first {
          guard !whole.includedFiles.contains(part.id) else { return [] }
          whole.includedFiles.append(part.id)
          return expanded(part.lines)
        }
        guard section != "[users]" else { return [] }
        whole.missingFiles.append(
          Omission(.unjudged, "\(line.path):\(line.line) includes \(name), which is not among the files")
        )
        // It may set any size.
        return section == "[databases]" ? [] : [line.with(text: "max_db_connections = \(Template.mark)")]
      }
    }
    let all = expanded(lines)
    whole.settings = Self.assignments(in: all)
    return whole
  }
}
