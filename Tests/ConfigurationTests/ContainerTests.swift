import Configuration
import Model
import TestSupport
import Testing

@Suite struct ContainerTests {
  private func cluster(_ files: [String: String]) throws -> ConfiguredCluster {
    try #require(ConfiguredCluster.all(in: files.compactMap { Document($1, path: $0) }).first)
  }

  @Test(arguments: [[], ["lab/conf/patroni.yml", "lab/conf/haproxy.cfg"]])
  func theLabsComposeFileNamesItsContainers(others: [String]) throws {
    let files = try (["./docker-compose.yml"] + others).map { ($0, try Repository.text($0)) }
    let cluster = try cluster(Dictionary(uniqueKeysWithValues: files))
    let member = try #require(cluster.containers.first { $0.service == "pg2" })
    #expect(cluster.placeholders["PATRONI_YML"] == "/etc/patroni.yml")
    #expect(cluster.placeholders["HAPROXY_CFG"] == "/etc/haproxy/haproxy.cfg")
    #expect(member.name == "" && member.source == "pg2-1" && member.aliases == ["pg2"] && member.state == nil)
    #expect(member.paths["DATA_DIRECTORY"] == (others.isEmpty ? nil : "/var/lib/postgresql/data"))
    #expect(cluster.containers.first { $0.service == "monitor" }?.paths == [:])
  }

  @Test(
    arguments: [
      ("command: gosu postgres patroni /srv/a.yml", "/srv/a.yml"), ("command: [patroni]", ""),
      ("environment: [PATRONICTL_CONFIG_FILE=/srv/b.yml]", "/srv/b.yml"),
      ("volumes: [{type: bind, source: ./patroni.yml, target: /srv/c.yml}]", "/srv/c.yml"),
      ("environment: {SPILO_CONFIGURATION: '{}'}", ""), ("volumes: ['./patroni.yml:/template.yml']", nil),
      ("command: patroni /srv/`id`.yml", nil),
    ] as [(String, String?)]
  )
  func patronisFile(line: String, path: String?) throws {
    let text = "services:\n  db.a:\n    image: own\n    container_name: one\n    \(line)"
    let member = try #require(cluster(["compose.yml": text]).containers.first)
    #expect(
      member.paths["PATRONI_YML"] == path && [member.service, member.name, member.source] == ["db.a", "one", "one"]
    )
  }

  @Test func debiansSnippetForTheDCSIsNotPatronisFile() throws {
    let store = "etcd3:\n  hosts: 10.0.0.1:2379\n"
    let files = ["db1/etc/patroni/15-shop.yml": "scope: shop\nname: db1\n" + store, "db1/etc/patroni/dcs.yml": store]
    #expect(try cluster(files).placeholders["PATRONI_YML"] == "/etc/patroni/15-shop.yml")
  }
}
