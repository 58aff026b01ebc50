import ArgumentParser
import Testing

@testable import struct failscope.AnalyzeCommand

struct DefaultOptionsTests {
  @Test("without options, the command is the one that ArgumentParser makes", arguments: [[], ["pg1.log", "etcd/"]])
  func sameAsParsed(paths: [String]) throws {
    let parsed = String(describing: try AnalyzeCommand.parse(paths))
    #expect(parsed.contains("quietPeriod: 30.0"))
    #expect(String(describing: AnalyzeCommand(paths: paths)) == parsed)
  }
}
