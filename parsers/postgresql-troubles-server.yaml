# What to do about PostgreSQL's troubles with starting, logins, memory, files and damaged data; docs/reference/parsers.md has the keys.
program: postgresql
troubles:
  # Starting
  - id: wal_level_too_low_to_start
    signs: ['^WAL archival cannot be enabled when | ^WAL streaming ( … requires | ^WAL cannot be summarized when | ^replication slot synchronization ( … requires']
    breaks: server
    says: wal_level minimal contradicts another setting, so PostgreSQL does not start.
    advice: Set `wal_level` to replica or logical; look for the minimal value in postgresql.auto.conf too.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  WAL archival cannot be enabled when "wal_level" is "minimal"'
  - id: reserved_connections_too_many
    signs: ['superuser_reserved_connections … must be less than … max_connections']
    breaks: server
    says: The reserved connections use up max_connections, so PostgreSQL does not start.
    advice: Raise `max_connections` above the sum of `superuser_reserved_connections` and `reserved_connections`, unless one of those is a mistake. Under Patroni, use `patronictl edit-config`.
    example: 'postgres: "superuser_reserved_connections" (100) plus "reserved_connections" (0) must be less than "max_connections" (100)'
  - id: process_limits_too_high
    signs: ['^too many server processes configured']
    breaks: server
    says: The connection and worker limits add up to more than PostgreSQL supports.
    advice: Find the mistyped value among the settings in the DETAIL line, and put back the one that the cluster last ran with; `pg_controldata` shows most of them.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  too many server processes configured'
  - id: server_arguments_wrong
    signs: ['^postgres: invalid argument | ^postgres: invalid command-line argument | ^postgres: no database nor user name | ^postgres does not know where to find | ^postgres: could not access directory | ^specified data directory … is not a directory | FATAL:  could not change directory to | ^could not stat data directory']
    breaks: server
    says: PostgreSQL was started with a wrong argument or an unusable data directory.
    advice: Check `postgresql.data_dir` and `config_dir` in Patroni's file, or the start command. `namei -l PATH` shows whether the postgres user can reach the directory.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  specified data directory "/var/lib/postgresql/data" is not a directory'
  - id: installation_incomplete
    signs: ['^could not locate my own executable path | ^could not locate matching postgres executable | ^real and effective user IDs must match']
    breaks: server
    says: The postgres program is not installed properly.
    advice: Reinstall the server package, without a setuid bit, and point `postgresql.bin_dir` in Patroni's file at its bin directory.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  postgres: could not locate my own executable path'
  - id: postmaster_has_threads
    signs: ['^postmaster became multithreaded during startup | ^could not adopt … locale nor C locale']
    breaks: server
    says: The locale or a loaded library left the postmaster in a state in which it cannot run.
    advice: Set `LC_ALL` to a locale from `locale -a` in the service's environment. If it is valid, look in `shared_preload_libraries` for a library that starts threads.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  postmaster became multithreaded during startup'
  - id: lock_file_garbled
    signs: ['^bogus data in lock file | ^could not remove old lock file']
    breaks: server
    says: A lock file that is garbled or cannot be removed keeps PostgreSQL from starting.
    advice: Make sure with `pgrep -a postgres` that no server uses this directory or port, in any container; only then move the named file aside. The postgres user must be able to write there.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  bogus data in lock file "postmaster.pid": "x"'
  - id: lock_file_taken_over
    signs: ['^lock file … contains wrong PID']
    breaks: server
    says: Another process overwrote postmaster.pid, so this server shuts down. Two servers may have used the same data.
    advice: Find what else starts PostgreSQL on this directory (a systemd unit, a second container) and disable it. Then check the data with `pg_amcheck DATABASE`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  lock file "postmaster.pid" contains wrong PID: 4211 instead of 33'
  - id: descriptor_limit_too_low
    signs: ['^insufficient file descriptors available to start']
    breaks: server
    says: The limit on open files is too low for PostgreSQL to start.
    advice: Raise `LimitNOFILE` in the service's unit (or the container's nofile limit), and check that `max_files_per_process` is not below its default of 1000.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  insufficient file descriptors available to start server process'
  - id: huge_pages_unsupported
    signs: ['^huge pages not supported']
    breaks: server
    says: huge_pages is on where huge pages cannot be used, so PostgreSQL does not start.
    advice: Set `huge_pages` to try, or on Linux set `shared_memory_type` to mmap.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  huge pages not supported with the current "shared_memory_type" setting'
  - id: io_uring_unavailable
    signs: ['^could not setup io_uring queue: Operation not permitted | ^could not setup io_uring queue: Function not implemented | ^could not setup io_uring queue: Cannot allocate']
    breaks: server
    says: The kernel or the container refuses io_uring, so PostgreSQL does not start.
    advice: Set `io_method` to worker. To keep io_uring, check `sysctl kernel.io_uring_disabled`, the container's seccomp profile and `ulimit -l`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not setup io_uring queue: Operation not permitted'
  - id: io_uring_failed
    signs: ['^could not setup io_uring queue | ^io_uring submit | ^io_uring wait failed | ^io_uring submission queue | to determine io_uring_queue_init_mem']
    rank: symptom
    says: Asynchronous I/O through io_uring failed.
    advice: Set `io_method` to worker, which takes a restart, and look for kernel errors in `dmesg`.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  io_uring submit failed: Resource temporarily unavailable'

  # Sockets
  - id: nothing_to_listen_on
    signs: ['^no socket created for listening']
    breaks: server
    says: PostgreSQL has neither an address nor a socket directory to listen on.
    advice: Set `postgresql.listen` in Patroni's file (without Patroni, `listen_addresses`) or `unix_socket_directories`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  no socket created for listening'
  - id: socket_path_too_long
    signs: ['^Unix-domain socket path … is too long']
    says: The path of the Unix socket is longer than the system allows.
    advice: Set `unix_socket_directories` to a short path such as /var/run/postgresql.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  Unix-domain socket path "/srv/clusters/production/europe-west/orders-and-billing/postgresql/18/members/pg1/runtime/sockets/.s.PGSQL.5432" is too long (maximum 107 bytes)'
  - id: unix_socket_not_made
    signs: ['^could not create Unix-domain socket in directory | ^could not set group of file | ^could not set permissions of file | LOG:  group " … does not exist']
    rank: symptom
    says: A Unix socket could not be set up, so local clients cannot use it.
    advice: Check that each directory in `unix_socket_directories` exists and is writable by the postgres user, and that this user belongs to `unix_socket_group` if it is set.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  could not create Unix-domain socket in directory "/var/run/postgresql"'
  - id: listen_address_failed
    signs: ['^could not create … socket for address | ^could not listen on … address | ^could not bind to all requested addresses | ^could not translate service | ^setsockopt( … failed for | ^could not bind IPv4 socket | ^could not bind IPv6 socket']
    rank: symptom
    says: PostgreSQL does not listen on one of its addresses.
    advice: Compare `postgresql.listen` in Patroni's file with `ip address`, and see with `ss -ltnp` who has the port.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not listen on IPv4 address "10.0.0.1": Address already in use'
  - id: accept_failed
    signs: ['^could not accept new connection']
    rank: symptom
    says: The system did not hand a new connection to PostgreSQL.
    advice: Check memory with `free -m`, sockets with `ss -s` and open files with `sysctl fs.file-nr`, and raise the limit that is reached.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not accept new connection: No buffer space available'
  - id: socket_option_refused
    signs: ['^setsockopt( | ^getsockopt( | ^getsockname() failed | ^setting the keepalive idle time is not supported | ^could not set socket to nonblocking mode']
    rank: symptom
    says: A connection's socket could not be set up, because the client had left or the system refuses an option.
    advice: Set the `tcp_keepalives_*` settings and `tcp_user_timeout` to values that the kernel accepts, or to 0, if this comes with every connection.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  setsockopt(TCP_KEEPIDLE) failed: Invalid argument'

  # Settings files
  - id: settings_include_broken
    signs: ['^empty configuration directory name | ^empty configuration file name | ^configuration file recursion in | ^could not open … maximum nesting depth exceeded']
    says: An include line is empty or leads back to its own file, so the configuration is not loaded.
    advice: Mend the `include` lines of the named file. Under Patroni, postgresql.base.conf must include neither itself nor postgresql.conf.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  configuration file recursion in "/var/lib/postgresql/data/postgresql.base.conf"'
  - id: settings_file_unreadable
    signs: ['^could not open configuration file | ^could not open configuration directory | ^could not open secondary authentication file | ^could not open usermap file | ^could not open file " … .conf": | ^input in flex scanner failed']
    rank: symptom
    says: A configuration file cannot be read; a reload keeps the old values, and a start may fail.
    advice: Put the named file or directory back, readable by the postgres user, or take out the line that includes it. Base backups do not copy files from outside the data directory.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not open configuration file "/var/lib/postgresql/data/postgresql.base.conf": No such file or directory'
  - id: settings_file_garbled
    signs: ['^too many syntax errors found, abandoning file | ^could not parse contents of file']
    says: A settings file cannot be parsed, and PostgreSQL would not start with it.
    advice: Mend the named file in an editor; `postgres -D PGDATA -C port` prints the bad lines without starting a server.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not parse contents of file "postgresql.auto.conf"'
  - id: setting_refused
    signs: ['LOG:  parameter " … requires a Boolean value | FATAL:  parameter " … requires a Boolean value | LOG:  parameter " … cannot be changed | LOG:  invalid configuration parameter name | LOG:  invalid list syntax in parameter | FATAL:  invalid list syntax in parameter | FATAL:  -- … requires a value | FATAL:  -c … requires a value | FATAL:  -- … must be first argument']
    rank: symptom
    says: PostgreSQL refused a setting's name or value.
    advice: Find it with `SELECT * FROM pg_file_settings WHERE error IS NOT NULL`, or in the start or connection options, and mend it with `patronictl edit-config`. Switches take on or off, lists take commas.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  parameter "hot_standby_feedback" requires a Boolean value'
  - id: stored_setting_refused
    session: true
    signs: ['^could not parse setting for parameter | ^parameter " … could not be set']
    rank: symptom
    says: A setting stored for a role, database or function, or passed to a worker, could not be applied.
    advice: List the stored settings with `\drds` in psql, and set the named one anew with `ALTER ROLE` or `ALTER DATABASE`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  could not parse setting for parameter "work_mem"'

  # pg_hba.conf and pg_ident.conf
  - id: hba_line_never_matches
    signs: ['^hostssl record cannot match | ^hostgssenc record cannot match | ^hostssl requires SSL to be turned on']
    says: A pg_hba.conf line needs encryption that this server does not offer, so it lets nobody in.
    advice: Set `ssl` to on with `ssl_cert_file` and `ssl_key_file`, or install a build with the encryption that the line names. If the entry is not needed, take it out of `pg_hba`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  hostssl record cannot match because SSL is disabled'
  - id: hba_empty
    risk: configuration
    signs: ['^configuration file … contains no entries']
    says: pg_hba.conf has no entries; a reload keeps the old ones and a start fails.
    advice: Fill {pg_hba} with lines for the superuser, replication and the applications.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  configuration file "/var/lib/postgresql/data/pg_hba.conf" contains no entries'
  - id: hba_address_wrong
    risk: configuration
    signs: ['^invalid IP address " | ^specifying both host name and CIDR mask | ^invalid CIDR mask in address | ^invalid IP mask " | ^IP address and mask do not match']
    says: An address in pg_hba.conf is malformed; a reload keeps the old rules and a start fails.
    advice: Write the address in the line that CONTEXT names as 10.0.0.5/32, or as a host name with no mask. If Patroni writes the file, change `postgresql.pg_hba`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  invalid IP mask "md5": Name or service not known'
  - id: hba_fields_wrong
    signs: ['^end-of-line before | ^multiple values specified for | ^invalid connection type " | ^missing entry at end of line | ^missing entry in file | ^multiple values in ident field | ^authentication option not in name=value format | ^invalid regular expression "']
    says: A line of pg_hba.conf or pg_ident.conf is malformed, so the whole file is refused.
    advice: Mend the line that CONTEXT names, in Patroni's `pg_hba` or `pg_ident` if set. The fields of pg_hba.conf are type, database, user, address (not for local) and method; `pg_hba_file_rules` shows errors.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  end-of-line before authentication method'
  - id: hba_method_wrong
    risk: configuration
    signs: ['^invalid authentication method " | ^gssapi authentication is not supported on local | ^peer authentication is only supported | ^peer authentication is not supported | ^cert authentication is only supported']
    says: A pg_hba.conf line has a method that is unknown or does not fit its connection type.
    advice: 'Use a fitting method in the line that CONTEXT names, such as `scram-sha-256`: peer needs a local line, cert a hostssl line, and a local line has no address. Mend it before the next start.'
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  invalid authentication method "scram-sha256"'
  - id: hba_option_wrong
    risk: configuration
    signs: ['^authentication option " … is only valid for | ^authentication method " … requires argument | ^unrecognized authentication option name | ^clientcert can | ^clientcert only accepts | ^clientname can only | ^invalid value for clientcert | ^invalid value for clientname | ^map cannot be used in combination with | ^cannot mix options for simple bind | ^cannot use ldap | ^could not parse LDAP URL | ^unsupported LDAP URL scheme | ^LDAP URLs not supported | ^invalid ldapscheme value | ^invalid LDAP port number | ^list of RADIUS | ^the number of RADIUS | ^could not parse RADIUS | ^invalid RADIUS port number']
    says: An option of a pg_hba.conf line is missing or wrong, which can keep the file from loading.
    advice: Mend the named option in the line that CONTEXT gives, in Patroni's `pg_hba` if set, and check `pg_hba_file_rules`. Since PostgreSQL 14, `clientcert` takes only verify-ca or verify-full.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  invalid value for clientcert: "1"'
  - id: hba_file_refused
    signs: ['FATAL:  could not load /']
    rank: symptom
    breaks: server
    says: The file that hba_file names could not be loaded, so PostgreSQL does not start.
    advice: Mend the entry that the LOG and CONTEXT lines just before name, in Patroni's `pg_hba` if set.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not load /etc/postgresql/hba.conf'
  - id: access_file_not_reloaded
    signs: ['.conf was not reloaded']
    rank: symptom
    says: An authentication file has errors, so its old entries stay in force.
    advice: Find the bad line in the `error` column of `pg_ident_file_mappings` or `pg_hba_file_rules`, mend it and reload.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  /var/lib/postgresql/data/pg_ident.conf was not reloaded'
  - id: user_map_refuses
    session: true
    signs: ['^no match in usermap | ^provided user name ( … do not match | ^regular expression match for | ^regular expression " … has no subexpressions | ^certificate validation (clientcert=verify-full) failed']
    rank: symptom
    says: A login was refused because the system user or certificate name does not map to the role.
    advice: Connect as the role of the same name, or map the name in pg_ident.conf (Patroni's `pg_ident` if set) and add `map=NAME` to the pg_hba.conf line.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  no match in usermap "admins" for user "postgres" authenticated as "root"'

  # Authentication services
  - id: ldap_unusable
    signs: ['^could not initialize LDAP | ^could not extract domain name from ldapbasedn | ^LDAP authentication could not find DNS | ^ldaps not supported | ^could not set LDAP protocol | ^could not start LDAP TLS | ^LDAP server not specified | ^could not perform initial LDAP bind | ^could not search LDAP | ^could not get dn for the first entry | ^LDAP user … is not unique | ^LDAP login failed for user | ^could not unbind after searching']
    rank: symptom
    says: A login through LDAP failed at the directory server.
    advice: Run `ldapsearch` from this host with the server, bind account and filter of the pg_hba.conf line. An expired `ldapbindpasswd` or an untrusted certificate locks out all LDAP users.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not perform initial LDAP bind for ldapbinddn "cn=pg,dc=example,dc=com" on server "ldap1": Can''t contact LDAP server'
  - id: radius_unusable
    signs: ['^RADIUS server not specified | ^RADIUS secret not specified | ^could not translate RADIUS server | ^could not … RADIUS socket | ^could not send RADIUS packet | ^timeout waiting for RADIUS | ^could not read RADIUS response | ^RADIUS response from | ^adding attribute code … to radius packet']
    rank: symptom
    says: The RADIUS server gave no valid answer to a login.
    advice: Check `radiusservers`, `radiusports` and `radiussecrets` in pg_hba.conf, and that the RADIUS server accepts every member as a client.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  timeout waiting for RADIUS response from radius1'
  - id: pam_unusable
    signs: ['^error from underlying PAM layer | ^unsupported PAM conversation | ^could not … PAM authenticator | ^pam_set_item( | ^pam_authenticate failed | ^pam_acct_mgmt failed']
    rank: symptom
    says: PAM refused or could not handle a login.
    advice: Look for the module's reason in this host's authentication log, and compare `/etc/pam.d/postgresql` with the other members'. The modules run as the postgres user, not as root.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  pam_authenticate failed: Module is unknown'
  - id: ident_unusable
    signs: ['^could not … Ident server at address | ^could not create socket for Ident | ^invalidly formatted response from Ident | ^could not bind to local address']
    rank: symptom
    says: A pg_hba.conf line asks the client's host for its user, and no Ident service answers properly.
    advice: Replace `ident` by `scram-sha-256` in the matching pg_hba.conf line and give the role a password, unless you do run an Ident service.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not connect to Ident server at address "127.0.0.1", port 113: Connection refused'
  - id: peer_user_unknown
    session: true
    signs: ['^could not get peer credentials | ^could not look up local user ID | ^local user with ID … does not exist']
    rank: symptom
    says: Peer authentication cannot name the system user who connects.
    advice: Make `getent passwd UID` work where PostgreSQL runs, or use a password method in the local line of pg_hba.conf.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  local user with ID 1001 does not exist'
  - id: kerberos_failed
    session: true
    signs: ['^accepting GSS security context failed | ^could not accept GSSAPI security context | ^retrieving GSS user name failed | ^GSSAPI wrap error | ^GSSAPI unwrap error | ^GSSAPI size check error | ^outgoing GSSAPI message | ^incoming GSSAPI message | ^server tried to send oversize GSSAPI']
    rank: symptom
    says: A Kerberos login or encrypted connection failed.
    advice: Check with `klist -k` that `krb_server_keyfile` holds the name that clients connect to, and that the clocks agree. Clients that need no Kerberos can set `gssencmode=disable`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  accepting GSS security context failed'
  - id: oauth_unusable
    signs: ['^OAuth is not properly configured | ^validation of OAuth token requested without | ^internal error in OAuth validator | ^OAuth validator module " | ^oauth_validator_libraries must be set | ^validator " … is not permitted by | ^parameter "oauth_validator_libraries" must be set']
    rank: symptom
    says: OAuth logins fail because the validator is not set up or does not work.
    advice: Add a validator built for this version to the present entries of `oauth_validator_libraries`, check `issuer`, `scope` and `validator` in pg_hba.conf, and that this host reaches the issuer.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  internal error in OAuth validator module'
  - id: scram_secret_damaged
    signs: ['^invalid SCRAM secret for user | ^invalid SCRAM verifier for user']
    says: A role's stored password is malformed, so it cannot log in with it.
    advice: Set the password anew with `\password ROLE` in psql on the primary.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  invalid SCRAM secret for user "app"'
  - id: channel_binding_failed
    session: true
    signs: ['^SCRAM channel binding check failed | ^SCRAM channel binding negotiation error | ^could not get server certificate hash | ^could not generate server certificate hash | ^could not determine server certificate signature | ^could not find digest for NID']
    rank: symptom
    says: A password login could not be tied to this server's TLS certificate.
    advice: Let any proxy in between pass TLS through unchanged. If the line names a digest or hash, use a certificate signed with SHA-256 in `ssl_cert_file`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  SCRAM channel binding check failed'
  - id: crypto_library_failed
    signs: ['^could not generate random | ^could not generate secret authorization token | ^could not perform MD5 encryption | ^password encryption failed | ^could not compute server key | ^could not calculate client signature | ^could not calculate server signature | ^could not hash stored key | ^could not create SSL context | ^could not create BIO']
    rank: symptom
    says: The cryptographic library failed, which can keep clients from logging in.
    advice: Try `openssl rand -hex 8` as the postgres user and check the host's OpenSSL configuration. In FIPS mode MD5 is not available, so use `scram-sha-256` passwords.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not generate random cancel key'
  - id: name_lookup_failed
    signs: ['^pg_getnameinfo_all() failed | ^error enumerating network interfaces']
    rank: symptom
    says: PostgreSQL could not look up a client's name or its own addresses.
    advice: Try `getent hosts CLIENT_ADDRESS` on this host. Turning `log_hostname` off and using numeric addresses in pg_hba.conf avoids most look-ups.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  pg_getnameinfo_all() failed: Temporary failure in name resolution'

  # TLS
  - id: tls_key_mismatch
    signs: ['^check of private key failed']
    says: The private key does not belong to the certificate; a start fails and a reload keeps the old pair.
    advice: 'Install a matching `ssl_cert_file` and `ssl_key_file`: `openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` must print the same.'
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  check of private key failed: no certificate assigned'
  - id: tls_key_needs_passphrase
    signs: ['^private key file … cannot be reloaded because it requires a passphrase']
    says: The key is encrypted and cannot be reloaded, so the old certificate stays in use.
    advice: Set `ssl_passphrase_command` and turn `ssl_passphrase_command_supports_reload` on, then reload.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  private key file "server.key" cannot be reloaded because it requires a passphrase'
  - id: tls_passphrase_command_failed
    signs: ['FATAL:  command " … " failed | LOG:  command " … " failed | ^could not read from command "']
    rank: symptom
    says: ssl_passphrase_command failed, so the private key cannot be opened.
    advice: 'Run `ssl_passphrase_command` as the postgres user without a terminal: it must print the passphrase and exit with 0.'
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  command "/usr/local/bin/key-passphrase" failed'
  - id: tls_key_rights_at_reload
    signs: ['^private key file … has group or world access | ^private key file … must be owned by | ^private key file … is not a regular file | ^could not access private key file']
    rank: symptom
    says: The private key file is missing or has the wrong owner or mode; PostgreSQL would not start with it.
    advice: Make `ssl_key_file` a regular file owned by the postgres user with mode 0600, or by root with 0640 and that user's group, then reload.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  private key file "server.key" has group or world access'
  - id: tls_file_not_loaded
    signs: ['^could not load server certificate file | ^could not load private key file | ^could not load root certificate file | ^could not load SSL certificate revocation list']
    rank: symptom
    says: A TLS file cannot be loaded; a reload keeps the old one and a start fails.
    advice: Check as the postgres user that the named file is readable PEM (`openssl x509`, `pkey` or `crl` with `-noout -in FILE`) and that key and certificate match, then reload.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not load server certificate file "server.crt": no start line'
  - id: tls_versions_wrong
    signs: ['^could not set minimum SSL protocol | ^could not set maximum SSL protocol | ^could not set SSL protocol version range | _protocol_version" setting … not supported by this build']
    says: The TLS versions that are set cannot be used; a start fails and a reload keeps the old ones.
    advice: Set `ssl_min_protocol_version` to TLSv1.2 and leave `ssl_max_protocol_version` empty.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not set SSL protocol version range'
  - id: tls_ciphers_wrong
    signs: ['^could not set the … (no valid ciphers available) | ^could not set group names specified in ssl_groups | ^ECDH: unrecognized curve name | ^ECDH: could not create key']
    says: OpenSSL does not offer the ciphers or curves that are set; a start fails and a reload keeps the old ones.
    advice: Use names that this host's OpenSSL offers (`openssl ciphers -v`, `openssl ecparam -list_curves`) in `ssl_ciphers`, `ssl_tls13_ciphers` and `ssl_groups` (formerly `ssl_ecdh_curve`).
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not set the TLSv1.2 cipher list (no valid ciphers available)'
  - id: tls_dh_unusable
    signs: ['^could not open DH parameters file | ^could not load DH parameters | ^invalid DH parameters | ^DH: could not set DH parameters']
    says: The Diffie-Hellman parameters cannot be used.
    advice: Empty `ssl_dh_params_file` to use the built-in ones, or write the file anew with `openssl dhparam -out FILE 2048`, readable by the postgres user.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  invalid DH parameters: p is not prime'
  - id: tls_ca_not_set
    signs: ['^client certificates can only be checked if a root']
    says: pg_hba.conf asks for client certificates, but no authority is loaded to check them.
    advice: Set `ssl_ca_file` to the certificate of the authority that signs the clients' certificates, and reload.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  client certificates can only be checked if a root certificate store is available'
  - id: tls_not_reloaded
    risk: configuration
    signs: ['^SSL configuration was not reloaded | ^SSL configuration could not be loaded | ^could not initialize SSL connection | ^could not set SSL socket']
    rank: symptom
    says: The TLS settings were not put into effect, and the next start may fail on them.
    advice: Mend the file or setting that PostgreSQL named just after the last "received SIGHUP" line, then run `SELECT pg_reload_conf()`.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  SSL configuration was not reloaded'
  - id: tls_session_broke
    session: true
    signs: ['^SSL error: | ^unrecognized SSL error code']
    rank: symptom
    says: A TLS connection broke, most often because the other end left without closing it.
    advice: Look in the client's or standby's log at this time. For "bad record mac", check for a connection shared between forked processes, or a faulty network device.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  SSL error: decryption failed or bad record mac'

  # Libraries and workers
  - id: library_for_other_version
    signs: ['^incompatible library "']
    says: A library was not built for this PostgreSQL; if it is preloaded, the server does not start.
    advice: Install the extension's package for this major version on every member, or compile it with this server's `pg_config`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  incompatible library "/usr/lib/postgresql/18/lib/pg_cron.so": version mismatch'
  - id: library_not_usable
    signs: ['^could not load library " | ^could not access file "$libdir/ | ^could not access file "wal2json" | ^could not access file "decoderbufs" | ^could not access file "pglogical | ^could not find function " … in file | ^libpqwalreceiver didn''t initialize']
    rank: symptom
    says: An extension's library is missing on this member or does not fit what the database expects.
    advice: Install the same extension packages as on the other members; `ldd FILE` shows what a library lacks. After a package upgrade, run `ALTER EXTENSION NAME UPDATE` on the primary.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not access file "$libdir/postgis-3": No such file or directory'
  - id: library_path_wrong
    signs: ['^invalid macro name in | ^zero-length component in parameter | ^component in parameter … is not an absolute path | FATAL:  access to library … is not allowed']
    says: A library cannot be loaded from the path that is set.
    advice: Use only absolute paths or $libdir in `dynamic_library_path` ($system in `extension_control_path`). Libraries in `local_preload_libraries` must be in $libdir/plugins.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  component in parameter "dynamic_library_path" is not an absolute path'
  - id: library_needs_preload
    signs: ['^background worker … must be registered in | ^cannot create PGC_POSTMASTER variables after startup | ^cannot register background worker | ^requested tranche is not registered']
    says: An extension was loaded later than it has to be.
    advice: Add the extension to the present entries of `shared_preload_libraries` with `patronictl edit-config`; it takes a restart.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  cannot create PGC_POSTMASTER variables after startup'
  - id: extension_misbehaves
    signs: ['^cannot request additional … outside shmem_request_hook | ^extensions cannot define GUC_LIST_QUOTE | ^attempt to redefine parameter | ^failed to register custom | ^custom resource manager | ^custom cumulative statistics | ^background worker … without shared memory access | ^background worker … must attach to shared memory | ^cannot request database access if starting | ^invalid restart interval | ^parallel workers may not be configured | ^only dynamic background workers can | ^database connection requirement not indicated | ^invalid processing mode in background worker | ^ShmemIndex entry size is wrong | ^requested DSM segment size does not match | ^out of … _exit slots | ^out of … _callback_list slots | ^cannot add more timeout reasons | ^too many custom wait events | shared memory struct " … is already registered | shared memory struct " … was created with different size | ^cannot attach to shared memory struct | ^maximum number of tranches already registered']
    rank: symptom
    says: An extension does not fit this PostgreSQL version or collides with another.
    advice: Update the extension last added to or changed in `shared_preload_libraries` to a release for this major version, and load only one version of it.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  cannot request additional shared memory outside shmem_request_hook'
  - id: background_workers_full
    signs: ['^too many background workers | ^out of background worker slots | ^no slot available for new background worker | ^no slot available for new worker process | ^could not register background process']
    says: A background worker could not start because all places are taken.
    advice: Raise `max_worker_processes` with `patronictl edit-config` to cover extensions, subscriptions and parallel queries; it takes a restart, standbys first.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  out of background worker slots'
  - id: worker_start_failed
    signs: ['^autovacuum worker took too long to start | ^worker took too long to start | ^autovacuum worker started without a worker entry | ^no slot available for new autovacuum | ^no postmaster child slot available | ^parallel worker failed to initialize | ^lost connection to parallel worker | ^could not fork system logger | ^could not fork worker process | ^could not fork archiver | ^could not fork statistics collector | ^could not execute server process | ^could not find a free IO worker slot | ^couldn''t find a free worker slot']
    rank: symptom
    says: A helper process did not start in time or vanished, usually on an overloaded host.
    advice: Check load and swapping with `vmstat 1`, and the service's process limit (`TasksMax`). A worker's own error, if any, is just before this line.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  autovacuum worker took too long to start; canceled'
  - id: postmaster_out_of_reach
    signs: ['^postmaster exited during a parallel transaction | ^failed to send signal to postmaster | ^could not notify checkpoint | ^could not signal for checkpoint | ) exited with unrecognized status']
    rank: symptom
    says: A process that the server depends on is gone.
    advice: Look in `journalctl -k` for the out-of-memory killer and in Patroni's log for a stop at this time; `pg_isready` shows whether the server is back.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  postmaster exited during a parallel transaction'
  - id: stray_sigquit
    signs: ['^terminating connection because of unexpected SIGQUIT']
    rank: symptom
    says: Something other than the postmaster sent SIGQUIT to a server process, which makes the whole server go through recovery.
    advice: Find the script or person that sent the signal, and have them use `pg_terminate_backend(PID)` to end sessions.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  terminating connection because of unexpected SIGQUIT signal'
  - id: process_not_answering
    signs: ['^still waiting for backend with PID … to accept ProcSignalBarrier | ^backend with PID … did not terminate within']
    rank: symptom
    says: A server process does not react to signals and holds up a command or replay.
    advice: 'Look up the PID in `pg_stat_activity` and with `ps -o stat,wchan -p PID`: state D points to storage, otherwise suspect an extension. SIGKILL would crash the whole server.'
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  still waiting for backend with PID 4211 to accept ProcSignalBarrier'
  - id: spinlock_stuck
    signs: ['^stuck spinlock']
    rank: symptom
    says: A process held an internal lock for far too long, and the server crashed.
    advice: Check whether the host was frozen or swapping (`sar -W`, `dmesg`). If not, update PostgreSQL and the extension whose source file the line names.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  stuck spinlock detected at LWLockWaitListLock, lwlock.c:893'
  - id: log_output_failed
    signs: ['^could not open log file " | ^could not write to log file: | ^disabling automatic rotation | ^could not read from logger pipe | ^could not create pipe for syslog | ^could not redirect std | ^could not reopen file … as std']
    rank: symptom
    says: PostgreSQL cannot write or rotate its log, so lines may be missing.
    advice: Make `log_directory` exist, writable by the postgres user and with free space, then reload to turn rotation on again.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  disabling automatic rotation (use SIGHUP to re-enable)'
  - id: external_pid_file_failed
    signs: ['^could not write external PID file | ^could not change permissions of external PID file']
    rank: symptom
    says: The extra PID file was not written; the server runs without it.
    advice: Create the directory of `external_pid_file` for the postgres user, or unset that setting.
    example: 'postgres: could not write external PID file "/var/run/postgresql/18-main.pid": No such file or directory'

  # Shared memory
  - id: semaphores_failed
    signs: ['^semop(id= | ^semctl( … failed | ^sem_open( | ^sem_init failed | ^sem_wait failed | ^sem_trywait failed | ^sem_post failed | ^sem_close failed | ^sem_destroy failed | ^shmat(id= | ^shmctl( … failed | ^shmdt( … ) failed | ^could not reattach to shared memory']
    rank: symptom
    says: The server's semaphores or shared memory cannot be used, often because something removed them.
    advice: Set `RemoveIPC=no` in /etc/systemd/logind.conf or run PostgreSQL as a system user, and look for scripts that call `ipcrm`.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  semop(id=32769) failed: Invalid argument'
  - id: dynamic_memory_failed
    signs: ['^could not … shared memory segment | ^dynamic shared memory control segment is | ^could not attach to dynamic shared area | ^dsa_area could not attach | ^could not attach to a SharedFileSet']
    rank: symptom
    says: A segment of dynamic shared memory is gone or unusable. Right after a cancelled parallel query, this means nothing.
    advice: 'Check `df -h /dev/shm` and free memory if it repeats, and that nothing cleans /dev/shm: set `RemoveIPC=no` in /etc/systemd/logind.conf.'
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not open shared memory segment "/PostgreSQL.1804289383": No such file or directory'
  - id: dynamic_segments_full
    signs: ['^too many dynamic shared memory segments']
    says: Parallel queries have used up the segments of dynamic shared memory.
    advice: Lower `max_parallel_workers_per_gather`, or turn `enable_parallel_hash` off for the queries concerned.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  too many dynamic shared memory segments'
  - id: fixed_shared_memory_full
    signs: ['^out of shared memory ( | ^not enough shared memory for | ^could not create ShmemIndex entry']
    rank: symptom
    says: The shared memory reserved at the start is used up.
    advice: Check that each extension that needs shared memory is in `shared_preload_libraries`. If `pg_locks` is very large, raise `max_locks_per_transaction`, which takes a restart, standbys first. Under Patroni, use `patronictl edit-config`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  out of shared memory (4096 bytes requested)'
  - id: buffers_all_pinned
    signs: ['^no unpinned buffers available']
    says: All shared buffers are in use at once.
    advice: Raise `shared_buffers`, which takes a restart; a number without a unit counts blocks of 8 kB.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  no unpinned buffers available'
  - id: serializable_pool_full
    signs: ['^not enough elements in RWConflictPool']
    says: Serializable transactions fail because the table of their conflicts is full.
    advice: Find long serializable transactions in `pg_stat_activity` and run fewer at once. The table grows with `max_connections`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  not enough elements in RWConflictPool to record a read/write conflict'
  - id: descriptors_of_process_full
    signs: ['^exceeded maxAllocatedDescs']
    says: One process holds more files open than PostgreSQL allows it.
    advice: Raise `max_files_per_process`, which takes a restart. If it comes back, look for an extension or foreign table that leaves files open.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  exceeded maxAllocatedDescs (328) while trying to open file "pg_logical/mappings/map-4000-4eb-0_5000028-2f1-2f2"'
  - id: notify_queue_filling
    signs: ['^NOTIFY queue is | ^too many notifications in the NOTIFY queue']
    says: A listener in a long transaction lets the NOTIFY queue fill; once it is full, transactions that notify fail.
    advice: Have the listening session finish its transaction (the warning's DETAIL has its PID), and watch `pg_notification_queue_usage()`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  NOTIFY queue is 62% full'

  # Vacuum and limits
  - id: vacuum_held_back
    signs: ['^cutoff for removing and freezing tuples is far | ^cutoff for freezing multixacts is far | ^oldest xmin is far in the past | ^oldest multixact is far in the past']
    rank: symptom
    says: Something very old keeps vacuum from freezing rows; in the end the server will refuse writes.
    advice: Find the oldest of `backend_xmin` in `pg_stat_activity`, `xmin` and `catalog_xmin` in `pg_replication_slots`, and `pg_prepared_xacts`. Have that transaction end or that consumer catch up, then run `VACUUM`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  cutoff for removing and freezing tuples is far in the past'
  - id: vacuum_failsafe
    signs: ['^bypassing nonessential maintenance of table']
    says: A table is so near to wraparound that vacuum skips everything but freezing.
    advice: Let this vacuum finish and watch `age(datfrozenxid)` in `pg_database`. Then look for old transactions or slots that held it back, and raise `autovacuum_vacuum_cost_limit`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  bypassing nonessential maintenance of table "shop.public.orders" as a failsafe after 0 index scans'
  - id: wraparound_passed
    signs: ['^some databases have not been vacuumed in over 2 billion']
    says: A database's freeze limit has wrapped around or is damaged, so rows may have become invisible.
    advice: Take a file-level backup first. Then find the database by `age(datfrozenxid)` in `pg_database`, test it with `pg_amcheck DATABASE` and vacuum it.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  some databases have not been vacuumed in over 2 billion transactions'
  - id: autovacuum_needs_counts
    signs: ['^autovacuum not started because of misconfiguration']
    says: Autovacuum does not run because track_counts is off.
    advice: Set `track_counts` to on with `patronictl edit-config`. Before PostgreSQL 15, a statistics collector that failed to start turns it off too.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  autovacuum not started because of misconfiguration'
  - id: autovacuum_workers_capped
    signs: ['^"autovacuum_max_workers" ( … should be less than']
    says: Fewer autovacuum workers can run than are set.
    advice: Raise `autovacuum_worker_slots` to `autovacuum_max_workers`, which takes a restart.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  "autovacuum_max_workers" (20) should be less than or equal to "autovacuum_worker_slots" (16)'
  - id: relation_at_limit
    signs: ['^cannot extend relation … beyond | ^cannot extend file … beyond | ^still searching for an unused OID in relation | ^out of overflow pages in hash index']
    says: A table or index is at the limit of its size or of its four billion OIDs, so writes to it stall or fail.
    advice: Partition the table or move older rows to another. For a pg_toast relation, `reltoastrelid` in `pg_class` leads to its table.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  still searching for an unused OID in relation "pg_toast_16402"'

  # Databases
  - id: database_half_dropped
    signs: ['^cannot connect to invalid database | ^cannot alter invalid database']
    says: An interrupted DROP DATABASE left this database unusable.
    advice: 'Ask who began to drop it: only a repeated `DROP DATABASE` clears the entry, and its contents can only come from a backup. `datconnlimit` is -2 in `pg_database` for such databases.'
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  cannot connect to invalid database "shop_old"'
  - id: connect_right_missing
    session: true
    signs: ['FATAL:  permission denied for database']
    rank: symptom
    says: A role may not connect to this database.
    advice: Run `GRANT CONNECT ON DATABASE NAME TO ROLE` on the primary if the role is meant to use it.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  permission denied for database "shop"'
  - id: binary_upgrade_mode
    signs: ['^must be superuser to connect in binary upgrade mode']
    rank: symptom
    says: The server was started by pg_upgrade and refuses ordinary users.
    advice: Keep clients away until `pg_upgrade` has finished and the server runs normally again.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  must be superuser to connect in binary upgrade mode'
  - id: collation_library_changed
    signs: ['^collation " … has version mismatch | ^database " … has no actual collation version | ^collation " … has no actual version']
    says: This host's collation library is not the one that the indexes were built with, so text look-ups may miss rows.
    advice: Use the same glibc and ICU versions on all members. Then run `REINDEX INDEX CONCURRENTLY` for the indexes on text, and only afterwards run `ALTER COLLATION NAME REFRESH VERSION` or its `ALTER DATABASE` form.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  collation "en-US-x-icu" has version mismatch'

  # Damaged tables
  - id: pages_invalid_several
    signs: ['invalid pages among blocks | ^zeroing … page(s) and ignoring | ^ignoring checksum failure in block | ^ignoring … checksum failures among blocks | ^invalid page header in block']
    breaks: data
    says: Pages of a table or index are damaged; where they are zeroed, their rows are lost.
    advice: 'Keep a copy of the files, leave `zero_damaged_pages` and `ignore_checksum_failure` off, and look for disk errors in `dmesg`. Test another member with `pg_amcheck DATABASE`: its copy may be intact.'
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  3 invalid pages among blocks 16..31 of relation "base/16384/16402"'
  - id: page_layout_damaged
    signs: ['^corrupted page pointers | ^corrupted line pointer | ^corrupted item pointer | ^corrupted item lengths | ^dead heap-only tuple … is not linked | ^failed to find parent tuple for heap-only tuple | ^t_xmin … is uncommitted in tuple | ^invalid lock status in tuple']
    breaks: data
    says: A page or a chain of row versions is damaged.
    advice: Keep a copy of the data directory and find the relation with `pg_amcheck DATABASE`. `REINDEX` mends an index; a table's rows have to come from an intact member or a backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  corrupted line pointer: offset = 8190, size = 120'
  - id: row_transaction_ids_damaged
    signs: ['^found multixact … from before relminmxid | ^multixact … found to be still running | ^multixact … contains … from before | ^multixact … has two or more updating members | ^found xmax … from before relfrozenxid | ^found update xid … from before | ^found raw xmax | ^found xmax … not frozen, not multi | ^uncommitted xmin … needs to be frozen | ^cannot freeze committed']
    breaks: data
    says: A row has impossible transaction IDs, so vacuum fails on its table and wraparound comes nearer.
    advice: Take a file-level backup, install the latest minor release and list the rows with amcheck's `verify_heapam` on the table in CONTEXT. Compare them with a backup before any repair with pg_surgery.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  found xmax 7421 from before relfrozenxid 90211'
  - id: freeze_limit_repaired
    signs: ['^overwrote invalid relfrozenxid | ^overwrote invalid relminmxid']
    rank: symptom
    says: Vacuum replaced a freeze limit that lay in the future, a trace of earlier damage or a faulty upgrade.
    advice: Test the table with `pg_amcheck --table=TABLE DATABASE`; if that finds nothing, no more is needed.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  overwrote invalid relfrozenxid value 90211 with new value 7421 for table "orders"'
  - id: visibility_map_wrong
    signs: ['^page is not marked all-visible but visibility map bit | ^page containing … is marked as all-visible | ^dead line pointer found on page marked all-visible | ^tuple not visible to all transactions found on page']
    says: A page's visibility marks were wrong, so index-only scans may have returned wrong rows. Vacuum mended this page.
    advice: Run `VACUUM (DISABLE_PAGE_SKIPPING) TABLE` on the primary, then test the table with pg_visibility's `pg_check_visible`.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  page is not marked all-visible but visibility map bit is set in relation "orders" page 712'
  - id: file_size_unreliable
    signs: ['^unexpected data beyond EOF in block | ^page … of relation … should be empty but is not']
    says: The file system reported a wrong size for a table's file, or something else changed the file.
    advice: Make sure that no other server or tool writes to the data directory, and update the kernel; on NFS, check the mount options. Then test the table with `pg_amcheck DATABASE`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  unexpected data beyond EOF in block 712 of relation "base/16384/16402"'
  - id: relation_file_short
    signs: ['^could not open file … previous segment is only | ^could not truncate file … blocks: it''s only']
    breaks: data
    says: A relation's file is shorter than expected, or a damaged index points beyond its end.
    advice: Keep a copy of the files, name the relation with `pg_filenode_relation(0, FILE_NUMBER)` and test it with `pg_amcheck DATABASE`. `REINDEX` mends an index; lost rows have to come from another member or a backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not open file "base/16384/16402.1" (target block 196608): previous segment is only 712 blocks'
  - id: stored_value_damaged
    signs: ['^compressed pglz data is corrupt | ^compressed lz4 data is corrupt | ^compressed data is corrupt | ^invalid compression method id | ^unexpected chunk size | ^found toasted toast chunk | ^pg_largeobject entry for OID … has invalid | ^null field found in pg_largeobject']
    breaks: data
    says: A large stored value is damaged, so reading its row fails, in dumps too.
    advice: Keep a copy of the data directory, and find the rows by reading the table in ranges of its key. Fetch their values from an intact member or a backup, and look for hardware errors in `dmesg`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  compressed pglz data is corrupt'
  - id: row_state_unexpected
    signs: ['^attempted to … invisible tuple | ^unexpected HeapTupleSatisfiesVacuum result | ^concurrent insert in progress within table | ^concurrent delete in progress within table | ^LOCK_ONLY found for Xid | ^wrong tuple length | ^could not parse XML declaration in stored value']
    rank: symptom
    says: A row is in a state that PostgreSQL does not expect, from damage or a bug.
    advice: Test the table with `pg_amcheck --heapallindexed DATABASE`. If it is sound, update PostgreSQL and the extensions that the statement uses.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  attempted to delete invisible tuple'

  # Damaged indexes
  - id: index_disagrees_with_table
    signs: ['^heap tid from index tuple | ^table tid from new index tuple | ^posting list tuple with … cannot be split | ^failed to re-find tuple within index | ^failed to re-find parent key in | ^right sibling … is not next child']
    breaks: data
    says: An index is out of order or disagrees with its table, often after a change of glibc or ICU.
    advice: Run `REINDEX INDEX CONCURRENTLY NAME` on the primary and test the others with `pg_amcheck --heapallindexed DATABASE`. Check that all members have the same glibc and ICU versions.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  failed to re-find parent key in index "orders_name_idx" for deletion target page 712'
  - id: index_structure_damaged
    signs: ['^version mismatch in index | ^no live root page found in | ^root page … of index … has level | ^fell off the end of index | ^index " … contains a half-dead internal page | ^found deleted block … while following right link | ^valid left sibling for deletion target | ^target … changed status unexpectedly in block | ^half-dead page changed status unexpectedly | ^target page left link unexpectedly changed | ^right sibling … unexpectedly in an inconsistent state | ^could not find left sibling of block | ^btree level … not found in index | ^corrupted BRIN index | ^unexpected page type … in BRIN index | ^right sibling of GIN page | ^number of items mismatch in GIN entry | ^could not find additional pending pages | ^index " … contains an inner tuple marked as invalid | ^invalid GiST tuple found | ^failed to re-find parent of a page | ^index " … has wrong hash version | ^access to noncontiguous page in hash index | ^unexpected hash relation size | ^invalid overflow bit number | ^unexpected SPGiST tuple state | ^SPGiST index page … has wrong nulls flag | ^inconsistent tuple chain links | ^inconsistent counts of deletable tuples | ^redirection leads to root page | ^index " … " is not a btree | ^index " … " is not a hash index | ^index " … " is not an SP-GiST index | ^item order invariant violated | ^high key invariant violated | ^down-link lower bound invariant violated | ^heap tuple … lacks matching index tuple']
    breaks: data
    says: An index is damaged, so queries that use it can fail or miss rows.
    advice: Run `REINDEX INDEX NAME` on the primary. Then test the rest with `pg_amcheck DATABASE` and look for disk errors in `dmesg`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  index "orders_pkey" is not a btree'
  - id: index_change_failed
    signs: ['^failed to add … index page | ^failed to add … index root page | ^failed to add … while splitting block | ^failed to add index item | ^failed to add BRIN tuple | ^failed to replace BRIN tuple | ^deduplication failed to add | ^could not find a feasible split point | ^could not … high key … half-dead page | ^cannot insert oversized tuple | ^invalid index offnum | ^incorrect index offsets supplied | ^revmap does not cover heap block | ^missing placeholder tuple | ^Lost path | ^could not split GIN page | ^could not fit vacuumed posting list | ^unexpected GIN leaf action | ^old GIN indexes do not support | ^concurrent GiST page split was incomplete | ^invalid overflow block number | ^failed to find requested node | ^no valid index found for toast relation']
    rank: symptom
    says: An index could not be used or changed, which points to damage or a bug.
    advice: Run `REINDEX` on the primary for the index or table that the line or its STATEMENT names, and install the latest minor release. A standby whose replay keeps failing here needs new data (`failscope explain reinit_member`).
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  failed to add item to index page in "orders_tags_idx"'

  # Damaged catalogs
  - id: catalog_index_unusable
    signs: ['^could not open critical system index']
    breaks: data
    says: A basic catalog index cannot be opened, so connecting to that database crashes the server.
    advice: Keep a copy of the data directory and try the same database on another member. With no intact member or backup, `REINDEX SYSTEM` in single-user mode with `postgres --single -P` may help.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  could not open critical system index 2662'
  - id: catalog_rows_missing
    signs: ['^pg_attribute catalog is missing | ^catalog is missing … attribute(s) for relid | ^invalid attribute number … for relation " | record(s) missing for rel | ^unexpected … record found for attr | ^unexpected … constraint record found for rel | ^null adbin for attr | ^null conbin for rel | ^null conexclop for rel | ^conexclop is not a 1-D | ^exclusion constraint record missing | ^relnatts disagrees with indnatts | ^bogus pg_index tuple | ^invalid relowner in pg_class | ^invalid relpersistence | ^could not find relation mapping for relation | ^unexpected duplicate for tablespace | ^unexpected null value in cached tuple | ^domain " … has NULL conbin | ^invalid typrelid for composite type | ^invalid amproc number | ^wrong number of partition key expressions | ^wrong number of index expressions | ^no roles are defined in this database system']
    breaks: data
    says: The system catalogs contradict each other, so an object cannot be used or lacks part of its definition.
    advice: Keep a copy of the data directory and run `pg_amcheck --schema=pg_catalog --heapallindexed DATABASE`. `REINDEX SYSTEM` helps if only indexes are bad; lost catalog rows have to come from an intact member or a backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  pg_attribute catalog is missing 2 attribute(s) for relation OID 16402'
  - id: planner_statistics_damaged
    signs: ['^stanumbers is not a 1-D']
    says: A table's stored planner statistics are malformed.
    advice: Run `ANALYZE` on the tables of the failing statement, then test the catalogs with `pg_amcheck --schema=pg_catalog DATABASE`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  stanumbers is not a 1-D float4 array'
  - id: catalog_lookup_failed
    signs: ['^cache lookup failed for | ^could not open relation with OID | ^could not find pg_class entry for | ^could not find pg_class tuple for | ^could not find tuple for | ^pg_class entry for relid … vanished | ^relation … deleted while still in use | ^enum value … not found in cache | ^missing support function | ^missing oprcode for | ^missing operator … in opfamily | ^operator … is not a member of opfamily | ^could not find strategy for operator | ^could not open parent table of index | ^more than one partition pending detach | ^dangling partition | ^maptokentype | ^text search … has no | ^invalid partition strategy']
    rank: symptom
    says: A catalog entry was not found. Once, it is an object dropped while in use; always for the same OID, it is damage.
    advice: Repeat the statement in a new session. If the same OID fails again, keep a copy of the data directory and run `pg_amcheck --schema=pg_catalog --heapallindexed DATABASE`.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  cache lookup failed for relation 16402'
  - id: catalog_cache_file_failed
    signs: ['^could not create relation-cache initialization file | ^could not remove cache file | ^found … nailed … in init file']
    rank: symptom
    says: The catalog cache file pg_internal.init cannot be used or renewed.
    advice: Check that the postgres user owns and can write global/ and the directories under base/. PostgreSQL writes the file anew by itself.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  could not create relation-cache initialization file "global/pg_internal.init.77": Permission denied'

  # Statistics
  - id: statistics_lost
    signs: ['^corrupted statistics file | ^could not read format ID | ^found incorrect format ID | for entry of type | ^could not … for entry … of type | ^invalid stats kind | ^found duplicate stats entry | ^found unknown stats entry | ^could not read end-of-file | ^could not read entry of type | ^could not allocate entry … of type']
    rank: symptom
    says: The saved activity counters are unreadable. Tables are not affected, but autovacuum forgets what is due.
    advice: Run `vacuumdb --all --analyze-only` on the primary, so that autovacuum has counts to work from.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  corrupted statistics file "pg_stat/pgstat.stat"'
  - id: statistics_file_failed
    signs: ['^could not … statistics file "']
    rank: symptom
    says: The activity counters cannot be saved or read.
    advice: Make pg_stat and pg_stat_tmp (before PostgreSQL 15, `stats_temp_directory`) exist and be writable by the postgres user.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not open temporary statistics file "pg_stat/pgstat.tmp": Permission denied'
  - id: statistics_collector_failed
    signs: ['^could not … socket for statistics collector | ^disabling statistics collector for lack | ^test message did not get through | ^could not resolve "localhost" | ^pgstat wait timeout']
    rank: symptom
    says: The statistics collector does not answer, and autovacuum depends on it.
    advice: Check that localhost resolves and that the firewall lets UDP pass on the loopback interface. A disabled collector comes back only with a restart.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  disabling statistics collector for lack of working socket'

  # One client's own doing
  - id: client_transaction_warning
    signs: ['WARNING: … can only be used in transaction blocks | ^closing existing cursor | ^cannot commit during a parallel operation | ^cannot abort during a parallel operation | ^you don''t own a lock of type']
    rank: harmless
    says: A client used a transaction, cursor or lock command at the wrong moment.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  SET LOCAL can only be used in transaction blocks'
  - id: client_grant_warning
    signs: ['^no privileges were granted for | ^not all privileges were granted for | ^no privileges could be revoked for | ^not all privileges could be revoked for | ^sequence " … only supports | ^role " … has not been granted membership in role | WARNING:  role " … is not a member of role | ^defaulting grantor to user ID | ^ignoring specified roles other than PUBLIC']
    rank: harmless
    says: A client's GRANT or REVOKE did less than it asked for.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  no privileges were granted for "public"'
  - id: client_maintenance_skipped
    signs: ['^permission denied to … skipping it | ^skipping " … " --- | ^VACUUM ONLY of partitioned table | ^disabling parallel option of vacuum | ^cannot reindex … skipping | ^cannot move system relations, skipping | ^skipping reindex of invalid index | ^skipped scanning foreign table | ^statistics object … could not be computed | ^lowering statistics target to']
    rank: harmless
    says: A maintenance command left out something that it may not or cannot process.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  permission denied to vacuum "pg_authid", skipping it'
  - id: client_statement_warning
    signs: ['^nonstandard use of | ^GLOBAL is deprecated in temporary | precision reduced to maximum allowed | ^setting an MD5-encrypted password | ^aggregate attribute … not recognized | WARNING:  operator attribute … not recognized | WARNING:  type attribute … not recognized | ^type … should not be volatile | ^cast will be ignored because | ^changing the foreign-data wrapper | ^LOCATION is not supported anymore | ^tablespace location should not be inside | WARNING:  cannot change owner of index | ^variable " … shadows a previously defined | WARNING:  query returned more than one row | WARNING:  number of source and target fields | WARNING:  ICU locale | WARNING:  could not convert locale name | WARNING:  could not get language from ICU | ^locale name … contains non-ASCII | ^using index … despite IgnoreSystemIndexes']
    rank: harmless
    says: PostgreSQL warned a client about the way its statement is written.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  nonstandard use of escape in a string literal'
  - id: client_argument_warning
    signs: ['^PID … is not a PostgreSQL | ^rotation not possible because log collection | ^global tablespace never has databases | is not a tablespace OID | WARNING:  argument " | ^unrecognized argument name: | ^could not determine element type of column | ^could not determine less-than operator for column | ^column " … is not a range type | ^could not parse … incorrect number of elements | WARNING:  " … must be a one-dimensional array | WARNING:  " … array must not contain null | ^could not send signal to process … No such process']
    rank: harmless
    says: A client called an administrative function with an argument that has no effect.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  PID 4211 is not a PostgreSQL backend process'
  - id: client_protocol_mistake
    signs: ['^no PostgreSQL user name specified in startup packet | ^invalid frontend message type | ^terminating connection because protocol synchronization was lost | ^unexpected EOF within message length word | ^incomplete message from client | ^invalid message length | ^received unencrypted data after | ^received direct SSL connection request without | ^received SSL connection request with unexpected ALPN | ^failed to send … negotiation response | ^oversize GSSAPI packet sent by the client | FATAL:  invalid message format | FATAL:  insufficient data left in message | FATAL:  no data left in message | FATAL:  invalid string in message | ^invalid length of cancel | ^invalid cancel request with PID | ^wrong key in cancel request | ^PID … in cancel request did not match']
    rank: harmless
    says: A client or a probe broke the protocol or cancelled too late; only its own connection is affected.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  no PostgreSQL user name specified in startup packet'
  - id: client_login_mistake
    signs: ['^expected … response, got message type | ^invalid password packet size | ^empty password returned by client | ^client selected an invalid SASL | ^malformed SCRAM message | ^invalid SCRAM response | ^unsupported SCRAM channel-binding type | ^unexpected SCRAM channel-binding attribute | ^client requires an unsupported SCRAM | ^non-printable characters in SCRAM nonce | ^client uses authorization identity | ^malformed OAUTHBEARER message | ^malformed OAuth bearer token | ^invalid character in user name for LDAP | ^LDAP user … does not exist | ^LDAP login failed for user … Invalid credentials | ^RADIUS authentication does not support passwords longer | ^SSL certificate''s … contains embedded null']
    rank: harmless
    says: One client broke off its login or sent something unusable.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  expected SASL response, got message type 88'
  - id: client_option_mistake
    signs: ['^invalid command-line argument for server process | FATAL:  permission denied to set parameter | WARNING:  permission denied to set parameter | FATAL:  parameter " … cannot be changed now | FATAL:  conversion between … is not supported']
    rank: harmless
    says: A client asked for a session option that it cannot have.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  invalid command-line argument for server process: statement_timeout=5s'
  - id: dropped_while_connecting
    signs: ['^database " … has disappeared from pg_database | FATAL:  database 1 … does not exist | FATAL:  database 2 … does not exist | FATAL:  database 3 … does not exist | FATAL:  database 4 … does not exist | FATAL:  database 5 … does not exist | FATAL:  database 6 … does not exist | FATAL:  database 7 … does not exist | FATAL:  database 8 … does not exist | FATAL:  database 9 … does not exist | FATAL:  role with OID … does not exist']
    rank: harmless
    says: A database or role was dropped or renamed just as a session began.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  database "test_42" has disappeared from pg_database'
  - id: server_routine
    signs: ['^invalid configuration parameter name … removing it | ^resetting existing statistics for | ^no usable system locales were found | ^autovacuum: dropping orphan temp table | ^fixing incomplete split in index | ^request for BRIN range summarization | ^could not flush dirty data: Function not implemented']
    rank: harmless
    says: PostgreSQL noted something that it handles by itself.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  invalid configuration parameter name "pg_stat_statements.trak", removing it'

  # Fallbacks: files
  - id: transaction_log_not_truncated
    signs: ['^oldest MultiXact … skipping truncation | ^cannot truncate up to MultiXact | ^could not truncate directory … apparent wraparound']
    rank: symptom
    says: Old transaction state was not removed because its recorded limits do not fit the files.
    advice: Compare `age(datfrozenxid)` and `mxid_age(datminmxid)` in `pg_database`, and run `vacuumdb --freeze` on the oldest database of the primary. Leave the files in place.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not truncate directory "pg_multixact/offsets": apparent wraparound'
  - id: archive_status_unwritable
    signs: ['^removal of orphan archive status file | ^could not create archive status file | ^could not write archive status file']
    rank: symptom
    says: PostgreSQL cannot update its marks of which WAL files to archive.
    advice: Check that `pg_wal/archive_status` exists and is writable by the postgres user, and that `df -i` shows free inodes there.
    example: '2025-08-10 21:57:43.740 UTC [77] LOG:  could not create archive status file "pg_wal/archive_status/000000010000000000000007.ready": Permission denied'
  - id: file_sync_failed
    signs: ['^could not fsync | ^could not fdatasync | ^could not flush dirty data | ^could not synchronize file system | ^could not determine dirty data size | ^could not munmap() while flushing']
    rank: symptom
    says: PostgreSQL could not force a file to disk; at PANIC level it crashes to recover from WAL.
    advice: Look in `dmesg` for storage errors, and check that the postgres user owns the file and its file system supports fsync. Leave `fsync` on and `data_sync_retry` off.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  could not fsync file "base/16384/16402": Invalid argument'
  - id: history_file_unreadable
    signs: ['^could not open file "pg_wal/ … .history":']
    rank: symptom
    says: A timeline history file cannot be read, so a standby or backup that asks for it cannot go on.
    advice: Copy the named `.history` file from the archive or another member of this cluster into pg_wal here, owned by the postgres user.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not open file "pg_wal/00000003.history": No such file or directory'
  - id: wal_file_failed
    signs: ['^could not … "pg_wal … ": | ^could not … "pg_xlog | ^could not write to log file | ^could not write to WAL segment | ^could not write to log segment | ^could not close WAL segment | ^could not close log segment | ^could not close log file | ^could not seek in log | ^could not … bootstrap write-ahead log file | ^could not create missing directory | ^could not open write-ahead log directory']
    rank: symptom
    says: PostgreSQL could not read or write a file in pg_wal.
    advice: Check the WAL volume with `df -h PGDATA/pg_wal/` and `dmesg`, that the postgres user owns all of it, and that no cleanup job touches it. Never remove WAL files by hand.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  could not open file "pg_wal/000000010000000000000007": Permission denied'
  - id: temporary_file_failed
    signs: ['^could not … temporary file | ^cannot create temporary directory | ^cannot create temporary subdirectory | ^could not read from file set | ^could not delete fileset | ^could not … /pgsql_tmp | ^unexpected file found in temporary-files directory']
    rank: symptom
    says: A temporary file could not be used.
    advice: Check space and ownership of base/pgsql_tmp and of the `temp_tablespaces` on this member, and keep cleanup jobs out of them.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not create temporary file "base/pgsql_tmp/pgsql_tmp77.0": Permission denied'
  - id: files_left_behind
    signs: ['^some useless files may be left behind | ^directories for tablespace … could not be removed | ^could not remove directory " | ^could not remove symbolic link']
    rank: symptom
    says: Files of something that was dropped could not be removed and still take space.
    advice: List the directory with `ls -la` and look for files that are not PostgreSQL's or have another owner; the lines just before name them.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  some useless files may be left behind in old database directory "base/16384"'
  - id: relation_file_absent
    signs: ['^could not open file "base/ … ": No such file | ^could not open file "global/ … ": No such file | ^could not open file "pg_tblspc/ … ": No such file | ^could not open file … (target block … No such file']
    rank: symptom
    says: The file of a table or index is missing.
    advice: Check that all tablespaces are mounted, and name the relation with `pg_filenode_relation(0, FILE_NUMBER)`. `REINDEX` makes an index anew; a table has to come from an intact member or a backup.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not open file "base/16384/16402": No such file or directory'
  - id: tablespace_file_failed
    signs: ['^could not … "pg_tblspc | ^could not create symbolic link | ^could not read symbolic link | is not a directory or symbolic link | FATAL:  could not set permissions on directory']
    rank: symptom
    says: A tablespace's link or files cannot be used.
    advice: Check with `ls -lL PGDATA/pg_tblspc` that each link leads to a mounted directory that the postgres user owns.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not create directory "pg_tblspc/16400/PG_18_202506291/16384": Permission denied'
  - id: relation_file_failed
    signs: ['^could not … "base/ … ": | ^could not … "global/ … ": | ^could not write block | ^could not start reading blocks | ^could not extend file | ^could not truncate file | ^could not seek to block']
    rank: symptom
    says: A data file could not be read or written. While a page cannot be written, no checkpoint completes.
    advice: Check the named file with `ls -l` (the postgres user must own it) and its volume with `df -h` and `dmesg`. If the line gives no reason, the ERROR next to it does.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  could not write block 712 of base/16384/16402'
  - id: state_file_failed
    signs: ['^could not … "pg_replslot | ^could not … "pg_logical | ^could not … "pg_twophase | ^could not … "pg_xact | ^could not … "pg_multixact | ^could not … "pg_subtrans | ^could not … "pg_commit_ts | ^could not … "pg_notify | ^could not … "pg_serial | ^could not … "pg_snapshots | ^could not … "pg_dynshmem | ^could not parse file name " | ^could not parse filename " | ^invalid snapshot data in file']
    rank: symptom
    says: A file with the state of slots, logical decoding or transactions cannot be used.
    advice: Check that the named directory exists, belongs to the postgres user and holds no foreign files; compare it with another member's. Some copy tools leave out empty directories.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not create file "pg_replslot/pg2/state.tmp": File exists'
  - id: backup_file_unreadable
    signs: ['^could not open file "./ … ": | ^could not open directory "./ | ^could not stat file or directory "']
    rank: symptom
    says: A file in the data directory is unreadable, which makes base backups and new replicas fail.
    advice: List files of other owners with `find PGDATA ! -user postgres`. Hand them to the postgres user, or move them elsewhere if they are not PostgreSQL's.
    example: '2025-08-10 21:57:43.740 UTC [77] ERROR:  could not open file "./postgresql.conf.bak": Permission denied'
  - id: lock_file_failed
    signs: ['^could not create lock file | ^could not open lock file | ^could not read lock file | ^could not write lock file']
    rank: symptom
    breaks: server
    says: PostgreSQL cannot take its lock file and does not start.
    advice: Make the data directory and each of `unix_socket_directories` writable by the postgres user, and check who owns the named file.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not create lock file "postmaster.pid": Operation not permitted'
  - id: file_operation_failed
    signs: ['^could not create file " | ^could not recreate file | ^could not write to file " | ^could not write file " | ^could not read file " … ": read | ^could not read from file " | ^could not close file " | ^could not rename file | ^could not link file | ^could not remove file | ^could not unlink file | ^could not delete file | ^could not clone file | ^could not read directory | ^could not seek to … of file | ^could not read permissions of directory | ^could not open file "postgresql.auto.conf.tmp | FATAL:  could not open file | PANIC:  could not open file | LOG:  could not open file | WARNING:  could not open file | FATAL:  could not read file | PANIC:  could not read file | LOG:  could not read file | WARNING:  could not read file | FATAL:  could not stat file | PANIC:  could not stat file | LOG:  could not stat file | WARNING:  could not stat file | FATAL:  could not open directory | LOG:  could not open directory | WARNING:  could not open directory | FATAL:  could not stat directory | LOG:  could not stat directory | FATAL:  could not create directory | LOG:  could not create directory | FATAL:  could not access directory | LOG:  could not access directory | FATAL:  could not execute command | LOG:  could not execute command']
    rank: symptom
    says: PostgreSQL could not work with a file; the end of the line says why.
    advice: Check the path with `namei -l PATH` (a relative one begins in the data directory) and its volume with `df -h` and `dmesg`. The postgres user must own everything in the data directory.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  could not rename file "backup_label" to "backup_label.old": Operation not permitted'

  # Fallbacks: the system and PostgreSQL itself
  - id: system_call_failed
    signs: ['^epoll_create1 failed | ^epoll_ctl() failed | ^epoll_wait() failed | ^poll() failed | ^select() failed | ^kqueue failed | ^kevent() failed | ^AcquireExternalFD, for | ^signalfd() failed | ^pipe() failed | ^fcntl(F_SET | ^setsid() failed | ^getrlimit failed | ^munmap( … failed | ^read() on … failed | ^unexpected EOF on self-pipe | ^unexpected EOF on signalfd | ^duplicating stderr file descriptor failed | postmaster death monitoring pipe | ^could not create pipe to monitor | ^could not request parent death signal | ^could not enable SIGALRM timer | ^could not set environment | ^could not send signal to process | ^could not close listen socket | ^could not close client socket']
    rank: symptom
    says: The operating system refused a basic call of a server process.
    advice: Check the postmaster's limits in `/proc/PID/limits` and free memory, and look in `dmesg` or the audit log for seccomp, SELinux or AppArmor denials.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  epoll_create1 failed: Too many open files'
  - id: jit_failed
    signs: ['^fatal llvm error | ^failed to query triple | ^failed to resolve name | ^failed to JIT | ^error during JITing | ^LLVMJitContext in use']
    rank: symptom
    says: Compiling a query with LLVM failed.
    advice: Set `jit` to off with `patronictl edit-config`; queries run without it. Then install matching PostgreSQL and LLVM packages.
    example: '2025-08-10 21:57:43.740 UTC [77] FATAL:  fatal llvm error: CPU ''generic'' is not supported'
  - id: memory_structures_damaged
    signs: ['^hash table … corrupted | ^shared buffer hash table corrupted | ^local buffer hash table corrupted | ^lock table corrupted | ^proclock table corrupted | ^locallock table corrupted | ^SMgrRelation hashtable corrupted | ^pendingOps corrupted | ^corrupted hashtable | ^failed to re-find shared | ^free page manager btree is corrupt | ^dsa_allocate could not find | ^problem in alloc set | ^problem in slab | ^problem in Generation | ^problem in Bump | ^detected write past chunk end | ^detected double pfree | ^detected realloc of freed | ^could not find block containing chunk | called with invalid pointer | ^inconsistent background worker state | ^pmchild freelist | ^latch already owned | ^process … ProcSignal slot | ^sinval slot for backend | ^space reserved for WAL record does not match | ^could not find WAL buffer for | ^ERRORDATA_STACK_SIZE exceeded | ^trying to drop stats entry already dropped | ^can only drop stats once | ^too many LWLocks taken | ^buffer is pinned in InvalidateBuffer | ^walreceiver still running according to']
    rank: symptom
    says: PostgreSQL found its own memory in an impossible state, from a bug in it or an extension, or from faulty RAM.
    advice: Update PostgreSQL and the extensions in `shared_preload_libraries`, and look for memory errors in `dmesg`. If it recurs, report it with the lines before and the STATEMENT.
    example: '2025-08-10 21:57:43.740 UTC [77] PANIC:  proclock table corrupted'
  - id: transaction_cleanup_failed
    signs: ['Transaction while in … state | Transaction: unexpected state | TransactionCommand: unexpected state | TransactionBlock: unexpected state | Savepoint: unexpected state | ^did not find subXID | ^parallelModeLevel is | ^skipping cleanup for portal']
    rank: symptom
    says: A session met an error while it began or ended a transaction.
    advice: Read the ERROR or FATAL that the same process logged just before; lack of memory and extensions are the usual reasons.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  AbortTransaction while in COMMIT state'
  - id: session_resource_leak
    signs: ['^resource was not closed | ^buffer refcount leak | ^local buffer refcount leak | reference leak: | ^temporary file leak | not closed at end-of-transaction | ^leaked parallel context | ^leaked AIO handle | ^leaked hash_seq_search | ^AIO handle was not submitted | ^open AIO batch at end | transaction left non-empty SPI stack | ^registered snapshots seem to remain | ^snapshot 0x … still active | ^leaking still-referenced relcache | ^GUC nest level']
    rank: symptom
    says: Code in one session did not release a resource, and PostgreSQL cleaned up after it.
    advice: Update the extension or procedural language that the session used (`\dx` in psql lists them), or else PostgreSQL itself. It is not urgent.
    example: '2025-08-10 21:57:43.740 UTC [77] WARNING:  resource was not closed: relation "orders"'
