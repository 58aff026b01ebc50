# What to do about PostgreSQL's troubles with WAL, recovery, backups and replication; docs/reference/parsers.md has the keys.
program: postgresql
troubles:
  # Settings and files that recovery starts from
  - id: wal_directory_absent
    signs: ['^required WAL directory']
    breaks: server
    says: pg_wal or one of its subdirectories is missing or is no directory, so PostgreSQL does not start.
    advice: 'Run `ls -ld PGDATA/pg_wal PGDATA/pg_wal/*/`, then mount the WAL volume or mend the link. An empty directory does not help: if the WAL files are lost, this member needs {new_data}.'
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  required WAL directory "pg_wal" does not exist'
  - id: wal_size_below_segments
    signs: ['^"min_wal_size" must be at least twice | ^"max_wal_size" must be at least twice | ^min_wal_size must be at least twice | ^max_wal_size must be at least twice']
    breaks: server
    says: A WAL size setting is smaller than two WAL segments, so PostgreSQL does not start.
    advice: Raise `min_wal_size` and `max_wal_size` to at least twice the segment size that `pg_controldata` shows, with `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  "min_wal_size" must be at least twice "wal_segment_size"'
  - id: control_file_values_invalid
    signs: ['^control file contains invalid | ^invalid WAL segment size in control file | ^WAL segment size must be a power of two … control file | ^invalid next transaction ID | ^invalid redo in checkpoint record | ^invalid redo record in shutdown checkpoint | ^unexpected record type found at redo point | ^invalid checkpoint location']
    breaks: server
    says: pg_control or the checkpoint it points to holds impossible values, so recovery cannot begin.
    advice: Keep a copy of the data directory, and check with `pg_controldata` that pg_control and pg_wal come from the same copy of the cluster. If they do, this member needs {new_data}.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  control file contains invalid checkpoint location'
  - id: replayed_wal_is_minimal
    signs: ['^WAL was generated with "wal_level=minimal"']
    breaks: server
    says: The primary ran with wal_level minimal for a time, and recovery cannot pass that part of the WAL.
    advice: Set `wal_level` to replica on the primary if it is still minimal (a restart), and take a new base backup. After that change, this member needs {new_data}.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  WAL was generated with "wal_level=minimal", cannot continue recovering'
  - id: restore_command_required
    signs: ['^must specify … restore_command … when standby mode is not enabled']
    breaks: server
    says: recovery.signal asks for archive recovery, but no restore_command is set.
    advice: Set `restore_command` (in Patroni, under `recovery_conf` of the bootstrap method). A member that is meant to be a standby needs standby.signal instead.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  must specify "restore_command" when standby mode is not enabled'
  - id: recovery_targets_conflict
    signs: ['^multiple recovery targets specified']
    says: More than one recovery target is set, and PostgreSQL does not start that way.
    advice: Keep only one of `recovery_target`, `recovery_target_lsn`, `_name`, `_time` and `_xid`. Look for leftovers of an earlier restore in postgresql.auto.conf.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  multiple recovery targets specified'
  - id: single_user_on_standby
    signs: ['^standby mode is not supported by single-user servers']
    says: A single-user server was run on a standby's data, as pg_rewind does after an unclean shutdown.
    advice: Let this member recover as a normal standby and shut down cleanly before the tool runs again; `pg_controldata` then shows "shut down in recovery".
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  standby mode is not supported by single-user servers'
  - id: incremental_backup_started
    signs: ['^this is an incremental backup, not a data directory']
    breaks: server
    says: The data directory holds an incremental backup, which cannot run by itself.
    advice: Run `pg_combinebackup FULL INCREMENTAL -o NEW_DIRECTORY` with the whole chain, oldest first, and use the result as the data directory.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  this is an incremental backup, not a data directory'
  - id: backup_never_finished
    signs: ['^online backup was canceled, recovery cannot continue']
    breaks: server
    says: The source server shut down while this backup was taken, so the copy can never become consistent.
    advice: 'Pick a backup that completed, or take a new one with `pg_basebackup`: this member needs {new_data}.'
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  online backup was canceled, recovery cannot continue'
  - id: tablespace_not_a_link
    signs: ['^unexpected directory entry … found in']
    says: pg_tblspc holds a real directory in place of a link; recovery ends there unless allow_in_place_tablespaces is on.
    advice: Set `allow_in_place_tablespaces` to on to let recovery finish. Later, while the server is down, move the directory to the tablespace's location and link to it.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  unexpected directory entry "16400" found in pg_tblspc'
  - id: tablespace_missing_in_replay
    signs: ['FATAL:  directory " … " does not exist | ^missing directory " | ^requested to created invalid directory']
    breaks: server
    says: Replay needs a tablespace directory that this host lacks.
    advice: Create or mount the tablespace's directory at the same path as on the primary (`\db` in psql shows it), owned by the postgres user. Replay goes on at the next start.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  directory "/mnt/fast/pg" does not exist'
  - id: resource_manager_not_loaded
    signs: ['^resource manager with ID … not registered']
    says: The WAL holds records of an extension that is not loaded here, so it cannot be replayed or decoded.
    advice: Install the extension that wrote them and add it to the present entries of `shared_preload_libraries` on every member, which takes a restart. `pg_get_wal_resource_managers()` on the primary names it.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  resource manager with ID 129 not registered'

  # Replay
  - id: wal_compression_unsupported
    signs: ['^could not restore image at … not supported by build | ^LZ4 is not supported by this build | ^zstd is not supported by this build']
    says: This PostgreSQL build lacks the method that the WAL is compressed with.
    advice: Install a build with the same lz4 and zstd support as the primary; compare `pg_config --configure`. Changing `wal_compression` only helps for future WAL.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not restore image at 0/5000028 compressed with lz4 not supported by build, block 0'
  - id: wal_format_differs
    signs: ['^WAL file is from different database system: incorrect']
    says: A WAL file has another segment or block size than this cluster.
    advice: Point `restore_command` at this cluster's own archive, and compare the WAL sizes in `pg_controldata` here and on the primary.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  WAL file is from different database system: incorrect segment size in page header'
  - id: wal_record_malformed
    signs: ['^BKPBLOCK_ | ^BKPIMAGE_ | ^neither BKPIMAGE_ | ^could not restore image at | ^could not decompress image at | ^could not locate backup block with ID | ^failed to locate backup block with ID | ^XLOG_FPI record did not contain | ^GIN split record did not contain | ^Hash split record did not contain | ^unexpected XLogReadBufferForRedo result | ^mismatching overwritten LSN | _redo: unknown op code | ^relmap_redo: wrong size | ^unexpected RM_ … record type | ^replay of gin entry tree page']
    rank: symptom
    says: 'A WAL record cannot be understood: it is damaged, or a newer release wrote it.'
    advice: Install at least the primary's minor release here. Then read the segment with `pg_waldump` and compare it with the copies on the primary and in the archive.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  xact_redo: unknown op code 112'
  - id: replay_page_mismatch
    signs: ['^inconsistent page found, rel | ^invalid max offset number | ^invalid lp | ^failed to add tuple | ^total tuple length mismatch | ^brin_xlog_ | ^hash_xlog_insert | ^_bt_restore_page: | ^seq_redo: failed | ^failed to add posting split new item | ^failed to add … to left page after split | PANIC:  failed to add new item | ^failed to update partially dead item | ^will not overwrite a used ItemId | ^specified item offset is too large | ^can''t put more than MaxHeapTuplesPerPage | ^SPGiST tuple to be replaced']
    rank: symptom
    breaks: data
    says: A page does not hold what a change or a WAL record expects, which points to lost writes or an inconsistent copy.
    advice: Keep a copy of the data directory, look for storage errors in `dmesg`, and check that `fsync` and `full_page_writes` are on. If replay fails at the same record each time, this member needs {new_data}.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  invalid max offset number'
  - id: replay_page_absent
    signs: ['^page … of relation … is uninitialized | ^page … of relation base/ … does not exist | ^page … of relation global/ … does not exist | ^page … of relation pg_tblspc/ … does not exist | ^WAL contains references to invalid pages']
    rank: symptom
    says: WAL refers to a page that is missing or empty in this member's files.
    advice: Check that all tablespaces are mounted and the latest minor release is installed; otherwise this member needs {new_data}. `ignore_invalid_pages` only hides the loss.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  page 1234 of relation base/16384/16402 is uninitialized'
  - id: page_newer_than_wal
    signs: ['^request to flush past end of generated WAL | ^xlog min recovery request | ^xlog write request … is past end of log | ^cannot read past end of generated WAL']
    rank: symptom
    says: Something asked for a position beyond the end of the WAL, usually a data page that is damaged or newer than the WAL.
    advice: 'Find out whether WAL was reset or the files were copied without their backup_label. If so, keep a copy and save what you can with `pg_dump`: this member needs {new_data}.'
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  xlog min recovery request 2/A5000028 is past current point 0/5000110'
  - id: timeline_outside_history
    signs: ['^requested timeline … is not in this server''s history | ^timeline history was not contiguous | ^unexpected timeline ID … in WAL segment | ^unexpected timeline ID … in log segment | ^unexpected timeline ID … before reaching minimum recovery point']
    rank: symptom
    says: A timeline that was asked for or found in the WAL does not fit this server's history.
    advice: 'Compare the timelines in `patronictl list` and the `.history` files in pg_wal and the archive. Keep a copy of the member that is on another branch: it may hold writes that the leader lacks.'
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  requested timeline 4 is not in this server''s history'
  - id: upstream_timeline_exhausted
    signs: ['^primary server contains no more WAL on requested timeline']
    rank: symptom
    says: The upstream has left the timeline that this standby asked for. Once after a promotion, this is normal.
    advice: Check that `recovery_target_timeline` is latest if this repeats, and look in this standby's log for "forked off", which means it has diverged.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  primary server contains no more WAL on requested timeline 3'
  - id: standby_transaction_tracking
    signs: ['^too many KnownAssignedXids | ^out-of-order XID insertion in KnownAssignedXids | ^KnownAssignedXids is not empty | ^RecoveryLockHash contains entry | ^RecoveryLockLists contains entry | ^expected to see an XLOG_MULTIXACT_ZERO_OFF_PAGE']
    rank: symptom
    says: The standby's bookkeeping of the primary's transactions overflowed or does not fit the WAL.
    advice: Install the latest minor release, standbys first. For "too many", a higher `max_connections` enlarges the table after a restart. Under Patroni, use `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  too many KnownAssignedXids'
  - id: promotion_wait_expired
    signs: ['^server did not promote within']
    rank: symptom
    says: pg_promote() gave up waiting; the promotion itself goes on.
    advice: 'Watch `SELECT pg_is_in_recovery(), pg_last_wal_replay_lsn()` on {member}: all available WAL is replayed first. If the position stands still, look for a hanging `restore_command`.'
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  server did not promote within 60 seconds'
  - id: wal_shutdown_disorder
    signs: ['^concurrent write-ahead log activity while | ^concurrent transaction log activity while | ^WAL was shut down unexpectedly']
    rank: symptom
    says: The shutdown checkpoint did not run in order, so expect crash recovery.
    advice: Let recovery finish. Then update PostgreSQL and the extensions in `shared_preload_libraries`, and make sure that no script signals single server processes.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  concurrent write-ahead log activity while database system is shutting down'

  # Transaction state
  - id: prepared_transactions_full
    signs: ['^maximum number of prepared transactions reached']
    says: No further transaction can be prepared.
    advice: Have the transaction manager resolve the old entries of `pg_prepared_xacts`, or raise `max_prepared_transactions`, which takes a restart, standbys first. Under Patroni, use `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  maximum number of prepared transactions reached'
  - id: two_phase_state_damaged
    signs: ['^corrupted two-phase state | ^could not read two-phase state from WAL | ^expected two-phase state data is not present | ^incorrect size of file "pg_twophase | ^incorrect alignment of CRC offset | ^invalid size stored in file | ^invalid magic number stored in file']
    breaks: data
    says: The saved state of a prepared transaction is unreadable, so it can be neither finished nor recovered.
    advice: Keep a copy of pg_twophase and pg_wal, and look the transaction up in `pg_prepared_xacts` on another member. If this member no longer starts, it needs {new_data}.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  corrupted two-phase state file for transaction 7421'
  - id: two_phase_state_unexpected
    signs: ['^removing future two-phase state | ^could not recover two-phase state file']
    rank: symptom
    says: Recovery met a prepared transaction earlier than expected or twice, as after a crash during a checkpoint.
    advice: Compare `pg_prepared_xacts` with the primary's or the transaction manager's list once recovery is done, and install the latest minor release.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  removing future two-phase state file for transaction 7421'
  - id: transaction_status_damaged
    signs: ['^MultiXactId … does no longer exist | ^MultiXact … has invalid next offset | ^new multixact has more than one updating member | ^pg_subtrans contains invalid entry | ^no pg_subtrans entry for subcommitted']
    breaks: data
    says: Rows refer to transaction state that is gone or damaged.
    advice: Keep a copy of the data directory, install the latest minor release and find the rows with `pg_amcheck DATABASE`. Look for intact versions on another member or in a backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  MultiXactId 4211 does no longer exist -- apparent wraparound'
  - id: commit_failed_halfway
    signs: ['^cannot abort transaction … it was already committed']
    rank: symptom
    says: An error struck after a commit was recorded, which crashes the server. The transaction stays committed.
    advice: Read the ERROR that the same process logged just before; it is often a file or memory failure, or an extension's commit hook. Let crash recovery finish.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  cannot abort transaction 7421, it was already committed'

  # The archive
  - id: archive_file_wrong_size
    signs: ['^archive file … has wrong size']
    says: restore_command delivered a WAL file of the wrong size.
    advice: 'Run `restore_command` by hand for that file: it must decompress what the archiver compressed. Replace a truncated archive copy with the whole segment from another member.'
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  archive file "000000010000000000000007" has wrong size: 8192 instead of 16777216'
  - id: archive_set_twice
    risk: archiving
    signs: ['^both … archive_command … archive_library … set']
    says: Two archiving methods are set, so nothing is archived and pg_wal grows.
    advice: Empty either `archive_command` or `archive_library` with `patronictl edit-config`; check postgresql.auto.conf too.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  both "archive_command" and "archive_library" set'
  - id: archive_library_unfit
    risk: archiving
    signs: ['^archive modules have to define | ^archive modules must register']
    says: archive_library names no working archive module, so nothing is archived and pg_wal grows.
    advice: Set `archive_library` to an archive module built for this major version, or empty it and use `archive_command`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  archive modules have to define the symbol _PG_archive_module_init'
  - id: archive_command_odd_exit
    risk: archiving
    signs: ['^archive command was terminated by exception | ^archive command exited with unrecognized status']
    rank: symptom
    says: archive_command ended abnormally; WAL piles up until it succeeds.
    advice: Run the command from the DETAIL line as the postgres user in the data directory to see why, then watch `pg_stat_archiver`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  archive command exited with unrecognized status 65535'
  - id: command_placeholder_invalid
    signs: ['ERROR:  invalid value for parameter "archive_command"']
    says: archive_command has a placeholder that PostgreSQL does not know, so nothing is archived.
    advice: Use only %p and %f in `archive_command`, and write any other percent sign as %%.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  invalid value for parameter "archive_command": "cp %p /archive/%Y/%f"'
  - id: recovery_hook_failed
    signs: ['^archive_cleanup_command " | ^recovery_end_command "']
    rank: symptom
    says: A command that recovery runs for cleaning up failed.
    advice: Run the quoted command as the postgres user in the data directory; its own output is just above this line. Give the program's full path in the setting.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  archive_cleanup_command "pg_archivecleanup /archive %r": child process exited with exit code 2'
  - id: archive_status_orphan
    signs: ['^removed orphan archive status file']
    rank: symptom
    says: A WAL file marked for archiving was gone. A crash can leave such a mark; so does WAL removed by hand.
    advice: Check that the archive has the named segment. If not, take a new base backup, because older ones cannot recover past the gap.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  removed orphan archive status file "pg_wal/archive_status/000000010000000000000007.ready"'

  # Base backups
  - id: backup_session_ended
    signs: ['^aborting backup due to backend exiting | ^base backup could not send data, aborting backup | ^online backup mode canceled | ^online backup mode was not canceled']
    rank: symptom
    says: A backup was cut off before it finished and is not usable.
    advice: Read the backup tool's output (for a new replica, Patroni's log there) and repeat the backup. Its session must stay open throughout, so bypass poolers and `idle_session_timeout`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  aborting backup due to backend exiting before pg_backup_stop was called'
  - id: backup_needs_full_pages
    signs: ['^WAL generated with … full_page_writes=off … was replayed']
    says: A backup from this standby would be unsafe because the primary ran without full page writes.
    advice: Set `full_page_writes` to on, run `CHECKPOINT` on the primary and then on this standby, and repeat the backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  WAL generated with "full_page_writes=off" was replayed since last restartpoint'
  - id: backup_timeline_changed
    signs: ['^the standby was promoted during online backup | ^expected end timeline | ^expected start timeline | ^start timeline … not found in history of timeline']
    rank: symptom
    says: The server's role or timeline changed during a backup, which is not usable.
    advice: Take the backup again once `patronictl list` shows all members on the leader's timeline.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  the standby was promoted during online backup'
  - id: backup_wal_gone
    signs: ['^could not find any WAL files | ^could not find WAL file " | ^unexpected WAL file size']
    says: WAL that a base backup must include was gone or incomplete at its end.
    advice: Repeat the backup with `pg_basebackup --wal-method=stream`, or raise `wal_keep_size` to cover the time that it takes. Under Patroni, use `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not find WAL file "000000010000000000000007"'
  - id: backup_found_bad_checksums
    signs: ['^checksum verification failed in file | ^checksum verification failure during base backup | total checksum verification failure | ^file " … has a total of … checksum verification failure | ^further checksum verification failures']
    breaks: data
    says: A base backup found damaged pages in this server's files.
    advice: Keep your older backups and take the next from another member. Name the table with `pg_filenode_relation(0, FILE_NUMBER)` in its database, and look for disk errors in `dmesg`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  checksum verification failed in file "./base/16384/16402", block 7: calculated 9A1C but expected 3F02'
  - id: backup_partial_page
    signs: ['^could not verify checksum in file']
    rank: symptom
    says: A backup read only part of a page and stopped verifying that file.
    advice: Check with `ls -l` that the file's size is a multiple of 8192. If it stays uneven, test its table with `pg_amcheck DATABASE`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  could not verify checksum in file "./base/16384/16402", block 7: read buffer size 4096 and page size 8192 differ'
  - id: backup_name_too_long
    signs: ['^file name too long for tar format | ^symbolic link target too long for tar format | ^symbolic link " … target is too long']
    says: A path in the data directory is too long for a base backup.
    advice: Move the named file out of the data directory if it is not PostgreSQL's own. For a tablespace, use a location shorter than 100 bytes.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  file name too long for tar format: "log/export-of-all-orders-and-their-items-before-the-migration-to-the-new-billing-system-2025-08-10-final.csv"'
  - id: backup_compression_failed
    signs: ['^gzip compression is not supported by this build | ^lz4 compression is not supported by this build | ^zstd compression is not supported by this build | ^could not initialize compression library | ^could not compress data | ^could not create lz4 compression | ^could not write lz4 header | ^could not end lz4 compression | ^could not create zstd compression | ^could not set zstd compression | ^could not set compression worker count | ^could not enable long-distance mode']
    rank: symptom
    says: The server could not compress a base backup.
    advice: Compress on the client instead, as with `pg_basebackup --compress=client-gzip`, or leave out the option that the line names.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not set compression worker count to 4: Unsupported parameter'
  - id: backup_manifest_checksum
    signs: ['^failed to … checksum of backup manifest | ^could not initialize checksum of file | ^could not update checksum | ^could not finalize checksum of file']
    rank: symptom
    says: The server could not compute a checksum for a backup's manifest.
    advice: Check free memory and that `openssl sha256 FILE` works on this host, then repeat the backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  failed to initialize checksum of backup manifest: OpenSSL failure'
  - id: incremental_lacks_summaries
    signs: ['^incremental backups cannot be taken unless | ^WAL summaries are required on timeline']
    says: An incremental backup lacks the WAL summaries since the backup before it.
    advice: Set `summarize_wal` to on for all members and `wal_summary_keep_time` above the time between backups, then take a full backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  incremental backups cannot be taken unless WAL summarization is enabled'
  - id: incremental_base_unfit
    signs: ['^manifest contains no required WAL ranges | ^timeline … found in manifest, but not in | ^manifest requires WAL from | ^system identifier in backup manifest is | ^backup manifest version 1 does not support']
    says: The earlier backup is not in this server's past, so no incremental backup can build on it.
    advice: Take a full backup, or pass the manifest of one from this cluster's history. On a quiet standby, first try `CHECKPOINT` on the primary and then here.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  timeline 3 found in manifest, but not in this server''s history'
  - id: wal_summarizer_stuck
    signs: ['^WAL summarization is not progressing | ^still waiting for WAL summarization | ^no WAL found on timeline | ^could not find a valid record after | ^could not read WAL from timeline | ^cannot compute switch point for current TLI']
    rank: symptom
    says: The WAL summarizer is behind or cannot read WAL; incremental backups wait and pg_wal can grow.
    advice: Query `pg_get_wal_summarizer_state()` and read that position with `pg_waldump`. Turning `summarize_wal` off releases the WAL, but the next backup must then be a full one.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  WAL summarization is not progressing'

  # Replication slots
  - id: slots_exceed_setting
    signs: ['^too many replication slots active before shutdown']
    breaks: server
    says: More slots are on disk than max_replication_slots allows, so PostgreSQL does not start.
    advice: Raise `max_replication_slots` to at least the number of directories in pg_replslot, with `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  too many replication slots active before shutdown'
  - id: slot_needs_wal_level
    signs: ['^physical replication slot … exists, but … wal_level | ^logical replication slot … exists, but … wal_level']
    breaks: server
    says: A slot on disk needs a higher wal_level, so PostgreSQL does not start.
    advice: Set `wal_level` back to the level that the line names, with `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  physical replication slot "pg2" exists, but "wal_level" < "replica"'
  - id: slots_turned_off
    signs: ['^replication slots can only be used if | ^WAL level not sufficient for making an online backup']
    says: The server's settings rule out replication slots or online backups.
    advice: 'Raise what the line names: `wal_level` to replica, or `max_replication_slots` above the number of standbys and consumers; both take a restart. Under Patroni, use `patronictl edit-config`.'
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  replication slots can only be used if "max_replication_slots" > 0'
  - id: slot_file_unreadable
    signs: ['^checksum mismatch for replication slot file | ^replication slot file … has unsupported version']
    breaks: server
    says: A slot's state file is damaged or from another version, so PostgreSQL does not start.
    advice: Look for disk errors in `dmesg`. Only if the slot's consumer is gone or will be set up anew, move that slot's directory out of pg_replslot and start again.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  checksum mismatch for replication slot file "pg_replslot/cdc/state": is 1204551, should be 99412077'
  - id: slot_wal_race
    signs: ['^WAL required by replication slot … has been removed concurrently']
    rank: symptom
    says: A checkpoint removed WAL just as a new slot reserved it.
    advice: Create the slot again; a `wal_keep_size` of a few segments makes this less likely.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  WAL required by replication slot pg2 has been removed concurrently'
  - id: slot_holds_no_wal
    signs: ['^replication slot … cannot be advanced | ^cannot read from logical replication slot']
    rank: symptom
    says: A slot has never reserved WAL or has lost it.
    advice: Check `restart_lsn` and `wal_status` in `pg_replication_slots` on {member}. A lost slot has to be made anew together with its consumer; a higher `max_slot_wal_keep_size` prevents that.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  replication slot "pg2" cannot be advanced'
  - id: slot_of_wrong_kind
    signs: ['^cannot use a logical replication slot for physical replication | ^cannot use physical replication slot for logical decoding | ^replication slot … was not created in this database']
    says: A consumer asks for a slot of another type or database and receives nothing.
    advice: Compare `slot_type` and `database` in `pg_replication_slots` with the consumer's settings. Give no logical slot the name of a Patroni member.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  cannot use a logical replication slot for physical replication'
  - id: remote_slot_command_failed
    signs: ['^could not create replication slot " | ^could not alter replication slot " | ^could not drop replication slot … on publisher | ^could not drop tablesync replication slot']
    rank: symptom
    says: The upstream server refused to create, change or drop a slot.
    advice: Read the upstream's answer at the end of the line, and compare its `pg_replication_slots` with `max_replication_slots`. A slot left behind there keeps holding WAL.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not create replication slot "pg_16400_sync_16390_7537073505429905430": ERROR:  all replication slots are in use'
  - id: standby_slot_list_wrong
    signs: ['^cannot specify logical replication slot … in parameter | ^physical replication slot … specified in parameter … has been invalidated | ^replication slot … specified in parameter … does not exist']
    says: Logical failover slots send nothing because synchronized_standby_slots names an unusable slot.
    advice: List only valid physical slots of this primary's standbys in `synchronized_standby_slots` and reload. After a change of leader, the list must not name the leader's own slot.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  replication slot "pg1" specified in parameter "synchronized_standby_slots" does not exist'
  - id: standby_slot_idle
    signs: ['^replication slot … specified in parameter … does not have active_pid']
    rank: symptom
    says: Logical failover slots wait for a standby that is not connected.
    advice: Bring back the standby that uses this slot; its own log says why it does not stream. If it is gone for good, take it out of `synchronized_standby_slots`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  replication slot "pg2" specified in parameter "synchronized_standby_slots" does not have active_pid'

  # Slot synchronization
  - id: slot_sync_setting_missing
    signs: ['^replication slot synchronization requires | ^slot synchronization requires']
    says: Logical slots are not copied to this standby because a setting is missing.
    advice: 'Set what the line names: synchronization needs `wal_level` logical (a restart), `hot_standby_feedback` on, a `primary_slot_name`, and a dbname in `primary_conninfo`. Under Patroni, use `patronictl edit-config`.'
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  replication slot synchronization requires "hot_standby_feedback" to be enabled'
  - id: slot_sync_primary_slot_absent
    signs: ['^replication slot … specified by … does not exist on primary server']
    says: Slots are not synchronized because the primary lacks this standby's physical slot.
    advice: Compare `primary_slot_name` with `pg_replication_slots` on the primary. With `use_slots` on, Patroni creates the slot within a loop or two.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  replication slot "pg2" specified by "primary_slot_name" does not exist on primary server'
  - id: slot_sync_name_taken
    signs: ['^exiting from slot synchronization because same name slot']
    says: A slot of this standby has the name of a failover slot, which ends all slot synchronization.
    advice: Let only one of Patroni's `slots` and `sync_replication_slots` manage that slot. If the standby's own copy has no consumer, drop it there with `pg_drop_replication_slot`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  exiting from slot synchronization because same name slot "cdc" already exists on the standby'
  - id: slot_sync_cascading
    signs: ['^cannot synchronize replication slots from a standby server']
    says: A cascading standby cannot synchronize slots.
    advice: Turn `sync_replication_slots` off on this member, or let it stream from the primary (see its `replicatefrom` tag).
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  cannot synchronize replication slots from a standby server'
  - id: slot_sync_not_ready
    signs: ['^could not synchronize replication slot']
    rank: symptom
    says: The standby's copy of a logical slot is not usable yet and would not survive a failover.
    advice: Let the slot's consumer read on the primary, so that the slot moves forward. The copy is ready when `pg_replication_slots` here shows it as synced and not temporary.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not synchronize replication slot "cdc"'
  - id: slot_sync_standby_behind
    signs: ['^skipping slot synchronization because the received slot sync']
    rank: symptom
    says: A logical consumer is ahead of this standby, so its slot cannot be copied for now.
    advice: Check this standby's lag in `patronictl list`. Listing its slot in `synchronized_standby_slots` on the primary makes consumers wait for it, also while it is down.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  skipping slot synchronization because the received slot sync LSN 0/5000110 for slot "cdc" is ahead of the standby position 0/5000028'
  - id: slot_sync_positions_differ
    signs: ['^cannot synchronize local slot | ^synchronized confirmed_flush for slot']
    rank: symptom
    says: The standby's copy of a logical slot is at another position than it should be.
    advice: Compare `confirmed_flush_lsn` in `pg_replication_slots` here and on the primary, and install the latest minor release. Do not rely on this copy until they agree.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  cannot synchronize local slot "cdc"'
  - id: slot_sync_primary_unreachable
    signs: ['^synchronization worker " … could not connect to the primary server | ^could not fetch failover logical slots info | ^could not fetch primary slot name | ^could not fetch primary_slot_name | ^failed to fetch tuple for the primary server slot']
    rank: symptom
    says: Slot synchronization cannot query the primary, so the copies on this standby fall behind.
    advice: Try `primary_conninfo` with psql from this host. The replication user needs a pg_hba.conf line and a password entry for its dbname, not only for replication.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  synchronization worker "slotsync worker" could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: Connection refused'
  - id: synced_slot_read_on_standby
    signs: ['^cannot use replication slot … for logical decoding']
    says: Something tries to read or advance a standby's synchronized copy of a slot.
    advice: Point the consumer at the primary, and do not list a slot that PostgreSQL synchronizes under Patroni's `slots` as well.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  cannot use replication slot "cdc" for logical decoding'

  # Logical decoding
  - id: decoding_needs_wal_level
    signs: ['^logical decoding requires … wal_level | ^logical decoding on standby requires | ^"wal_level" is insufficient to publish | ^wal_level is insufficient to publish']
    says: Logical replication does not work at the present wal_level.
    advice: Set `wal_level` to logical with `patronictl edit-config`; it takes effect on each member, the primary included, at its next restart.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  logical decoding requires "wal_level" >= "logical"'
  - id: decoding_wrong_connection
    signs: ['^logical decoding cannot be used while in recovery | ^logical decoding requires a database connection']
    says: A logical consumer reached a standby that cannot decode, or connected without a database.
    advice: Point the consumer at the primary, with `replication=database` and a dbname. Standbys decode only from PostgreSQL 16 on.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  logical decoding cannot be used while in recovery'
  - id: output_plugin_not_listed
    signs: ['^library … may not be used as an output plugin']
    says: A slot's output plugin is not on the list of trusted ones, so its consumer receives nothing.
    advice: Add the plugin to the present entries of `output_plugin_libraries` with `patronictl edit-config`, if every role with REPLICATION may use it.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  library "wal2json" may not be used as an output plugin'
  - id: output_plugin_unfit
    signs: ['^output plugins have to | ^logical streaming … requires a … callback | ^logical replication at prepare time requires | ^output plugin used XID | ^streaming requested, but not supported | ^two-phase commit requested, but not supported | ^client sent proto_version= | ^requested proto_version= | ^unrecognized pgoutput option']
    says: The output plugin cannot do what the logical consumer asks for.
    advice: Match the consumer's `proto_version`, `streaming` and `two_phase` options to this server's version, and update the plugin that `pg_replication_slots` names.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  client sent proto_version=5 but server only supports protocol 4 or lower'
  - id: decoding_snapshot_damaged
    signs: ['^snapbuild state file | ^checksum mismatch for snapbuild state file']
    says: A saved snapshot for logical decoding is damaged, so slots that need it cannot go on.
    advice: Keep a copy of pg_logical and look for disk errors in `dmesg`. If the slot fails at each attempt, its consumer has to be set up anew with a new slot.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  snapbuild state file "pg_logical/snapshots/0-5000028.snap" has wrong magic number: 0 instead of 1369563137'
  - id: decoding_first_snapshot
    signs: ['^initial slot snapshot too large | ^cannot build an initial slot snapshot']
    rank: symptom
    says: A new logical slot could not get its first snapshot.
    advice: Try again when `pg_stat_activity` shows no long writing transactions, above all none with many savepoints.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  initial slot snapshot too large'
  - id: decoding_wal_unreadable
    signs: ['^could not find record while sending logically-decoded data | ^could not find logical decoding starting point | ^could not find record for logical decoding | ^could not find record while advancing replication slot']
    rank: symptom
    says: Logical decoding cannot read the WAL that a slot needs.
    advice: Run `pg_waldump` from the slot's `restart_lsn` and compare the segment with the archive's. Without an intact copy, the consumer has to be set up anew.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not find record while sending logically-decoded data: invalid record length at 0/5000028: expected at least 24, got 0'
  - id: decoding_change_failed
    signs: ['^could not map filenumber | ^could not map filenode | ^could not open relation with OID … (for filen | ^could not open toast relation with OID | ^got sequence entry … for toast chunk | ^unexpected type of toast chunk | ^invalid ordering of speculative insertion | ^tuplecid value in changequeue | ^xl_heap_new_cid record without | ^subtransaction logged without previous top-level']
    says: Logical decoding cannot make sense of a change, so the slot stands still and holds WAL.
    advice: Install the latest minor release and watch the size of pg_wal. If the slot still fails at the same position, its consumer has to be set up anew with a new slot.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not map filenumber "base/16384/16402" to relation OID'
  - id: decoding_spill_failed
    signs: ['^could not write to data file for XID | ^could not read from reorderbuffer spill file | ^unexpected message left in streaming transaction | ^incorrect length … in streaming transaction']
    rank: symptom
    says: Logical replication cannot use the file that holds a large transaction.
    advice: Check the data volume with `df -h` and `dmesg`; the transaction is sent again at the next connection. A higher `logical_decoding_work_mem` on the publisher spills less.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not read from reorderbuffer spill file: read 12 instead of 88 bytes'
  - id: publication_absent
    signs: ['^skipped loading publication']
    says: A consumer names a publication that did not exist at that point of the WAL, so its changes are not sent.
    advice: Compare the consumer's publication names with `pg_publication` in the slot's database. Changes from before a publication was created have to be copied separately.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  skipped loading publication "orders_pub"'
  - id: publications_disagree
    signs: ['^cannot use different column lists for table | ^cannot use different values of publish_generated_columns']
    says: Two publications of one subscription publish different columns of a table.
    advice: Give the table the same columns in both with `ALTER PUBLICATION`, or subscribe to only one of them.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  cannot use different column lists for table "public.orders" in different publications'

  # Subscriptions
  - id: subscription_workers_full
    signs: ['^out of logical replication worker slots']
    says: A subscription or a table's first copy cannot start for lack of workers.
    advice: Raise `max_logical_replication_workers`, and `max_worker_processes` with it; both take a restart, standbys first. Under Patroni, use `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  out of logical replication worker slots'
  - id: origins_exceed_setting
    signs: ['^could not find free replication state, increase']
    breaks: server
    says: More replication origins are on disk than the settings allow, so PostgreSQL does not start.
    advice: Raise the setting that the line names to at least its former value or the primary's, with `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  could not find free replication state, increase "max_active_replication_origins"'
  - id: origins_full
    signs: ['^could not find free replication state slot | ^cannot start logical replication workers when | ^cannot query or manipulate replication origin when']
    says: There is no room to track the progress of another subscription.
    advice: Raise `max_active_replication_origins` (before PostgreSQL 18, `max_replication_slots`) above the number of subscriptions plus table copies on all members; it takes a restart. Under Patroni, use `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not find free replication state slot for replication origin with ID 11'
  - id: origin_unavailable
    signs: ['^replication origin with … is already active for PID | ^could not drop replication origin with | ^could not find replication state slot for | ^could not find free replication origin | ^replication origin with … is already active in another process']
    rank: symptom
    says: A replication origin cannot be taken, usually because an earlier worker still holds it.
    advice: Look up the PID in `pg_stat_activity` and the origin in `pg_replication_origin`. The worker tries again by itself once the origin is free.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  replication origin with ID 1 is already active for PID 4211'
  - id: publisher_unreachable
    risk: subscription
    signs: ['^could not connect to the publisher | ^apply worker for subscription … could not connect | ^table synchronization worker for subscription … could not connect | ^data stream from publisher has ended']
    rank: symptom
    says: A subscription has no connection to its publisher, whose slot holds WAL meanwhile.
    advice: Try `subconninfo` from `pg_subscription` with psql on this host. It should lead to the publisher's current primary; change it with `ALTER SUBSCRIPTION NAME CONNECTION`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  apply worker for subscription "orders_sub" could not connect to the publisher: connection to server at "10.0.1.1", port 5432 failed: Connection refused'
  - id: publisher_silent
    signs: ['^terminating logical replication worker due to timeout']
    says: The publisher sent nothing for wal_receiver_timeout, so the subscription reconnects.
    advice: Check that the publisher is reachable with `pg_isready`. If this happens while it decodes large transactions, raise `wal_receiver_timeout` here.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  terminating logical replication worker due to timeout'
  - id: subscriber_table_differs
    risk: subscription
    signs: ['^logical replication target relation … does not exist | ^logical replication target relation … is missing | ^logical replication target relation … has incompatible generated | ^incorrect binary data format in logical replication column']
    says: A table on the subscriber is missing or differs from the published one, so the subscription stands still.
    advice: Create or alter the table here to match `\d TABLE` on the publisher; schema changes are not replicated. The worker then goes on by itself.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  logical replication target relation "public.orders" is missing replicated column: "note"'
  - id: subscriber_identity_differs
    signs: ['^logical replication target relation … REPLICA IDENTITY | ^publisher did not send replica identity column']
    says: The subscriber cannot identify the rows to update or delete, so the subscription stands still.
    advice: Give the subscriber's table the same primary key or `REPLICA IDENTITY` index as the publisher's.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  publisher did not send replica identity column expected by the logical replication target relation "public.orders"'
  - id: subscriber_key_conflict
    risk: subscription
    signs: ['^conflict detected on relation … conflict=insert_exists | ^conflict detected on relation … conflict=update_exists | ^conflict detected on relation … conflict=multiple_unique_conflicts']
    says: A replicated row collides with a local one, so the subscription stands still.
    advice: Compare the two rows in the DETAIL line and change the local one so that the key is free. `ALTER SUBSCRIPTION NAME SKIP` also gets past it, but loses the whole remote transaction.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  conflict detected on relation "public.orders": conflict=insert_exists'
  - id: subscriber_rows_differ
    signs: ['^conflict detected on relation']
    rank: symptom
    says: A replicated change met a row that is missing or was changed by someone else; replication goes on.
    advice: Compare the row in the DETAIL line on both sides, and find what else writes to this table. `pg_stat_subscription_stats` counts such conflicts.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  conflict detected on relation "public.orders": conflict=update_missing'
  - id: subscriber_row_security
    signs: ['^user " … cannot replicate into relation with row-level security']
    says: Row-level security keeps a subscription from writing to a table.
    advice: Exempt the named role with `ALTER ROLE NAME BYPASSRLS` if that is acceptable, or lift `FORCE ROW LEVEL SECURITY` from a table that it owns.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  user "app" cannot replicate into relation with row-level security enabled: "orders"'
  - id: subscription_lacks_slot
    signs: ['^subscription has no replication slot set']
    says: A subscription cannot run without a slot.
    advice: Name its slot on the publisher with `ALTER SUBSCRIPTION NAME SET (slot_name = 'SLOT')`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  subscription has no replication slot set'
  - id: subscription_disabled_itself
    signs: ['^subscription " … has been disabled because of an error']
    rank: symptom
    says: A subscription turned itself off, and its slot holds WAL on the publisher.
    advice: Mend what the same process reported in the ERROR just before, then run `ALTER SUBSCRIPTION NAME ENABLE`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  subscription "orders_sub" has been disabled because of an error'
  - id: table_copy_failed
    signs: ['^could not fetch table info for table | ^could not fetch column list info | ^could not fetch table WHERE clause info | ^table " … not found on publisher | ^could not start initial contents copy | ^table copy could not | ^too many columns in remote table']
    rank: symptom
    says: The first copy of a subscribed table failed and will be tried again.
    advice: Check on the publisher that the table exists and the subscription's user has SELECT on it. If it was dropped there, run `ALTER SUBSCRIPTION NAME REFRESH PUBLICATION`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not start initial contents copy for table "public.orders": ERROR:  permission denied for table orders'
  - id: apply_worker_failed
    risk: subscription
    messages: [worker_exit]
    signs: ['"logical replication worker" | "logical replication apply worker" | "logical replication tablesync worker"']
    rank: symptom
    says: A worker of a subscription ended with an error, and tries the same change again.
    advice: Read the ERROR that the worker with this PID logged just before, and mend what it names, such as a local row with the same key. `pg_stat_subscription` shows when the worker stays up.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  background worker "logical replication worker" (PID 812) exited with exit code 1'
  - id: apply_worker_lost
    signs: ['^lost connection to the logical replication | ^logical replication parallel apply worker exited due to error | ^logical replication parallel apply worker for subscription … will stop | ^could not send data to shared-memory queue | ^logical replication worker slot … cannot attach']
    rank: symptom
    says: A worker of a subscription ended, and the subscription starts over from its last commit.
    advice: Read the other worker's ERROR just before this line. If only parallel apply fails, use `ALTER SUBSCRIPTION NAME SET (streaming = on)`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  lost connection to the logical replication parallel apply worker'
  - id: logical_stream_malformed
    signs: ['^invalid logical replication message type | ^invalid transaction ID in streamed replication | ^incorrect commit LSN | ^incorrect prepare LSN | ^tablesync worker received a | ^STREAM … message without STREAM | ^duplicate STREAM START | ^ORIGIN message sent out of order | ^no relation map entry for remote relation | ^logical replication column … not found in tuple | _lsn not set in begin | _lsn is not set in | ^unrecognized flags … message | ^invalid two-phase transaction ID | ^expected new tuple but got | ^expected action '' | ^unrecognized data representation type | ^unrecognized message type received from logical']
    rank: symptom
    says: A subscription received changes that break the replication protocol.
    advice: Install the latest minor release on publisher and subscriber, and check in the publisher's `pg_replication_slots` that the slot uses pgoutput.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  ORIGIN message sent out of order'

  # Routine
  - id: wal_routine
    signs: ['^cannot continue WAL streaming, recovery has already ended | ^replication slot synchronization will not start because promotion | ^replication slot synchronization will stop because of a parameter | ^removing stale two-phase state | ^skip-LSN of subscription | ^creating missing WAL directory | ^successfully skipped missing contrecord']
    rank: harmless
    says: PostgreSQL tidied up after a start, a promotion or a changed setting.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  cannot continue WAL streaming, recovery has already ended'
  - id: subscription_command_notes
    signs: ['^subscription was created, but is not connected | ^tables were not subscribed, you will have to run | ^subscription " … requested copy_data with origin | ^publication … not exist on the publisher']
    rank: harmless
    says: PostgreSQL warned the client that created or changed a subscription.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  subscription was created, but is not connected'

  # Fallbacks for replication connections
  - id: conninfo_malformed
    signs: ['FATAL:  invalid connection string syntax | ^could not parse connection string']
    rank: symptom
    says: The connection string for the upstream server cannot be parsed.
    advice: 'Check `SHOW primary_conninfo`: it takes key=value pairs that this host''s libpq knows, with single quotes around values that hold spaces.'
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  invalid connection string syntax: missing "=" after "pg1" in connection info string'
  - id: stream_end_failed
    signs: ['^error while shutting down streaming COPY | ^error reading result of streaming command | ^unexpected result after CommandComplete | ^unexpected result set after end-of-streaming | ^cannot execute new commands while WAL sender is in stopping mode']
    rank: symptom
    says: A replication connection ended out of order, usually because the upstream is shutting down.
    advice: Read the upstream's PostgreSQL log at this time, and check in `pg_stat_replication` on the leader that the receiver has reconnected.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  error reading result of streaming command: server closed the connection unexpectedly'
  - id: stream_protocol_broken
    signs: ['^invalid response from primary server | ^primary reported unexpected file name | ^invalid WAL message received | ^invalid keepalive message received | ^invalid replication message type | ^invalid standby message type | ^unexpected message type " | ^invalid query response | ^could not parse WAL location']
    rank: symptom
    says: One end of a replication connection sent something that the other does not understand.
    advice: Connect the standby or consumer straight to PostgreSQL, with no pooler between, and compare the versions at both ends. For a standby, the address is in `primary_conninfo`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  invalid response from primary server'
