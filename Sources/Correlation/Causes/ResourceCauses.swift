import Model

// A resource that ran out.

extension RootCauseReader {
  var resourceCauses: [Hypothesis] {
    let full = shortages(.faultDiskFull)
    var disk = Hypothesis(.diskFull, member: full.first?.member ?? facts.subject, component: "postgresql")
    disk.support(0.9, by: [full.first, full.last]) { "The disk was full." }
    let slots = shortages(.faultConnectionsExhausted)
    let refusing = slots.first?.member ?? facts.subject
    var connections = Hypothesis(.connectionsExhausted, member: refusing, component: "postgresql")
    connections.support(facts.kind == .saturation ? 0.9 : 0.3, by: [slots.first, slots.last]) {
      "Connection slots ran out; \(slots.refusedConnections)."
    }
    let memory = shortages(.faultOutOfMemory).first
    var host = Hypothesis(.outOfMemory, member: memory?.member ?? facts.subject, component: "host")
    host.support(0.6, by: facts.kind == .saturation ? [memory] : []) { "Memory ran out." }
    // The kernel also complains about empty floppy and CD drives.
    let errors = shortages(.faultOther).filter {
      $0.reason == "storage" && !$0.shows(.removableDrive)
    }
    var storage = Hypothesis(.dataCorruption, member: errors.first?.member ?? facts.subject, component: "host")
    storage.support(0.9, by: [errors.first, errors.last]) {
      "The disk or its file system failed: \(errors.first?[.error] ?? "input/output error")."
    }
    return [disk, connections, host, storage]
  }

  /// The lines that can explain the incident: not those of another member, nor those after the loss had been overcome.
  private func shortages(_ kind: EventKind) -> [Occurrence] {
    guard ![.saturation, .bootstrapFailure].contains(facts.kind) else { return facts.of(kind) }
    let end = facts.change?.acquiredAt ?? facts.milestones.writableAt ?? facts.window.to
    return facts.occurrences.of(kind, in: Window(from: facts.window.from, to: end)).filter {
      $0.member == nil || facts.subject == nil || $0.member == facts.subject
    }
  }
}

extension [Occurrence] {
  /// What the lines say together, if each is about one connection.
  var refusedConnections: String {
    let number = first?.role == .pooler ? clients : lineCount
    return number == 1 ? "one connection was refused" : "\(number) connections were refused"
  }
}
