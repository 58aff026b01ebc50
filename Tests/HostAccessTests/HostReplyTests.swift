import Model
import Platform
import TestSupport
import Testing

@testable import HostAccess

@Suite struct HostReplyTests {
  @Test(arguments: 1...100 as ClosedRange<UInt64>) func blocksMayEndAnywhere(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let scraps = ["\n", "line", "\n0123456789abcdee end\n", "failscope.host/1 ", "\n0123", "\0"]
    let log = (0..<40).compactMap { _ in scraps.randomElement(using: &random) }.joined()
    var rest = Array(
      "Welcome\nfailscope.host/1 0123456789abcdef\n0123456789abcdef log /a b \n\(log)\n0123456789abcdef end  \n".utf8
    )[...]
    var (reply, marks, bytes) = (HostReply(), [HostReply.Part](), [UInt8]())
    while case let block = rest.prefix(Int.random(in: 1...50, using: &random)), !block.isEmpty {
      rest = rest[block.endIndex...]
      for part in reply.parts(of: Array(block)) {
        if case .bytes(let more) = part { bytes += more } else { marks.append(part) }
      }
    }
    #expect(marks == [.mark("log", "/a b"), .mark("end", "")] && bytes == Array(log.utf8))
  }

  @Test(arguments: ["..", "../../x", "/etc", "a/b", "db2", "\u{1b}[2J", ""]) func aHostChoosesNoPath(word: String)
    throws
  {
    var folder = try ScratchFolder()
    var copy = HostCopy(title: "ssh://db1", facts: HostFacts(name: "db1", address: "db1"))
    for part in [.mark("host", word), .mark("log", word), .bytes([0x41]), .mark("configuration", word), .bytes([0x41])]
      as [HostReply.Part]
    {
      copy.take(part, taken: ["db2"], into: &folder)
    }
    #expect(copy.files.count == 1 && copy.files.allSatisfy { $0.local.hasPrefix("db1/") && !$0.local.contains("..") })
  }

  @Test(arguments: ["ssh://-oProxyCommand=x", "ssh://a b", "ssh://me:secret@db1", "ssh://db1/var/log", "ssh://"])
  func anAddressIsOnlyAHost(text: String) { #expect(HostAddress(text) == nil) }

  @Test func userAndPortGoToSSH() {
    #expect(HostAddress("ssh://me@[::1]:2222")?.arguments.suffix(6) == ["-l", "me", "-p", "2222", "--", "::1"])
  }
}
