# PostgreSQL's key messages where lc_messages is German, Russian, French, Spanish, Italian, Japanese or Chinese.
#
# The heads and level words are in postgresql.yaml. The translations are those of the server's message catalogues
# (src/backend/po/*.po of releases 15 and 19; the messages are older, and most of the translations too).
component: postgresql
name: PostgreSQL
role: server
versions: "13 to 19"

messages:
  # German
  - id: stream_wal_removed_de
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'konnte keine Daten vom WAL-Stream empfangen: FEHLER:  das angeforderte WAL-Segment (?<segment>[0-9A-F]{24}) wurde schon entfernt$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  konnte keine Daten vom WAL-Stream empfangen: FEHLER:  das angeforderte WAL-Segment 000000010000000000000003 wurde schon entfernt', fields: {segment: '000000010000000000000003'}}
  - id: ready_de
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem ist bereit, um Verbindungen anzunehmen$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem ist bereit, um Verbindungen anzunehmen', fields: {}}
  - id: ready_read_only_de
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem ist bereit, um lesende Verbindungen anzunehmen$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem ist bereit, um lesende Verbindungen anzunehmen', fields: {}}
  - id: not_yet_consistent_de
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'das Datenbanksystem nimmt noch keine Verbindungen an$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  das Datenbanksystem nimmt noch keine Verbindungen an', fields: {reason: 'not_accepting'}}
  - id: promote_request_de
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Anforderung zum Befördern empfangen$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Anforderung zum Befördern empfangen', fields: {}}
  - id: new_timeline_de
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'gewählte neue Zeitleisten-ID: (?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  gewählte neue Zeitleisten-ID: 2', fields: {timeline: '2'}}
  - id: redo_starts_de
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Redo beginnt bei (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Redo beginnt bei 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: consistent_de
    meaning: Recovery has reached a consistent state.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'konsistenter Wiederherstellungszustand erreicht bei (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  konsistenter Wiederherstellungszustand erreicht bei 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: redo_done_de
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Redo fertig bei (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Redo fertig bei 0/4015EB0 Systembenutzung: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
  - id: last_completed_de
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'letzte vollständige Transaktion war bei Logzeit (?<time>[0-9A-Za-z:.+/ -]{8,64}?)$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  letzte vollständige Transaktion war bei Logzeit 2025-08-10 21:57:22.104+00', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_de
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Wiederherstellung aus Archiv abgeschlossen$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Wiederherstellung aus Archiv abgeschlossen', fields: {}}
  - id: smart_shutdown_de
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'intelligentes Herunterfahren verlangt$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  intelligentes Herunterfahren verlangt', fields: {mode: 'smart'}}
  - id: fast_shutdown_de
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'schnelles Herunterfahren verlangt$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  schnelles Herunterfahren verlangt', fields: {mode: 'fast'}}
  - id: immediate_shutdown_de
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'sofortiges Herunterfahren verlangt$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  sofortiges Herunterfahren verlangt', fields: {mode: 'immediate'}}
  - id: shutting_down_de
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'fahre herunter$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  fahre herunter', fields: {}}
  - id: shut_down_de
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem ist heruntergefahren$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem ist heruntergefahren', fields: {}}
  - id: was_shut_down_de
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem wurde am (?<time>[0-9A-Za-z:.+/ -]{8,64}) heruntergefahren$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem wurde am 2025-08-10 21:57:22 UTC heruntergefahren', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_de
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem wurde während der Wiederherstellung am (?<time>[0-9A-Za-z:.+/ -]{8,64}) heruntergefahren$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem wurde während der Wiederherstellung am 2025-08-10 21:57:22 UTC heruntergefahren', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_de
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem wurde unterbrochen; letzte bekannte Aktion am (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem wurde unterbrochen; letzte bekannte Aktion am 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_de
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Datenbanksystem wurde nicht richtig heruntergefahren; automatische Wiederherstellung läuft$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Datenbanksystem wurde nicht richtig heruntergefahren; automatische Wiederherstellung läuft', fields: {}}
  - id: standby_mode_de
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Standby-Modus eingeschaltet$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Standby-Modus eingeschaltet', fields: {}}
  - id: started_streaming_de
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'WAL-Streaming vom Primärserver gestartet bei (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) auf Zeitleiste (?<timeline>\d+)$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  WAL-Streaming vom Primärserver gestartet bei 0/4015EB0 auf Zeitleiste 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
  - id: replication_terminated_de
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Replikation wurde durch Primärserver beendet$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  Replikation wurde durch Primärserver beendet', fields: {}}
  - id: stream_broken_de
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'konnte keine Daten vom WAL-Stream empfangen: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  konnte keine Daten vom WAL-Stream empfangen: something else', fields: {error: 'something else', reason: 'other'}}
  - id: forked_before_recovery_point_de
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'neue Zeitleiste (?<timeline>\d+) zweigte von der aktuellen Datenbanksystemzeitleiste (?<old_timeline>\d+) vor dem aktuellen Wiederherstellungspunkt (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) ab$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  neue Zeitleiste 2 zweigte von der aktuellen Datenbanksystemzeitleiste 1 vor dem aktuellen Wiederherstellungspunkt 0/4015EB0 ab', fields: {timeline: '2', old_timeline: '1', lsn: '0/4015EB0', reason: 'forked_before'}}
  - id: not_child_de
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'angeforderte Zeitleiste (?<timeline>\d+) ist kein Kind der History dieses Servers$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  angeforderte Zeitleiste 2 ist kein Kind der History dieses Servers', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_de
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: '(?:konnte nicht mit dem Primärserver verbinden|Streaming-Replication-Receiver ».{1,200}?« konnte nicht mit dem Primärserver verbinden): (?:Verbindung zum Server auf »(?<host>.{1,200}?)« \((?<address>[^)]+)\), Port (?<port>\d+) fehlgeschlagen: )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  konnte nicht mit dem Primärserver verbinden: connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  konnte nicht mit dem Primärserver verbinden: Verbindung zum Server auf »pg1« (10.0.0.1), Port 5432 fehlgeschlagen: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  Streaming-Replication-Receiver »pg2« konnte nicht mit dem Primärserver verbinden: Verbindung zum Server auf »pg1« (10.0.0.1), Port 5432 fehlgeschlagen: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_de
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'WAL-Receiver-Prozess wird abgebrochen aufgrund von Anweisung des Administrators$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  WAL-Receiver-Prozess wird abgebrochen aufgrund von Anweisung des Administrators', fields: {reason: 'admin'}}
  - id: receiver_timeout_de
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'WAL-Receiver-Prozess wird abgebrochen wegen Zeitüberschreitung$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  WAL-Receiver-Prozess wird abgebrochen wegen Zeitüberschreitung', fields: {reason: 'timeout'}}
  - id: sender_timeout_de
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'WAL-Sender-Prozess wird abgebrochen wegen Zeitüberschreitung bei der Replikation$'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  WAL-Sender-Prozess wird abgebrochen wegen Zeitüberschreitung bei der Replikation', fields: {reason: 'timeout'}}
  - id: session_admin_de
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Verbindung wird abgebrochen aufgrund von Anweisung des Administrators$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  Verbindung wird abgebrochen aufgrund von Anweisung des Administrators', fields: {reason: 'admin'}}
  - id: session_crash_de
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Verbindung wird abgebrochen wegen Absturz eines anderen Serverprozesses$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  Verbindung wird abgebrochen wegen Absturz eines anderen Serverprozesses', fields: {reason: 'crash'}}
  - id: terminating_others_de
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'aktive Serverprozesse werden abgebrochen$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  aktive Serverprozesse werden abgebrochen', fields: {}}
  - id: reinitializing_de
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'alle Serverprozesse beendet; initialisiere neu$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  alle Serverprozesse beendet; initialisiere neu', fields: {}}
  - id: starting_up_de
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'das Datenbanksystem startet$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  das Datenbanksystem startet', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_de
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'das Datenbanksystem fährt herunter$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  das Datenbanksystem fährt herunter', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_de
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'das Datenbanksystem ist im Wiederherstellungsmodus$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  das Datenbanksystem ist im Wiederherstellungsmodus', fields: {reason: 'recovery'}}
  - id: too_many_clients_de
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'tut mir leid, schon zu viele Verbindungen$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  tut mir leid, schon zu viele Verbindungen', fields: {reason: 'clients'}}
  - id: slots_reserved_de
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: '(?:die verbleibenden Verbindungen sind für Superuser auf Nicht-Replikationsverbindungen reserviert$|die verbleibenden Verbindungen sind für Rollen mit )'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  die verbleibenden Verbindungen sind für Superuser auf Nicht-Replikationsverbindungen reserviert', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  die verbleibenden Verbindungen sind für Rollen mit dem SUPERUSER-Attribut reserviert', fields: {reason: 'reserved'}}
  - id: password_failed_de
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'Passwort-Authentifizierung für Benutzer »(?<user>[^\s"]+?)« fehlgeschlagen$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  Passwort-Authentifizierung für Benutzer »app« fehlgeschlagen', fields: {user: 'app', reason: 'password'}}
  - id: no_valid_checkpoint_de
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: '(?:konnte keinen gültigen Checkpoint-Datensatz finden$|konnte keinen gültigen Checkpoint-Datensatz bei [0-9A-F]{1,8}/[0-9A-F]{1,8} finden$)'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  konnte keinen gültigen Checkpoint-Datensatz finden', fields: {reason: 'checkpoint'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  konnte keinen gültigen Checkpoint-Datensatz bei 0/04015EB0 finden', fields: {reason: 'checkpoint'}}
  - id: fetching_history_de
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/de.po
    pattern: 'hole Zeitleisten-History-Datei für Zeitleiste (?<timeline>\d+) vom Primärserver$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  hole Zeitleisten-History-Datei für Zeitleiste 2 vom Primärserver', fields: {timeline: '2'}}
  # Russian
  - id: stream_wal_removed_ru
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'не удалось получить данные из потока WAL: ОШИБКА:  запрошенный сегмент WAL (?<segment>[0-9A-F]{24}) уже удалён$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  не удалось получить данные из потока WAL: ОШИБКА:  запрошенный сегмент WAL 000000010000000000000003 уже удалён', fields: {segment: '000000010000000000000003'}}
  - id: ready_ru
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД готова принимать подключения$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  система БД готова принимать подключения', fields: {}}
  - id: ready_read_only_ru
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД готова принимать подключения в режиме "только чтение"$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  система БД готова принимать подключения в режиме "только чтение"', fields: {}}
  - id: not_yet_consistent_ru
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД ещё не принимает подключения$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  система БД ещё не принимает подключения', fields: {reason: 'not_accepting'}}
  - id: promote_request_ru
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'получен запрос повышения статуса$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  получен запрос повышения статуса', fields: {}}
  - id: new_timeline_ru
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'выбранный ID новой линии времени: (?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  выбранный ID новой линии времени: 2', fields: {timeline: '2'}}
  - id: redo_starts_ru
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'запись REDO начинается со смещения (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  запись REDO начинается со смещения 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: consistent_ru
    meaning: Recovery has reached a consistent state.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'согласованное состояние восстановления достигнуто в позиции (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  согласованное состояние восстановления достигнуто в позиции 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: redo_done_ru
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'записи REDO обработаны до смещения (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  записи REDO обработаны до смещения 0/4015EB0, нагрузка системы: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
  - id: last_completed_ru
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'последняя завершённая транзакция была выполнена в (?<time>[0-9A-Za-z:.+/ -]{8,64}?)$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  последняя завершённая транзакция была выполнена в 2025-08-10 21:57:22.104+00', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_ru
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'восстановление архива завершено$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  восстановление архива завершено', fields: {}}
  - id: smart_shutdown_ru
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'получен запрос на "вежливое" выключение$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  получен запрос на "вежливое" выключение', fields: {mode: 'smart'}}
  - id: fast_shutdown_ru
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'получен запрос на быстрое выключение$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  получен запрос на быстрое выключение', fields: {mode: 'fast'}}
  - id: immediate_shutdown_ru
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'получен запрос на немедленное выключение$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  получен запрос на немедленное выключение', fields: {mode: 'immediate'}}
  - id: shutting_down_ru
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'выключение$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  выключение', fields: {}}
  - id: shut_down_ru
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД выключена$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  система БД выключена', fields: {}}
  - id: was_shut_down_ru
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД была выключена: (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  система БД была выключена: 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_ru
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД была выключена в процессе восстановления: (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  система БД была выключена в процессе восстановления: 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_ru
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'работа системы БД была прервана; последний момент работы: (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  работа системы БД была прервана; последний момент работы: 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_ru
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система БД была остановлена нештатно; производится автоматическое восстановление$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  система БД была остановлена нештатно; производится автоматическое восстановление', fields: {}}
  - id: standby_mode_ru
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'переход в режим резервного сервера$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  переход в режим резервного сервера', fields: {}}
  - id: started_streaming_ru
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'начало передачи (?:журнала|WAL) с главного сервера, с позиции (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) на линии времени (?<timeline>\d+)$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  начало передачи журнала с главного сервера, с позиции 0/4015EB0 на линии времени 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  начало передачи WAL с главного сервера, с позиции 0/04015EB0 на линии времени 2', fields: {lsn: '0/04015EB0', timeline: '2'}}
  - id: replication_terminated_ru
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'репликация прекращена главным сервером$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  репликация прекращена главным сервером', fields: {}}
  - id: stream_broken_ru
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'не удалось получить данные из потока WAL: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  не удалось получить данные из потока WAL: something else', fields: {error: 'something else', reason: 'other'}}
  - id: forked_before_recovery_point_ru
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'новая линия времени (?<timeline>\d+) ответвилась от текущей линии времени базы данных (?<old_timeline>\d+) до текущей точки восстановления (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  новая линия времени 2 ответвилась от текущей линии времени базы данных 1 до текущей точки восстановления 0/4015EB0', fields: {timeline: '2', old_timeline: '1', lsn: '0/4015EB0', reason: 'forked_before'}}
  - id: not_child_ru
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'в истории сервера нет ответвления запрошенной линии времени (?<timeline>\d+)$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  в истории сервера нет ответвления запрошенной линии времени 2', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_ru
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: '(?:не удалось подключиться к главному серверу|приёмник потоковой репликации ".{1,200}?" не смог подключиться к главному серверу): (?:подключиться к серверу "(?<host>.{1,200}?)" \((?<address>[^)]+)\), порту (?<port>\d+) не удалось: )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  не удалось подключиться к главному серверу: connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  не удалось подключиться к главному серверу: подключиться к серверу "pg1" (10.0.0.1), порту 5432 не удалось: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  приёмник потоковой репликации "pg2" не смог подключиться к главному серверу: подключиться к серверу "pg1" (10.0.0.1), порту 5432 не удалось: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_ru
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'завершение процесса считывания журнала по команде администратора$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  завершение процесса считывания журнала по команде администратора', fields: {reason: 'admin'}}
  - id: receiver_timeout_ru
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'завершение приёма журнала из-за тайм-аута$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  завершение приёма журнала из-за тайм-аута', fields: {reason: 'timeout'}}
  - id: sender_timeout_ru
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'завершение процесса передачи журнала из-за тайм-аута репликации$'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  завершение процесса передачи журнала из-за тайм-аута репликации', fields: {reason: 'timeout'}}
  - id: session_admin_ru
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'закрытие подключения по команде администратора$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  закрытие подключения по команде администратора', fields: {reason: 'admin'}}
  - id: session_crash_ru
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'закрытие подключения из-за краха другого серверного процесса$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  закрытие подключения из-за краха другого серверного процесса', fields: {reason: 'crash'}}
  - id: terminating_others_ru
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'завершение всех остальных активных серверных процессов$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  завершение всех остальных активных серверных процессов', fields: {}}
  - id: reinitializing_ru
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'все серверные процессы завершены\.\.\. переинициализация$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  все серверные процессы завершены... переинициализация', fields: {}}
  - id: starting_up_ru
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система баз данных запускается$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  система баз данных запускается', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_ru
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система баз данных останавливается$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  система баз данных останавливается', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_ru
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'система баз данных в режиме восстановления$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  система баз данных в режиме восстановления', fields: {reason: 'recovery'}}
  - id: too_many_clients_ru
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'извините, уже слишком много клиентов$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  извините, уже слишком много клиентов', fields: {reason: 'clients'}}
  - id: slots_reserved_ru
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: '(?:оставшиеся слоты подключений зарезервированы для подключений суперпользователя \(не для репликации\)$|оставшиеся слоты подключений зарезервированы для подключений ролей )'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  оставшиеся слоты подключений зарезервированы для подключений суперпользователя (не для репликации)', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  оставшиеся слоты подключений зарезервированы для подключений ролей с атрибутом SUPERUSER', fields: {reason: 'reserved'}}
  - id: password_failed_ru
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'пользователь "(?<user>[^\s"]+?)" не прошёл проверку подлинности \(по паролю\)$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] ВАЖНО:  пользователь "app" не прошёл проверку подлинности (по паролю)', fields: {user: 'app', reason: 'password'}}
  - id: no_valid_checkpoint_ru
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: '(?:не удалось считать правильную запись контрольной точки$|не удалось найти корректную запись контрольной точки в [0-9A-F]{1,8}/[0-9A-F]{1,8}$)'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  не удалось считать правильную запись контрольной точки', fields: {reason: 'checkpoint'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  не удалось найти корректную запись контрольной точки в 0/04015EB0', fields: {reason: 'checkpoint'}}
  - id: startup_process_exited_ru
    meaning: The process that replays WAL exited with an error; an earlier FATAL line usually gives the reason.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'стартовый процесс \(PID (?<pid>\d+)\) завершился с кодом выхода (?<code>\d+)'
    event: server.start_failed
    set: {reason: startup_process}
    examples:
      - {line: '2022-12-06 17:45:30.605 MSK [1167] СООБЩЕНИЕ:  стартовый процесс (PID 1168) завершился с кодом выхода 1', fields: {pid: '1168', code: '1', reason: startup_process}, real: true}
  - id: startup_failed_ru
    meaning: PostgreSQL is shutting down because recovery failed; an earlier FATAL or PANIC line usually gives the reason.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'прерывание запуска из-за ошибки в стартовом процессе'
    event: server.start_failed
    set: {reason: startup_process}
    examples:
      - {line: '2022-12-06 17:45:30.605 MSK [1167] СООБЩЕНИЕ:  прерывание запуска из-за ошибки в стартовом процессе', fields: {reason: startup_process}, real: true}
  - id: fetching_history_ru
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/ru.po
    pattern: 'загрузка файла истории для линии времени (?<timeline>\d+) с главного сервера$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] СООБЩЕНИЕ:  загрузка файла истории для линии времени 2 с главного сервера', fields: {timeline: '2'}}
  # French
  - id: stream_wal_removed_fr
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'n''a pas pu recevoir des données du flux de WAL : ERREUR:  le segment demandé du journal de transaction, (?<segment>[0-9A-F]{24}), a déjà été supprimé$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  n''a pas pu recevoir des données du flux de WAL : ERREUR:  le segment demandé du journal de transaction, 000000010000000000000003, a déjà été supprimé', fields: {segment: '000000010000000000000003'}}
  - id: ready_fr
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données est prêt pour accepter les connexions$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de bases de données est prêt pour accepter les connexions', fields: {}}
  - id: ready_read_only_fr
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données est prêt pour accepter les connexions en lecture seule$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de bases de données est prêt pour accepter les connexions en lecture seule', fields: {}}
  - id: not_yet_consistent_fr
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données n''accepte pas encore de connexions$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  le système de bases de données n''accepte pas encore de connexions', fields: {reason: 'not_accepting'}}
  - id: promote_request_fr
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'a reçu une demande de promotion$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  a reçu une demande de promotion', fields: {}}
  - id: new_timeline_fr
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'identifiant d''un timeline nouvellement sélectionné : (?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  identifiant d''un timeline nouvellement sélectionné : 2', fields: {timeline: '2'}}
  - id: redo_starts_fr
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'la ré-exécution commence à (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  la ré-exécution commence à 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: consistent_fr
    meaning: Recovery has reached a consistent state.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'état de restauration cohérent atteint à (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  état de restauration cohérent atteint à 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: redo_done_fr
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'rejeu exécuté à (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  rejeu exécuté à 0/4015EB0 utilisation système : CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
  - id: last_completed_fr
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'la dernière transaction a eu lieu à (?<time>[0-9A-Za-z:.+/ -]{8,64}?) \(moment de la journalisation\)$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  la dernière transaction a eu lieu à 2025-08-10 21:57:22.104+00 (moment de la journalisation)', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_fr
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'restauration de l''archive terminée$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  restauration de l''archive terminée', fields: {}}
  - id: smart_shutdown_fr
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'a reçu une demande d''arrêt intelligent$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  a reçu une demande d''arrêt intelligent', fields: {mode: 'smart'}}
  - id: fast_shutdown_fr
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'a reçu une demande d''arrêt rapide$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  a reçu une demande d''arrêt rapide', fields: {mode: 'fast'}}
  - id: immediate_shutdown_fr
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'a reçu une demande d''arrêt immédiat$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  a reçu une demande d''arrêt immédiat', fields: {mode: 'immediate'}}
  - id: shutting_down_fr
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'arrêt en cours$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  arrêt en cours', fields: {}}
  - id: shut_down_fr
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de base de données est arrêté$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de base de données est arrêté', fields: {}}
  - id: was_shut_down_fr
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données a été arrêté à (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de bases de données a été arrêté à 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_fr
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données a été arrêté pendant la restauration à (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de bases de données a été arrêté pendant la restauration à 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_fr
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données a été interrompu ; dernier lancement connu à (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de bases de données a été interrompu ; dernier lancement connu à 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_fr
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données n''a pas été arrêté proprement ; restauration
automatique en cours$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  le système de bases de données n''a pas été arrêté proprement ; restauration
automatique en cours', fields: {}}
  - id: standby_mode_fr
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'entre en mode standby$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  entre en mode standby', fields: {}}
  - id: started_streaming_fr
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'démarré le flux des journaux depuis le principal à (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) sur la timeline (?<timeline>\d+)$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  démarré le flux des journaux depuis le principal à 0/4015EB0 sur la timeline 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
  - id: replication_terminated_fr
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'réplication terminée par le serveur primaire$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  réplication terminée par le serveur primaire', fields: {}}
  - id: stream_broken_fr
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'n''a pas pu recevoir des données du flux de WAL : (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  n''a pas pu recevoir des données du flux de WAL : something else', fields: {error: 'something else', reason: 'other'}}
  - id: forked_before_recovery_point_fr
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'la nouvelle timeline (?<timeline>\d+) a été créée à partir de la timeline de la base de données système (?<old_timeline>\d+)
avant le point de restauration courant (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  la nouvelle timeline 2 a été créée à partir de la timeline de la base de données système 1
avant le point de restauration courant 0/4015EB0', fields: {timeline: '2', old_timeline: '1', lsn: '0/4015EB0', reason: 'forked_before'}}
  - id: not_child_fr
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'la timeline requise (?<timeline>\d+) n''est pas un fils de l''historique de ce serveur$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  la timeline requise 2 n''est pas un fils de l''historique de ce serveur', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_fr
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'n''a pas pu se connecter au serveur principal : (?:la connexion au serveur sur « (?<host>.{1,200}?) » \((?<address>[^)]+)\), port (?<port>\d+) a échoué : )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  n''a pas pu se connecter au serveur principal : connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  n''a pas pu se connecter au serveur principal : la connexion au serveur sur « pg1 » (10.0.0.1), port 5432 a échoué : connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_fr
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'arrêt du processus walreceiver suite à la demande de l''administrateur$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  arrêt du processus walreceiver suite à la demande de l''administrateur', fields: {reason: 'admin'}}
  - id: receiver_timeout_fr
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'arrêt du processus walreceiver suite à l''expiration du délai de réplication$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  arrêt du processus walreceiver suite à l''expiration du délai de réplication', fields: {reason: 'timeout'}}
  - id: session_admin_fr
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'arrêt des connexions suite à la demande de l''administrateur$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  arrêt des connexions suite à la demande de l''administrateur', fields: {reason: 'admin'}}
  - id: session_crash_fr
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'arrêt de la connexion à cause de l''arrêt brutal d''un autre processus serveur$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  arrêt de la connexion à cause de l''arrêt brutal d''un autre processus serveur', fields: {reason: 'crash'}}
  - id: terminating_others_fr
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'arrêt des autres processus serveur actifs$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  arrêt des autres processus serveur actifs', fields: {}}
  - id: reinitializing_fr
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'tous les processus serveur sont arrêtés ; réinitialisation$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  tous les processus serveur sont arrêtés ; réinitialisation', fields: {}}
  - id: starting_up_fr
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données se lance$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  le système de bases de données se lance', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_fr
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de base de données s''arrête$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  le système de base de données s''arrête', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_fr
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'le système de bases de données est en cours de restauration$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  le système de bases de données est en cours de restauration', fields: {reason: 'recovery'}}
  - id: too_many_clients_fr
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'désolé, trop de clients sont déjà connectés$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  désolé, trop de clients sont déjà connectés', fields: {reason: 'clients'}}
  - id: slots_reserved_fr
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'les emplacements de connexions restants sont réservés pour les connexions
superutilisateur non relatif à la réplication$'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  les emplacements de connexions restants sont réservés pour les connexions
superutilisateur non relatif à la réplication', fields: {reason: 'reserved'}}
  - id: password_failed_fr
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'authentification par mot de passe échouée pour l''utilisateur  « (?<user>[^\s"]+?) »$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  authentification par mot de passe échouée pour l''utilisateur  « app »', fields: {user: 'app', reason: 'password'}}
  - id: no_valid_checkpoint_fr
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'n''a pas pu localiser un enregistrement d''un point de vérification valide$'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  n''a pas pu localiser un enregistrement d''un point de vérification valide', fields: {reason: 'checkpoint'}}
  - id: fetching_history_fr
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/fr.po
    pattern: 'récupération du fichier historique pour la timeline (?<timeline>\d+) à partir du serveur principal$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  récupération du fichier historique pour la timeline 2 à partir du serveur principal', fields: {timeline: '2'}}
  # Spanish
  - id: stream_wal_removed_es
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'no se pudo recibir datos desde el flujo de WAL: ERROR:  el segmento de WAL solicitado (?<segment>[0-9A-F]{24}) ya ha sido eliminado$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  no se pudo recibir datos desde el flujo de WAL: ERROR:  el segmento de WAL solicitado 000000010000000000000003 ya ha sido eliminado', fields: {segment: '000000010000000000000003'}}
  - id: ready_es
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos está listo para aceptar conexiones$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos está listo para aceptar conexiones', fields: {}}
  - id: ready_read_only_es
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos está listo para aceptar conexiones de sólo lectura$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos está listo para aceptar conexiones de sólo lectura', fields: {}}
  - id: not_yet_consistent_es
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos aún no está aceptando conexiones$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  el sistema de bases de datos aún no está aceptando conexiones', fields: {reason: 'not_accepting'}}
  - id: promote_request_es
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'se recibió petición de promoción$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  se recibió petición de promoción', fields: {}}
  - id: new_timeline_es
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'seleccionado nuevo ID de timeline: (?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  seleccionado nuevo ID de timeline: 2', fields: {timeline: '2'}}
  - id: redo_starts_es
    meaning: Replay of WAL begins.
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'redo comienza en (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  redo comienza en 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: consistent_es
    meaning: Recovery has reached a consistent state.
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'el estado de recuperación consistente fue alcanzado en (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el estado de recuperación consistente fue alcanzado en 0/4015EB0', fields: {lsn: '0/4015EB0'}}
  - id: redo_done_es
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'redo listo en (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  redo listo en 0/4015EB0 utilización del sistema: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
  - id: last_completed_es
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'última transacción completada al tiempo de registro (?<time>[0-9A-Za-z:.+/ -]{8,64}?)$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  última transacción completada al tiempo de registro 2025-08-10 21:57:22.104+00', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_es
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'recuperación completa$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  recuperación completa', fields: {}}
  - id: smart_shutdown_es
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'se recibió petición de apagado inteligente$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  se recibió petición de apagado inteligente', fields: {mode: 'smart'}}
  - id: fast_shutdown_es
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'se recibió petición de apagado rápido$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  se recibió petición de apagado rápido', fields: {mode: 'fast'}}
  - id: immediate_shutdown_es
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'se recibió petición de apagado inmediato$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  se recibió petición de apagado inmediato', fields: {mode: 'immediate'}}
  - id: shutting_down_es
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'apagando$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  apagando', fields: {}}
  - id: shut_down_es
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos está apagado$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos está apagado', fields: {}}
  - id: was_shut_down_es
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos fue apagado en (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos fue apagado en 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_es
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos fue apagado durante la recuperación en (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos fue apagado durante la recuperación en 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_es
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos fue interrumpido; última vez en funcionamiento en (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos fue interrumpido; última vez en funcionamiento en 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_es
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de bases de datos no fue apagado apropiadamente; se está efectuando la recuperación automática$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el sistema de bases de datos no fue apagado apropiadamente; se está efectuando la recuperación automática', fields: {}}
  - id: standby_mode_es
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'entrando al modo standby$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  entrando al modo standby', fields: {}}
  - id: started_streaming_es
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'iniciando el flujo de WAL desde el primario en (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) en el timeline (?<timeline>\d+)$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  iniciando el flujo de WAL desde el primario en 0/4015EB0 en el timeline 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
  - id: replication_terminated_es
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'replicación terminada por el servidor primario$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  replicación terminada por el servidor primario', fields: {}}
  - id: stream_broken_es
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'no se pudo recibir datos desde el flujo de WAL: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  no se pudo recibir datos desde el flujo de WAL: something else', fields: {error: 'something else', reason: 'other'}}
  - id: forked_before_recovery_point_es
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'el nuevo timeline (?<timeline>\d+) bifurcó del timeline del sistema actual (?<old_timeline>\d+) antes del punto re recuperación actual (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  el nuevo timeline 2 bifurcó del timeline del sistema actual 1 antes del punto re recuperación actual 0/4015EB0', fields: {timeline: '2', old_timeline: '1', lsn: '0/4015EB0', reason: 'forked_before'}}
  - id: not_child_es
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el timeline solicitado (?<timeline>\d+) no es un hijo de la historia de este servidor$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  el timeline solicitado 2 no es un hijo de la historia de este servidor', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_es
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: '(?:no se pudo conectar al servidor primario|el receptor de replicación “streaming” «.{1,200}?» no se pudo conectar al servidor primario): (?:falló la conexión al servidor en «(?<host>.{1,200}?)» \((?<address>[^)]+)\), puerto (?<port>\d+): )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  no se pudo conectar al servidor primario: connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  no se pudo conectar al servidor primario: falló la conexión al servidor en «pg1» (10.0.0.1), puerto 5432: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  el receptor de replicación “streaming” «pg2» no se pudo conectar al servidor primario: falló la conexión al servidor en «pg1» (10.0.0.1), puerto 5432: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_es
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'terminando el proceso walreceiver debido a una orden del administrador$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  terminando el proceso walreceiver debido a una orden del administrador', fields: {reason: 'admin'}}
  - id: receiver_timeout_es
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'terminando el proceso walreceiver debido a que se agotó el tiempo de espera$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  terminando el proceso walreceiver debido a que se agotó el tiempo de espera', fields: {reason: 'timeout'}}
  - id: sender_timeout_es
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'terminando el proceso walsender debido a que se agotó el tiempo de espera de replicación$'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  terminando el proceso walsender debido a que se agotó el tiempo de espera de replicación', fields: {reason: 'timeout'}}
  - id: session_admin_es
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'terminando la conexión debido a una orden del administrador$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  terminando la conexión debido a una orden del administrador', fields: {reason: 'admin'}}
  - id: session_crash_es
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'terminando la conexión debido a una falla en otro proceso servidor$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  terminando la conexión debido a una falla en otro proceso servidor', fields: {reason: 'crash'}}
  - id: terminating_others_es
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'terminando todos los otros procesos de servidor activos$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  terminando todos los otros procesos de servidor activos', fields: {}}
  - id: reinitializing_es
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'todos los procesos fueron terminados; reinicializando$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  todos los procesos fueron terminados; reinicializando', fields: {}}
  - id: starting_up_es
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de base de datos está iniciándose$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  el sistema de base de datos está iniciándose', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_es
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de base de datos está apagándose$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  el sistema de base de datos está apagándose', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_es
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'el sistema de base de datos está en modo de recuperación$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  el sistema de base de datos está en modo de recuperación', fields: {reason: 'recovery'}}
  - id: too_many_clients_es
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'lo siento, ya tenemos demasiados clientes$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  lo siento, ya tenemos demasiados clientes', fields: {reason: 'clients'}}
  - id: slots_reserved_es
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: '(?:las conexiones restantes están reservadas a superusuarios y no de replicación$|las conexiones restantes están reservadas a roles con )'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  las conexiones restantes están reservadas a superusuarios y no de replicación', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  las conexiones restantes están reservadas a roles con el atributo SUPERUSER', fields: {reason: 'reserved'}}
  - id: password_failed_es
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'la autentificación password falló para el usuario «(?<user>[^\s"]+?)»$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  la autentificación password falló para el usuario «app»', fields: {user: 'app', reason: 'password'}}
  - id: no_valid_checkpoint_es
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-18'
    origin: src/backend/po/es.po
    pattern: 'no se pudo localizar un registro de punto de control válido$'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  no se pudo localizar un registro de punto de control válido', fields: {reason: 'checkpoint'}}
  - id: fetching_history_es
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/es.po
    pattern: 'trayendo el archivo de historia del timeline para el timeline (?<timeline>\d+) desde el servidor primario$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  trayendo el archivo de historia del timeline para el timeline 2 desde el servidor primario', fields: {timeline: '2'}}
  # Italian
  - id: stream_wal_removed_it
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:ricezione dati dallo stream WAL fallita|non è stato possibile ricevere dati dal flusso WAL): ERRORE:  il segmento WAL richiesto (?<segment>[0-9A-F]{24}) è (?:stato già|già stato) rimosso$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  ricezione dati dallo stream WAL fallita: ERRORE:  il segmento WAL richiesto 000000010000000000000003 è stato già rimosso', fields: {segment: '000000010000000000000003'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  non è stato possibile ricevere dati dal flusso WAL: ERRORE:  il segmento WAL richiesto 000000010000000000000003 è già stato rimosso', fields: {segment: '000000010000000000000003'}}
  - id: ready_it
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database è pronto ad accettare connessioni$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il database è pronto ad accettare connessioni', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database è pronto ad accettare connessioni', fields: {}}
  - id: ready_read_only_it
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il sistema (?:di database è pronto per accettare connessioni di|database è pronto ad accettare connessioni in) sola lettura$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema di database è pronto per accettare connessioni di sola lettura', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database è pronto ad accettare connessioni in sola lettura', fields: {}}
  - id: not_yet_consistent_it
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il sistema (?:di database non accetta ancora|database non sta ancora accettando) connessioni$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il sistema di database non accetta ancora connessioni', fields: {reason: 'not_accepting'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il sistema database non sta ancora accettando connessioni', fields: {reason: 'not_accepting'}}
  - id: promote_request_it
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:richiesta di promozione ricevuta|ricevuta richiesta di promozione)$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  richiesta di promozione ricevuta', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  ricevuta richiesta di promozione', fields: {}}
  - id: new_timeline_it
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:l''ID della nuova timeline selezionata è|selezionato nuovo ID di timeline:) (?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  l''ID della nuova timeline selezionata è 2', fields: {timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  selezionato nuovo ID di timeline: 2', fields: {timeline: '2'}}
  - id: redo_starts_it
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il redo inizia (?:in|a) (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il redo inizia in 0/4015EB0', fields: {lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il redo inizia a 0/04015EB0', fields: {lsn: '0/04015EB0'}}
  - id: consistent_it
    meaning: Recovery has reached a consistent state.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:è stato raggiunto uno stato di ripristino consistente|stato di recovery consistente raggiunto) a (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  è stato raggiunto uno stato di ripristino consistente a 0/4015EB0', fields: {lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  stato di recovery consistente raggiunto a 0/04015EB0', fields: {lsn: '0/04015EB0'}}
  - id: redo_done_it
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:ripetizione eseguita con utilizzo del sistema|redo completato a) (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  ripetizione eseguita con utilizzo del sistema 0/4015EB0: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  redo completato a 0/04015EB0 utilizzo di sistema: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/04015EB0'}}
  - id: last_completed_it
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'l''ultima transazione (?:è stata completata all''orario|completata era al tempo) di log (?<time>[0-9A-Za-z:.+/ -]{8,64}?)$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  l''ultima transazione è stata completata all''orario di log 2025-08-10 21:57:22.104+00', fields: {time: '2025-08-10 21:57:22.104+00'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  l''ultima transazione completata era al tempo di log 2025-08-10 21:57:22.104+00', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_it
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:il ripristino dell''archivio è stato|recovery da archivio) completato$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il ripristino dell''archivio è stato completato', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  recovery da archivio completato', fields: {}}
  - id: smart_shutdown_it
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:richiesta di arresto smart ricevuta|ricevuta richiesta di arresto smart)$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  richiesta di arresto smart ricevuta', fields: {mode: 'smart'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  ricevuta richiesta di arresto smart', fields: {mode: 'smart'}}
  - id: fast_shutdown_it
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:richiesta di arresto fast ricevuta|ricevuta richiesta di arresto fast)$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  richiesta di arresto fast ricevuta', fields: {mode: 'fast'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  ricevuta richiesta di arresto fast', fields: {mode: 'fast'}}
  - id: immediate_shutdown_it
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:richiesta di arresto immediate ricevuta|ricevuta richiesta di arresto immediato)$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  richiesta di arresto immediate ricevuta', fields: {mode: 'immediate'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  ricevuta richiesta di arresto immediato', fields: {mode: 'immediate'}}
  - id: shutting_down_it
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'arresto in corso$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  arresto in corso', fields: {}}
  - id: shut_down_it
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:database è stato|sistema database è) arrestato$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il database è stato arrestato', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database è arrestato', fields: {}}
  - id: was_shut_down_it
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database è stato arrestato (?:alle|il) (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il database è stato arrestato alle 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database è stato arrestato il 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_it
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database è stato arrestato durante il (?:ripristino alle|recovery il) (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il database è stato arrestato durante il ripristino alle 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database è stato arrestato durante il recovery il 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_it
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database è stato interrotto; (?:l''ultimo segno di vita risale alle|ultimo funzionamento noto il) (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il database è stato interrotto; l''ultimo segno di vita risale alle 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database è stato interrotto; ultimo funzionamento noto il 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_it
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database non è stato arrestato correttamente; (?:ripristino|recovery) automatico in corso$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il database non è stato arrestato correttamente; ripristino automatico in corso', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  il sistema database non è stato arrestato correttamente; recovery automatico in corso', fields: {}}
  - id: standby_mode_it
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:inizio|ingresso in) modalità standby$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  inizio modalità standby', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  ingresso in modalità standby', fields: {}}
  - id: started_streaming_it
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:streaming WAL avviato|avviato lo streaming del WAL) dal primario a (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) sulla timeline (?<timeline>\d+)$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  streaming WAL avviato dal primario a 0/4015EB0 sulla timeline 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  avviato lo streaming del WAL dal primario a 0/04015EB0 sulla timeline 2', fields: {lsn: '0/04015EB0', timeline: '2'}}
  - id: replication_terminated_it
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'replica terminata dal server primario$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  replica terminata dal server primario', fields: {}}
  - id: stream_broken_it
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:ricezione dati dallo stream WAL fallita|non è stato possibile ricevere dati dal flusso WAL): (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  ricezione dati dallo stream WAL fallita: something else', fields: {error: 'something else', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  non è stato possibile ricevere dati dal flusso WAL: something else', fields: {error: 'something else', reason: 'other'}}
  - id: forked_before_recovery_point_it
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'la nuova timeline (?<timeline>\d+) si è (?:staccata dalla timeline attuale|diramata dalla timeline corrente) (?<old_timeline>\d+) (?:prima del punto di recupero|del sistema database prima del punto di recovery) corrente (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  la nuova timeline 2 si è staccata dalla timeline attuale 1 prima del punto di recupero corrente 0/4015EB0', fields: {timeline: '2', old_timeline: '1', lsn: '0/4015EB0', reason: 'forked_before'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  la nuova timeline 2 si è diramata dalla timeline corrente 1 del sistema database prima del punto di recovery corrente 0/04015EB0', fields: {timeline: '2', old_timeline: '1', lsn: '0/04015EB0', reason: 'forked_before'}}
  - id: not_child_it
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'la timeline richiesta (?<timeline>\d+) non è (?:figlia della storia|una discendente della cronologia) di questo server$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  la timeline richiesta 2 non è figlia della storia di questo server', fields: {timeline: '2', reason: 'not_child'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  la timeline richiesta 2 non è una discendente della cronologia di questo server', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_it
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:connessione al server primario fallita|il ricevitore di replica in streaming "[^"]+" non è riuscito a connettersi al server primario): (?:connessione al server (?:su|all''indirizzo) "(?<host>.{1,200}?)" \((?<address>[^)]+)\), porta (?<port>\d+) (?:non riuscita|fallita): )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  connessione al server primario fallita: connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  connessione al server primario fallita: connessione al server su "pg1" (10.0.0.1), porta 5432 non riuscita: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il ricevitore di replica in streaming "pg2" non è riuscito a connettersi al server primario: connessione al server all''indirizzo "pg1" (10.0.0.1), porta 5432 fallita: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_it
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:interruzione|terminazione) del processo walreceiver (?:su comando|a causa di un comando) dell''amministratore$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  interruzione del processo walreceiver su comando dell''amministratore', fields: {reason: 'admin'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  terminazione del processo walreceiver a causa di un comando dell''amministratore', fields: {reason: 'admin'}}
  - id: receiver_timeout_it
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:walreceiver terminato|terminazione di walreceiver) a causa di timeout$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  walreceiver terminato a causa di timeout', fields: {reason: 'timeout'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  terminazione di walreceiver a causa di timeout', fields: {reason: 'timeout'}}
  - id: sender_timeout_it
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:interruzione|terminazione) del processo walsender a causa di timeout di replica$'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  interruzione del processo walsender a causa di timeout di replica', fields: {reason: 'timeout'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  terminazione del processo walsender a causa di timeout di replica', fields: {reason: 'timeout'}}
  - id: session_admin_it
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:interruzione|terminazione) della connessione (?:su comando|a causa di un comando) dell''amministratore$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  interruzione della connessione su comando dell''amministratore', fields: {reason: 'admin'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  terminazione della connessione a causa di un comando dell''amministratore', fields: {reason: 'admin'}}
  - id: session_crash_it
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:la connessione è stata terminata|terminazione della connessione) a causa del crash di un altro processo (?:del )?server$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  la connessione è stata terminata a causa del crash di un altro processo del server', fields: {reason: 'crash'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  terminazione della connessione a causa del crash di un altro processo server', fields: {reason: 'crash'}}
  - id: terminating_others_it
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:interruzione di tutti gli altri processi attivi del server|terminazione di eventuali altri processi server attivi)$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  interruzione di tutti gli altri processi attivi del server', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  terminazione di eventuali altri processi server attivi', fields: {}}
  - id: reinitializing_it
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'tutti i processi server sono terminati; re-?inizializzazione$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  tutti i processi server sono terminati; re-inizializzazione', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  tutti i processi server sono terminati; reinizializzazione', fields: {}}
  - id: starting_up_it
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database si sta avviando$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il database si sta avviando', fields: {reason: 'starting_up'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il sistema database si sta avviando', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_it
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database si sta (?:spegnendo|arrestando)$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il database si sta spegnendo', fields: {reason: 'shutting_down'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il sistema database si sta arrestando', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_it
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'il (?:sistema )?database è in modalità (?:di ripristino|recovery)$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il database è in modalità di ripristino', fields: {reason: 'recovery'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  il sistema database è in modalità recovery', fields: {reason: 'recovery'}}
  - id: too_many_clients_it
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'spiacent[ei], troppi client già connessi$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  spiacente, troppi client già connessi', fields: {reason: 'clients'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  spiacenti, troppi client già connessi', fields: {reason: 'clients'}}
  - id: slots_reserved_it
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:i rimanenti slot di connessione sono riservati a connessioni di superutenti non di replica$|gli slot di connessione rimanenti sono riservati per i ruoli con )'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  i rimanenti slot di connessione sono riservati a connessioni di superutenti non di replica', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  gli slot di connessione rimanenti sono riservati per i ruoli con l''attributo SUPERUSER', fields: {reason: 'reserved'}}
  - id: password_failed_it
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'autenticazione con password fallita per l''utente "(?<user>[^\s"]+?)"$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATALE:  autenticazione con password fallita per l''utente "app"', fields: {user: 'app', reason: 'password'}}
  - id: no_valid_checkpoint_it
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: '(?:localizzazione di un record di checkpoint valido fallita$|non è stato possibile localizzare un record di checkpoint valido a [0-9A-F]{1,8}/[0-9A-F]{1,8}$)'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  localizzazione di un record di checkpoint valido fallita', fields: {reason: 'checkpoint'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  non è stato possibile localizzare un record di checkpoint valido a 0/04015EB0', fields: {reason: 'checkpoint'}}
  - id: fetching_history_it
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/it.po
    pattern: 'recupero del file di (?:storia della|cronologia timeline per la) timeline (?<timeline>\d+) dal server primario$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  recupero del file di storia della timeline 2 dal server primario', fields: {timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  recupero del file di cronologia timeline per la timeline 2 dal server primario', fields: {timeline: '2'}}
  # Japanese
  - id: stream_wal_removed_ja
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'WAL ストリームからデータを受信できませんでした: ERROR:  要求された WAL セグメント (?<segment>[0-9A-F]{24}) はすでに削除されています$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  WAL ストリームからデータを受信できませんでした: ERROR:  要求された WAL セグメント 000000010000000000000003 はすでに削除されています', fields: {segment: '000000010000000000000003'}}
  - id: ready_ja
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムの接続受け付け準備が整いました$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムの接続受け付け準備が整いました', fields: {}}
  - id: ready_read_only_ja
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムはリードオンリー接続の受け付け準備ができました$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムはリードオンリー接続の受け付け準備ができました', fields: {}}
  - id: not_yet_consistent_ja
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムはまだ接続を受け付けていません$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  データベースシステムはまだ接続を受け付けていません', fields: {reason: 'not_accepting'}}
  - id: promote_request_ja
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '昇格要求を受信しました$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  昇格要求を受信しました', fields: {}}
  - id: new_timeline_ja
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '新しいタイムラインIDを選択: (?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  新しいタイムラインIDを選択: 2', fields: {timeline: '2'}}
  - id: redo_starts_ja
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'REDOを(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})から開始します$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  REDOを0/4015EB0から開始します', fields: {lsn: '0/4015EB0'}}
  - id: consistent_ja
    meaning: Recovery has reached a consistent state.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) でリカバリの一貫性が確保されました$'
    contains: ' でリカバリの一貫性が確保されま'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  0/4015EB0 でリカバリの一貫性が確保されました', fields: {lsn: '0/4015EB0'}}
  - id: redo_done_ja
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'REDOが(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  REDOが0/4015EB0で終了しました、システム使用状況: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
  - id: last_completed_ja
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '最後に完了したトランザクションのログ時刻は(?<time>[0-9A-Za-z:.+/ -]{8,64}?)でした$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  最後に完了したトランザクションのログ時刻は2025-08-10 21:57:22.104+00でした', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_ja
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'アーカイブリカバリが完了しました$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  アーカイブリカバリが完了しました', fields: {}}
  - id: smart_shutdown_ja
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'スマートシャットダウン要求を受け取りました$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  スマートシャットダウン要求を受け取りました', fields: {mode: 'smart'}}
  - id: fast_shutdown_ja
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '高速シャットダウン要求を受け取りました$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  高速シャットダウン要求を受け取りました', fields: {mode: 'fast'}}
  - id: immediate_shutdown_ja
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '即時シャットダウン要求を受け取りました$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  即時シャットダウン要求を受け取りました', fields: {mode: 'immediate'}}
  - id: shutting_down_ja
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'シャットダウンしています$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  シャットダウンしています', fields: {}}
  - id: shut_down_ja
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムはシャットダウンしました$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムはシャットダウンしました', fields: {}}
  - id: was_shut_down_ja
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムは (?<time>[0-9A-Za-z:.+/ -]{8,64}) にシャットダウンしました$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムは 2025-08-10 21:57:22 UTC にシャットダウンしました', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_ja
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムはリカバリ中 (?<time>[0-9A-Za-z:.+/ -]{8,64}) にシャットダウンしました$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムはリカバリ中 2025-08-10 21:57:22 UTC にシャットダウンしました', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_ja
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムは中断されました: (?<time>[0-9A-Za-z:.+/ -]{8,64}) まで動作していたことは確認できます$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムは中断されました: 2025-08-10 21:57:22 UTC まで動作していたことは確認できます', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_ja
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムは正しくシャットダウンされていません; 自動リカバリを実行中$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  データベースシステムは正しくシャットダウンされていません; 自動リカバリを実行中', fields: {}}
  - id: standby_mode_ja
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'スタンバイモードに入ります$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  スタンバイモードに入ります', fields: {}}
  - id: started_streaming_ja
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'プライマリのタイムライン(?<timeline>\d+)の (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})からでWALストリーミングを(?:始めます|開始します)$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  プライマリのタイムライン2の 0/4015EB0からでWALストリーミングを始めます', fields: {timeline: '2', lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  プライマリのタイムライン2の 0/04015EB0からでWALストリーミングを開始します', fields: {timeline: '2', lsn: '0/04015EB0'}}
  - id: replication_terminated_ja
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'プライマリサーバーによりレプリケーションが打ち切られました$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  プライマリサーバーによりレプリケーションが打ち切られました', fields: {}}
  - id: stream_broken_ja
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'WAL ストリームからデータを受信できませんでした: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  WAL ストリームからデータを受信できませんでした: something else', fields: {error: 'something else', reason: 'other'}}
  - id: forked_before_recovery_point_ja
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '新しいタイムライン(?<timeline>\d+)は現在のデータベースシステムのタイムライン(?<old_timeline>\d+)から現在のリカバリポイント(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})より前に分岐しています$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  新しいタイムライン2は現在のデータベースシステムのタイムライン1から現在のリカバリポイント0/4015EB0より前に分岐しています', fields: {timeline: '2', old_timeline: '1', lsn: '0/4015EB0', reason: 'forked_before'}}
  - id: not_child_ja
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '要求されたタイムライン(?<timeline>\d+)はこのサーバーの履歴からの子孫ではありません$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  要求されたタイムライン2はこのサーバーの履歴からの子孫ではありません', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_ja
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '(?:プライマリサーバーへの接続ができませんでした|ストリーミングレプリケーション・レシーバー".{1,200}?"はプライマリ・サーバーに接続できませんでした): (?:"(?<host>.{1,200}?)"\((?<address>[^)]+)\)、ポート(?<port>\d+)のサーバーへの接続に失敗しました: )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  プライマリサーバーへの接続ができませんでした: connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  プライマリサーバーへの接続ができませんでした: "pg1"(10.0.0.1)、ポート5432のサーバーへの接続に失敗しました: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  ストリーミングレプリケーション・レシーバー"pg2"はプライマリ・サーバーに接続できませんでした: "pg1"(10.0.0.1)、ポート5432のサーバーへの接続に失敗しました: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_ja
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '管理者コマンドにより WAL 受信プロセスを終了しています$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  管理者コマンドにより WAL 受信プロセスを終了しています', fields: {reason: 'admin'}}
  - id: receiver_timeout_ja
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'レプリケーションタイムアウトによりwalreceiverを終了しています$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  レプリケーションタイムアウトによりwalreceiverを終了しています', fields: {reason: 'timeout'}}
  - id: sender_timeout_ja
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'レプリケーションタイムアウトにより WAL 送信プロセスを終了しています$'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  レプリケーションタイムアウトにより WAL 送信プロセスを終了しています', fields: {reason: 'timeout'}}
  - id: session_admin_ja
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '管理者コマンドにより接続を終了しています$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  管理者コマンドにより接続を終了しています', fields: {reason: 'admin'}}
  - id: session_crash_ja
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '他のサーバープロセスがクラッシュしたため接続を終了します$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  他のサーバープロセスがクラッシュしたため接続を終了します', fields: {reason: 'crash'}}
  - id: terminating_others_ja
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '他の活動中のサーバープロセスを終了しています$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  他の活動中のサーバープロセスを終了しています', fields: {}}
  - id: reinitializing_ja
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '全てのサーバープロセスが終了しました: 再初期化しています$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  全てのサーバープロセスが終了しました: 再初期化しています', fields: {}}
  - id: starting_up_ja
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムは起動処理中です$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  データベースシステムは起動処理中です', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_ja
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムはシャットダウンしています$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  データベースシステムはシャットダウンしています', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_ja
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'データベースシステムはリカバリモードです$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  データベースシステムはリカバリモードです', fields: {reason: 'recovery'}}
  - id: too_many_clients_ja
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '現在クライアント数が多すぎます$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  現在クライアント数が多すぎます', fields: {reason: 'clients'}}
  - id: slots_reserved_ja
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '(?:残りの接続スロットはレプリケーションユーザーではないスーパーユーザー用に予約されています$|残りの接続枠は.{1,200}ロールのために予約されています$)'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  残りの接続スロットはレプリケーションユーザーではないスーパーユーザー用に予約されています', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  残りの接続枠はSUPERUSER属性を持つロールのために予約されています', fields: {reason: 'reserved'}}
  - id: password_failed_ja
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'ユーザー"(?<user>[^\s"]+?)"のパスワード認証に失敗しました$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] FATAL:  ユーザー"app"のパスワード認証に失敗しました', fields: {user: 'app', reason: 'password'}}
  - id: no_valid_checkpoint_ja
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: '(?:有効なチェックポイントが見つかりませんでした$|[0-9A-F]{1,8}/[0-9A-F]{1,8}には有効なチェックポイントレコードがありませんでした$)'
    contains: '有効なチェックポイント'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  有効なチェックポイントが見つかりませんでした', fields: {reason: 'checkpoint'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  0/4015EB0には有効なチェックポイントレコードがありませんでした', fields: {reason: 'checkpoint'}}
  - id: fetching_history_ja
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/ja.po
    pattern: 'プライマリサーバーからライムライン(?<timeline>\d+)用のタイムライン履歴ファイルを取り込みしています$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] LOG:  プライマリサーバーからライムライン2用のタイムライン履歴ファイルを取り込みしています', fields: {timeline: '2'}}
  # Chinese; the releases of 2026 have new translations
  - id: stream_wal_removed_zh_cn
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:无法从 WAL 流接收数据: 错误:  请求的 WAL 段 |无法从WAL流中获得数据: 错误:  所要求的WAL段)(?<segment>[0-9A-F]{24})(?: 已删除|已经被删除)$'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法从 WAL 流接收数据: 错误:  请求的 WAL 段 000000010000000000000003 已删除', fields: {segment: '000000010000000000000003'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法从WAL流中获得数据: 错误:  所要求的WAL段000000010000000000000003已经被删除', fields: {segment: '000000010000000000000003'}}
  - id: ready_zh_cn
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统(?:已准备好|准备)接受连接$'
    event: server.ready
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统已准备好接受连接', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统准备接受连接', fields: {}}
  - id: ready_read_only_zh_cn
    meaning: The standby accepts read-only clients.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统(?:已准备好接受只读连接|准备接受只读请求的连接)$'
    event: server.ready_read_only
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统已准备好接受只读连接', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统准备接受只读请求的连接', fields: {}}
  - id: not_yet_consistent_zh_cn
    meaning: A client was turned away because the standby has not reached a consistent state yet.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统尚未接受连接$'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  数据库系统尚未接受连接', fields: {reason: 'not_accepting'}}
  - id: promote_request_zh_cn
    meaning: PostgreSQL received the request to promote.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:已收到提升请求|接收到提或请求)$'
    event: promotion.requested
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  已收到提升请求', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  接收到提或请求', fields: {}}
  - id: new_timeline_zh_cn
    meaning: PostgreSQL chose a new timeline for its promotion.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '已选择的新时间线(?: ID: |ID：)(?<timeline>\d+)$'
    event: timeline.selected
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  已选择的新时间线 ID: 2', fields: {timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  已选择的新时间线ID：2', fields: {timeline: '2'}}
  - id: redo_starts_zh_cn
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:重做从|redo 在) (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) 开始$'
    event: recovery.started
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  重做从 0/4015EB0 开始', fields: {lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  redo 在 0/4015EB0 开始', fields: {lsn: '0/4015EB0'}}
  - id: consistent_zh_cn
    meaning: Recovery has reached a consistent state.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '在 ?(?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})(?: 处达到一致的恢复状态|上已到达一致性恢复状态)$'
    event: recovery.consistent
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  在 0/4015EB0 处达到一致的恢复状态', fields: {lsn: '0/4015EB0'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  在0/4015EB0上已到达一致性恢复状态', fields: {lsn: '0/4015EB0'}}
  - id: redo_done_zh_cn
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '重做在 (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.redo_done
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  重做在 0/4015EB0 处完成，系统资源使用: CPU: user: 0.00 s, system: 0.00 s, elapsed: 22.10 s', fields: {lsn: '0/4015EB0'}}
  - id: last_completed_zh_cn
    meaning: This is the commit time of the last transaction that was replayed; later commits are not on this server.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:最后一个已完成事务对应的日志时间为 |上一次完成事务是在日志时间)(?<time>[0-9A-Za-z:.+/ -]{8,64}?)(?:完成的\.)?$'
    event: recovery.last_transaction
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  最后一个已完成事务对应的日志时间为 2025-08-10 21:57:22.104+00', fields: {time: '2025-08-10 21:57:22.104+00'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  上一次完成事务是在日志时间2025-08-10 21:57:22.104+00完成的.', fields: {time: '2025-08-10 21:57:22.104+00'}}
  - id: archive_recovery_complete_zh_cn
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '归档恢复完毕$'
    event: recovery.completed
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  归档恢复完毕', fields: {}}
  - id: smart_shutdown_zh_cn
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:收到智能关闭请求|接到到智能 \(smart\) 停止请求)$'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  收到智能关闭请求', fields: {mode: 'smart'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  接到到智能 (smart) 停止请求', fields: {mode: 'smart'}}
  - id: fast_shutdown_zh_cn
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:收到快速关闭请求|接收到快速 \(fast\) 停止请求)$'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  收到快速关闭请求', fields: {mode: 'fast'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  接收到快速 (fast) 停止请求', fields: {mode: 'fast'}}
  - id: immediate_shutdown_zh_cn
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:收到立即关闭请求|接收到立即 \(immediate\) 停止请求)$'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  收到立即关闭请求', fields: {mode: 'immediate'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  接收到立即 (immediate) 停止请求', fields: {mode: 'immediate'}}
  - id: shutting_down_zh_cn
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '正在关闭$'
    event: server.shutting_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  正在关闭', fields: {}}
  - id: shut_down_zh_cn
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统已关闭$'
    event: server.shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统已关闭', fields: {}}
  - id: was_shut_down_zh_cn
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:数据库系统|数据库)上次关闭时间为 (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统上次关闭时间为 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库上次关闭时间为 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: was_shut_down_in_recovery_zh_cn
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:数据库系统于 |在)(?<time>[0-9A-Za-z:.+/ -]{8,64})(?: 在恢复期间关闭|，数据库在恢复中关闭)$'
    contains: ['在恢复期间关闭', '数据库在恢复中关闭']
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统于 2025-08-10 21:57:22 UTC 在恢复期间关闭', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  在2025-08-10 21:57:22 UTC，数据库在恢复中关闭', fields: {time: '2025-08-10 21:57:22 UTC', role: 'replica'}}
  - id: was_interrupted_zh_cn
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:数据库系统曾中断；上次已知运行时间为 |数据库系统中断；上一次的启动时间是在)(?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统曾中断；上次已知运行时间为 2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统中断；上一次的启动时间是在2025-08-10 21:57:22 UTC', fields: {time: '2025-08-10 21:57:22 UTC'}}
  - id: crash_recovery_zh_cn
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统(?:未正常关闭；正在自动恢复|没有正确的关闭; 处于自动恢复状态中)$'
    event: server.crash_recovery
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统未正常关闭；正在自动恢复', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  数据库系统没有正确的关闭; 处于自动恢复状态中', fields: {}}
  - id: standby_mode_zh_cn
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '正在进入(?:备库|备用)模式$'
    event: recovery.standby_entered
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  正在进入备库模式', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  正在进入备用模式', fields: {}}
  - id: started_streaming_zh_cn
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:已开始从主库流式接收 WAL，起点为|在时间点:) (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})(?:，时间线为 | \(时间安排)(?<timeline>\d+)(?:\)启动日志的流操作)?$'
    event: replication.streaming
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  已开始从主库流式接收 WAL，起点为 0/4015EB0，时间线为 2', fields: {lsn: '0/4015EB0', timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  在时间点: 0/4015EB0 (时间安排2)启动日志的流操作', fields: {lsn: '0/4015EB0', timeline: '2'}}
  - id: replication_terminated_zh_cn
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '复制由(?:主库|主用服务器)终止$'
    event: replication.terminated
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  复制由主库终止', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  复制由主用服务器终止', fields: {}}
  - id: stream_broken_zh_cn
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:无法从 WAL 流接收数据|无法从WAL流中获得数据): (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法从 WAL 流接收数据: something else', fields: {error: 'something else', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法从WAL流中获得数据: server closed the connection unexpectedly', fields: {error: 'server closed the connection unexpectedly', reason: 'other'}}
  - id: forked_before_recovery_point_zh_cn
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '新时间线 (?<timeline>\d+) 在当前恢复点 (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) 之前就从当前数据库系统的时间线 (?<old_timeline>\d+) 分叉$'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  新时间线 2 在当前恢复点 0/4015EB0 之前就从当前数据库系统的时间线 1 分叉', fields: {timeline: '2', lsn: '0/4015EB0', old_timeline: '1', reason: 'forked_before'}}
  - id: not_child_zh_cn
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:请求的时间线 |所要求的时间线)(?<timeline>\d+)(?: 不是此服务器历史的后继时间线|不在服务器的历史时间线里)$'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  请求的时间线 2 不是此服务器历史的后继时间线', fields: {timeline: '2', reason: 'not_child'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  所要求的时间线2不在服务器的历史时间线里', fields: {timeline: '2', reason: 'not_child'}}
  - id: connect_failed_zh_cn
    meaning: The standby cannot connect to its upstream.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:流复制接收器 "[^"]+" 无法连接到主库: |无法连接到主库: |无法连接到主用服务器：)(?:连接到服务器 "(?<host>.{1,200}?)"（(?<address>[^)]+)）的端口 (?<port>\d+) 失败: )?(?<error>.+)'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法连接到主库: connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法连接到主库: 连接到服务器 "pg1"（10.0.0.1）的端口 5432 失败: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  无法连接到主用服务器：connection refused', fields: {error: 'connection refused', reason: 'other'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  流复制接收器 "pg2" 无法连接到主库: 连接到服务器 "pg1"（10.0.0.1）的端口 5432 失败: connection refused', fields: {host: 'pg1', address: '10.0.0.1', port: '5432', error: 'connection refused', reason: 'other'}}
  - id: receiver_stopped_zh_cn
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '由于管理员命令(?:，正在终止 walreceiver |中断walreceiver)进程$'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  由于管理员命令，正在终止 walreceiver 进程', fields: {reason: 'admin'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  由于管理员命令中断walreceiver进程', fields: {reason: 'admin'}}
  - id: receiver_timeout_zh_cn
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:由于超时，正在终止 walreceiver|由于超时, 中止walreceiver进程)$'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  由于超时，正在终止 walreceiver', fields: {reason: 'timeout'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  由于超时, 中止walreceiver进程', fields: {reason: 'timeout'}}
  - id: sender_timeout_zh_cn
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:复制超时，正在终止 walsender 进程|由于复制超时, 中断walreceiver进程)$'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  复制超时，正在终止 walsender 进程', fields: {reason: 'timeout'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  由于复制超时, 中断walreceiver进程', fields: {reason: 'timeout'}}
  - id: session_admin_zh_cn
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '由于管理员命令(?:，正在终止连接|中断联接)$'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  由于管理员命令，正在终止连接', fields: {reason: 'admin'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  由于管理员命令中断联接', fields: {reason: 'admin'}}
  - id: session_crash_zh_cn
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:由于其他服务器进程崩溃，正在终止连接|中断联接, 因为其它服务器进程崩溃)$'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  由于其他服务器进程崩溃，正在终止连接', fields: {reason: 'crash'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 警告:  中断联接, 因为其它服务器进程崩溃', fields: {reason: 'crash'}}
  - id: terminating_others_zh_cn
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:正在终止其他所有活动的|中断任何其它已激活的)服务器进程$'
    event: server.resetting_sessions
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  正在终止其他所有活动的服务器进程', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  中断任何其它已激活的服务器进程', fields: {}}
  - id: reinitializing_zh_cn
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:所有服务器进程已终止；正在重新初始化|所有的服务器进程被中止; 重新初始化)$'
    event: server.reinitializing
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  所有服务器进程已终止；正在重新初始化', fields: {}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  所有的服务器进程被中止; 重新初始化', fields: {}}
  - id: starting_up_zh_cn
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统(?:正在启动|启动中)$'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  数据库系统正在启动', fields: {reason: 'starting_up'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  数据库系统启动中', fields: {reason: 'starting_up'}}
  - id: system_shutting_down_zh_cn
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统(?:正在关闭|停止中)$'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  数据库系统正在关闭', fields: {reason: 'shutting_down'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  数据库系统停止中', fields: {reason: 'shutting_down'}}
  - id: in_recovery_mode_zh_cn
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '数据库系统在恢复模式中$'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  数据库系统在恢复模式中', fields: {reason: 'recovery'}}
  - id: too_many_clients_zh_cn
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:客户端连接过多|对不起, 已经有太多的客户)$'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  客户端连接过多', fields: {reason: 'clients'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  对不起, 已经有太多的客户', fields: {reason: 'clients'}}
  - id: slots_reserved_zh_cn
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:(?:剩余连接槽位保留给超级用户的非复制连接|已保留的连接位置为执行非复制请求的超级用户预留)$|剩余连接槽位保留给具有 )'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  剩余连接槽位保留给超级用户的非复制连接', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  已保留的连接位置为执行非复制请求的超级用户预留', fields: {reason: 'reserved'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  剩余连接槽位保留给具有 SUPERUSER 属性的角色', fields: {reason: 'reserved'}}
  - id: password_failed_zh_cn
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '用户 "(?<user>[^\s"]+?)" (?:的密码|Password )认证失败$'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  用户 "app" 的密码认证失败', fields: {user: 'app', reason: 'password'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 致命错误:  用户 "repl" Password 认证失败', fields: {user: 'repl', reason: 'password'}}
  - id: no_valid_checkpoint_zh_cn
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:无法找到(?:有效的检查点|一个有效的 checkpoint )记录$|无法在 [0-9A-F]{1,8}/[0-9A-F]{1,8} 处找到有效的检查点记录$)'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  无法找到有效的检查点记录', fields: {reason: 'checkpoint'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 比致命错误还过分的错误:  无法找到一个有效的 checkpoint 记录', fields: {reason: 'checkpoint'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 灾难性错误:  无法在 0/04015EB0 处找到有效的检查点记录', fields: {reason: 'checkpoint'}}
  - id: fetching_history_zh_cn
    meaning: The standby fetches the history of a timeline.
    versions: '13-19'
    origin: src/backend/po/zh_CN.po
    pattern: '(?:正在从主库获取时间线 |从主服务器的时间点)(?<timeline>\d+)(?: 的历史文件|获取时间点历史文件)$'
    event: timeline.fetching
    examples:
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  正在从主库获取时间线 2 的历史文件', fields: {timeline: '2'}}
      - {line: '2025-08-10 21:57:58.763 UTC [33] 日志:  从主服务器的时间点2获取时间点历史文件', fields: {timeline: '2'}}
