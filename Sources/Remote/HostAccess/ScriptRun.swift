import Platform

/// A short task for a host or a container, whose reply stays in memory.
package struct ScriptRun {
  package struct Reply {
    /// A mark, and what follows it.
    package struct Section {
      package let word: String
      package let value: String
      fileprivate var bytes: [UInt8] = []

      package var text: String { String(decoding: bytes, as: UTF8.self) }
    }

    package private(set) var sections: [Section] = []
    /// Nil once it has arrived whole.
    package fileprivate(set) var failure: String? = "it gave no answer in time (see --timeout)"
    private(set) var isOver = false
    private var size = 0

    private static let (mostBytes, mostSections) = (4 << 20, 4000)

    package subscript(word: String) -> String? { sections.first { $0.word == word }?.text }

    mutating func take(_ parts: [HostReply.Part]) {
      for part in parts where !isOver {
        switch part {
        case .mark("end", _): (failure, isOver) = (nil, true)
        case .mark(let word, let value):
          sections.append(Section(word: word, value: value))
          size += word.utf8.count + value.utf8.count
        case .bytes(let bytes):
          if !sections.isEmpty { sections[sections.count - 1].bytes += bytes }
          size += bytes.count
        }
        if size > Self.mostBytes || sections.count > Self.mostSections {
          (sections, failure, isOver) = ([], "its answer is too long", true)
        }
      }
    }
  }

  private let address: HostAddress
  private let script: String

  /// `task` is one of `functions`, which may use those of `collect.sh`, and must end with `mark end`.
  package init(_ task: String, of functions: String, variables: [String: String], at address: HostAddress) {
    self.address = address
    script = HostScript.text(task, variables.merging(["only": "/"]) { $1 }, adding: functions)
  }

  /// Runs all side by side, for at most `seconds` or until Ctrl-C.
  package static func all(_ runs: [ScriptRun?], usesSudo: Bool, seconds: Int) -> [Reply?] {
    var replies = runs.map { $0.map { _ in Reply() } }
    var open: [Int: HostConnection] = [:]
    for case (let index, let run?) in runs.enumerated() where !System.isInterrupted {
      open[index] = HostConnection(run.address, script: run.script, usesSudo: usesSudo)
      if open[index] == nil { replies[index]?.failure = "too many files are open" }
    }
    let deadline = System.uptime + Double(seconds)
    while !open.isEmpty, System.uptime < deadline, !System.isInterrupted {
      let ready = System.wait(for: open.values.flatMap(\.descriptors), seconds: 0.1)
      for (index, connection) in open {
        let parts = connection.read(ready: ready)
        if let parts {
          replies[index]?.take(parts)
        } else {
          replies[index]?.failure = String(connection.reason().filter { " "..."~" ~= $0 }.prefix(160))
        }
        if parts == nil || replies[index]?.isOver == true { open[index] = nil }
      }
    }
    return replies
  }
}
