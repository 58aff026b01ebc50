# What the extension of pg_auto_failover's monitor prints into the log of the monitor's own server, which is no member.
component: postgresql
name: PostgreSQL
role: server
versions: "13 to 19"

messages:
  - id: monitor_asked
    meaning: Somebody ran `pg_autoctl perform switchover` or `perform failover`; the monitor carries it out.
    versions: "pg_auto_failover 1.4-2.2"
    origin: group_state_machine.c
    pattern: 'Setting goal state of node \d+ "[^"\n]+" \([^)\n]+\) to draining and node \d+ "(?<candidate>[^"\n]+)" \([^)\n]+\) to prepare_promotion after a user-initiated failover'
    event: operator.proceeding
    set: {action: switchover}
    examples:
      - line: '2026-12-22 08:16:16.290 UTC [330] LOG:  Setting goal state of node 1 "db1" (db1:5432) to draining and node 2 "db2" (db2:5432) to prepare_promotion after a user-initiated failover.'
        fields: {action: switchover, candidate: db2}
  - id: monitor_report
    meaning: The pg_auto_failover monitor logged the state of a node.
    versions: "pg_auto_failover 1.4-2.2"
    origin: node_active_protocol.c
    pattern: '(?:New state is reported by node|Node node) \d+ "[^"\n]+"'
    event: dcs.member_changed
    set: {action: voters}
    examples:
      - {line: '2026-12-22 08:14:07.776 UTC [49] LOG:  Node node 1 "db1" (db1:5432) is marked as unhealthy by the monitor', fields: {action: voters}, real: true}
