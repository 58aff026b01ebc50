# What failscope itself prints while it follows a cluster. A collector that gathers all containers of a project gathers
# these lines too; they repeat what others said, and say nothing of their own. The file is read before haproxy.yaml, whose
# heads would find a proxy's line in the middle of one.
component: failscope
name: failscope tail
role: operation
versions: all
programs: [failscope]
# An event's kind begins with one of these words.
levels:
  agent: info
  bootstrap: info
  candidate: info
  client: info
  clone: info
  cluster: info
  dcs: info
  fault: info
  leader: info
  operator: info
  pooler: info
  promotion: info
  proxy: info
  recovery: info
  replication: info
  rewind: info
  runtime: info
  server: info
  timeline: info
heads:
  - id: event
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} {skip}:{pid} {skip} {level}.{message}'
    example: '2025-08-10T21:57:23.629Z  pg2:15          postgresql  replication.broken        2025-08-10 21:57:23.629 UTC [50] FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly'
  - id: phase
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} PHASE {message}'
    example: '2025-08-10T21:57:43.740Z  PHASE ENDED     detection pg1: 20.0 s'
  - id: incident
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} INCIDENT {message}'
    example: '2025-08-10T21:57:23.195Z  INCIDENT OPENED  1 r0  critical, ongoing: Primary pg1 lost, writes still fail; cause not known'
  - id: json
    json: {time: [at, to, from, started_at], message: [type]}
    requires: [type, revision]
    example: '{"type":"event","revision":0,"at":"2025-08-10T21:57:33.000Z","source":"haproxy","line":101,"member":null,"component":"haproxy","role":"proxy","kind":"proxy.server_down","message":"haproxy.server_down","level":null,"fields":{},"text":"<129>Aug 10 21:57:33 haproxy[8]: Server postgres_primary/pg1 is DOWN"}'
messages:
  - id: event
    meaning: failscope repeated a line from another component's log.
    versions: all
    levels: [agent, bootstrap, candidate, client, clone, cluster, dcs, fault, leader, operator, pooler, promotion, proxy, recovery, replication, rewind, runtime, server, timeline]
    examples:
      - line: '2025-08-10T21:57:23.629Z  pg2:15          postgresql  replication.broken        2025-08-10 21:57:23.629 UTC [50] FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly'
        fields: {}
        real: true
  - id: phase
    meaning: failscope reported that a phase of an incident began or ended.
    versions: all
    heads: [phase]
    pattern: '(?:BEGAN|ENDED) {5}'
    examples:
      - line: '2025-08-10T21:57:43.740Z  PHASE ENDED     detection pg1: 20.0 s'
        fields: {}
        real: true
  - id: incident
    meaning: failscope opened, revised, closed or withdrew an incident.
    versions: all
    heads: [incident]
    pattern: '(?:OPENED|REVISED|CLOSED|WITHDRAWN) '
    examples:
      - line: '2025-08-10T21:57:23.195Z  INCIDENT OPENED  1 r0  critical, ongoing: Primary pg1 lost, writes still fail; cause not known'
        fields: {}
        real: true
  - id: notice
    meaning: failscope printed an event, a phase or an incident in machine-readable form.
    versions: all
    heads: [json]
    pattern: '(?:event|phase|incident)$'
    examples:
      - line: '{"type":"event","revision":0,"at":"2025-08-10T21:57:33.000Z","source":"haproxy","line":101,"member":null,"component":"haproxy","role":"proxy","kind":"proxy.server_down","message":"haproxy.server_down","level":null,"fields":{},"text":"<129>Aug 10 21:57:33 haproxy[8]: Server postgres_primary/pg1 is DOWN"}'
        fields: {}
        real: true
  - id: end
    meaning: failscope reported the state of the cluster at the end of its input.
    versions: all
    headless: true
    pattern: 'END {2}(?:healthy|recovered|degraded|outage|unknown): '
    examples:
      - line: 'END  degraded: Writes work, redundancy does not'
        fields: {}
        real: true
