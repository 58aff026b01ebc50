# What archive_command leaves in the server's log where WAL cannot be archived. Such lines say ERROR as the server does.
component: postgresql
name: PostgreSQL
role: server
versions: "13 to 19"

messages:
  - id: pgbackrest_push_failed
    meaning: pgBackRest cannot archive WAL, so pg_wal grows on the primary until its disk is full.
    versions: "pgBackRest 2"
    origin: src/command/archive/push/push.c
    pattern: '\[(?<code>\d+)\]: (?<error>unable to push WAL file ''(?<segment>[0-9A-F]{24})[^''\n]{0,20}'' to the archive[^\n]{0,100})'
    contains: ']: unable to push WAL file '''
    event: fault.archiving
    examples:
      - {line: 'ERROR: [082]: unable to push WAL file ''000000030000001200000004'' to the archive asynchronously after 60 second(s)', fields: {code: '082', segment: '000000030000001200000004', error: 'unable to push WAL file ''000000030000001200000004'' to the archive asynchronously after 60 second(s)'}}
      - {line: '2025-08-10 21:57:58.763 P00  ERROR: [082]: unable to push WAL file ''000000030000001200000004'' to the archive asynchronously after 60 second(s)', fields: {code: '082', segment: '000000030000001200000004', error: 'unable to push WAL file ''000000030000001200000004'' to the archive asynchronously after 60 second(s)'}}
  - id: pgbackrest_no_repository
    meaning: pgBackRest found no usable backup repository for WAL; the following lines say why.
    versions: "pgBackRest 2"
    origin: src/command/archive/push/push.c
    pattern: '\[(?<code>\d+)\]: (?<error>unable to find a valid repository)'
    contains: ']: unable to find a valid repository'
    event: fault.archiving
    examples:
      - {line: 'ERROR: [103]: unable to find a valid repository:', fields: {code: '103', error: unable to find a valid repository}}
  - id: pgbackrest_other_stanza
    meaning: The backup repository belongs to another cluster or PostgreSQL version, so pgBackRest cannot archive WAL there.
    versions: "pgBackRest 2"
    origin: src/info/infoArchive.c
    pattern: '\[(?<code>\d+)\]: (?<error>PostgreSQL version \S+, system-id \d+ do(?:es)? not match [^\n]{0,200})'
    contains: ']: PostgreSQL version '
    event: fault.archiving
    examples:
      - {line: 'ERROR: [044]: PostgreSQL version 16, system-id 7537039442393108501 do not match stanza version 16, system-id 7537039442393108999', fields: {code: '044', error: 'PostgreSQL version 16, system-id 7537039442393108501 do not match stanza version 16, system-id 7537039442393108999'}}
  - id: pgbackrest_other_segment
    meaning: The archive already has a different WAL file of this name, so archiving is stuck; another server may have written on the same timeline.
    versions: "pgBackRest 2"
    origin: src/command/archive/push/file.c
    pattern: '\[(?<code>\d+)\]: (?<error>WAL (?:file|segment) \S+ already exists in the [^\n]{0,100})'
    contains: ' already exists in the '
    event: fault.archiving
    examples:
      - {line: 'ERROR: [045]: WAL file ''000000030000001200000004'' already exists in the repo1 archive with a different checksum', fields: {code: '045', error: 'WAL file ''000000030000001200000004'' already exists in the repo1 archive with a different checksum'}}
  - id: backup_awaits_archive
    meaning: A base backup is still waiting for its WAL to be archived and is unusable until then; archiving is slow or stuck.
    versions: "10 to 19"
    origin: xlogfuncs.c, pg_basebackup
    pattern: '(?<error>(?:pg_backup_stop |pg_stop_backup )?still waiting for all required WAL segments to be archived) \(\d+ seconds elapsed\)'
    contains: 'still waiting for all required WAL segments'
    event: fault.archiving
    examples:
      - {line: 'WARNING:  still waiting for all required WAL segments to be archived (60 seconds elapsed)', fields: {error: 'still waiting for all required WAL segments to be archived'}}
  - id: walg_upload_failed
    meaning: WAL-G cannot upload WAL, so pg_wal grows on the primary until its disk is full.
    versions: "WAL-G 0.2 to 3"
    origin: internal/databases/postgres
    pattern: '20\d\d/\d\d/\d\d [\d:.]{8,15} (?<error>(?:failed to upload|Error of background uploader|upload: could not upload|Failed to (?:upload|archive))[^\n]{0,300})'
    contains:
      - ' failed to upload'
      - ' Error of background uploader'
      - ' upload: could not upload'
      - ' Failed to upload'
      - ' Failed to archive'
    event: fault.archiving
    examples:
      - {line: 'ERROR: 2025/08/10 21:57:58.763204 upload: could not upload ''000000030000001200000004.br'': connection refused', fields: {error: 'upload: could not upload ''000000030000001200000004.br'': connection refused'}}
