import Model
import Platform
import Reading

/// Gets logs and configuration from hosts, into files that last as long as it does.
public final class HostFetcher {
  public private(set) var copies: [HostCopy] = []
  private var folder: ScratchFolder

  private static let mostHosts = 256

  public init() throws { folder = try ScratchFolder() }

  public var path: String { folder.path }

  /// Reads what the script printed on one host, or on several in turn.
  public func read(repliesAt path: String) {
    var (reply, place) = (HostReply(), add(path, host: nil))
    func read(_ bytes: [UInt8]) {
      var parts = reply.parts(of: bytes)
      while !parts.isEmpty {
        if copies[place].isOver, case .mark("host", _)? = parts.first {
          place = add("\(path) (\(copies.count + 1))", host: nil)
        }
        take(parts, at: place)
        parts = reply.parts(of: [])
      }
    }
    let blocks = try? ByteStream(path)
    while copies.count <= Self.mostHosts, let block = try? blocks?.next() { read(Array(block)) }
    // `$(…)` and Ansible take the last line feed away.
    read([0x0A])
    copies[place].end(because: "the file is cut off")
    if copies.count > Self.mostHosts { copies[place].fail("the output of further hosts is not read; give fewer") }
    if reply.skipsLog {
      copies[place].fail("log lines behind the script's output are not read; give them in a file of their own")
    }
  }

  /// Asks all at once, for at most `timeout` seconds or until Ctrl-C; `progress` gets the bytes so far.
  ///
  /// A host that has not begun to answer after `patience` seconds is given up; `check` is that of `Access`.
  public func fetch(
    _ addresses: [HostAddress],
    script: String,
    usesSudo: Bool,
    timeout: Int,
    patience: Int? = nil,
    check: [String] = [],
    progress: (Int) -> Void
  ) {
    let (began, deadline) = (
      System.secondsSince1970, System.uptime + Double(timeout)
    )
    var open: [Int: HostConnection] = [:]
    for address in addresses {
      let place = add(address.text, host: address.host)
      (copies[place].facts.access.ssh, copies[place].facts.access.check) = (address.typed, check)
      open[place] = HostConnection(address, script: script, usesSudo: usesSudo)
      if open[place] == nil { copies[place].end(because: "too many files are open; name fewer hosts") }
    }
    while !open.isEmpty, System.uptime < deadline, !System.isInterrupted {
      let ready = System.wait(for: open.values.flatMap(\.descriptors), seconds: 0.1)
      for (place, connection) in open {
        let hadClock = copies[place].clock != nil
        if let parts = connection.read(ready: ready) {
          take(parts, at: place)
        } else {
          copies[place].end(because: connection.failure())
        }
        if !hadClock, let clock = copies[place].clock,
          case let error = max(clock - System.secondsSince1970, began - clock - 1), error > 2
        {
          copies[place].clockNote =
            "The clock of \(copies[place].name) is \(Int(error)) s \(clock > began ? "ahead of" : "behind") this machine's."
        }
        if let patience, !copies[place].hasAnswered, System.uptime > deadline - Double(timeout - patience) {
          copies[place].end(because: "no answer within \(patience) s; check that the host runs, or raise --timeout")
        }
        if copies[place].isOver { open[place] = nil }
      }
      progress(copies.reduce(0) { $0 + $1.bytes })
    }
    for place in open.keys {
      copies[place].end(
        because: System.isInterrupted
          ? "stopped with Ctrl-C" : "no end within \(timeout) s; the host or its disk may hang, or raise --ssh-timeout"
      )
    }
  }

  private func add(_ title: String, host: String?) -> Int {
    let names = [host?.asHostName].compactMap(\.self) + (1...copies.count + 1).map { "host\($0)" }
    let name = names.first { !copies.map(\.name).contains($0) } ?? "host"
    copies.append(HostCopy(title: title, facts: HostFacts(name: name, address: host)))
    return copies.count - 1
  }

  private func take(_ parts: [HostReply.Part], at place: Int) {
    let taken = copies.map(\.name)
    for part in parts { copies[place].take(part, taken: taken, into: &folder) }
  }
}
