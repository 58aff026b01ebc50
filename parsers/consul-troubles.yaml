# What to do about Consul's troubles; docs/reference/parsers.md has the keys.
program: consul
troubles:
  - id: complaint
    messages: [complaint]
    rank: symptom
    advice: If Patroni cannot use the DCS, check with `consul operator raft list-peers` that a majority of Consul's servers run.
    remedies: [restore_dcs, restore_dcs_member]
  - id: routine
    signs: ['serf: Shutdown without a Leave | serf: Failed to re-join any previously known node | (LAN) couldn''t join | Join cluster failed, will retry | Check is now critical | Check missed TTL | heartbeat timeout reached, starting election | appendEntries rejected, sending older logs | failed to get previous log | no known peers, aborting election']
    messages: [complaint]
    rank: harmless
    says: Consul logs this when it or a member of the cluster starts or stops.
    example: '2027-01-04T13:34:13.187Z [WARN]  agent.server.serf.lan: serf: Shutdown without a Leave'
