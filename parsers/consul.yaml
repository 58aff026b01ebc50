component: consul
name: Consul
role: dcs
versions: "1.7 and later"
programs: [consul]
levels: {TRACE: debug, DEBUG: debug, INFO: info, WARN: warning, ERROR: error}

heads:
  # Every logger's name begins with `agent`, which tells it from Vault and Nomad.
  - id: hclog
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} [{level}] agent{message}'
    example: '2027-01-04T13:49:50.488Z [INFO]  agent: Synced node info'
  # Consul 1.7 indents its lines.
  - id: hclog_indented
    layout: ' {time YYYY-MM-DDThh:mm:ss.S}{zone} [{level}] agent{message}'
    example: '    2027-01-04T13:49:50.488Z [INFO]  agent: Synced node info'

messages:
  - id: starting
    meaning: This Consul server is starting, and has read which servers it knows.
    versions: "1.7-1.21"
    origin: raft/api.go
    pattern: '^\.server\.raft: initial configuration: '
    event: dcs.starting
    examples:
      - {line: '2027-01-04T13:49:44.259Z [INFO]  agent.server.raft: initial configuration: index=0 servers=[]', real: true}
  - id: stopping
    meaning: This Consul server is shutting down.
    versions: "1.7-1.21"
    origin: agent/consul/server.go
    pattern: '^\.server: shutting down server'
    event: dcs.stopping
    examples:
      - {line: '2027-01-04T13:34:13.187Z [INFO]  agent.server: shutting down server', real: true}
  - id: leader_elected
    meaning: Consul's servers have elected a leader, so Patroni can use them.
    versions: "1.7-1.21"
    origin: agent/consul/server_serf.go
    pattern: '^\.server: New leader elected: payload=(?<leader>\S+)'
    event: dcs.leader_elected
    examples:
      - {line: '2027-01-04T13:49:50.507Z [INFO]  agent.server: New leader elected: payload=consul-1', fields: {leader: consul-1}, real: true}
  - id: chatter
    meaning: This is an informational or debug message from Consul.
    versions: "1.7-1.21"
    origin: agent
    levels: [TRACE, DEBUG, INFO]
    examples:
      - {line: '2027-01-04T13:49:50.488Z [INFO]  agent: Synced node info', real: true}
  - id: complaint
    meaning: Consul reports a failed request or check. Patroni's own lines show whether the cluster is affected.
    versions: "1.7-1.21"
    origin: agent
    levels: [WARN, ERROR]
    examples:
      - {line: '2027-01-04T13:34:13.187Z [WARN]  agent.server.serf.lan: serf: Shutdown without a Leave', real: true}
