# Backup tools where they archive WAL: pgBackRest and WAL-G, in the server's log or their own. A full repository is
# a fault of archiving, not of the database's disk; it becomes one when pg_wal has filled that up. Lines that say ERROR look
# like the server's own, and are in postgres-archiving.yaml.
component: backup
name: Backup tools
role: runtime
versions: "pgBackRest 2, WAL-G 0.2 to 3"
programs: [pgbackrest, wal-g]

messages:
  # --- pgBackRest ---------------------------------------------------------------------------------------------------
  - id: repository_full
    meaning: WAL cannot be archived because the backup repository (not the database's disk) is full.
    versions: "pgBackRest 2"
    origin: src/common/io/fdWrite.c
    headless: true
    pattern: ' {0,12}(?<path>repo\d+): \[\w+\] [^\n]{0,300}?(?<error>No space left on device|Disk quota exceeded)'
    event: fault.archiving
    set: {reason: repository_full}
    examples:
      - {line: 'repo1: [FileWriteError] raised from remote-0 protocol on ''backup1'': unable to write to fd: [28] No space left on device', fields: {path: repo1, error: No space left on device, reason: repository_full}}
      - {line: '       repo1: [FileWriteError] unable to write ''/var/lib/pgbackrest/archive/shop/17-1/x.pgbackrest.tmp'': [28] No space left on device', fields: {path: repo1, error: No space left on device, reason: repository_full}}
  - id: repository_failed
    meaning: pgBackRest could not use the backup repository, so WAL cannot be archived there.
    versions: "pgBackRest 2"
    origin: src/command/archive/push/push.c
    headless: true
    pattern: ' {0,12}(?<path>repo\d+): (?<error>\[\w+\] [^\n]{1,300})'
    event: fault.archiving
    examples:
      - {line: 'repo1: [HostConnectError] unable to connect to ''backup1:8432'': [111] Connection refused', fields: {path: repo1, error: '[HostConnectError] unable to connect to ''backup1:8432'': [111] Connection refused'}}
  - id: wal_dropped
    meaning: pgBackRest dropped a WAL file without archiving it because the archive queue was over its limit. Point-in-time recovery cannot get past this gap.
    versions: "pgBackRest 2"
    origin: src/command/archive/push/push.c
    headless: true
    pattern: '20\d\d-\d\d-\d\d [\d:.]{8,12} P\d+ +WARN: (?<error>dropped WAL file ''(?<segment>[0-9A-F]{24})[^''\n]{0,20}'' because archive queue exceeded [^\n]{1,40})'
    contains: 'WARN: dropped WAL file '''
    event: fault.archiving
    set: {reason: dropped}
    examples:
      - {line: '2025-08-10 21:57:58.763 P00   WARN: dropped WAL file ''000000030000001200000004'' because archive queue exceeded 10GB', fields: {segment: '000000030000001200000004', error: 'dropped WAL file ''000000030000001200000004'' because archive queue exceeded 10GB', reason: dropped}}

  # --- What remains -------------------------------------------------------------------------------------------------
  - id: walg_done
    meaning: WAL-G finished extracting the backup.
    versions: "WAL-G"
    origin: internal/databases/postgres
    headless: true
    pattern: 'Backup extraction complete\.$'
    examples:
      - {line: 'Backup extraction complete.'}
  - id: pgbackrest_note
    meaning: pgBackRest logged a warning or a debug message.
    versions: "pgBackRest 2"
    headless: true
    pattern: '20\d\d-\d\d-\d\d [\d:.]{8,12} P\d+ +(?:DEBUG|TRACE|WARN): '
    contains: ['DEBUG: ', 'TRACE: ', 'WARN: ']
    examples:
      - {line: '2025-08-10 21:57:58.763 P00   WARN: option ''repo1-retention-full'' is not set for ''repo1-retention-full-type=count'', the repository may run out of space'}
  - id: walg_note
    meaning: WAL-G logged an informational or debug message.
    versions: "WAL-G"
    headless: true
    pattern: '(?:INFO: |DEBUG: )20\d\d/\d\d/\d\d \d\d:'
    examples:
      - {line: 'INFO: 2025/08/10 21:57:58.763204 FILE PATH: 000000010000000000000003.br'}
