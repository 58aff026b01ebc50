# What to do about the troubles of PostgreSQL's tools; docs/reference/parsers.md has the keys.
program: postgresql
troubles:
  # Messages that the parser knows
  - id: pg_isready_rejecting
    messages: [pg_isready_rejecting]
    rank: symptom
    advice: Wait for "ready to accept" in this member's PostgreSQL log. If it does not come, that log shows whether the server replays WAL, waits for WAL or is shutting down.
  - id: pg_isready_no_response
    messages: [pg_isready_no_response]
    rank: symptom
    advice: Ignore it in the first seconds of a start. If it goes on, read the last FATAL line in this member's PostgreSQL log, and compare the probed address with postgresql.listen.
  - id: pg_isready_no_attempt
    messages: [pg_isready_no_attempt]
    advice: Check the probe's host, port and PG* variables. In a container whose user ID has no entry in /etc/passwd, pass a user name with `-U`.
  - id: pg_ctl_start_timeout
    messages: [pg_ctl_start_timeout]
    rank: symptom
    advice: 'See in the server''s log whether it still replays WAL, and wait if so: it goes on starting without pg_ctl. Give pg_ctl more time with `-t` or PGCTLTIMEOUT.'
  - id: pg_ctl_start_failed
    messages: [pg_ctl_start_failed]
    rank: symptom
    breaks: server
    advice: 'Read the last FATAL line in the server''s log (the file after `-l`, or in log_directory): it usually names a setting, a port in use or a file''s permissions.'
  - id: pg_ctl_stop_slow
    messages: [pg_ctl_stop_slow]
    rank: symptom
    advice: 'See with `ps -fu postgres` what the shutdown waits for: the checkpoint, archive_command, a WAL sender, or clients in smart mode. It goes on without pg_ctl.'
  - id: pg_ctl_promote_failed
    messages: [pg_ctl_promote_failed]
    rank: symptom
    advice: 'Run `SELECT pg_is_in_recovery(), pg_last_wal_replay_lsn()` on this member. A promotion first replays all WAL at hand: wait if the position moves, and look for a hanging restore_command if not.'
  - id: pg_ctl_no_directory
    messages: [pg_ctl_no_directory]
    breaks: server
    advice: 'Check that postgresql.data_dir is right and that its volume is mounted and readable, before anything is initialised there. If files are really gone, as after an unfinished copy, keep what is left: this member needs {new_data}.'
  - id: pg_rewind_needs_hints
    messages: [pg_rewind_needs_hints]
    breaks: replication
    advice: 'Turn on wal_log_hints with `patronictl edit-config` (it needs a restart) for next time. That does not help afterwards: keep a copy of this member''s data if its last writes matter, as it needs {new_data}.'
  - id: pg_rewind_running
    messages: [pg_rewind_running]
    breaks: replication
    advice: 'Check with `pg_ctl status` whether something besides Patroni has started this server. If it is down, it must finish crash recovery first: Patroni''s log shows why that failed, and `pg_controldata` the state.'
  - id: pg_rewind_unreachable
    messages: [pg_rewind_unreachable]
    rank: symptom
    breaks: replication
    advice: Check with `patronictl list` that the leader runs, and try psql from this member to its connect_address, with the database postgres and the user of postgresql.authentication.rewind.
  - id: pg_rewind_error
    messages: [pg_rewind_error]
    rank: symptom
    breaks: replication
    advice: 'Read pg_rewind''s first error (after `stderr=` in Patroni''s log): a quoted ERROR is about the leader, any other path about this member. Keep a copy of the data. If pg_rewind had begun to copy, this member needs {new_data}.'
  - id: pg_basebackup_password
    messages: [pg_basebackup_password, pg_basebackup_no_password]
    breaks: replication
    advice: Make postgresql.authentication.replication in patroni.yml agree with the role's password on the leader, and check that Patroni alone writes the file of postgresql.pgpass.
  - id: pg_basebackup_hba
    messages: [pg_basebackup_hba]
    breaks: replication
    advice: Add `host replication USER ADDRESS/32 scram-sha-256` above any reject rule in the source's {pg_hba}, and reload. The database `all` does not cover replication.
  - id: pg_basebackup_error
    messages: [pg_basebackup_error]
    rank: symptom
    breaks: replication
    advice: Read pg_basebackup's first error and the source's PostgreSQL log at that time. Check the replication login and free WAL senders there, and the space and owner of the data directory here; Patroni retries by itself.
  - id: initdb_failed
    messages: [initdb_failed]
    rank: symptom
    breaks: server
    advice: Run initdb as Patroni's user with the options of bootstrap.initdb on a scratch directory to see its whole output, and check that data_dir is empty and belongs to that user.
  - id: initdb_bus_error
    messages: [initdb_bus_error]
    breaks: server
    advice: Give the container a limit for huge pages, or set huge_pages to off for initdb (`--set` since 16, postgresql.conf.sample before) and for the server.
  - id: client_tool_not_connected
    messages: [psql_connect_failed, libpq_connect, libpq_could_not_connect]
    rank: symptom
    advice: Compare the host and port with `patronictl list`, and try them with `pg_isready -h HOST -p PORT`. If the server answers, its log says why it refused the login.
  - id: libpq_unknown_host
    messages: [libpq_unknown_host]
    rank: symptom
    advice: Try the name with `getent hosts NAME` on the client's host; a container's name resolves only while it runs.
  - id: libpq_closed
    messages: [libpq_closed]
    rank: symptom
    advice: 'Look in the server''s log at that time for a crash or shutdown. If there is none, check the proxy in between: its timeouts, and whether it has a server that is up.'
  - id: tool_notes
    messages: [initdb, psql, pg_rewind_diverged, pg_rewind_diverged_bare]
    rank: harmless

  # pg_rewind: before it changes anything
  - id: pg_rewind_without_hints
    signs: ['pg_rewind: … target server needs to use either data checksums']
    breaks: replication
    says: pg_rewind cannot be used because this member ran with neither data checksums nor wal_log_hints.
    advice: 'Turn on wal_log_hints with `patronictl edit-config` (it needs a restart) for next time. That does not help afterwards: keep a copy of this member''s data if its last writes matter, as it needs {new_data}.'
    example: 'pg_rewind: error: target server needs to use either data checksums or "wal_log_hints = on"'
  - id: pg_rewind_unclean
    signs: ['pg_rewind: … must be shut down cleanly']
    breaks: replication
    says: pg_rewind refuses a data directory whose server still runs or has crashed.
    advice: 'Check with `pg_ctl status` whether something besides Patroni has started this server. If it is down, it must finish crash recovery first: Patroni''s log shows why that failed, and `pg_controldata` the state.'
    example: 'pg_rewind: error: target server must be shut down cleanly'
  - id: pg_rewind_recovery_failed
    messages: [pg_rewind_error]
    signs: ['postgres single-user mode']
    rank: symptom
    breaks: replication
    says: The crash recovery that pg_rewind runs first has failed.
    advice: Read the server's FATAL line just before in the same output. Usual reasons are a server that still runs, a standby.signal (single-user mode refuses it), missing WAL, or a postgresql.conf outside the data directory.
    example: 'pg_rewind: error: postgres single-user mode in target cluster failed'
  - id: pg_rewind_full_page_writes
    signs: ['pg_rewind: … full_page_writes … must be enabled']
    breaks: replication
    says: pg_rewind refuses a source that runs without full_page_writes.
    advice: Set full_page_writes to on with `patronictl edit-config`; a reload is enough.
    example: 'pg_rewind: error: "full_page_writes" must be enabled in the source server'
  - id: pg_rewind_other_cluster
    signs: ['pg_rewind: … clusters are from different systems']
    breaks: replication
    says: This member and the leader have different system identifiers, so they share no data.
    advice: Compare `pg_controldata` on both, and check data_dir, the mounted volume and the scope. Find out which one has the data that you need before either is overwritten.
    example: 'pg_rewind: error: source and target clusters are from different systems'
  - id: pg_rewind_other_version
    signs: ['pg_rewind: … clusters are not compatible with this version']
    breaks: replication
    says: pg_rewind, this member's data and the leader are not all of one major version.
    advice: Compare `pg_rewind --version` with PG_VERSION on both members, and correct postgresql.bin_dir. A member left behind by a major upgrade needs {new_data}.
    example: 'pg_rewind: error: clusters are not compatible with this version of pg_rewind'
  - id: pg_rewind_control_file
    signs: ['pg_rewind: … unexpected control file | pg_rewind: … WAL segment size']
    breaks: replication
    says: pg_control of this member or of the source is damaged, or of another version.
    advice: 'Run `pg_controldata` on both to see which, and check that postgresql.bin_dir fits PG_VERSION. If this member''s file is damaged, keep a copy of the directory: it needs {new_data}.'
    example: 'pg_rewind: error: unexpected control file CRC'
  - id: pg_rewind_no_ancestor
    signs: ['pg_rewind: … could not find common ancestor']
    breaks: replication
    says: The timeline histories of this member and the leader have nothing in common.
    advice: Compare the newest .history files in pg_wal on both, and check that the leader is the right one. Keep a copy of this member's data; unless a file is merely damaged, it needs {new_data}.
    example: 'pg_rewind: error: could not find common ancestor of the source and target cluster''s timelines'
  - id: pg_rewind_history_damaged
    signs: ['pg_rewind: … in history file']
    breaks: replication
    says: A timeline history file of this member or of the source is damaged.
    advice: Compare the .history files in pg_wal on both with those in the archive or on another member, and put the intact copy in place.
    example: 'pg_rewind: error: invalid data in history file'
  - id: pg_rewind_history_missing
    signs: ['pg_rewind: … .history" … No such file']
    breaks: replication
    says: pg_rewind lacks a timeline history file.
    advice: 'Copy that file from the archive or another member into pg_wal: on the leader if the line says "remote file", otherwise here.'
    example: 'pg_rewind: error: could not open file "/data/pg_wal/00000003.history" for reading: No such file or directory'
  - id: pg_rewind_wal_gone
    signs: ['pg_rewind: … could not find previous WAL record | pg_rewind: … could not read WAL record | pg_rewind: … could not open file … pg_wal/0 … No such file']
    breaks: replication
    says: pg_rewind cannot read this member's own WAL back to the last checkpoint that it shares with the leader.
    advice: Copy the missing segments from the archive into this member's pg_wal, or set restore_command; without them this member needs {new_data}. Raise wal_keep_size so that they are kept next time.
    remedies: [reinit_member]
    example: 'pg_rewind: error: could not find previous WAL record at 0/3000060'
  - id: pg_rewind_wal_not_archived
    signs: ['pg_rewind: … could not restore file']
    breaks: replication
    says: pg_rewind needs a WAL segment that is not in pg_wal and that restore_command does not deliver.
    advice: Try restore_command for that file as PostgreSQL's user, and look for it on the other members, also as .partial. Without it this member needs {new_data}; raise wal_keep_size for next time.
    example: 'pg_rewind: error: could not restore file "000000010000000000000003" from archive'
  - id: pg_rewind_restore_command
    signs: ['pg_rewind: … restore_command … failed | pg_rewind: … invalid value for parameter "restore_command" | pg_rewind: … restore_command with %r']
    breaks: replication
    says: pg_rewind cannot run restore_command, or the command died.
    advice: 'Try restore_command as Patroni''s user and with its environment. Give the program''s full path, and use only %f and %p: pg_rewind has no value for %r.'
    example: 'pg_rewind: error: "restore_command" failed: command not found'
  - id: pg_rewind_restored_file
    signs: ['pg_rewind: … unexpected file size for | pg_rewind: … restored from archive:']
    breaks: replication
    says: restore_command gave pg_rewind a WAL file of the wrong size, or one that it cannot open.
    advice: Check that restore_command writes the whole decompressed segment to %p, readable for PostgreSQL's user, and that neither the archive's copy is cut short nor the volume full.
    example: 'pg_rewind: error: unexpected file size for "000000010000000000000003": 8192 instead of 16777216'
  - id: pg_rewind_settings_unreadable
    signs: ['pg_rewind: … could not read … restore_command | pg_rewind: … no data was returned by command']
    breaks: replication
    says: pg_rewind could not ask the postgres program for this member's settings.
    advice: Run `postgres -D DATADIR -C restore_command` to see why. If postgresql.conf is outside the data directory, set postgresql.config_dir (`--config-file` for pg_rewind 15 and later).
    example: 'pg_rewind: error: could not read "restore_command" from target cluster'
  - id: pg_rewind_wal_not_understood
    signs: ['pg_rewind: … is not a valid end point | pg_rewind: … record type is not recognized | pg_rewind: … could not read file … pg_wal/0 … ": read']
    breaks: replication
    says: This member's WAL is cut short, does not fit its control file, or has a record that pg_rewind cannot handle.
    advice: Look at that place with `pg_waldump`, and compare the segment with the archive's copy. Keep a copy of the data; unless a sound segment helps, this member needs {new_data}.
    example: 'pg_rewind: error: end pointer 0/4015E88 is not a valid end point; expected 0/4015EB0'
  - id: pg_rewind_as_root
    signs: ['pg_rewind: … cannot be executed by "root"']
    breaks: replication
    says: pg_rewind does not run as root.
    advice: Run Patroni as the owner of the data directory (User=postgres in the unit).
    example: 'pg_rewind: error: cannot be executed by "root"'
  - id: pg_rewind_no_data
    signs: ['pg_rewind: … could not read permissions of directory | pg_rewind: … global/pg_control" for reading']
    breaks: replication
    says: pg_rewind cannot reach the data directory or its pg_control.
    advice: 'Check that postgresql.data_dir is right and that its volume is mounted and readable, before anything is initialised there. If files are really gone, as after an unfinished copy, keep what is left: this member needs {new_data}.'
    example: 'pg_rewind: error: could not open file "/data/global/pg_control" for reading: No such file or directory'

  # pg_rewind: the source
  - id: pg_rewind_not_in_hba
    signs: ['pg_rewind: … no pg_hba.conf entry | pg_rewind: … pg_hba.conf rejects']
    breaks: replication
    says: The leader's pg_hba.conf does not admit pg_rewind.
    advice: 'Add a rule for that user and address with the database postgres to {pg_hba} on all members, and reload: pg_rewind makes an ordinary connection, which a replication rule does not cover.'
    example: 'pg_rewind: error: connection to server at "10.0.0.1", port 5432 failed: FATAL:  no pg_hba.conf entry for host "10.0.0.2", user "rewinder", database "postgres", no encryption'
  - id: pg_rewind_login
    signs: ['pg_rewind: … authentication failed for user | pg_rewind: … no password supplied | pg_rewind: … role " … does not exist | pg_rewind: … is not permitted to log in | pg_rewind: … permission denied for database']
    breaks: replication
    says: The leader refuses pg_rewind's login.
    advice: Make postgresql.authentication.rewind (or superuser, if there is none) agree with a role on the leader that may log in and connect. Patroni creates that role only at bootstrap.
    example: 'pg_rewind: error: connection to server at "10.0.0.1", port 5432 failed: FATAL:  password authentication failed for user "rewinder"'
  - id: pg_rewind_source_file_closed
    signs: ['pg_rewind: … ERROR: … could not … Permission denied']
    breaks: replication
    says: The leader's data directory holds something that its own PostgreSQL may not read, and pg_rewind reads everything there.
    advice: Give the named file to PostgreSQL's user on the leader, or move it out if it is foreign, like root's copy of a config file or lost+found. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not fetch file list: ERROR:  could not open directory "lost+found": Permission denied'
  - id: pg_rewind_source_socket
    signs: ['pg_rewind: … .s.PGSQL. … No such device or address | pg_rewind: … ERROR: … No such device or address']
    breaks: replication
    says: A socket lies in the data directory, and pg_rewind takes it for a file.
    advice: Set unix_socket_directories to a place outside the data directory on all members, which takes a restart. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: unexpected result while fetching remote files: ERROR:  could not open file ".s.PGSQL.5432" for reading: No such device or address'
  - id: pg_rewind_odd_name
    signs: ['pg_rewind: … invalid byte sequence for encoding | pg_rewind: … malformed array literal | pg_rewind: … path is unsafe for | pg_rewind: … File name too long | pg_rewind: … Too many levels of symbolic links | pg_rewind: … target is too long']
    breaks: replication
    says: A name or link in a data directory is one that pg_rewind cannot handle.
    advice: Look with `find DATADIR -ls` on both members for foreign files with odd or very long names and for links that loop, and move them out. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not fetch file list: ERROR:  could not stat file "old": Too many levels of symbolic links'
  - id: pg_rewind_cancelled
    signs: ['pg_rewind: … canceling statement due to | pg_rewind: … terminating connection due to … timeout']
    breaks: replication
    says: The source cancelled pg_rewind's query or session.
    advice: Set statement_timeout, transaction_timeout and idle_session_timeout to 0 for that role on the leader, and exempt it from jobs that cancel long queries. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not fetch file list: ERROR:  canceling statement due to statement timeout'
  - id: pg_rewind_through_pooler
    signs: ['pg_rewind: … prepared statement " | pg_rewind: … unsupported startup parameter']
    breaks: replication
    says: pg_rewind seems to reach the leader through a connection pooler.
    advice: Set the leader's postgresql.connect_address to PostgreSQL's own port. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not prepare statement to fetch file contents: ERROR:  prepared statement "fetch_chunks_stmt" already exists'
  - id: pg_rewind_source_read_only
    signs: ['pg_rewind: … in a read-only transaction | pg_rewind: … recovery is in progress | pg_rewind: … during recovery']
    breaks: replication
    says: pg_rewind's source is a standby or read-only, which it cannot work with here.
    advice: Check with `patronictl list` that the source is the primary, and that default_transaction_read_only is off for pg_rewind's user. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: error running query (SELECT pg_current_wal_insert_lsn()) on source server: ERROR:  recovery is in progress'
  - id: pg_rewind_source_changed
    signs: ['pg_rewind: … source system was modified while | pg_rewind: … source system was in unexpected state | pg_rewind: … changed concurrently | pg_rewind: … unexpected EOF while reading file']
    breaks: replication
    says: The source was started, shut down or changed while pg_rewind copied from it.
    advice: 'Check with `patronictl list` that the leader runs steadily. Do not start this member on the half-copied directory: it needs {new_data}.'
    example: 'pg_rewind: error: source system was in unexpected state at end of rewind'
  - id: pg_rewind_source_lost
    messages: [pg_rewind_error]
    signs: ['server closed the connection | could not receive data from server | SSL SYSCALL error | SSL connection has been closed | due to administrator command | could not send query']
    rank: symptom
    breaks: replication
    says: pg_rewind lost its connection to the source.
    advice: Look in the leader's PostgreSQL log for a shutdown or crash at that time, or else at the network in between. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: unexpected result while fetching remote files: server closed the connection unexpectedly'
  - id: pg_rewind_odd_answer
    signs: ['pg_rewind: … unexpected result set | pg_rewind: … unexpected data types | pg_rewind: … unexpected result format | pg_rewind: … unexpected null values | pg_rewind: … unexpected result length | pg_rewind: … data chunks | pg_rewind: … received data for file | pg_rewind: … received data at offset | pg_rewind: … received more than requested | pg_rewind: … unrecognized result | pg_rewind: … single row mode | pg_rewind: … duplicate source file']
    breaks: replication
    says: The source's answer is not what pg_rewind asked for.
    advice: Check that connect_address leads straight to PostgreSQL, not to a pooler, and that both members have the latest minor release. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: unexpected number of data chunks received'

  # pg_rewind: files in the data directory
  - id: pg_rewind_type_differs
    signs: ['pg_rewind: … is of different type in source and target | pg_rewind: … " is not a directory | pg_rewind: … " is not a symbolic link | pg_rewind: … is not a regular file | pg_rewind: … unexpected page modification for']
    breaks: replication
    says: A path is not the same kind of thing on both members; pg_rewind sees the leader's symbolic links as plain files or directories.
    advice: Compare the path with `ls -ld` on both. Replace a link, such as one for logs or certificates, by a setting that names the real place outside the data directory; only pg_wal and tablespaces may be links.
    example: 'pg_rewind: error: file "log" is of different type in source and target'
  - id: pg_rewind_lost_and_found
    signs: ['pg_rewind: … lost+found']
    breaks: replication
    says: pg_rewind stumbles over lost+found, because the data directory, pg_wal or a tablespace is the top of a volume.
    advice: Keep the data in a folder inside the volume on all members; for now, move lost+found away or give it to PostgreSQL's user. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not open directory "/data/lost+found": Permission denied'
  - id: pg_rewind_file_protected
    signs: ['pg_rewind: … could not … ": Permission denied | pg_rewind: … could not … ": Operation not permitted | pg_rewind: … for truncation: Permission denied | pg_rewind: … for reading: Permission denied']
    breaks: replication
    says: pg_rewind may not read or replace a file of this member, typically a read-only key or one that root owns.
    advice: Make the file writable for PostgreSQL's user, or keep such files outside the data directory on all members. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not open target file "/data/server.key": Permission denied'
  - id: pg_rewind_mount_inside
    signs: ['pg_rewind: … Read-only file system | pg_rewind: … Device or resource busy']
    breaks: replication
    says: pg_rewind cannot change a path that is read-only or a mount point.
    advice: 'Check it with `findmnt -T PATH`: mount secrets and config files outside the data directory, and see `dmesg -T` if the whole volume is read-only. If pg_rewind had begun to copy, this member needs {new_data}.'
    example: 'pg_rewind: error: could not open target file "/data/server.crt": Read-only file system'
  - id: pg_rewind_leftover
    signs: ['pg_rewind: … Directory not empty | pg_rewind: … File exists | pg_rewind: … Is a directory | pg_rewind: … Not a directory']
    breaks: replication
    says: 'Something that pg_rewind did not list is in its way: a socket, a pipe, or a file that appeared meanwhile.'
    advice: Look at the path with `ls -la`, and keep other programs' files and sockets out of the data directory. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not remove directory "/data/run": Directory not empty'
  - id: pg_rewind_no_space
    signs: ['pg_rewind: … No space left on device | pg_rewind: … Disk quota exceeded']
    breaks: replication
    says: This member's volume filled up during pg_rewind, which also copies the leader's WAL and logs.
    advice: Enlarge the volume, and keep logs and dumps outside the leader's data directory. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not write file "/data/pg_wal/000000020000000000000009": No space left on device'
  - id: pg_rewind_tablespace
    signs: ['pg_rewind: … pg_tblspc/ … No such file | pg_rewind: … could not create symbolic link']
    breaks: replication
    says: pg_rewind cannot reach or link a tablespace on this member.
    advice: Compare `ls -l pg_tblspc` on both members, and mount or create each location here for PostgreSQL's user. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not create directory "/data/pg_tblspc/16400/PG_18_202506291": No such file or directory'
  - id: pg_rewind_file_vanished
    signs: ['pg_rewind: … could not open target file … No such file | pg_rewind: … could not remove … No such file | pg_rewind: … for truncation: No such file | pg_rewind: … could not open directory … No such file']
    breaks: replication
    says: A path in this member's data directory vanished under pg_rewind, or is a link that leads nowhere.
    advice: Look for broken links with `find DATADIR -xtype l`, and for a log rotation or cleanup job that works there. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not remove file "/data/log/old.log": No such file or directory'
  - id: pg_rewind_internal
    signs: ['pg_rewind: … undefined file type | pg_rewind: … unknown file type | pg_rewind: … invalid action (CREATE) | pg_rewind: … could not decide what to do | pg_rewind: … no action decided | pg_rewind: … backup label buffer too small']
    breaks: replication
    says: pg_rewind reached a state that its code does not expect.
    advice: Install the latest minor release, and report the line to pgsql-bugs with `ls -ld` of the path on both members. If pg_rewind had begun to copy, this member needs {new_data}.
    example: 'pg_rewind: error: could not decide what to do with file "base/5/16403"'
  - id: pg_rewind_options
    signs: ['pg_rewind: … unrecognized option | pg_rewind: … invalid option | pg_rewind: … requires an argument | pg_rewind: … allow an argument | pg_rewind: … too many command-line | pg_rewind: … sync method | pg_rewind: … invalid value … for option | pg_rewind: … must be in range | pg_rewind: … no source specified | pg_rewind: … only one of --source | pg_rewind: … no target data directory | pg_rewind: … no source server information']
    breaks: replication
    says: pg_rewind does not accept its command line.
    advice: Compare the options under postgresql.rewind in patroni.yml, or in the calling script, with `pg_rewind --help` of this version.
    example: 'pg_rewind: error: unrecognized sync method: fast'

  # pg_basebackup: the source
  - id: pg_basebackup_no_sender
    signs: ['pg_basebackup: … number of requested standby connections exceeds']
    breaks: replication
    says: The source has too few free WAL senders; pg_basebackup needs two.
    advice: See in pg_stat_replication on the sending server who uses the WAL senders; a base backup takes two. Raise max_wal_senders with `patronictl edit-config` and restart, standbys first.
    example: 'pg_basebackup: error: connection to server at "10.0.0.1", port 5432 failed: FATAL:  number of requested standby connections exceeds "max_wal_senders" (currently 3)'
  - id: pg_basebackup_role
    signs: ['pg_basebackup: … permission denied to start WAL sender | pg_basebackup: … must be superuser or replication role | pg_basebackup: … role " … does not exist | pg_basebackup: … is not permitted to log in']
    breaks: replication
    says: The replication user does not exist on the source, or may not replicate.
    advice: Create the user of postgresql.authentication.replication on the leader, or run `ALTER ROLE NAME LOGIN REPLICATION` there; Patroni does that only at bootstrap.
    example: 'pg_basebackup: error: connection to server at "10.0.0.1", port 5432 failed: FATAL:  permission denied to start WAL sender'
  - id: pg_basebackup_no_free_slot
    signs: ['pg_basebackup: … all replication slots are in use | pg_basebackup: … replication slots can only be used if']
    breaks: replication
    says: The source has no free replication slot for the copy.
    advice: Raise max_replication_slots with `patronictl edit-config`, which needs a restart, or drop an inactive slot in pg_replication_slots if its consumer is gone for good.
    example: 'pg_basebackup: error: could not send replication command "CREATE_REPLICATION_SLOT": ERROR:  all replication slots are in use'
  - id: pg_basebackup_named_slot
    signs: ['pg_basebackup: … replication slot " … does not exist | pg_basebackup: … replication slot " … already exists | pg_basebackup: … is active for PID | pg_basebackup: … expected a physical replication slot | pg_basebackup: … cannot use a logical replication slot']
    breaks: replication
    says: The slot that pg_basebackup is to use is missing, taken or of the wrong kind.
    advice: Look the slot up in the source's pg_replication_slots. Without the options slot and create-slot under postgresql.basebackup, pg_basebackup uses a temporary slot of its own.
    example: 'pg_basebackup: error: could not send replication command "START_REPLICATION": ERROR:  replication slot "pg2" does not exist'
  - id: pg_basebackup_wal_gone
    signs: ['pg_basebackup: … has already been removed | pg_basebackup: … could not find WAL file | pg_basebackup: … could not find any WAL files | pg_basebackup: … can no longer access replication slot']
    breaks: replication
    says: The source removed WAL that the copy needs before it was fetched.
    advice: Raise wal_keep_size and max_slot_wal_keep_size on the source for the time of the copy, and let pg_basebackup stream WAL through a slot (`-X stream`, without no-slot). Under Patroni, use `patronictl edit-config`.
    example: 'pg_basebackup: error: unexpected termination of replication stream: ERROR:  requested WAL segment 000000010000000000000003 has already been removed'
  - id: pg_basebackup_checksums
    signs: ['pg_basebackup: … checksum error occurred | pg_basebackup: … checksum verification fail']
    breaks: data
    says: The source has pages with wrong checksums, so the copy failed.
    advice: 'Check the source''s disk and the files that the WARNING lines name, and keep the other members'' data and the backups: they may be the sound ones. no-verify-checksums would only copy the damage.'
    example: 'pg_basebackup: error: checksum error occurred'
  - id: pg_basebackup_source_file_closed
    signs: ['pg_basebackup: … ERROR: … could not … Permission denied']
    breaks: replication
    says: The source's data directory holds something that its own PostgreSQL may not read.
    advice: Give the named file to PostgreSQL's user on the source, or move it out if it is foreign, like root's copy of a config file or lost+found. `find DATADIR ! -user postgres` shows more of them.
    example: 'pg_basebackup: error: backup failed: ERROR:  could not open file "./pg_hba.conf.bak": Permission denied'
  - id: pg_basebackup_odd_name
    signs: ['pg_basebackup: … too long for tar format | pg_basebackup: … too large for tar format | pg_basebackup: … target is too long | pg_basebackup: … has unsafe path name']
    breaks: replication
    says: A file or link in the source's data directory has a name or size that a base backup cannot carry.
    advice: Move the named file out of the source's data directory if it is foreign. Names and tablespace paths may have at most 99 bytes, and tablespace links should be absolute.
    example: 'pg_basebackup: error: link target has unsafe path name: "../../space"'
  - id: pg_basebackup_history_missing
    signs: ['pg_basebackup: … .history" … No such file']
    breaks: replication
    says: The history file of the current timeline is missing on the source.
    advice: Copy that .history file from the archive or another member into the source's pg_wal.
    example: 'pg_basebackup: error: could not send replication command "TIMELINE_HISTORY": ERROR:  could not open file "pg_wal/00000003.history": No such file or directory'
  - id: pg_basebackup_source_file_unreadable
    signs: ['pg_basebackup: … ERROR: … could not read file | pg_basebackup: … ERROR: … could not open file | pg_basebackup: … ERROR: … could not open directory | pg_basebackup: … ERROR: … could not stat file | pg_basebackup: … ERROR: … could not read symbolic link | pg_basebackup: … unexpected WAL file size']
    breaks: replication
    says: The source cannot read one of its own files.
    advice: Check that path, its mount and `dmesg -T` on the source, not here. Keep the other members' data until the source's disk is known to be sound.
    example: 'pg_basebackup: error: backup failed: ERROR:  could not read file "./base/5/16403": Input/output error'
  - id: pg_basebackup_source_promoted
    messages: [pg_basebackup_error]
    signs: ['standby was promoted during online backup']
    rank: symptom
    breaks: replication
    says: The standby that served the copy was promoted meanwhile, so the copy is unusable.
    advice: Let Patroni repeat the copy once `patronictl list` shows a steady leader.
    example: 'pg_basebackup: error: backup failed: ERROR:  the standby was promoted during online backup'
  - id: pg_basebackup_full_page_writes
    signs: ['pg_basebackup: … full_page_writes=off']
    breaks: replication
    says: A standby cannot serve a copy while the primary runs without full_page_writes.
    advice: Set full_page_writes to on with `patronictl edit-config` and run `CHECKPOINT` on the primary and then on that standby, or copy from the primary.
    example: 'pg_basebackup: error: could not initiate base backup: ERROR:  WAL generated with "full_page_writes=off" was replayed since last restartpoint'
  - id: pg_basebackup_other_version
    signs: ['pg_basebackup: … incompatible server version | pg_basebackup: … unsupported server version | pg_basebackup: … integer_datetimes | pg_basebackup: … not supported by this server version | pg_basebackup: … server does not support server-side | pg_basebackup: … server does not support incremental']
    breaks: replication
    says: pg_basebackup and the source differ in version or build.
    advice: Install the source's major version on this member, point postgresql.bin_dir to it, and use only options that this version has.
    example: 'pg_basebackup: error: incompatible server version 18.1'
  - id: pg_basebackup_two_servers
    signs: ['pg_basebackup: … system identifier does not match between | pg_basebackup: … is not present in the server']
    breaks: replication
    says: The two connections of pg_basebackup reached different servers.
    advice: Let the source's connect_address, or standby_cluster.host, lead to one server, not to a balancer or a name with several hosts behind it.
    example: 'pg_basebackup: error: system identifier does not match between base backup and streaming connection'
  - id: pg_basebackup_timelines
    signs: ['pg_basebackup: … unexpected history file name | pg_basebackup: … unexpected next timeline | pg_basebackup: … but reported next timeline | pg_basebackup: … could not parse next timeline']
    breaks: replication
    says: The source's answers about its timelines contradict each other.
    advice: Compare the .history files in the source's pg_wal with `patronictl history`, and let the copy be repeated from a steady leader.
    example: 'pg_basebackup: error: server reported unexpected next timeline 2, following timeline 3'
  - id: pg_basebackup_without_tls
    signs: ['pg_basebackup: … server does not support SSL']
    breaks: replication
    says: pg_basebackup demands TLS, which the source does not offer.
    advice: Set ssl to on with a certificate on the source, or adapt sslmode under postgresql.authentication.replication.
    example: 'pg_basebackup: error: connection to server at "10.0.0.1", port 5432 failed: server does not support SSL, but SSL was required'
  - id: pg_basebackup_source_unreachable
    messages: [pg_basebackup_error]
    signs: ['Connection refused | No route to host | Network is unreachable | failed: Connection timed out | timeout expired | could not translate host name | the database system is']
    rank: symptom
    breaks: replication
    says: pg_basebackup's source cannot be reached or is not ready.
    advice: Run `pg_isready -h HOST -p PORT` from this member. If `patronictl list` shows the source running, check its postgresql.listen and connect_address, and the firewall.
    example: 'pg_basebackup: error: connection to server at "10.0.0.1", port 5432 failed: Connection refused'
  - id: pg_basebackup_source_lost
    messages: [pg_basebackup_error]
    signs: ['server closed the connection | could not receive data from server | SSL SYSCALL error | SSL connection has been closed | terminating connection due to | terminated before stop point | COPY stream ended before | could not send feedback packet | could not send copy-end packet | invalid socket']
    rank: symptom
    breaks: replication
    says: pg_basebackup lost its connection to the source.
    advice: Look in the source's PostgreSQL log at that time for a shutdown, a crash or "replication timeout"; for the last, raise wal_sender_timeout. If it shows none, check the timeouts of proxies and firewalls in between.
    example: 'pg_basebackup: error: could not read COPY data: server closed the connection unexpectedly'
  - id: pg_basebackup_streamer_died
    messages: [pg_basebackup_error]
    signs: ['background process terminated unexpectedly | child process exited with | child process was terminated | child thread exited | died, expected | could not wait for child | ready pipe | to background pipe']
    rank: symptom
    breaks: replication
    says: The second process of pg_basebackup, which streams the WAL, has failed.
    advice: Read pg_basebackup's error just before this one, and look in the source's log for "replication timeout" or removed WAL. If neither is there, look for the OOM killer in `dmesg -T` here.
    example: 'pg_basebackup: error: background process terminated unexpectedly'
  - id: pg_basebackup_odd_answer
    signs: ['pg_basebackup: … rows and … fields, expected | pg_basebackup: … COPY message | pg_basebackup: … unexpected payload data | pg_basebackup: … archives must precede manifest | pg_basebackup: … invalid archive name | pg_basebackup: … no data returned from server | pg_basebackup: … end position returned from server | pg_basebackup: … could not parse write-ahead | pg_basebackup: … could not be parsed | pg_basebackup: … invalid WAL segment size | pg_basebackup: … streaming header | pg_basebackup: … got WAL data offset | pg_basebackup: … with no file open | pg_basebackup: … unexpected state while | pg_basebackup: … valid tar archive | pg_basebackup: … tar member has empty name | pg_basebackup: … pax extensions | pg_basebackup: … tar file trailer | pg_basebackup: … invalid tar block header | pg_basebackup: … could not decompress data']
    breaks: replication
    says: pg_basebackup does not understand what the source sent.
    advice: Check that the source's connect_address leads straight to PostgreSQL, not to a pooler, and that `pg_basebackup --version` matches the server's version.
    example: 'pg_basebackup: error: unrecognized streaming header: "x"'

  # pg_basebackup: this member
  - id: pg_basebackup_not_empty
    signs: ['pg_basebackup: … exists but is not empty | pg_basebackup: … File exists | pg_basebackup: … write-ahead log file … should be 0 or']
    breaks: replication
    says: A directory that pg_basebackup is to fill, for data, WAL or a tablespace, already has files.
    advice: See with `ls -la` whose they are, and move them aside only if no server uses them. For lost+found, use a folder inside the volume; for a tablespace path that is taken on this host, set tablespace-mapping under postgresql.basebackup.
    example: 'pg_basebackup: error: directory "/data/space" exists but is not empty'
  - id: pg_basebackup_no_space
    signs: ['pg_basebackup: … No space left on device | pg_basebackup: … Disk quota exceeded']
    breaks: replication
    says: A volume filled up during the copy.
    advice: Give this member room for the source's whole data directory and the WAL written meanwhile; `df -h` misleads once the failed copy has been cleared. If the line quotes a server's ERROR, the full volume is the source's.
    example: 'pg_basebackup: error: could not write to file "/data/base/5/16403": No space left on device'
  - id: pg_basebackup_not_writable
    signs: ['pg_basebackup: … could not create … Permission denied | pg_basebackup: … could not access directory | pg_basebackup: … could not set permissions on | pg_basebackup: … could not create symbolic link | pg_basebackup: … Read-only file system']
    breaks: replication
    says: pg_basebackup cannot create or set up a path on this member.
    advice: Give Patroni's user the directories for data, WAL and tablespaces and their parents (`namei -l PATH`), on a writable volume that supports modes and links.
    example: 'pg_basebackup: error: could not create directory "/data/pg": Permission denied'
  - id: pg_basebackup_target_vanished
    signs: ['pg_basebackup: … could not create … No such file | pg_basebackup: … could not rename file … No such file | pg_basebackup: … write-ahead log file … No such file']
    breaks: replication
    says: The directory that pg_basebackup writes to is not there any more.
    advice: Check that the volume stays mounted, and that no second Patroni, cleanup job or other copy works in the same directory.
    example: 'pg_basebackup: error: could not create file "/data/base/5/16403": No such file or directory'
  - id: pg_basebackup_no_process
    signs: ['pg_basebackup: … could not create background | pg_basebackup: … could not create pipe for']
    breaks: replication
    says: pg_basebackup cannot start its process for streaming WAL.
    advice: Raise the limits of Patroni's service for processes and files (TasksMax, LimitNOFILE), and check the free memory.
    example: 'pg_basebackup: error: could not create background process: Resource temporarily unavailable'
  - id: pg_basebackup_compression
    signs: ['pg_basebackup: … compression algorithm | pg_basebackup: … invalid compression | pg_basebackup: … does not support compression | pg_basebackup: … compression is not | pg_basebackup: … can be compressed | pg_basebackup: … compression library | pg_basebackup: … compression context | pg_basebackup: … could not set … compression | pg_basebackup: … cannot parse archive | pg_basebackup: … cannot inject manifest']
    breaks: replication
    says: pg_basebackup cannot use the compression that was asked for.
    advice: Take compress out of postgresql.basebackup, or use a server-side method that both builds have, such as server-gzip (15 and later).
    example: 'pg_basebackup: error: only tar mode backups can be compressed'
  - id: pg_basebackup_mapping
    signs: ['pg_basebackup: … tablespace mapping | pg_basebackup: … directory name too long | pg_basebackup: … WAL directory location']
    breaks: replication
    says: A path in pg_basebackup's options is not acceptable.
    advice: 'Give absolute paths under postgresql.basebackup: waldir as /PATH, tablespace-mapping as /OLD=/NEW.'
    example: 'pg_basebackup: error: WAL directory location must be an absolute path'
  - id: pg_basebackup_options
    signs: ['pg_basebackup: … unrecognized option | pg_basebackup: … invalid option | pg_basebackup: … requires an argument | pg_basebackup: … allow an argument | pg_basebackup: … too many command-line | pg_basebackup: … sync method | pg_basebackup: … invalid value … for option | pg_basebackup: … must be in range | pg_basebackup: … transfer rate | pg_basebackup: … --max-rate | pg_basebackup: … invalid checkpoint argument | pg_basebackup: … invalid output format | pg_basebackup: … invalid wal-method | pg_basebackup: … backup target | pg_basebackup: … --no-slot | pg_basebackup: … needs a slot to be specified | pg_basebackup: … are incompatible options | pg_basebackup: … only be used with WAL streaming | pg_basebackup: … to stdout | pg_basebackup: … could not upload manifest | pg_basebackup: … unrecognized checksum algorithm | pg_basebackup: … invalid connection option']
    breaks: replication
    says: pg_basebackup does not accept its options.
    advice: Compare those under postgresql.basebackup in patroni.yml with `pg_basebackup --help` of this version. Patroni needs a full, plain copy, and sets the directory, the connection and the WAL method itself.
    example: 'pg_basebackup: error: invalid checkpoint argument "quick", must be "fast" or "spread"'

  # pg_ctl
  - id: pg_ctl_not_standby
    signs: ['pg_ctl: … server is not in standby mode']
    says: 'The server that was to be promoted is no standby: it is a primary already, or has not entered standby mode yet.'
    advice: Run `SELECT pg_is_in_recovery()` on it, and check with `patronictl list` that there is exactly one primary and that it holds the lock.
    example: 'pg_ctl: cannot promote server; server is not in standby mode'
  - id: pg_ctl_single_user
    signs: ['pg_ctl: … single-user server is running']
    says: A server in single-user mode holds the data directory, as during Patroni's crash recovery.
    advice: Look up that PID with `ps -fp PID`, and let it finish; if it is somebody's session, have them leave it.
    example: 'pg_ctl: cannot reload server; single-user server is running (PID: 77)'
  - id: pg_ctl_pid_file_damaged
    signs: ['pg_ctl: … the PID file … is empty | pg_ctl: … invalid data in PID file']
    says: postmaster.pid is empty or damaged, as after a power failure or on a full disk.
    advice: Check `df -h`, and move the file aside only if no postgres process on any host or container uses this directory.
    example: 'pg_ctl: the PID file "/data/postmaster.pid" is empty'
  - id: pg_ctl_other_user
    signs: ['pg_ctl: … could not send … Operation not permitted | pg_ctl: … could not open PID file | pg_ctl: … could not access directory']
    says: pg_ctl cannot read the data directory or may not signal the server.
    advice: Run Patroni and PostgreSQL as the same user, the owner of the data directory; compare `ps -fp PID` with `namei -l DATADIR/postmaster.pid`.
    example: 'pg_ctl: could not send reload signal (PID: 77): Operation not permitted'
  - id: pg_ctl_signal_file
    signs: ['pg_ctl: … could not create … signal file | pg_ctl: … could not write … signal file']
    says: pg_ctl cannot write its request into the data directory, so the server does not get it.
    advice: 'Make the data directory writable for PostgreSQL''s user: check `df -h`, `df -i`, its owner, and whether it is mounted read-only.'
    example: 'pg_ctl: could not create promote signal file "/data/promote": No space left on device'
  - id: pg_ctl_signal_file_left
    signs: ['pg_ctl: … could not remove … signal file']
    says: pg_ctl could not signal the server, and its request file was left behind.
    advice: Check that the data volume is writable, and move the named file away so that the server does not act on it later.
    example: 'pg_ctl: could not remove promote signal file "/data/promote": Read-only file system'
  - id: pg_ctl_control_file
    signs: ['pg_ctl: … control file appears to be corrupt']
    breaks: server
    says: pg_control is damaged, or of another version than pg_ctl.
    advice: 'Run `pg_controldata` of the version in PG_VERSION, and check postgresql.bin_dir. If that finds damage too, keep a copy of the directory and check the disk: this member needs {new_data}, as another member''s pg_control does not fit.'
    example: 'pg_ctl: control file appears to be corrupt'
  - id: pg_ctl_no_old_options
    signs: ['pg_ctl: … postmaster.opts']
    says: pg_ctl cannot read the options of the last start, which a restart needs.
    advice: Check that `-D` names the right directory, and start the server through Patroni or with `pg_ctl start`, which writes postmaster.opts anew.
    example: 'pg_ctl: could not read file "/data/postmaster.opts"'
  - id: pg_ctl_options
    signs: ['pg_ctl: … unrecognized option | pg_ctl: … invalid option | pg_ctl: … unrecognized shutdown mode | pg_ctl: … unrecognized operation mode | pg_ctl: … unrecognized signal name | pg_ctl: … too many command-line | pg_ctl: … no operation specified | pg_ctl: … missing arguments for | pg_ctl: … no database directory specified | pg_ctl: … could not determine the data directory']
    says: pg_ctl does not accept its command line, or finds no data directory by it.
    advice: Compare the calling script with `pg_ctl --help`, and name the data directory with `-D` or PGDATA.
    example: 'pg_ctl: no database directory specified and environment variable PGDATA unset'
  - id: pg_ctl_core_limit
    signs: ['pg_ctl: … cannot set core file size limit']
    rank: harmless
    says: The server starts, but cannot write core dumps.
    example: 'pg_ctl: cannot set core file size limit; disallowed by hard limit'
  - id: pg_ctl_no_server
    signs: ['pg_ctl: … PID file … does not exist | pg_ctl: … No such process | pg_ctl: … seems to be gone | pg_ctl: … no server running']
    rank: symptom
    says: pg_ctl found no running server in this data directory.
    advice: Check that the path is this member's data directory, and look at the end of its PostgreSQL log for a shutdown or a FATAL line. Patroni starts the server again unless the cluster is paused.
    example: 'pg_ctl: PID file "/data/postmaster.pid" does not exist'
  - id: pg_ctl_maybe_running
    signs: ['pg_ctl: … another server might be running']
    rank: symptom
    says: pg_ctl found a postmaster.pid, of a running server or left by a crash, and tries to start anyway.
    advice: Look up the file's PID with `ps -fp PID`, and make sure that only Patroni starts this server. PostgreSQL clears a stale file by itself.
    example: 'pg_ctl: another server might be running; trying to start server anyway'
  - id: pg_ctl_initdb_failed
    signs: ['pg_ctl: … database system initialization failed']
    rank: symptom
    breaks: server
    says: initdb failed, so the cluster was not created.
    advice: Read initdb's own error just before in Patroni's output, and check bootstrap.initdb and that data_dir is empty and belongs to Patroni's user.
    example: 'pg_ctl: database system initialization failed'

  # initdb
  - id: initdb_not_empty
    signs: ['initdb: … exists but is not empty']
    breaks: server
    says: initdb refuses a directory for data or WAL that already has files.
    advice: 'See with `ls -la` what they are: they may be a cluster''s data. If it is only lost+found or a hidden file, set data_dir or waldir to a folder inside the volume.'
    example: 'initdb: error: directory "/data" exists but is not empty'
  - id: initdb_no_space
    signs: ['initdb: … No space left on device | initdb: … Disk quota exceeded']
    breaks: server
    says: The volume is too full for a new cluster.
    advice: Check with `df -h` and `df -i` that the intended volume is mounted at data_dir, and enlarge it.
    example: 'initdb: error: could not create directory "/data/base": No space left on device'
  - id: initdb_not_owner
    signs: ['initdb: … could not change permissions of']
    breaks: server
    says: 'initdb cannot set the mode of the data directory: another user owns it, or the volume has no Unix modes.'
    advice: Give the directory to Patroni's user with `chown`, or set data_dir to a new folder inside the volume. Shares of Windows and NFS with squashed users often do not allow it.
    example: 'initdb: error: could not change permissions of directory "/data": Operation not permitted'
  - id: initdb_not_writable
    signs: ['initdb: … could not create directory | initdb: … could not access directory | initdb: … for writing: | initdb: … could not create symbolic link']
    breaks: server
    says: initdb cannot create the data directory or something in it.
    advice: Create the directory on a writable volume and give it to Patroni's user; `namei -l PATH` shows which parent is closed. In Kubernetes, set fsGroup.
    example: 'initdb: error: could not create directory "/data/pg": Permission denied'
  - id: initdb_encoding
    signs: ['initdb: … encoding mismatch | initdb: … is not a valid server encoding name | initdb: … could not find suitable encoding | initdb: … requires unsupported encoding | initdb: … requires encoding']
    breaks: server
    says: The encoding for the new cluster is unknown or does not fit the locale.
    advice: Set a matching pair under bootstrap.initdb, such as encoding UTF8 and locale C.UTF-8.
    example: 'initdb: error: encoding mismatch'
  - id: initdb_locale_provider
    signs: ['initdb: … ICU is not supported | initdb: … locale must be specified | initdb: … locale provider | initdb: … to language tag | initdb: … could not get language from locale | initdb: … has unknown language | initdb: … contains non-ASCII characters | initdb: … setlocale() failed | initdb: … failed to restore old locale']
    breaks: server
    says: initdb cannot use this locale with this locale provider.
    advice: 'Make the options under bootstrap.initdb agree: locale-provider icu needs icu-locale and a build with ICU, builtin needs builtin-locale, and libc a name from `locale -a`.'
    example: 'initdb: error: locale must be specified if provider is icu'
  - id: initdb_password
    signs: ['initdb: … must specify a password for the superuser | initdb: … password file | initdb: … could not read password from file']
    breaks: server
    says: initdb has no usable password for the superuser.
    advice: Set a password under postgresql.authentication.superuser, in quotes and not empty, and leave pwprompt out of bootstrap.initdb.
    example: 'initdb: error: password file "/tmp/tmpab12" is empty'
  - id: initdb_superuser_name
    signs: ['initdb: … superuser name … is disallowed']
    breaks: server
    says: The superuser's name begins with pg_, which is reserved.
    advice: Choose another username under postgresql.authentication.superuser.
    example: 'initdb: error: superuser name "pg_admin" is disallowed; role names cannot begin with "pg_"'
  - id: initdb_unknown_user
    signs: ['initdb: … could not look up effective user ID']
    breaks: server
    says: The user ID that runs initdb has no name on this system.
    advice: Run the container as the image's postgres user, or give the ID an entry in /etc/passwd or through nss_wrapper.
    example: 'initdb: could not look up effective user ID 1001: user does not exist'
  - id: initdb_installation
    signs: ['initdb: … file " … does not exist | initdb: … could not access file | initdb: … is not a regular file | initdb: … does not belong to PostgreSQL | initdb: … input file location']
    breaks: server
    says: A template file of the PostgreSQL installation is missing, unreadable or of another version.
    advice: Install the server package of this major version again, and point postgresql.bin_dir to it.
    example: 'initdb: error: file "/usr/share/postgresql/18/postgres.bki" does not exist'
  - id: initdb_options
    signs: ['initdb: … unrecognized option | initdb: … invalid option | initdb: … requires an argument | initdb: … allow an argument | initdb: … too many command-line | initdb: … sync method | initdb: … invalid value … for option | initdb: … must be in range | initdb: … invalid authentication method | initdb: … requires a value | initdb: … must be a power of | initdb: … WAL directory location | initdb: … no data directory specified']
    breaks: server
    says: initdb does not accept its options.
    advice: Compare those under bootstrap.initdb in patroni.yml with `initdb --help` of this version. Write them without dashes in front, and paths in full.
    example: 'initdb: error: WAL directory location must be an absolute path'
  - id: initdb_notes
    signs: ['initdb: … text search configuration | initdb: … enabling "trust" authentication']
    rank: harmless
    says: initdb remarks on a default that it chose, and goes on.
    example: 'initdb: could not find suitable text search configuration for locale "zh_CN.UTF-8"'

  # pg_controldata
  - id: pg_controldata_no_file
    signs: ['pg_controldata: … could not open file … No such file']
    rank: symptom
    says: 'There is no pg_control: the directory is the wrong one, is empty, or holds an unfinished copy.'
    advice: 'Wait if a base backup still runs: it writes that file last. Otherwise check postgresql.data_dir and its mount; after a copy that broke off, this member needs {new_data}.'
    example: 'pg_controldata: error: could not open file "/data/global/pg_control" for reading: No such file or directory'
  - id: pg_controldata_forbidden
    signs: ['pg_controldata: … Permission denied']
    says: pg_controldata may not read pg_control, so Patroni cannot tell the state of the data.
    advice: Run Patroni as the owner of the data directory, or give the files back to that user; `namei -l PATH` shows where access ends.
    example: 'pg_controldata: error: could not open file "/data/global/pg_control" for reading: Permission denied'
  - id: pg_controldata_damaged
    signs: ['pg_controldata: … calculated CRC checksum does not match | pg_controldata: … invalid WAL segment size | pg_controldata: … could not read file … ": read | Calculated CRC checksum does not match value stored in file']
    breaks: server
    says: pg_control is damaged, or of another version than pg_controldata.
    advice: 'Run `pg_controldata` of the version in PG_VERSION, and check postgresql.bin_dir. If that finds damage too, keep a copy of the directory and check the disk: this member needs {new_data}, as another member''s pg_control does not fit.'
    example: 'pg_controldata: error: could not read file "/data/global/pg_control": read 0 of 296'
  - id: pg_controldata_byte_order
    signs: ['possible byte ordering mismatch']
    breaks: server
    says: pg_control seems to come from a machine with another byte order.
    advice: Run this data on the architecture that wrote it; only a dump or logical replication carries it to another.
    example: 'pg_controldata: warning: possible byte ordering mismatch'

  # Code that the tools share
  - id: tool_lacks_postgres
    signs: ['program " … is needed by | program " … was found by | could not find own program executable | could not find postgres program executable']
    says: A tool does not find a working PostgreSQL program of its own version beside itself.
    advice: Install the server and client packages of the same release, point postgresql.bin_dir to them, and check that `postgres -V` runs there.
    example: 'initdb: error: program "postgres" is needed by initdb but was not found in the same directory as "/usr/bin/initdb"'
  - id: tool_lacks_library
    signs: ['pg_rewind: … error while loading shared libraries | pg_basebackup: … error while loading shared libraries | initdb: … error while loading shared libraries | pg_ctl: … error while loading shared libraries | pg_controldata: … error while loading shared libraries | pg_rewind: … symbol lookup error | pg_basebackup: … symbol lookup error | initdb: … symbol lookup error | pg_ctl: … symbol lookup error | pg_controldata: … symbol lookup error']
    says: A PostgreSQL tool cannot run because a library is missing or of the wrong version.
    advice: Find the library with `ldd PROGRAM` and install its package, often a newer libpq; check LD_LIBRARY_PATH in Patroni's service.
    example: 'pg_basebackup: error while loading shared libraries: libpq.so.5: cannot open shared object file: No such file or directory'
  - id: tool_working_directory
    signs: ['^could not change directory to "/root": Permission denied']
    rank: harmless
    says: A tool was started from root's home directory, which it does not need.
    example: 'could not change directory to "/root": Permission denied'
  - id: tool_storage_fails
    signs: ['pg_rewind: … Input/output error | pg_basebackup: … Input/output error | initdb: … Input/output error | pg_ctl: … Input/output error | pg_controldata: … Input/output error | pg_rewind: … Stale file handle | pg_basebackup: … Stale file handle | initdb: … Stale file handle | pg_ctl: … Stale file handle | pg_controldata: … Stale file handle | pg_rewind: … Structure needs cleaning | pg_basebackup: … Structure needs cleaning | initdb: … Structure needs cleaning | pg_ctl: … Structure needs cleaning | pg_controldata: … Structure needs cleaning | pg_rewind: … could not fsync | pg_basebackup: … could not fsync | initdb: … could not fsync | pg_rewind: … could not synchronize file system | pg_basebackup: … could not synchronize file system | initdb: … could not synchronize file system']
    says: A PostgreSQL tool could not read from the storage or write safely to it.
    advice: Check the volume with `dmesg -T` and `findmnt -T PATH`, on the source if the line quotes a server's ERROR; it must support fsync. Do not trust what this run has written.
    example: 'pg_basebackup: error: could not fsync file "/data/base/5/16403": Input/output error'
  - id: tool_out_of_memory
    signs: ['pg_rewind: … out of memory | pg_basebackup: … out of memory | initdb: … out of memory | pg_ctl: out of memory']
    says: A PostgreSQL tool ran out of memory.
    advice: Raise the memory limit of Patroni's service or container, and check `free -m` and `ulimit -v`; on the source if the line quotes a server's ERROR.
    example: 'pg_rewind: error: out of memory while allocating a WAL reading processor'
  - id: tool_leaves_files
    signs: ['pg_basebackup: … failed to remove | initdb: … failed to remove']
    says: The tool failed and could not clear what it had written, which is in the way of the next attempt.
    advice: Mend the tool's first error above, then look in that directory for mounts and files of other users (`findmnt`, `ls -la`).
    example: 'pg_basebackup: error: failed to remove contents of data directory'

  # Whatever else a tool fails with
  - id: pg_ctl_other
    signs: ['pg_ctl: could not | pg_ctl: cannot | pg_ctl: error: | pg_ctl: server did not | pg_ctl: server does not | pg_ctl: directory']
    rank: symptom
    says: pg_ctl could not carry out its command.
    advice: Run `pg_ctl status -D DATADIR` as PostgreSQL's user, check any path that the line names, and see at the end of the server's log whether the request arrived.
    example: 'pg_ctl: could not flush its output'
  - id: pg_controldata_other
    signs: ['pg_controldata: error: | pg_controldata: fatal: | pg_controldata: could not']
    rank: symptom
    says: pg_controldata failed, so the state of the data directory is unknown.
    advice: Run `pg_controldata DATADIR` from postgresql.bin_dir as Patroni's user, and check that data_dir is right and mounted.
    example: 'pg_controldata: error: no data directory specified'
  - id: pg_rewind_recovers_first
    messages: [pg_rewind_crash_recovery]
    rank: symptom
    advice: Wait until this recovery ends; interrupting pg_rewind would leave the data unusable.
