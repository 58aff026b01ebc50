import Configuration
import Model
import Testing

@testable import DockerAccess

@Suite("What a container is there to run")
struct ProgramsTests {
  private func programs(_ service: String, _ image: String, _ command: String, script: String = "") -> [String]? {
    let settings: JSONValue = [
      "Labels": ["com.docker.compose.project": "shop", "com.docker.compose.service": .string(service)],
      "Image": .string(image), "Entrypoint": ["/bin/sh", "/entrypoint.sh"],
      "Cmd": .array(command.split(separator: " ").map { .string(String($0)) }),
    ]
    return Container(["Id": "a", "Name": "a", "Config": settings])?
      .programs(scripted: Launch.all(in: script) { _ in nil }, isMember: !script.isEmpty)
  }

  @Test(arguments: [
    ("a", "", "patroni"), ("a", "etcd --name a", "etcd"), ("a", "haproxy", "haproxy"), ("a", "sleep infinity", ""),
    ("client", "bash /loop.sh", ""), ("a", "psql -h haproxy", ""), ("a", "patroni --validate-config", ""),
  ])
  func oneImageForAll(service: String, command: String, program: String) {
    let script = "haproxy -f /h.cfg -D\nexec etcd\nexec python3 /patroni.py postgres0.yml"
    #expect(programs(service, "patroni", command, script: script)?.joined() == program)
  }

  @Test(arguments: [
    ("db", "ghcr.io/zalando/spilo-16:3", "", "patroni"), ("dcs", "bitnami/etcd", "/opt/etcd/run.sh", "etcd"),
    ("etcd-init", "bitnami/etcd", "", ""), ("metrics", "pgbouncer-exporter", "", ""),
    ("load", "pgbouncer", "bash /loop.sh", ""),
  ])
  func byNames(service: String, image: String, command: String, program: String) {
    #expect(programs(service, image, command)?.joined() == program)
  }
}
