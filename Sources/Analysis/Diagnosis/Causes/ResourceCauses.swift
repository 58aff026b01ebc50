import Algorithms
import Model

// A resource that ran out.
extension RootCauseReader {
  var resourceCauses: [Hypothesis] {
    let isShortage = facts.kind == .saturation
    return [
      shortage(.fullDisk, .diskFull, in: "postgresql", weight: 0.9) { _ in "The disk was full." },
      shortage(.noConnections, .connectionsExhausted, in: "postgresql", weight: isShortage ? 0.9 : 0.3) {
        "Connection slots ran out; \($0.refusedConnections)."
      },
      shortage(.noMemory, .outOfMemory, in: "host", weight: isShortage ? 0.6 : 0) { _ in "Memory ran out." },
      shortage(.failingDisk, .dataCorruption, in: "host", weight: 0.9) {
        "The disk or its file system failed: \($0.first[.error] ?? "input/output error")."
      },
    ]
  }

  private func shortage(
    _ trouble: Sign,
    _ code: RootCauseCode,
    in component: String,
    weight: Double,
    _ text: (Episode) -> String
  ) -> Hypothesis {
    let episode = facts.episodeOnPath(trouble)
    var cause = Hypothesis(code, member: episode?.member ?? facts.subject, component: component)
    cause.support(weight, from: episode, text)
    return cause
  }
}

extension Episode {
  var refusedConnections: String { clients == 1 ? "one connection was refused" : "\(clients) connections were refused" }
}
