import Analyzer
import Clocks
import Model
import Reading
import Testing

@testable import Remediation

@Test("Only guarded remedies say to stop, promote or rebuild")
func freeTextOrdersNoHarm() {
  let order =
    /(?i)(^|[.,;:] |then |or )(stop|kill|promote|rebuild|rewind|reinit|switch over) |standby promote|patronictl (failover|reinit|remove)/
  var log = WrittenLog()
  for kind in EventKind.allCases { log.add("pg1", .agent, kind) }
  let ofLines = log.events.compactMap { LineAdvice(for: $0.event)?.text(for: $0.event) }
  let ofReasons = Reason.allCases.flatMap { [$0.afterRefusal, $0.afterDemotion] }.compactMap(\.self)
  let texts = ParserCatalogue.bundled.problems.map(\.advice) + ofLines + ofReasons
  #expect(texts.count > 100)
  #expect(texts.filter { $0.contains(order) } == [])
}
