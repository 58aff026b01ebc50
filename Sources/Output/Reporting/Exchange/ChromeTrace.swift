public import Model

/// The incidents in the trace event format of Chrome and Perfetto.
///
/// Each member is a process and each component a thread. Phases are complete events, events of the timeline are instants,
/// and the waits of the write outage have a process of their own. Times are microseconds since the epoch.
public func chromeTrace(_ report: Report) -> String {
  var trace = ChromeTrace(logEnd: report.input.lastAt, store: report.store)
  for incident in report.withStoreName.incidents { trace.add(incident) }
  let value: JSONValue = ["displayTimeUnit": "ms", "traceEvents": .array(trace.events)]
  return value.text
}

/// Collects trace events and numbers processes and threads in the order in which they appear.
private struct ChromeTrace {
  var events: [JSONValue] = []
  var processes: [String: Int] = [:]
  var threads: [String: Int] = [:]
  let logEnd: Instant?
  let store: StoreName

  private typealias Lane = (process: Int, thread: Int)

  mutating func add(_ incident: Incident) {
    for segment in incident.downtime {
      let details: JSONValue = ["explanation": .visible(segment.explanation, limit: 2000)]
      let lane = lane("no writes", "waiting for")
      addSpan(segment.waitingFor, in: lane, from: segment.from, to: segment.to, details: details)
    }
    for phase in incident.phases {
      let details: JSONValue = [
        "explanation": .visible(phase.explanation, limit: 2000),
        "uncertainty_s": .number(phase.uncertainty),
        "slack_s": phase.slack.map { .number($0) } ?? .null,
      ]
      let name = store.label(phase.name.label)
      addSpan(name, in: lane(phase.member ?? "cluster", name), from: phase.from, to: phase.to, details: details)
    }
    for entry in incident.timeline { addInstant(entry) }
  }

  private mutating func addSpan(_ name: String, in lane: Lane, from: Instant, to: Instant?, details: JSONValue) {
    let end = max(from, to ?? logEnd ?? from)
    events.append([
      "name": .visible(name, limit: 200), "cat": "phase", "ph": "X",
      "ts": .integer(Int(from.milliseconds) * 1000), "dur": .integer(Int(end.milliseconds - from.milliseconds) * 1000),
      "pid": .integer(lane.process), "tid": .integer(lane.thread), "args": details,
    ])
  }

  private mutating func addInstant(_ entry: TimelineEntry) {
    let (process, thread) = lane(entry.member ?? entry.component, entry.component)
    events.append([
      "name": .visible(entry.summary, limit: 300), "cat": .string(entry.kind), "ph": "i", "s": "t",
      "ts": .integer(Int(entry.at.milliseconds) * 1000), "pid": .integer(process), "tid": .integer(thread),
      "args": ["line": .visible(entry.evidence.text, limit: 2000), "where": .string(entry.evidence.place)],
    ])
  }

  /// The numbers of a process and a thread; for new ones, an event with the name is added first.
  private mutating func lane(_ node: String, _ component: String) -> Lane {
    let process = processes[node] ?? processes.count + 1
    if processes.updateValue(process, forKey: node) == nil {
      addName("process_name", node, process: process, thread: 0)
    }
    let key = "\(process)|\(component)"
    let thread = threads[key] ?? threads.count + 1
    if threads.updateValue(thread, forKey: key) == nil {
      addName("thread_name", component, process: process, thread: thread)
    }
    return (process, thread)
  }

  private mutating func addName(_ kind: String, _ name: String, process: Int, thread: Int) {
    events.append([
      "name": .string(kind), "ph": "M", "pid": .integer(process), "tid": .integer(thread),
      "args": ["name": .visible(name, limit: 200)],
    ])
  }
}
