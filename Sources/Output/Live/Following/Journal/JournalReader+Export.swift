import Reading

extension JournalReader {
  /// Turns the journal back into log files: calls `take` with each file's name and its bytes, block by block.
  ///
  /// A name keeps the last folder, since that may name the member: `pg1/patroni.log`.
  public func export(_ take: (String, [UInt8]) throws -> Void) rethrows {
    var taken: Set<String> = []
    let names = inputs.enumerated().map { input, checkpoint in
      let name = Self.name(of: checkpoint.identity)
      return taken.insert(name).inserted ? name : "\(input)/\(name)"
    }
    var lastBytes = [UInt8?](repeating: nil, count: names.count)
    try replay { input, event in
      switch event {
      case .bytes(let bytes):
        lastBytes[input] = bytes.last ?? lastBytes[input]
        try take(names[input], bytes)
      case .fileEnded:
        guard let last = lastBytes[input], last != 0x0A else { return }
        lastBytes[input] = 0x0A
        try take(names[input], [0x0A])
      case .paused, .note, .finished: return
      }
    }
  }

  private static func name(of input: InputIdentity) -> String {
    if input.path == "-" { return "stdin.log" }
    let parts = input.path.split(separator: "/").filter { $0 != "." && $0 != ".." }.suffix(2)
    let name = parts.joined(separator: "/").replacing(" ", with: "-")
    let isLog = [".log", ".csv", ".json", ".txt"].contains { name.contains($0) }
    return isLog ? name : name + ".log"
  }
}
