public import Model

/// Finds the member that a remedy is for.
public enum RemedyTarget {
  /// Nil if the remedy is for the whole cluster.
  public static func member(of remedy: Remedy, in incident: Incident, of report: Report) -> String? {
    report.isOfFirstRelease ? member(of: remedy, in: incident, cluster: report.cluster) : remedy.member
  }

  /// A report of 0.1.0 names it only in the remedy's sentence.
  ///
  /// It is the first member there, except for remedies that are
  /// applied on the leader for another member; the findings name that one.
  static func member(of remedy: Remedy, in incident: Incident, cluster: Cluster) -> String? {
    let primaries = [incident.oldPrimary, incident.newPrimary].compactMap { $0 }
    let names = Set(cluster.members.map(\.name) + incident.findings.compactMap(\.member) + primaries)
    let mentioned = mentions(of: names.subtracting([""]), in: remedy.summary)
    guard remedy.code == .fixConfiguration || remedy.code == .checkCloneSource else { return mentioned.first }
    let found = Set(incident.findings.filter { remedy.answers.contains($0.code) }.compactMap(\.member))
    return mentioned.first { found.contains($0) } ?? mentioned.first
  }

  /// The names that occur in a text as whole words, in the text's order.
  static func mentions(of names: Set<String>, in text: String) -> [String] {
    var found: [(range: Range<String.Index>, name: String)] = []
    // Longer names first, so that `pg1` is not found in `pg1-b`.
    for name in names.sorted(by: { ($0.count, $0) > ($1.count, $1) }) {
      let range = text.ranges(of: name).first { range in
        isWord(range, in: text) && !found.contains { $0.range.overlaps(range) }
      }
      if let range { found.append((range, name)) }
    }
    return found.sorted { $0.range.lowerBound < $1.range.lowerBound }.map(\.name)
  }

  private static func isWord(_ range: Range<String.Index>, in text: String) -> Bool {
    let isOpen = range.lowerBound == text.startIndex || !isPartOfName(text[text.index(before: range.lowerBound)])
    guard isOpen, range.upperBound < text.endIndex else { return isOpen }
    let next = text[range.upperBound]
    guard next == "." || next == "-" else { return !isPartOfName(next) }
    // A dot may end the sentence or continue the name.
    let after = text.index(after: range.upperBound)
    return after == text.endIndex || !isPartOfName(text[after])
  }

  private static func isPartOfName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || character == "_" || character == "-" || character == "."
  }
}
