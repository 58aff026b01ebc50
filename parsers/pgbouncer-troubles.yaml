# What to do about PgBouncer's troubles; docs/reference/parsers.md has the keys.
program: pgbouncer
troubles:

  # Reaching the server
  - id: server_lost
    messages: [server_crashed, server_gone, client_cut]
    rank: symptom
    advice: Look in PostgreSQL's log at this time for a crash, restart or change of leader, and in HAProxy's for a backend without a server. If it hits only idle connections, set `server_idle_timeout` below the proxy's or firewall's timeout.
  - id: server_socket_missing
    messages: [connect_failed]
    signs: ['No such file or directory']
    rank: symptom
    says: "PostgreSQL's Unix socket is not where PgBouncer looks for it: the server is down or uses another directory."
    advice: Make `host` and `port` in `[databases]` match PostgreSQL's `unix_socket_directories` and port, and try them with `pg_isready -h DIRECTORY -p PORT`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING sbuf_connect failed: No such file or directory'
  - id: server_unreachable
    messages: [server_connect_failed, connect_failed]
    rank: symptom
    advice: Try `pg_isready -h HOST -p PORT` from PgBouncer's host with the values in `[databases]`. If nothing answers, see whether PostgreSQL (`patronictl list`) or the proxy runs and listens on that address.
  - id: server_silent
    messages: [server_connect_timeout]
    rank: symptom
    advice: "Try `pg_isready -h HOST -p PORT` from PgBouncer's host: look for a host that is down, a firewall that drops packets, or a proxy that still routes to a dead member. Raise `server_connect_timeout` only if logins are merely slow."
  - id: server_unresolved
    messages: [server_unresolved, unresolved]
    rank: symptom
    advice: Try `getent hosts HOST` on PgBouncer's host with the `host` in `[databases]`; a container's name exists only while it runs. PgBouncer remembers a failure for `dns_nxdomain_ttl`.
  - id: server_spoke_when_idle
    messages: [packet_when_idle]
    rank: symptom
    advice: Look in PostgreSQL's log at this time for a shutdown, crash or terminated session; PgBouncer replaces the connection by itself. If it is `idle_session_timeout`, set `server_idle_timeout` below it.
  - id: server_dirty
    session: true
    messages: [server_closed, client_failed, client_told]
    signs: ['server got dirty | terminating connection due to']
    rank: symptom
    says: PgBouncer dropped a pooled connection on which PostgreSQL had sent something unasked, usually that it ends the session.
    advice: Look in PostgreSQL's log at this time for a shutdown, crash or terminated session; PgBouncer replaces the connection by itself. If it is `idle_session_timeout`, set `server_idle_timeout` below it.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: idle server got dirty (age=0s)'
  - id: server_write_failed
    messages: [server_closed, client_failed, client_told]
    signs: ['test query failed | reset query failed | var change failed | exec_on_connect query failed | startup pkt failed | unable to send auth_query | unable to send login query']
    rank: symptom
    says: PgBouncer could not send a request of its own to the server, usually because the connection was already dead.
    advice: Look in PostgreSQL's and the proxy's log for a restart at this time. If a firewall drops idle connections, lower `server_idle_timeout` or `tcp_keepidle`.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: test query failed (age=0s)'
  - id: not_postgresql
    signs: ["^bad pkt header | ^unknown pkt from server | ^unknown pkt: ' | ^bad sslreq answer | ^partial pkt in login phase | ^broken ParameterStatus | ^bad cancel key | unencrypted data after SSL response | partial error message, cannot log"]
    says: PgBouncer cannot read the server's answer as PostgreSQL's protocol.
    advice: Point `host` and `port` in `[databases]` at PostgreSQL or a proxy in `mode tcp`, not at Patroni's REST port. Connect there with `psql`, which also shows an early error such as a failed fork.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: bad pkt header (age=0s)'
  - id: no_host
    signs: ['unix socket dir not configured | ^unknown address family']
    says: A database entry has no address that PgBouncer can connect to.
    advice: Add `host=` to its line in `[databases]`, with PostgreSQL's address or socket directory, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR unix socket dir not configured: app'

  # Logging in to the server
  - id: server_recovering
    messages: [login_failed_crash]
    rank: symptom
    advice: "Find `was terminated by` or `PANIC` in PostgreSQL's log before this time: it names what crashed. PgBouncer connects again by itself after the recovery."
  - id: server_not_ready
    messages: [login_failed, server_refused, login_failing, server_login_failed, server_closed, client_failed, client_told]
    signs: ['the database system is']
    rank: symptom
    says: PostgreSQL is starting, stopping or recovering, and refuses PgBouncer's login meanwhile.
    advice: Run `patronictl list`, and follow that member's PostgreSQL log if it does not reach running. PgBouncer tries again every `server_login_retry` by itself.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING server login failed: FATAL the database system is starting up'
  - id: role_limit
    session: true
    messages: [login_failed, server_refused, login_failing, server_login_failed, server_closed, client_failed, client_told, login_failed_full]
    signs: ['too many connections for']
    says: The role or database has reached its own connection limit in PostgreSQL.
    advice: Keep `max_user_connections` or `max_db_connections`, summed over all PgBouncers, below that limit, or raise it with `ALTER ROLE` or `ALTER DATABASE` and `CONNECTION LIMIT`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING server login failed: FATAL too many connections for role "app"'
  - id: server_full
    messages: [login_failed_full]
    advice: "Keep the sum of all pools below PostgreSQL's `max_connections`: `default_pool_size` counts per user, database and PgBouncer, and `max_db_connections` caps it. `pg_stat_activity` shows who holds the connections."
  - id: server_full_passed_on
    messages: [login_failed, server_refused, login_failing, server_login_failed, server_closed, client_failed, client_told]
    signs: ['sorry, too many clients | remaining connection slots are']
    says: PostgreSQL had no connection left for PgBouncer.
    advice: "Keep the sum of all pools below PostgreSQL's `max_connections`: `default_pool_size` counts per user, database and PgBouncer, and `max_db_connections` caps it. `pg_stat_activity` shows who holds the connections."
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: sorry, too many clients already'
  - id: server_password
    messages: [login_failed, server_refused, login_failing, server_login_failed, server_closed, client_failed, client_told]
    signs: ['password authentication failed for user']
    says: PostgreSQL rejected the password that PgBouncer has for this user.
    advice: Update the user's entry in `auth_file`, or `password=` in `[databases]`, and run `RELOAD`. A SCRAM secret must be an exact copy of `rolpassword` in `pg_authid`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING server login failed: FATAL password authentication failed for user "app"'
  - id: server_hba
    messages: [login_failed, server_refused, login_failing, server_login_failed, server_closed, client_failed, client_told]
    signs: ['no pg_hba.conf entry | pg_hba.conf rejects | Peer authentication failed for | Ident authentication failed for']
    says: PostgreSQL's pg_hba.conf does not let PgBouncer in as this user.
    advice: Add a password rule for the address that PostgreSQL sees (PgBouncer's or HAProxy's, or `local`) to {pg_hba}. If only `hostssl` rules exist, set `server_tls_sslmode = require`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING server login failed: FATAL no pg_hba.conf entry for host "10.0.0.8", user "app", database "app", no encryption'
  - id: server_lacks_name
    messages: [login_failed, server_refused, login_failing, server_login_failed, server_closed, client_failed, client_told]
    signs: ['database " … does not exist | role " … does not exist | is not permitted to log in | permission denied for database']
    says: The database or role that PgBouncer asks for does not exist in PostgreSQL, or may not be used to connect.
    advice: Correct `dbname` and `user` in `[databases]` or in the client; or create what is missing on the leader, with LOGIN and CONNECT for the role.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING server login failed: FATAL database "shop" does not exist'
  - id: scram_keys_missing
    signs: ['did not provide SCRAM keys']
    says: PgBouncer has only a SCRAM secret for this user, which opens the server only after a client has logged in with SCRAM as the same user.
    advice: Set `auth_type = scram-sha-256`. For `auth_user`, and for a `user=` in `[databases]`, put the plain password into `auth_file`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S-0x562e437d94f0: app/app@10.0.0.7:5432 cannot do SCRAM authentication: password is SCRAM secret but client authentication did not provide SCRAM keys'
  - id: password_type
    signs: ['wrong password type | password is not plain text']
    says: The password that PgBouncer has is in a form that does not fit PostgreSQL's method, typically an MD5 hash where SCRAM is asked for.
    advice: Put the role's current secret from `pg_authid`, or its plain password, into `auth_file`, set `auth_type` to match (`scram-sha-256`) and run `RELOAD`. Under SCRAM, `auth_user` and a forced `user=` need the plain password.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S-0x562e437d94f0: app/app@10.0.0.7:5432 cannot do SCRAM authentication: wrong password type'
  - id: server_signature
    signs: ['invalid server signature | failed to verify server signature | error received from server in SCRAM']
    says: The SCRAM exchange with the server failed at its last step.
    advice: Copy the role's current secret from `pg_authid` into `auth_file` and run `RELOAD`; make sure that `host` leads to the intended server.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S-0x562e437d94f0: app/app@10.0.0.7:5432 invalid server signature'
  - id: server_method
    signs: ['unknown/unsupported auth method | SASL authentication mechanisms are supported']
    says: PostgreSQL asks for an authentication method that PgBouncer cannot answer, such as GSSAPI.
    advice: Give PgBouncer's address an earlier rule with `scram-sha-256` or `cert` in {pg_hba}.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S-0x562e437d94f0: app/app@10.0.0.7:5432 unknown/unsupported auth method: 7'
  - id: server_challenge
    messages: [server_closed, client_failed, client_told, login_failing]
    signs: ['failed to answer authreq']
    rank: symptom
    says: PgBouncer could not answer PostgreSQL's request for a password.
    advice: Give the user an entry in `auth_file` that fits the method in pg_hba.conf, for SCRAM its secret or plain password. PgBouncer's ERROR just before names the method.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: failed to answer authreq (age=0s)'
  - id: login_failed
    messages: [login_failed, server_login_refused, server_login_failed, server_refused]
    rank: symptom
    advice: Log in with `psql` from PgBouncer's host, with the host, port, database and user of the `[databases]` entry; PostgreSQL's log has the FATAL line and its DETAIL at this time.
  - id: login_failing
    messages: [login_failing, cannot_connect, login_timeout]
    rank: symptom
    advice: Find the reason in PgBouncer's last `S-` line with `closing because`, and try the `[databases]` entry with `psql` from its host. Once the server accepts logins, PgBouncer recovers within `server_login_retry`.
  - id: connect_query
    signs: ['error while executing exec_on_query']
    says: The database's `connect_query` failed; the connection is used without its effect.
    advice: Run the `connect_query` of the `[databases]` entry in `psql` as the pool's user, and mend the statement or its privileges.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S: error while executing exec_on_query: ERROR: function init_session() does not exist'

  # Pools, limits and timeouts
  - id: wait_timeout
    messages: [wait_timeout]
    rank: symptom
    advice: Run `SHOW POOLS` on PgBouncer's console. If `sv_active` is at the pool's size, look for long transactions in `pg_stat_activity` or raise `default_pool_size`; if it is 0, the server is unreachable or the database is paused.
  - id: reserve_used
    messages: [reserve_used]
    rank: symptom
    advice: Look for long or idle transactions in `pg_stat_activity`. If `SHOW POOLS` often has `cl_waiting` without those, raise `default_pool_size` within PostgreSQL's `max_connections`.
  - id: client_quota
    session: true
    messages: [too_many]
    signs: ['client connections exceeded']
    says: This database or user has reached its own limit of clients in PgBouncer.
    advice: Raise the setting in the parentheses, globally or on its line in `[databases]` or `[users]`, and run `RELOAD`; `SHOW CLIENTS` shows who holds the connections.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: client connections exceeded (max_db_client_connections)'
  - id: too_many
    messages: [too_many]
    advice: 'Raise `max_client_conn`, and the limit of open files with it. First run `SHOW POOLS`: many in `cl_waiting` mean that clients pile up behind a slow or missing server, and `SHOW CLIENTS` shows an application that leaks connections.'
  - id: query_timeout
    session: true
    messages: [server_query_timeout]
    rank: symptom
    advice: Look for the slow or blocked query in `pg_stat_activity`, and see whether the server still answers. Keep `query_timeout` a little above PostgreSQL's `statement_timeout`, or at 0.
  - id: query_timeout_client
    session: true
    messages: [client_failed, client_told]
    signs: ['^query timeout']
    rank: symptom
    says: A client lost its session because its query took longer than query_timeout.
    advice: Look for the slow or blocked query in `pg_stat_activity`, and see whether the server still answers. Keep `query_timeout` a little above PostgreSQL's `statement_timeout`, or at 0.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: query timeout'
  - id: idle_transaction
    session: true
    signs: ['^idle transaction timeout']
    says: A client left a transaction open and idle for too long; PgBouncer closed the session, which rolls it back.
    advice: Make that application commit or roll back before it waits for other things, or raise `idle_transaction_timeout`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: idle transaction timeout'
  - id: long_transaction
    session: true
    signs: ['^transaction timeout']
    says: A transaction lasted longer than PgBouncer's transaction_timeout, and its session was closed.
    advice: Split the transaction, or raise `transaction_timeout` for this user in `[users]`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: transaction timeout'
  - id: login_unfinished
    session: true
    messages: [login_unfinished]
    rank: symptom
    advice: Ignore it if the address is a probe that only opens the port. For real clients, see whether the server for `auth_query`, LDAP or PAM answers and whether PgBouncer's one CPU is saturated, before raising `client_login_timeout`.
  - id: no_file_descriptors
    messages: [no_file_descriptors]
    advice: Raise `LimitNOFILE` in PgBouncer's unit (`--ulimit nofile` for a container) above the `max expected fd use` that it logs at its start, and restart PgBouncer.
  - id: accept_failed
    messages: [accept_failed]
    rank: symptom
    advice: Look at free memory and `ss -s` on PgBouncer's host if it repeats; PgBouncer accepts clients again after a few seconds by itself.
  - id: send_retried
    messages: [accept_rests]
    rank: harmless

  # Authenticating clients
  - id: database_disabled
    signs: ['database " … " is disabled | database does not allow connections']
    says: The database was disabled on PgBouncer's console and takes no new clients.
    advice: Run `ENABLE DATABASE_NAME` on PgBouncer's console when the work is done.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: database "app" is disabled'
  - id: no_database
    session: true
    messages: [no_database]
    says: A client asked for a database that is not in PgBouncer's configuration.
    advice: Add it, or a `*` entry, to `[databases]` and run `RELOAD`; or correct the client's database name, which defaults to its user name.
  - id: user_unknown
    session: true
    messages: [authentication, login_echo, client_failed, client_told]
    signs: ['no such user | "trust" authentication failed']
    says: PgBouncer does not know the user that a client logs in as.
    advice: Add the user to `auth_file`, which even `trust` requires, and run `RELOAD`; with `auth_user`, make sure that `auth_query` returns a row for it.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: no such user'
  - id: md5_secret
    signs: ['user has MD5 secret | invalid SCRAM secret for user | invalid SCRAM verifier for user']
    says: Clients must log in with SCRAM, but PgBouncer has no valid SCRAM secret for this user.
    advice: Set the role's password again with `password_encryption` at scram-sha-256, copy the whole new secret from `pg_authid` into `auth_file` unless `auth_query` fetches it, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 SCRAM authentication failed: user has MD5 secret'
  - id: client_needs_tls
    session: true
    signs: ['^SSL required | ^TLS connection required']
    says: A client connected without TLS, which PgBouncer requires.
    advice: Set `sslmode=require` or stricter in that client; if plain connections are meant to work, set `client_tls_sslmode = prefer`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: SSL required'
  - id: client_certificate
    session: true
    signs: ['TLS client certificate required | TLS certificate name mismatch | ^certificate authentication failed | ident map: … does not have a match']
    says: A client sent no certificate, or one whose name does not match its user.
    advice: Give the client `sslcert` and `sslkey` with the user's name as common name, or map the name in `auth_ident_file`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: certificate authentication failed'
  - id: client_peer
    session: true
    signs: ['unix socket login rejected | ident map … cannot be matched']
    says: "Peer authentication failed: the client's system user does not match the user it logs in as."
    advice: Connect as the system user of that name, map it in `auth_ident_file`, or give the `local` rule in `auth_hba_file` a password method.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: unix socket login rejected'
  - id: client_hba
    session: true
    signs: ['^login rejected | no authentication method is found']
    says: No rule in PgBouncer's own HBA file admits this client.
    advice: Add a rule for its address, database and user to `auth_hba_file`, above any `reject`, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: login rejected'
  - id: client_directory
    messages: [authentication, client_failed, client_told]
    signs: ['LDAP authentication failed | PAM authentication failed | ^auth failed']
    rank: symptom
    says: The login of a client was not accepted by LDAP or PAM.
    advice: Read the LDAP or `pam_` warning just before. If all users fail, test the directory with `ldapwhoami` or review /etc/pam.d/pgbouncer; if one does, it is that user's password or account.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: LDAP authentication failed'
  - id: authentication
    session: true
    messages: [authentication]
    advice: Compare the client's password with the user's entry in `auth_file`, or with what `auth_query` returns; a missing user fails the same way. After a change of password, update the file and run `RELOAD`.
  - id: channel_binding
    session: true
    signs: ['client requires SCRAM channel binding | unexpected SCRAM channel-binding attribute']
    says: A client wants SCRAM channel binding, which PgBouncer does not offer.
    advice: Set `channel_binding=disable` in the client, and use `sslmode=verify-full` to authenticate PgBouncer.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 client requires SCRAM channel binding, but it is not supported'
  - id: auth_query_denied
    signs: ['error in auth_query … permission denied']
    says: PgBouncer's auth_user may not read the passwords, so users outside auth_file cannot log in.
    advice: Let `auth_query` call a SECURITY DEFINER function that reads `pg_authid`, and grant `auth_user` EXECUTE on it and USAGE on its schema.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S: error in auth_query: ERROR: permission denied for table pg_authid'
  - id: auth_query_missing
    signs: ['error in auth_query … does not exist']
    says: What auth_query refers to does not exist in the database where it runs.
    advice: Create the function and its schema in every database that clients use, or set `auth_dbname` to one that has it.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S: error in auth_query: ERROR: schema "pgbouncer" does not exist'
  - id: auth_query_shape
    signs: ['expected 2 columns from | response contained null user name']
    says: The result of auth_query is not a user name and a password.
    advice: Make `auth_query` return these two columns, and no row for an unknown user; call a function as `SELECT * FROM FUNCTION($1)`.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: expected 2 columns from auth_query, not 1 (age=0s)'
  - id: auth_query_failed
    messages: [server_closed, client_failed, client_told]
    signs: ['response from auth_query | response from login query']
    rank: symptom
    says: PgBouncer's query for a client's password failed, so the client cannot log in.
    advice: "Run `auth_query` in `psql` as `auth_user`, in the client's database or `auth_dbname`: usually the function is missing there, or a grant is."
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: error response from auth_query (age=0s)'
  - id: auth_database
    signs: ['authentication database … is not configured | database as an auth_dbname']
    says: PgBouncer has no usable database to run auth_query in.
    advice: Set `auth_dbname` to a real database listed in `[databases]`, never `pgbouncer`; or put the console's users into `auth_file`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 cannot use the reserved "pgbouncer" database as an auth_dbname'
  - id: auth_any
    signs: ['auth_type=any requires forced user']
    says: With auth_type any, PgBouncer does not know as whom to log in to this database.
    advice: Add `user=` to the entry in `[databases]`, or choose another `auth_type`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 auth_type=any requires forced user'
  - id: auth_conflict
    signs: ["can't be used together with database authentication"]
    says: LDAP or PAM is combined with auth_user, so logins are refused.
    advice: Remove `auth_user`, globally and from the entry in `[databases]`, or choose a password method as `auth_type`.
    example: "2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 PAM can't be used together with database authentication"
  - id: auth_misconfigured
    messages: [server_closed, client_failed, client_told]
    signs: ['bouncer config error']
    rank: symptom
    says: 'PgBouncer refused a client because it could not check the login: its settings are wrong, or the server connection for auth_query failed.'
    advice: Read the ERROR or `S-` line just before in PgBouncer's log. Usually `auth_query` fails, `auth_dbname` is not in `[databases]` or is `pgbouncer`, or `auth_type = any` lacks a `user=`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: bouncer config error'
  - id: auth_file_unreadable
    signs: ['could not open auth_file']
    breaks: pooler
    says: PgBouncer cannot read its list of users; those it has not loaded before cannot log in.
    advice: Give `auth_file` the absolute path of a file that PgBouncer's user can read, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR could not open auth_file /etc/pgbouncer/userlist.txt: Permission denied'
  - id: auth_file_broken
    signs: ['broken auth file | too long in auth file']
    says: PgBouncer stopped reading auth_file at a bad line, so the users from there on cannot log in.
    advice: Write each line as `"USER" "PASSWORD"`, with both pairs of double quotes and no overlong value, begin comments with `;`, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR broken auth file'
  - id: hba_unreadable
    signs: ['could not open hba config file | could not open ident config file']
    says: PgBouncer cannot read its HBA or ident file, so logins that depend on it are refused.
    advice: Make the path in `auth_hba_file` or `auth_ident_file` exist and be readable for PgBouncer's user, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR could not open hba config file /etc/pgbouncer/pg_hba.conf: No such file or directory'
  - id: ident_broken
    signs: ['hba line … Ident map | ^ident line | could not parse ident config line']
    says: A user name map is missing or malformed, and PgBouncer skips the line.
    advice: Define the map in `auth_ident_file` as `MAP SYSTEM_USER DATABASE_USER`, refer to it as `map=MAP`, and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING hba line 4: Ident map ops is not found in ident config file'
  - id: hba_broken
    signs: ['^hba line | could not parse hba config line | address does not match mask | ^samerole is not supported | ^samegroup is not supported | ^replication is not supported']
    says: PgBouncer cannot use a line of its HBA file, so the clients it is meant for may be refused.
    advice: "Rewrite that line of `auth_hba_file` with a network address in CIDR form and a method such as `scram-sha-256`, then run `RELOAD`. PgBouncer knows only a part of PostgreSQL's syntax: no host names, no `samerole`."
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING could not parse hba config line 4'
  - id: ldap_not_built
    signs: ['ldap is not supported by this build']
    says: This build of PgBouncer has no LDAP support.
    advice: Install a build made with `--with-ldap`, or choose another method in `auth_hba_file`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: ldap is not supported by this build'
  - id: ldap_options
    signs: ['auth_ldap_options is null | LDAP options are longer | cannot mix options for simple bind | requires argument "ldapbasedn" | cannot use ldapsearchattribute | could not parse LDAP URL | unsupported LDAP URL scheme | invalid ldapscheme | invalid LDAP port | invalid LDAP option | LDAP server not specified | domain name from ldapbasedn | could not find DNS SRV records']
    says: The LDAP options are incomplete or invalid, so LDAP logins fail.
    advice: Give `auth_ldap_options`, or the HBA line, an `ldapserver` and either `ldapprefix` and `ldapsuffix`, or `ldapbasedn` with one of `ldapsearchattribute` and `ldapsearchfilter`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING cannot mix options for simple bind and search+bind modes'
  - id: ldap_user
    signs: ['^LDAP user " | ^LDAP search for filter | user name for LDAP authentication']
    says: The LDAP search does not lead to exactly one entry for this user.
    advice: Try the user's name with `ldapsearch`, and adjust `ldapbasedn` and the search filter until it finds one entry.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING LDAP user "anna" is not unique'

  # What clients ask for
  - id: startup_options
    session: true
    signs: ['unsupported startup parameter in options | unsupported options startup parameter | unsupported startup parameter: options']
    says: PgBouncer refuses a client for what it sends in the `options` connection parameter.
    advice: Take the setting out of the client's `options` or PGOPTIONS and use `ALTER ROLE NAME SET` instead; or add `options` to the present entries of `ignore_startup_parameters`, which discards what PgBouncer does not track.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: unsupported startup parameter in options: statement_timeout'
  - id: startup_replication
    session: true
    signs: ['unsupported startup parameter: replication']
    says: A replication client connected to a PgBouncer that cannot pass replication through.
    advice: Point that client at PostgreSQL's own port, as Patroni's `postgresql.connect_address` must do too. PgBouncer carries replication from 1.23 on.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: unsupported startup parameter: replication'
  - id: startup_parameter
    session: true
    signs: ['unsupported startup parameter']
    says: PgBouncer refuses clients that send this parameter when they connect.
    advice: Add it to the present entries of `ignore_startup_parameters` and run `RELOAD` if its value may be dropped, as with `extra_float_digits`. Otherwise take it out of the client and use `ALTER ROLE NAME SET`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: unsupported startup parameter: extra_float_digits'
  - id: parameter_value
    session: true
    signs: ['varcache_apply failed: ERROR | ^invalid server parameter | got too long value, skipping']
    says: A client's session setting could not be applied on the server.
    advice: Correct the value that the client sends, often `TimeZone` or `client_encoding`; PostgreSQL's log has the failed SET at this time.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR varcache_apply failed: ERROR: invalid value for parameter "TimeZone": "Europe/Kiev"'
  - id: statement_mode
    session: true
    signs: ['transaction blocks not allowed in statement pooling']
    says: A client began a transaction in a pool that allows single statements only.
    advice: Set `pool_mode = transaction` for this database or user, or switch the client to autocommit.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: transaction blocks not allowed in statement pooling mode'
  - id: prepared_statement
    session: true
    signs: ['prepared statement … was already prepared | prepared statement name is already in use | prepared statement … not found | prepared statement did not exist']
    says: A client prepared a statement's name twice, or used one that PgBouncer does not know, and was disconnected.
    advice: 'Let the driver alone prepare and close statements: PgBouncer does not track SQL `PREPARE` or `DEALLOCATE NAME`. Otherwise switch them off in the driver, or give it `pool_mode = session`.'
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: prepared statement did not exist'
  - id: simple_query_disabled
    signs: ['PQexec disallowed | client used … packet type']
    says: A client used the simple query protocol, which disable_pqexec forbids.
    advice: Set `disable_pqexec = 0`, or make the client use the extended protocol only.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: PQexec disallowed'
  - id: credentials_too_long
    session: true
    signs: ['^username too long | ^password too long | ^too long db name']
    says: A user name, password or database name is longer than PgBouncer can hold.
    advice: Shorten it; for long tokens as passwords, update PgBouncer, whose newer releases take longer ones.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: password too long'
  - id: cancel_peer
    signs: ['could not find peer to forward request to | its TTL was exhausted']
    says: A request to cancel a query did not reach the PgBouncer process that has the session, so the query goes on.
    advice: Give every process its own `peer_id` and the same complete `[peers]` section.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: app/app@10.0.0.9:60898 closing because: could not find peer to forward request to (age=0s)'
  - id: cancel_undelivered
    session: true
    messages: [server_closed, client_failed, client_told]
    signs: ['cancel_wait_timeout | cancel request query_ | failed to send cancel req']
    rank: symptom
    says: PgBouncer could not deliver a request to cancel a query, which may still run.
    advice: Try `pg_isready -h HOST -p PORT` from PgBouncer's host, since a cancel needs a new connection; `pg_cancel_backend(PID)` on the server does it directly.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: app/app@10.0.0.9:60898 closing because: cancel_wait_timeout (age=0s)'
  - id: cancel_unmatched
    signs: ['^failed cancel request | ^bad cancel request']
    rank: harmless
    says: 'A request to cancel a query matched no session: that has ended, or belongs to another PgBouncer.'
    advice: Set `peer_id` and `[peers]` if several PgBouncers share one address and cancelling does not work.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG C-0x562e437743f0: app/app@10.0.0.9:60898 closing because: failed cancel request (age=0s)'
  - id: cancel_routine
    signs: ['sent cancel req | cancel request for | client gave up on cancel request | peer server was not necessary anymore']
    rank: harmless
    says: A client's request to cancel a query was passed on, or was no longer needed.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437743f0: app/app@10.0.0.5:5432 closing because: client gave up on cancel request, so we also give up forwarding to server (age=0s)'
  - id: client_left
    signs: ['^client disconnect | ^unclean server | ^replication client was closed | ^replication client disconnected | closing because: unexpected eof | pooler error: unexpected eof | ^close req | ^dead admin | ^failed to send auth req | ^failed to send welcome message | ^failed to ack SSL | ^failed to nak | unable to send protocol negotiation packet | Sending queue warning failed']
    rank: harmless
    says: A client went away; a server connection that it left in a query or transaction is closed instead of reused.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: client disconnect while server was not ready (age=0s)'
  - id: client_garbage
    signs: ['^bad packet | ^bad pkt | ^unknown pkt | ^incomplete pkt | ^incomplete query | ^failed to parse packet | failed to parse prepared statement packet | ^broken Parse | ^broken Bind | ^broken Describe | ^broken Close | invalid startup packet layout | ^no username supplied | SSL req inside SSL | old V2 protocol | client re-sent startup pkt | client password pkt before | client sent partial pkt | received unencrypted data after … request | invalid SASL authentication mechanism | empty password returned by client | client uses authorization identity | unsupported SCRAM extension']
    rank: harmless
    says: One client sent something that is not valid in PostgreSQL's protocol; often it is a probe or a scanner.
    advice: Remove `send-proxy` and HTTP checks from PgBouncer's port if the address is your load balancer's.
    example: "2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: bad packet header: '47455420'"
  - id: pool_routine
    signs: ['closing because: evicted | ^close_needed | ^server_lifetime | too many servers in the pool | ^pause mode | close unsafe file descriptors on suspend | ^disko over | ^peer removed | ^dropping peer']
    rank: harmless
    says: PgBouncer closed a connection to keep a pool within its settings, or for a pause or reload.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: too many servers in the pool (age=0s)'
  - id: routine
    messages: [server_lifetime, server_idle, server_obsolete, client_vanished, client_idle, login_echo, database_registered]
    rank: harmless

  # The console
  - id: paused_disabled
    messages: [paused]
    signs: ['DISABLE']
    says: 'Somebody disabled a database in PgBouncer: new clients are refused.'
    advice: Run `ENABLE DATABASE_NAME` on PgBouncer's console when the work is done.
    example: "2025-08-10 21:57:39.244 UTC [1] LOG DISABLE 'app' command issued"
  - id: paused
    messages: [paused, paused_by_signal]
    says: 'Somebody stopped traffic through PgBouncer: clients wait until it is resumed.'
    advice: Run `RESUME` on PgBouncer's console when the work is done, with the database's name if `PAUSE` had one. After `KILL`, resume each database that `SHOW DATABASES` shows as paused by its name.
  - id: database_removed
    messages: [client_failed, client_told]
    signs: ['^database removed | ^database configuration changed | ^connect string changed']
    rank: symptom
    says: A client lost its session because its database was changed or removed by a reload, or hit by `KILL` or `RECONNECT`.
    advice: "Run `SHOW DATABASES` on PgBouncer's console: put a missing entry back into `[databases]`, or run `RESUME DATABASE_NAME` if it is paused. Otherwise clients only need to reconnect."
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: database removed'
  - id: suspend_timeout
    signs: ['closing because: suspend_timeout | pooler error: suspend_timeout']
    says: A connection was dropped because it did not come to rest in time for SUSPEND or an online restart.
    advice: Raise `suspend_timeout`, or replace online restarts by several processes with `so_reuseport` that restart in turn.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: suspend_timeout (age=0s)'
  - id: console_denied
    session: true
    signs: ['admin access needed | closing because: not allowed | pooler error: not allowed']
    says: A user may not use PgBouncer's console, or this command on it.
    advice: Add the user to `admin_users`, or to `stats_users` for SHOW only, and reload PgBouncer.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: not allowed'
  - id: console_protocol
    session: true
    signs: ['not supported by admin console | unsupported packet type for admin console']
    says: A client, often a monitoring tool, used the extended query protocol on PgBouncer's console.
    advice: Switch that client to simple queries (`preferQueryMode=simple` in JDBC), or use `psql`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR extended query protocol not supported by admin console'
  - id: command_refused
    messages: [command_refused_for_database, resume_refused]
    rank: harmless
    says: PgBouncer refused a command on its console, which therefore changed nothing.
  - id: console_mistake
    signs: ['use SHOW HELP | ^SET failed | ^bad arguments | already suspended/paused | cannot suspend with paused databases | a database is required | invalid client pointer supplied | ^client not found | admin forced disconnect | ERROR pooler is shutting down | ERROR already paused']
    rank: harmless
    says: A command on PgBouncer's console was mistyped or had nothing to do, or disconnected one client on purpose.
    example: "2025-08-10 21:57:39.244 UTC [1] ERROR invalid command 'select 1', use SHOW HELP;"

  # TLS
  - id: server_without_tls
    signs: ['server refused SSL']
    says: PgBouncer requires TLS towards the server, which does not offer it.
    advice: 'Set `ssl: on` with a certificate on every member through `patronictl edit-config`; or set `server_tls_sslmode = prefer` if plain connections are acceptable.'
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: server refused SSL (age=0s)'
  - id: tls_name
    signs: ['not present in server certificate']
    says: The server's certificate is not for the host name that PgBouncer connects to.
    advice: Use a `host` in `[databases]` that the certificate lists; behind HAProxy or a virtual IP, every member's certificate needs that shared name.
    example: "2025-08-10 21:57:39.244 UTC [1] WARNING TLS handshake error: name `db.internal' not present in server certificate"
  - id: tls_expired
    messages: [tls_certificate]
    signs: ['certificate expired']
    says: The other side rejected PgBouncer's certificate as expired.
    advice: Find the expired one of `client_tls_cert_file` and `server_tls_cert_file` with `openssl x509 -noout -enddate -in FILE`, renew it and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING TLS handshake error: handshake failed: error:0A000415:SSL routines::sslv3 alert certificate expired'
  - id: tls_certificate
    messages: [tls_certificate]
    advice: Test chain and dates with `openssl verify -CAfile CA_FILE CERT`. `verify failed` means that the peer's certificate fails against `server_tls_ca_file` or `client_tls_ca_file`; an `alert` means that the peer rejects PgBouncer's.
  - id: tls_hangup
    signs: ['TLS handshake error … unexpected eof | TLS handshake error … Connection reset by peer | tls_sbufio_ … unexpected eof | tls_sbufio_ … EOF | tls_sbufio_ … Connection reset by peer | tls_sbufio_ … Broken pipe | got TLS_WANT_POLL']
    rank: harmless
    says: The other side closed a TLS connection abruptly or was not ready, as with probes and exiting clients; a lost server has a line of its own.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING tls_sbufio_recv: read failed: error:0A000126:SSL routines::unexpected eof while reading'
  - id: tls_failed
    session: true
    messages: [tls_failed]
    rank: symptom
    advice: Try `openssl s_client -starttls postgres -connect HOST:PORT` against PgBouncer and the server, and compare versions, ciphers and required certificates with the `client_tls_` and `server_tls_` settings.
  - id: tls_closed
    session: true
    messages: [server_closed, client_failed, client_told]
    signs: ['TLS startup failed | sslreq processing failed | failed to accept SSL']
    rank: symptom
    says: PgBouncer closed a connection on which TLS could not be started.
    advice: Take the reason from the TLS warning just before, and make sure that PgBouncer's user can read the files in the `server_tls_` and `client_tls_` settings.
    example: '2025-08-10 21:57:39.244 UTC [1] LOG S-0x562e437d94f0: app/app@10.0.0.7:5432 closing because: sslreq processing failed (age=0s)'
  - id: tls_settings_missing
    signs: ['client_tls_key_file and client_tls_cert_file must be set | requires client_tls_']
    says: The settings for TLS with clients are incomplete; PgBouncer does not start, or after a reload keeps the old ones.
    advice: Set `client_tls_key_file` and `client_tls_cert_file`. Verifying clients also takes `client_tls_ca_file`, and `auth_type = cert` takes `client_tls_sslmode = verify-full`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR auth_type=cert requires client_tls_ca_file'
  - id: tls_algorithms
    signs: ['invalid … _tls_protocols: | invalid … _ciphers: | invalid … _dheparams: | invalid … _ecdhecurve:']
    says: A TLS setting names a version or algorithm that is not available.
    advice: 'Remove that setting to get the default, or use valid names: `tlsv1.2,tlsv1.3` for protocols, and those of `openssl ciphers` for ciphers.'
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR invalid client_tls_protocols: tls1.2'
  - id: tls_files
    signs: ['invalid … _ca_file: | invalid … _key_file: | invalid … _cert_file: | TLS setup failed: | tls client config failed']
    says: PgBouncer cannot load its TLS certificate, key or CA.
    advice: Make the files in the `client_tls_` and `server_tls_` settings PEM files that PgBouncer's user can read; the key must have no passphrase and belong to the certificate.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR TLS setup failed: failed to load private key file'
  - id: tls_setup_fatal
    messages: [fatal, fatal_at]
    signs: ['TLS setup failed | tls_init failed']
    rank: symptom
    breaks: pooler
    says: PgBouncer cannot set up TLS and does not start.
    advice: Mend the `client_tls_` or `server_tls_` setting in the ERROR just before; most often PgBouncer's user cannot read the key or certificate.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL TLS setup failed'

  # pgbouncer.ini
  - id: configuration_unreadable
    signs: ['^could not load file "']
    says: PgBouncer cannot read its configuration file, or one that it includes.
    advice: Make that path exist and be readable for PgBouncer's user, with the directories above it; in a container, compare it with the mount.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR could not load file "/etc/pgbouncer/pgbouncer.ini": Permission denied'
  - id: setting_unknown
    signs: ['^unknown parameter:']
    says: 'PgBouncer does not know this setting: it is misspelt, in the wrong section, or not in this version.'
    advice: Correct or remove it in pgbouncer.ini, using the manual of the version that `pgbouncer --version` shows.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR unknown parameter: pgbouncer/max_client_con'
  - id: setting_invalid
    signs: ['invalid value … for parameter … in configuration | cannot to expand filename']
    says: PgBouncer refuses a line of its configuration; it does not start, or a reload ends at this line.
    advice: Correct the name or value at the file and line given; an ERROR just before may say more. Times are plain seconds, and a comment needs a line of its own.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR invalid value "30s" for parameter query_timeout in configuration (/etc/pgbouncer/pgbouncer.ini:14)'
  - id: section_invalid
    signs: ['^unknown section: | ^invalid section " | value without section | main section missing']
    says: A section header in PgBouncer's configuration is missing or unknown.
    advice: Put every line under `[pgbouncer]`, `[databases]`, `[users]` or `[peers]`; the first of these must exist.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR unknown section: database'
  - id: syntax
    signs: ['syntax error in configuration']
    says: PgBouncer cannot parse a line of its configuration and reads no further.
    advice: Write that line as `NAME = VALUE`, `[SECTION]` or a comment with `;`; `cat -A FILE` shows stray characters and wrapped lines.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR syntax error in configuration (/etc/pgbouncer/pgbouncer.ini:3), stopping loading'
  - id: include_loop
    signs: ['include nesting level too deep']
    says: PgBouncer's configuration files include each other too deeply, probably in a circle.
    advice: Remove the `%include` that leads back to a file already read.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR include nesting level too deep (/etc/pgbouncer/pgbouncer.ini:30), stopping loading'
  - id: pool_mode_invalid
    signs: ['invalid pool mode | invalid load_balance_hosts']
    says: An entry in the configuration has a mode that does not exist.
    advice: Use `session`, `transaction` or `statement` for `pool_mode`, and `round-robin` or `disable` for `load_balance_hosts`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR invalid pool mode: transactions'
  - id: database_entry
    signs: ['syntax error in connection string | syntax error in connstring | unrecognized connection parameter | ^invalid port: | ^skipping database']
    says: PgBouncer cannot use an entry of its `[databases]` or `[peers]` section.
    advice: 'Write it as `NAME = host=HOST port=5432 dbname=DB`, with odd values in single quotes. URIs and most libpq keys do not work here: `sslmode` is `server_tls_sslmode` under `[pgbouncer]`.'
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR unrecognized connection parameter: sslmode'
  - id: database_reserved
    signs: ['database name … is reserved']
    says: An entry in `[databases]` has the name of PgBouncer's console.
    advice: Remove the entry, or give it another name with `dbname=pgbouncer` if PostgreSQL has such a database.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR database name "pgbouncer" is reserved'
  - id: user_entry
    signs: ['syntax error in user settings | unrecognized user parameter | ^skipping user']
    says: PgBouncer cannot use an entry of its `[users]` section.
    advice: Write it as in `NAME = pool_mode=transaction max_user_connections=50`; passwords belong in `auth_file`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR unrecognized user parameter: password'
  - id: peer_entry
    signs: ['ids of peers must be | host was not provided for peer']
    says: PgBouncer cannot use an entry of its `[peers]` section.
    advice: Write it as `ID = host=HOST port=PORT`, where ID is that process's `peer_id`, 1 or more.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR host was not provided for peer 2'
  - id: forced_user_stays
    signs: ['losing forced user not supported']
    says: A reload cannot take `user=` away from a database, so PgBouncer still logs in as that user.
    advice: Restart PgBouncer when its clients can reconnect, or put `user=` back.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING losing forced user not supported, keeping old setting'
  - id: resolver_setup
    signs: ['resolv_conf setting is not supported | evdns parsing of | evdns_base_new failed | ^ares_library_init | ^dns_open failed | dns setup failed']
    breaks: pooler
    says: PgBouncer cannot set up its DNS resolver and does not start.
    advice: Remove `resolv_conf` from pgbouncer.ini, and make sure that /etc/resolv.conf is readable and names a name server.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL dns setup failed'
  - id: list_invalid
    signs: ['failed to parse track_extra_parameters | failed to parse listen_addr list']
    breaks: pooler
    says: A list in PgBouncer's configuration is malformed, and it exits.
    advice: Write the setting that the line names as plain values separated by commas, without quotes.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL failed to parse listen_addr list: 10.0.0.8 10.0.0.9'
  - id: configuration_refused
    messages: [fatal, fatal_at]
    signs: ['cannot load config file']
    rank: symptom
    breaks: pooler
    says: PgBouncer does not start because its configuration is unreadable or invalid.
    advice: Mend the file and line that the ERROR just before names, or put the last working pgbouncer.ini back, and start PgBouncer. That ERROR may be only in `journalctl -u pgbouncer`.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL cannot load config file'

  # Start and stop
  - id: as_root
    signs: ['should not run as root']
    breaks: pooler
    says: PgBouncer refuses to run as root.
    advice: 'Start it as another user: `User=` in the unit, `user` in pgbouncer.ini, or `-u USER`.'
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL PgBouncer should not run as root'
  - id: already_running
    signs: ['another instance running? | unix socket is in use | unix port … is in use']
    breaks: pooler
    says: This PgBouncer does not start because its PID file or socket belongs to a running process.
    advice: 'See with `pgrep -a pgbouncer` and `ss -lxp` what runs already: reload that one, or give this one its own `listen_port` and `pidfile`. Remove the PID file only if its process is no PgBouncer.'
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL unix socket is in use, cannot continue'
  - id: pidfile_unset
    signs: ['daemon needs pidfile configured']
    breaks: pooler
    says: PgBouncer cannot go into the background without a PID file.
    advice: Set `pidfile` in pgbouncer.ini, or leave out `-d`, as is right under systemd and in containers.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL daemon needs pidfile configured'
  - id: pidfile
    signs: ['could not open pidfile | could not read pidfile | could not write pidfile | could not remove stale pidfile | in function write_pidfile']
    breaks: pooler
    says: PgBouncer cannot use its PID file and does not start.
    advice: Create the directory of `pidfile`, with free space, and give it and the file to PgBouncer's user; under /run, `RuntimeDirectory=pgbouncer` in the unit does so at every start.
    example: "2025-08-10 21:57:39.244 UTC [1] FATAL could not open pidfile '/run/pgbouncer/pgbouncer.pid': No such file or directory"
  - id: logfile
    signs: ['Cannot open logfile']
    breaks: pooler
    says: PgBouncer cannot open its log file and exits.
    advice: Create the directory of `logfile` and give it and the file to PgBouncer's user, or remove the setting to log to standard error.
    example: "2025-08-10 21:57:39.244 UTC 1 FATAL Cannot open logfile: '/var/log/pgbouncer/pgbouncer.log': Permission denied"
  - id: system_user_unknown
    signs: ["could not find user ' | could not find group '"]
    breaks: pooler
    says: The system user or group in PgBouncer's settings does not exist.
    advice: Create it, or correct `user`, `-u` or `unix_socket_group`.
    example: "2025-08-10 21:57:39.244 UTC [1] FATAL could not find user 'pgbouncer' to switch to"
  - id: user_switch
    signs: ['failed to reset groups | failed to assume identity of user | setuid() failed to work']
    breaks: pooler
    says: PgBouncer cannot change to the configured system user.
    advice: Remove `user` and `-u` if the service already starts unprivileged; otherwise start it as root with CAP_SETUID and CAP_SETGID.
    example: "2025-08-10 21:57:39.244 UTC [1] FATAL failed to assume identity of user 'pgbouncer': Operation not permitted"
  - id: socket_owner
    signs: ['chown( … ) failed: | ailure to chmod(']
    breaks: pooler
    says: PgBouncer cannot set the group or mode of its Unix socket and exits.
    advice: Make PgBouncer's user a member of `unix_socket_group`, or remove that setting; keep `unix_socket_dir` on a local file system.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL chown(/tmp/.s.PGSQL.6432, 4294967295, 105) failed: Operation not permitted'
  - id: unix_socket
    signs: ['failed to create unix socket | cannot listen on unix:']
    breaks: pooler
    says: PgBouncer cannot create its Unix socket and does not start.
    advice: Create `unix_socket_dir` and make it writable for PgBouncer's user, and look for another user's `.s.PGSQL.PORT` in it; an empty value switches the socket off.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL failed to create unix socket'
  - id: no_ipv6
    signs: ['cannot listen on … Address family not supported | cannot listen on [::1] … Cannot assign | cannot listen on ::1 … Cannot assign | cannot listen on [::1] … Address not available']
    rank: harmless
    says: This host has no IPv6; PgBouncer listens on its other addresses.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING cannot listen on [::]:6432: socket(): Address family not supported by protocol'
  - id: port_taken
    signs: ['cannot listen on … Address already in use | cannot listen on … Address in use']
    says: PgBouncer's port is already taken on this address.
    advice: Find the holder with `ss -ltnp 'sport = :PORT'`, and change `listen_port` or keep only one service. Processes that share a port all need `so_reuseport = 1`, and `listen_addr` must not name an address twice.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING cannot listen on 0.0.0.0:6432: bind(): Address already in use'
  - id: address_not_here
    signs: ['cannot listen on … Cannot assign requested address | cannot listen on … Address not available']
    says: An address in listen_addr is not on this host, so PgBouncer does not listen on it.
    advice: Use `*` or an address that `ip addr` shows in `listen_addr`, or set `net.ipv4.ip_nonlocal_bind=1` for a virtual IP; then restart PgBouncer.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING cannot listen on 10.0.0.100:6432: bind(): Cannot assign requested address'
  - id: listen_name
    signs: ["getaddrinfo('"]
    breaks: pooler
    says: A name in listen_addr does not resolve, so PgBouncer does not start.
    advice: Write `listen_addr` as `*` or IP addresses separated by commas, without quotes, port or trailing comment.
    example: "2025-08-10 21:57:39.244 UTC [1] FATAL getaddrinfo('pool1', '6432') = Name or service not known [-2]"
  - id: nowhere_to_listen
    messages: [fatal, fatal_at]
    signs: ['nowhere to listen on | failed to listen on any address']
    rank: symptom
    breaks: pooler
    says: PgBouncer could open no address for clients and exits.
    advice: Set `listen_addr` to `*` or an address of this host, with a `listen_port` that `ss -ltnp` shows as free; the `cannot listen on` warnings before give the reason for each address.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL failed to listen on any address in listen_addr list: 10.0.0.8'
  - id: socket_unit
    signs: ['failed to set up socket passed from service manager']
    breaks: pooler
    says: PgBouncer cannot use a socket that systemd handed to it.
    advice: Use only `ListenStream` with TCP ports or Unix paths in pgbouncer.socket, or disable that unit and set `listen_addr`.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL failed to set up socket passed from service manager (fd 3)'
  - id: not_supported
    signs: ['not supported on this platform | ^LDAP authentication is not supported | ^PAM authentication is not supported']
    breaks: pooler
    says: PgBouncer exits because this build or platform lacks a feature that it is told to use.
    advice: Remove the option that the line names, or install a build that has it (`--with-pam`, `--with-ldap`).
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL so_reuseport not supported on this platform'
  - id: no_systemd_support
    signs: ['systemd support was not built']
    says: This build cannot tell systemd that it is ready, so a unit of Type=notify times out.
    advice: Set `Type=simple` in the unit, or install a build made with `--with-systemd`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING apparently running under systemd with notify socket, but systemd support was not built'
  - id: takeover_impossible
    signs: ['^cannot reboot']
    says: An online restart with -R is not possible in this setup; an old process keeps running.
    advice: Leave out `-R` and restart PgBouncer through its service; for restarts without a gap, run several processes with `so_reuseport`.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL cannot reboot under service manager'
  - id: takeover_failed
    messages: [takeover_failed]
    rank: symptom
    advice: Run `pgbouncer -R` as the same system user and with the same `unix_socket_dir` as the old process, or restart PgBouncer in the ordinary way.
  - id: takeover_broken
    messages: [fatal, fatal_at]
    signs: ['takeover.c: | data from old process | failed to send SHUTDOWN | sky is falling']
    rank: symptom
    breaks: pooler
    says: 'An online restart broke off halfway: the new process exits, and the old one may be gone.'
    advice: See with `pgrep -a pgbouncer` whether the old process is left and answers; if not, start PgBouncer without `-R`.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL invalid data from old process'
  - id: turned_away
    messages: [turned_away]
    rank: symptom
    advice: Start PgBouncer again once it has exited, or send clients to another one. Since 1.23 it waits after SIGTERM until all clients have left, and takes no new ones meanwhile.
  - id: life_cycle
    messages: [stopping, stopped, shutdown_command, startup_notes, signal_without_effect, takeover]
    rank: harmless
  - id: notes
    signs: ['Online restart is deprecated | ^tune_accept: | could not get RLIMIT_NOFILE | stale pidfile, removing | FIXME: query end | FIXME: transaction end | query_start==0 | ^cleanup_sockets, event_del | ^safe_close( | ^fill_remote_addr: | ^fill_local_addr: | unix peer uid failed | no EV_READ in pool_accept | pam_end() failed']
    rank: harmless
    says: PgBouncer notes a detail of its own housekeeping and goes on.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING Online restart is deprecated, use so_reuseport instead'
  - id: resources_fatal
    messages: [fatal, fatal_at]
    signs: ['out of memory | no memory | no mem on | allocate | cannot create | could not create socket | fork failed | admin welcome failed | failed to create the authentication thread | failed to init | event_base_new() failed | event_init() failed']
    rank: symptom
    breaks: pooler
    says: PgBouncer exits because the system denied it memory, a process or a descriptor.
    advice: Compare `MemoryMax`, `TasksMax` and `LimitNOFILE` of its service, and `free -m`, with what it needs; then start PgBouncer again.
    example: '2025-08-10 21:57:39.244 UTC [1] FATAL out of memory'
  - id: internal_error
    messages: [fatal_at]
    rank: symptom
    breaks: pooler
    advice: 'Start PgBouncer again. Unless the line ends in an error of the system, it is probably a bug: update to the latest release, and report the line if it recurs.'
  - id: fatal
    messages: [fatal]
    rank: symptom
    breaks: pooler
    advice: Run `pgbouncer -v FILE` in the foreground as its service's user to see which file, socket or setting it fails on; mend that and start the service again.

  # Fallbacks
  - id: connection_without_memory
    messages: [server_closed, client_failed, client_told]
    signs: ['out of memory | no memory for | closing because: no mem | pooler error: no mem | bouncer resources exhaustion | unable to allocate | failed to store ParameterStatus | failed to prepare welcome message']
    rank: symptom
    says: A connection was closed for lack of memory, in PgBouncer unless PostgreSQL logs the same.
    advice: Raise the memory limit of PgBouncer's service or container, or lower `max_client_conn`, `pkt_buf` and `max_prepared_statements`; `SHOW MEM` shows its caches.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: no memory for pool'
  - id: connection_internal
    messages: [server_closed, client_failed, client_told]
    signs: ['^pause failed | pause cancel request failed | BUG: unknown packet']
    rank: symptom
    says: PgBouncer closed a connection after an internal error.
    advice: Rule out a lack of memory or open files on its host; if it repeats, update PgBouncer and report the line.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: pause failed'
  - id: reload_command_failed
    messages: [client_told]
    signs: ['RELOAD Failed | RELOAD failed | config file loading failed | TLS configuration could not be reloaded']
    rank: symptom
    says: A RELOAD failed; PgBouncer runs on, but not with all of the new settings.
    advice: 'Mend what the ERROR just before names and run `RELOAD` again. Do not restart PgBouncer first: it would not start.'
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING C-0x562e437743f0: app/app@10.0.0.9:60898 pooler error: RELOAD Failed, see logs for more details'
  - id: server_closed
    messages: [server_closed]
    rank: symptom
    advice: "Look in PostgreSQL's log at this time for the same words: PgBouncer passes on the server's errors. `SHOW SERVERS` on its console shows whether the pool has connections again."
  - id: client_failed
    session: true
    messages: [client_failed, client_told]
    rank: symptom
    advice: Look for an `S-` line of the same database and time in PgBouncer's log, and for the same words in PostgreSQL's. Connecting with `psql` directly to the server tells which of the two refuses.
  - id: reload_failed
    risk: configuration
    signs: ['config file loading failed | RELOAD Failed | RELOAD failed | error processing include file | fill_defaults fail']
    rank: symptom
    says: PgBouncer could not load all of its configuration; after a reload it runs on, with the lines before the faulty one applied.
    advice: 'Mend the file and line that the ERROR just before names and load it again. Do not restart a running PgBouncer first: it would not start.'
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING config file loading failed'
  - id: tls_reload_failed
    signs: ['TLS configuration could not be reloaded']
    rank: symptom
    says: PgBouncer goes on with its old certificates and TLS settings.
    advice: Mend the file or setting in the ERROR just before, usually a new key that PgBouncer's user cannot read, and run `RELOAD`. A restart before that would fail.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR TLS configuration could not be reloaded, keeping old configuration'
  - id: listen_failed
    signs: ['^cannot listen on']
    rank: symptom
    says: PgBouncer does not listen on one of its addresses.
    advice: Compare `listen_addr` and `listen_port` with `ip addr` and `ss -ltnp`; a port below 1024 needs CAP_NET_BIND_SERVICE. Then restart PgBouncer.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING cannot listen on 0.0.0.0:543: bind(): Permission denied'
  - id: own_query_failed
    signs: ['error in auth_query | varcache_apply failed | ^server login failed']
    rank: symptom
    says: PostgreSQL answered a request of PgBouncer's own with an error.
    advice: Find the same error in PostgreSQL's log at this time, with its statement; try an `auth_query` in `psql` as `auth_user`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR S: error in auth_query: ERROR: canceling statement due to statement timeout'
  - id: password_wrong
    session: true
    signs: ['^password authentication failed']
    rank: symptom
    says: A client's password does not match what PgBouncer has for the user.
    advice: Compare the client's password with the user's entry in `auth_file`, or with what `auth_query` returns. After a change of password, update the file and run `RELOAD`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 password authentication failed'
  - id: no_memory
    signs: ['out of memory | out-of-memory | no memory | no mem for | no mem to | failed, no mem | : no mem | ERROR no mem | not enough memory | failed to allocate | cannot allocate | could not alloc | could not realloc | db setup failed | tls_config_new failed | server_base failed | result prepare failed']
    rank: symptom
    says: PgBouncer could not get memory.
    advice: Raise the memory limit of PgBouncer's service or container, or lower `max_client_conn`, `pkt_buf` and `max_prepared_statements`; `SHOW MEM` shows its caches.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING cannot allocate client struct'
  - id: scram_exchange
    session: true
    signs: ['malformed SCRAM message | invalid SCRAM response | characters in SCRAM nonce | could not read proof | could not decode proof | protocol error: … AuthenticationSASL']
    rank: symptom
    says: A login failed because the other side broke the rules of SCRAM.
    advice: Try the same login with `psql`. If that works, update the client's driver; on an `S-` line, update PgBouncer and whatever stands between it and PostgreSQL.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR C-0x562e437743f0: app/app@10.0.0.9:60898 invalid SCRAM response (nonce does not match)'
  - id: crypto_failed
    signs: ['MD5 authentication failed: | HMAC … failed: | key derivation failed | SCRAM hash computation failed | could not create cryptohash | could not generate mock salt']
    rank: symptom
    says: The crypto library failed to compute a hash for a login.
    advice: Use `scram-sha-256` instead of MD5 on a host in FIPS mode; otherwise look at free memory and at `openssl list -providers`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR MD5 authentication failed: unsupported'
  - id: auth_queue_full
    signs: ['queue is full, waiting']
    rank: symptom
    says: Logins arrive faster than LDAP or PAM answers, and all of PgBouncer waits meanwhile.
    advice: Time a login against the directory, as with `ldapwhoami`, and mend what slows it; make clients keep their connections.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING PAM queue is full, waiting'
  - id: ldap_failed
    signs: ['could not … LDAP | LDAP login failed for user | could not get dn for | could not unbind after']
    rank: symptom
    says: A request to the LDAP server failed, and a client's login with it.
    advice: Repeat it with `ldapsearch` from PgBouncer's host, with the same server and TLS mode. If the initial bind fails, correct `ldapbinddn` and `ldapbindpasswd`; if one user's login does, it is that password.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING could not perform initial LDAP bind for ldapbinddn "cn=pool" on server "ldap1": Invalid credentials'
  - id: pam_failed
    signs: ['pam_start() | pam_authenticate() | pam_acct_mgmt() | pam_set_item() | pam_conversation()']
    rank: symptom
    says: PAM did not accept a client's login.
    advice: Read the module's reason in the system's authentication log and review /etc/pam.d/pgbouncer; `pam_unix` works only if PgBouncer's user can read /etc/shadow.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING pam_authenticate() failed: Authentication failure'
  - id: dns_failed
    signs: ['^lookup failed: | getaddrinfo_a( | udns_result_a4 | udns_launch_query | ares_parse_soa | impl_query_soa_serial | c-ares fd overflow | c-ares state change']
    rank: symptom
    says: One of PgBouncer's DNS lookups failed.
    advice: Try `dig HOST` on PgBouncer's host for the names in `[databases]`, and review /etc/resolv.conf; if only SOA queries fail, set `dns_zone_check_period = 0`.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING lookup failed: haproxy: result=-2'
  - id: transfer_failed
    signs: ['^tls_sbufio_ | ^pktbuf_send_func: | sending cancel request failed']
    rank: symptom
    says: Reading from or writing to one connection failed.
    advice: Take the peer from the `closing because` line that follows. If it is the server (`S-`), look in PostgreSQL's log at this time; if many clients are hit, look for a firewall that drops idle connections.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING tls_sbufio_recv: read failed: Connection timed out'
  - id: handover_failed
    signs: ['^send_one_fd: | ^old bouncer sent | SCRAM key data | ^safe_recvmsg( | ^safe_sendmsg( | invalid bytea value | ^getsockname failed']
    rank: symptom
    says: A connection could not be handed to the new process in an online restart.
    advice: Restart PgBouncer without `-R`; for restarts without a gap, run several processes with `so_reuseport`.
    example: '2025-08-10 21:57:39.244 UTC [1] ERROR send_one_fd: partial sendmsg'
  - id: socket_option
    signs: ['setsockopt … failed | socket_set … failed']
    rank: symptom
    says: The system refused an option on one of PgBouncer's sockets, and the socket is not used.
    advice: Remove or correct `tcp_keepidle`, `tcp_keepintvl`, `tcp_keepcnt`, `tcp_user_timeout` and `tcp_socket_buffer`, whichever the line points to.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING socket_set_keepalive(12) failed: Invalid argument'
  - id: event_loop
    signs: ['event_add failed | event_del | event_loop failed | sbuf_continue_with_callback | no dst sock? | EV_FLUSH with state | PKT_CALLBACK with state | unexpected fake request | ^pga_copy: | ^pga_cmp_addr: | bug - no base for relative key']
    rank: symptom
    says: PgBouncer met an internal error and goes on; a connection may be lost.
    advice: Rule out a lack of memory or open files on its host; if it repeats, update PgBouncer and libevent, and report the line.
    example: '2025-08-10 21:57:39.244 UTC [1] WARNING sbuf_queue_send: event_add failed: Bad file descriptor'
