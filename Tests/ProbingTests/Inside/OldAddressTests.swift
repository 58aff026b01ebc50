import ClusterFacts
import State
import Testing

@testable import Probing

@Suite("A standby that gets no health checks is lost to the proxy")
struct OldAddressTests {
  @Test(arguments: [false, true], [false, true])
  func noConnectionArrives(hasResolvers: Bool, isOlderThanProxy: Bool) throws {
    var stack = try RecordedStack()
    stack.texts["haproxy.entrance"]?.replace(#/(?m)^(postgres_|stats,).*\n/#, with: "")
    if !hasResolvers { stack.texts["haproxy.survey"]?.replace(" resolvers members init-addr", with: " init-addr") }
    if isOlderThanProxy { stack.texts["haproxy.survey"]?.replace(#/ S (74|84) /#, with: " S 20 ") }
    stack.texts["pg2.arrival"] = stack.texts["haproxy.entrance"]
    stack.add("nothing", to: "pg2.arrival")
    let proxy = try #require(stack.answers.entrances.first { $0.program.isProxy })
    #expect(proxy.lost == (hasResolvers || isOlderThanProxy ? [] : ["pg2"]))
  }
}
