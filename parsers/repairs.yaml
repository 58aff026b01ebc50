# The lines that end a lasting trouble; docs/reference/parsers.md has the keys.
program: postgresql
troubles:
  - id: server_reloaded
    ends: configuration
    messages: [sighup]
    signs: ['received SIGHUP']
    rank: harmless
    says: PostgreSQL is reloading its configuration files.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  received SIGHUP, reloading configuration files'
  - id: agent_reloaded
    ends: configuration
    program: patroni
    messages: [reloading_config]
    signs: ['No local configuration items changed | Reloading PostgreSQL configuration']
    rank: harmless
    says: Patroni has read its configuration again.
    example: '2025-08-10 21:57:43,740 INFO: No local configuration items changed.'
  - id: pooler_reloaded
    ends: configuration
    program: pgbouncer
    messages: [reloading, commands]
    signs: ['re-reading config | RELOAD command issued']
    rank: harmless
    says: PgBouncer is reloading its configuration.
    example: '2025-08-10 21:57:58.721 UTC [1] LOG got SIGHUP, re-reading config'
  - id: replay_resumed
    ends: replay
    program: patroni
    messages: [resuming_replay]
    signs: ['Resuming paused WAL replay']
    rank: harmless
    says: Patroni has resumed a paused replay.
    example: '2025-08-10 21:57:43,740 INFO: Resuming paused WAL replay for PostgreSQL 14+'
  - id: later_commit_replayed
    ends: replay
    messages: [last_commit_detail]
    signs: ['^Last completed transaction was at log time']
    rank: harmless
    says: A standby has replayed the commits up to this time.
    example: '2025-08-10 21:57:58.721 UTC [33] DETAIL:  Last completed transaction was at log time 2025-08-10 21:57:50.448744+00.'
  - id: page_zeroed
    ends: damage
    messages: [data_corrupt_page]
    signs: ['; zeroing out page']
    rank: harmless
    says: A damaged page was replaced by an empty one, and its rows are lost.
    example: '2025-08-10 21:57:58.721 UTC [33] WARNING:  invalid page in block 3 of relation base/5/16384; zeroing out page'

  # PostgreSQL does not log these repairs, so the steps for them do
  - id: replay_noted
    ends: replay
    signs: ['^failscope: replay resumed']
    rank: harmless
    says: Somebody has noted that replay goes on.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  failscope: replay resumed'
  - id: damage_noted
    ends: damage
    signs: ['^failscope: damage repaired']
    rank: harmless
    says: Somebody has noted that the damaged data is repaired.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  failscope: damage repaired'
  - id: storage_noted
    ends: storage
    signs: ['^failscope: storage repaired']
    rank: harmless
    says: Somebody has noted that the disk is repaired.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  failscope: storage repaired'
  - id: slot_noted
    ends: slot
    signs: ['^failscope: slot repaired']
    rank: harmless
    says: Somebody has noted that the lost slots are dropped or made anew.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  failscope: slot repaired'
