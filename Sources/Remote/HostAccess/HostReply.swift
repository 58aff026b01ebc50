import Algorithms
import LineLoop
import Reading

/// Splits what the script prints, `failscope.host/1`, into marks and the bytes between them.
struct HostReply {
  enum Part: Equatable {
    case mark(String, String)
    case bytes([UInt8])
  }

  static let greeting = InputKind.greetingOfHost
  private static let longestMark = 8192
  private var pending: [UInt8] = []
  /// A line feed, the token and a blank; empty before the greeting, which a login script's output may precede.
  private var separator: [UInt8] = []

  /// Whether a terminal or Windows has put a carriage return before each line feed.
  private var hasReturns = false
  /// Whether log lines stand between or behind the replies.
  private(set) var skipsLog = false

  /// After the last mark, the next call looks for the greeting of another host.
  mutating func parts(of bytes: [UInt8]) -> [Part] {
    pending += bytes
    if hasReturns { dropReturns(from: max(0, pending.count - bytes.count - 1)) }
    var (parts, start) = ([Part](), 0)
    defer { pending.removeFirst(start) }
    if separator.isEmpty {
      guard let token = find(Self.greeting, from: 0).map({ $0 + Self.greeting.count }), token + 16 < pending.count
      else {
        start = max(0, pending.count - 64)
        skip(pending[..<start])
        return []
      }
      skip(pending[..<token])
      (separator, start) = ([0x0A] + pending[token..<token + 16] + [0x20], token + 16)
      if pending[start] == 0x0D {
        hasReturns = true
        dropReturns(from: start)
      }
    }
    while true {
      let mark = find(separator, from: start)
      let end = mark ?? max(start, pending.count - separator.count)
      if end > start { parts.append(.bytes(Array(pending[start..<end]))) }
      start = end
      guard mark != nil else { return parts }
      let line = pending[(end + separator.count)...].prefix(Self.longestMark).prefix { $0 != 0x0A }
      guard line.endIndex < pending.count else { return parts }
      let words = line.trimming { $0 == 0x20 || $0 == 0x0D }.split(separator: 0x20, maxSplits: 1).map {
        String(decoding: $0, as: UTF8.self)
      }
      parts.append(.mark(words.first ?? "", words.dropFirst().first ?? ""))
      start = line.endIndex + 1
      if words.first == "end" {
        separator = []
        return parts
      }
    }
  }

  private mutating func skip(_ text: ArraySlice<UInt8>) { skipsLog = skipsLog || InputKind.hasLog(in: Array(text)) }

  private mutating func dropReturns(from start: Int) {
    let kept = (start..<pending.count).lazy.filter { [pending] in
      pending[$0] != 0x0D || $0 + 1 == pending.count || pending[$0 + 1] != 0x0A
    }
    pending.replaceSubrange(start..., with: Array(kept.map { [pending] in pending[$0] }))
  }

  private func find(_ word: [UInt8], from start: Int) -> Int? { pending.span.firstIndex(of: word.span, from: start) }
}

/// What a log's path on a host says about it, in words of our own, so that no host chooses a name here.
struct LogKind: Hashable {
  let program: String
  let ending: String

  init(path: String) {
    let parts = path.split(separator: "/").suffix(2).reversed()
    let programs = [
      "pgbouncer", "haproxy", "patroni", "etcd", "consul", "journal", "syslog", "messages", "repmgr", "postgres",
    ]
    let found = parts.firstNonNil { part in programs.first { part.contains($0) } } ?? "postgres"
    program = ["postgres": "postgresql", "repmgr": "repmgrd", "consul": "console"][found] ?? found
    ending = ["csv", "json"].first { parts.first?.contains("." + $0) == true } ?? "log"
  }
}

extension String {
  /// Nil unless it can name a member and a folder.
  var asHostName: String? {
    wholeMatch(of: #/[A-Za-z0-9][A-Za-z0-9_.-]{0,99}/#) != nil && !hasPrefix("localhost") ? self : nil
  }
}
