import Model

extension Observations {
  /// A container that keeps failing is started again within this time, in seconds.
  private static let longestBackOff = 300.0

  /// Whether the lines about one pod show it well after each of its back-offs.
  func showsRecovery(ofPod lines: [Occurrence]) -> Bool {
    let ready = lines.last { $0[.state] == "healthy" }
    // A start alone shows nothing: a crash loop is full of them.
    let running = lines.filter { $0[.state] == "started" }.compactMap(age(ofEvent:)).min() ?? 0
    return lines.filter { $0.reason == "back_off" }.allSatisfy { failure in
      guard let past = age(ofEvent: failure) else { return failure.index < (ready?.index ?? -1) }
      return past > Self.longestBackOff && (ready != nil || running > Self.longestBackOff && running < past)
    }
  }

  /// Seconds since an event of Kubernetes, which are listed in any order with ages like `2m13s`; nil for other lines.
  private func age(ofEvent line: Occurrence) -> Double? {
    let units: [Character: Double] = ["s": 1, "m": 60, "h": 3600, "d": 86_400]
    let words = line.text.split(separator: " ")
    guard let type = words.firstIndex(where: { $0 == "Normal" || $0 == "Warning" }) else { return nil }
    let printed = words[..<type].last { word in word.allSatisfy { $0.isNumber || units[$0] != nil } } ?? ""
    var seconds = line.event.outer == nil ? 0 : lastAt.seconds(since: line.at)
    for (number, unit) in zip(printed.split(whereSeparator: \.isLetter), printed.compactMap { units[$0] }) {
      seconds += (Double(number) ?? 0) * unit
    }
    return seconds
  }
}
