import TestSupport
import Testing

@Suite("Commands go to where the lines came from")
struct OriginTests {
  @Test(arguments: [
    ("host=N", "sudo systemctl start patroni"), ("container=shop-N-1", "docker start shop-pg1-1"),
    (
      "container=shop-N-1 service=N project=shop",
      "docker compose --project-name=shop up --detach --no-deps --no-recreate pg1"
    ),
    ("pod=N namespace=db context=prod", "kubectl describe pod pg1 --namespace=db --context=prod"),
    ("pod=N namespace=db context=$(reboot)", "--context=CONTEXT"),
    ("pod=N namespace=db resource=postgresql cluster=shop", "kubectl edit postgresql shop --namespace=db"),
  ])
  func advice(origin: String, command: String) throws {
    let lines =
      [
        ("00:00", "pg1", "INFO: no action. I am (pg1), the leader with the lock"),
        ("00:01", "pg2", "INFO: no action. I am (pg2), a secondary, and following a leader (pg1)"),
      ]
      + (origin.contains("resource")
        ? [
          ("00:20", "pg1", "ERROR: Error communicating with DCS"),
          ("00:21", "pg1", "INFO: demoted self because DCS is not accessible and I was a leader"),
        ]
        : [
          ("00:30", "pg2", "WARNING: Request failed to pg1: GET http://pg1:8008/patroni (Connection refused)"),
          ("00:31", "pg2", "INFO: promoted self to leader by acquiring session lock"),
          ("00:41", "pg2", "INFO: no action. I am (pg2), the leader with the lock"),
        ])
    let log = lines.map {
      "[from name=\($1) \(origin.replacing("N", with: $1))] 2026-05-12T10:\($0).000000000Z 2026-05-12 10:\($0),000 \($2)\n"
    }
    let isAdvised = try failscope("--format json", input: .text(log.joined())).output.contains(command)
    #expect(isAdvised)
  }
}
