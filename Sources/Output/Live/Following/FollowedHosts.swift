import HostAccess
import Reading

/// Makes inputs of the logs that hosts send.
struct FollowedHosts {
  var followers: [HostFollower] = []
  /// The last bytes of each input in an earlier run, up to which its first block is known.
  private var known: [Int: [UInt8]] = [:]

  private var catalogue: ParserCatalogue?

  var unreadable: [UnreadableFile] {
    followers.compactMap { host in host.failure.map { UnreadableFile(path: host.address.text, reason: $0) } }
  }

  mutating func replay(_ bytes: [UInt8], of input: Int, maskedBy catalogue: ParserCatalogue) {
    self.catalogue = catalogue
    known[input] = (known[input, default: []] + bytes.suffix(256)).suffix(256)
  }

  /// The journal has a line without its secrets.
  private func end(ofMasked last: ArraySlice<UInt8>, in bytes: [UInt8]) -> Int? {
    guard var mask = catalogue.map(LineMask.init) else { return nil }
    let lines: [ArraySlice<UInt8>] = bytes.split(separator: 0x0A)
    let found = zip(lines, mask.changed(lines)).first { $1?.suffix(last.dropLast().count) == last.dropLast() }
    return found.map { min($0.0.endIndex + 1, bytes.count) }
  }

  mutating func read(ready: Set<Int32>, uptime: Double, register: (InputIdentity) -> Int) -> [FollowedInputs.Arrival] {
    var arrivals: [FollowedInputs.Arrival] = []
    for host in followers {
      let earlier = host.failure
      for block in host.read(ready: ready, uptime: uptime) where !block.bytes.isEmpty {
        let input = register(InputIdentity(path: block.path, index: 0, name: block.host, program: block.program))
        // Only the last whole line is sure to be sent again.
        let last = known.removeValue(forKey: input).map {
          $0[($0.dropLast().lastIndex(of: 0x0A).map { $0 + 1 } ?? 0)...]
        }
        let start = last.flatMap {
          block.bytes.firstRange(of: $0)?.upperBound ?? end(ofMasked: $0, in: block.bytes)
        }
        if last != nil, start == nil {
          arrivals.append(.init(input: input, event: .note("\(block.path): lines since the last run may be missing.")))
        }
        arrivals += [
          .init(input: input, event: .bytes(Array(block.bytes[(start ?? 0)...]))), .init(input: input, event: .paused),
        ]
      }
      if host.failure != earlier {
        arrivals.append(.init(input: 0, event: .note("\(host.address.text): \(host.failure ?? "lines arrive again").")))
      }
    }
    return arrivals
  }
}
