# What to do about HAProxy's troubles; docs/reference/parsers.md has the keys.
program: haproxy
troubles:

  # Health checks
  - id: last_server_wrong_role
    messages: [server_down, raw_server_down]
    signs: ['code: 503 … . 0 active and 0 backup']
    rank: symptom
    says: 'The last server of this backend answered 503: its member does not have the role that the check asks for, or PostgreSQL is not running there.'
    advice: "Run `patronictl list`: in a failover the new leader comes UP within a few checks. If the roles are right, compare the path of `option httpchk` (`/primary`, `/replica`) with the backend's purpose."
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 wrong status, code: 503, info: "Service Unavailable", check duration: 2ms. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: other_role
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Layer7 wrong status, code: 503']
    rank: harmless
    says: 'Patroni answers 503 for a member without the role that the check asks for: a replica is always DOWN in the write backend, and the leader in a backend of replicas.'
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 wrong status, code: 503, info: "Service Unavailable", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_expects_other_status
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Layer7 wrong status, code: 200']
    says: The server answered 200, but the check expects another status.
    advice: Set `http-check expect status 200` in this backend, and choose the role by the path of `option httpchk`.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 wrong status, code: 200, info: "OK", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_unauthorized
    messages: [server_down, raw_server_down, check_failed]
    signs: ['wrong status, code: 401 | wrong status, code: 403']
    says: The health check was denied access, so the server gets no traffic whatever its role.
    advice: "Use `option httpchk GET /primary` (or `/replica`) directly against Patroni's REST port: Patroni asks for no password there, so another method or a proxy in between causes this."
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 wrong status, code: 401, info: "Unauthorized", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_request_wrong
    messages: [server_down, raw_server_down, check_failed]
    signs: ['wrong status, code: 400 | wrong status, code: 404 | wrong status, code: 405 | wrong status, code: 501 | wrong status, code: 505 | wrong status, code: 30']
    says: What listens on the check port does not serve the check's method or path.
    advice: Use `option httpchk GET /primary` (or `/replica`), and make `check port` the port of Patroni's `restapi.listen`. Try it with `curl -i http://HOST:8008/primary`.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 wrong status, code: 404, info: "Not Found", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_forbidden_locally
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Permission denied | Operation not permitted']
    says: HAProxy's own host forbids the connection for the health check, usually through SELinux.
    advice: Run `setsebool -P haproxy_connect_any 1` if `ausearch -m avc -c haproxy` shows denials; otherwise allow the check port in this host's outgoing firewall rules.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer4 connection problem, info: "General socket error (Permission denied)", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_without_sockets
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Too many sockets on the | Out of local source ports | Source port range exhausted | Out of system buffers | Reached configured maxconn']
    says: The check failed for lack of sockets or ports on HAProxy's host; the server may be healthy.
    advice: "Count the sockets with `ss -s` on HAProxy's host, and raise what ran out: `LimitNOFILE` and the global `maxconn`, `net.ipv4.ip_local_port_range`, or memory."
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Socket error, info: "Too many sockets on the process", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_refused
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Connection refused']
    rank: symptom
    says: "Nothing listens on the server's check port: Patroni is not running there, or listens elsewhere."
    advice: Run `systemctl status patroni` on that server. If it runs, make `check port` match `restapi.listen`, which must not be limited to 127.0.0.1.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_unreachable
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Layer4 timeout | No route to host | Network is unreachable | Host is unreachable']
    rank: symptom
    says: "HAProxy cannot reach the server's check port: the host is down or cut off, or a firewall blocks the port."
    advice: Try `curl -m 3 -i http://HOST:8008/` from HAProxy's host. If that host is up, open the check port in its firewall and compare its address with the `server` line.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer4 timeout, check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_certificate_name
    messages: [server_down, raw_server_down, check_failed]
    signs: ['SSL certificate different from']
    says: The server's certificate is not for the name that HAProxy expects.
    advice: Set `verifyhost` and `check-sni` on the `server` line to a name in Patroni's `restapi.certfile`, or issue the certificate for that name.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer6 invalid response, info: "Server presented an SSL certificate different from the configured one", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_tls
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Layer6 invalid response | SSL handshake failure']
    rank: symptom
    says: The TLS handshake of the health check failed.
    advice: Use `check-ssl` only if Patroni has `restapi.certfile`, with its CA as `ca-file`, and add `crt` if `restapi.verify_client` is required. `openssl s_client -connect HOST:8008` shows the certificate and whether it has expired.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer6 invalid response, info: "SSL handshake failure", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_slow
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Layer7 timeout | Layer6 timeout']
    rank: symptom
    says: "The server accepted the check's connection but did not answer in time: Patroni, or the PostgreSQL it queries, hangs or is overloaded."
    advice: Run `time curl -i http://HOST:8008/patroni` and look at CPU, memory and disk waits on that server. If it is only slow, raise `timeout check` and `fall`.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 timeout, check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_by_login
    messages: [server_down, raw_server_down, check_failed]
    signs: ['info: "FATAL | info: "ERROR | PostgreSQL unknown error']
    rank: symptom
    says: PostgreSQL or PgBouncer rejected the login of `option pgsql-check`.
    advice: "Look in that server's log for why the check's user is refused, often pg_hba.conf. Under Patroni prefer `option httpchk GET /primary` with `check port 8008`: a login cannot tell the leader from a replica."
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 invalid response, info: "FATAL", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_content
    messages: [server_down, raw_server_down, check_failed]
    signs: ['did not match | matched unwanted']
    rank: symptom
    says: The server's answer is not what the check's `expect` rule asks for; if the rule tests the role, that is normal for the other members.
    advice: "Compare the `expect` rule with the server's real answer. With Patroni use `http-check expect status 200` on `/primary`: its JSON says primary instead of master since 4.0, and OPTIONS gets no body."
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 invalid response, info: "HTTP content check did not match", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_not_http
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Layer7 invalid response | Connection reset by peer']
    rank: symptom
    says: The check's connection was closed, or what came back was not the expected protocol.
    advice: Make sure that the `server` line has `check port 8008` (Patroni's REST port, not PostgreSQL's), and `check-ssl` if the API uses HTTPS. If it happened once, see whether Patroni restarted then.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Layer7 invalid response, check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: external_check_failed
    messages: [server_down, raw_server_down, check_failed]
    signs: ['External check error | External check timeout']
    rank: symptom
    says: The external check's program failed or ran too long.
    advice: "Run the `external-check command` as HAProxy's user, with four arguments: the proxy's and the server's address and port. It must exit with 0 within `inter`; code 127 or 255 usually means a program missing from the `chroot` or the path."
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: External check error, code: 1, check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: traffic_errors
    messages: [server_down, raw_server_down, check_failed]
    signs: ['Health analyze']
    rank: symptom
    says: Errors on clients' connections, watched with `observe`, count against this server.
    advice: Try `pg_isready -h HOST -p PORT` from HAProxy's host with the values of the `server` line; if the errors were brief, raise `error-limit`.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN, reason: Health analyze, info: "Detected 10 consecutive errors, last one was: L4 unsuccessful connection", check duration: 2ms. 1 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: check_failed
    messages: [server_down, raw_server_down, check_failed]
    rank: symptom
    advice: Send the check yourself from HAProxy's host, as in `curl -i http://HOST:8008/primary`, and compare with `patronictl list`. If there is no answer, Patroni's log on that server says why.
  - id: last_server_down
    messages: [server_down_plain, server_down_tracked, server_down_restored]
    signs: ['. 0 active and 0 backup']
    rank: symptom
    says: The last server of this backend is DOWN; an earlier line about its health check has the reason.
    advice: Run `patronictl list` to see which member should serve this backend, and send it the check from HAProxy's host, as in `curl -i http://HOST:8008/primary`.
    example: '[WARNING]  (1) : Server primary/pg1 is DOWN. 0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
  - id: down_repeated
    messages: [server_down_plain, server_down_tracked, server_down_restored]
    rank: harmless
  - id: no_server
    messages: [no_server, raw_no_server]
    rank: symptom
    breaks: route
    advice: "Run `patronictl list`: if no member has this backend's role, Patroni's logs say why. If one has, send it the check from HAProxy's host, as in `curl -i http://HOST:8008/primary`, and compare port, path and TLS with haproxy.cfg."

  # Servers out of service
  - id: forced_down
    messages: [server_down_operator]
    advice: Let the next health checks bring it back. If they were switched off, send `enable health BACKEND/SERVER` to HAProxy's stats socket when the work is done.
  - id: maintenance
    messages: [going_down_for_maintenance, down_enters_maintenance]
    advice: "Send `set server BACKEND/SERVER state ready` to HAProxy's stats socket when the work is done: until then this server gets no clients, even as the leader."
  - id: draining
    messages: [enters_drain, left_into_drain]
    advice: Send `set server BACKEND/SERVER state ready` to HAProxy's stats socket when it should get clients again; with `agent-check`, the agent must answer ready.
  - id: still_out_of_service
    messages: [remains]
    rank: symptom
    advice: "Send `show stat` to HAProxy's stats socket: the status tells whether an order, a tracked server or DNS holds the server back. `set server BACKEND/SERVER state ready` lifts an order."
  - id: server_stopping
    messages: [server_stopping]
    rank: symptom
    advice: Find out whether the check is meant to answer 404, which drains the server under `http-check disable-on-404`; if not, mend the check's port and path. A state set by hand ends with `set server BACKEND/SERVER health up`.
  - id: servers_return
    messages: [server_up, server_up_plain, server_up_tracked, server_up_operator, server_up_restored, left_maintenance, resolves_again, left_maintenance_down, left_drain, left_drain_down, administratively_ready, address_changed, address_changed_quoted, check_succeeded]
    rank: harmless

  # Names and resolvers
  - id: nameserver_silent
    messages: [going_down_unresolved, down_and_unresolved]
    signs: ['DNS timeout | DNS refused']
    rank: symptom
    says: The name server did not answer for this server's name, or refused to, so HAProxy took the server out of service.
    advice: Try `dig @NAMESERVER HOST` from HAProxy's host with each `nameserver` of the `resolvers` section; under Docker, see whether the container runs. A longer `hold timeout` and `hold refused` ride out short DNS outages.
    example: '[WARNING]  (1) : Server primary/pg1 is going DOWN for maintenance (DNS timeout status). 0 active and 0 backup servers left.'
  - id: name_gone
    messages: [going_down_unresolved, down_and_unresolved]
    rank: symptom
    advice: 'See whether that container or pod runs: its name goes with it, and HAProxy takes it back by itself. Otherwise try `dig @NAMESERVER HOST` and use the full name, since `resolvers` ignore /etc/hosts and search domains.'
  - id: unresolved_tolerated
    messages: [unresolved]
    signs: ['disabling server | falling back to configured address']
    rank: symptom
    says: A server's name did not resolve when HAProxy started; it runs without that server, or with the fallback address.
    advice: Try `getent hosts HOST` on HAProxy's host. With `resolvers` on the `server` line it recovers once the name exists; without, reload HAProxy then.
    example: "[WARNING]  (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : could not resolve address 'pg1', disabling server."
  - id: unresolved
    messages: [unresolved]
    breaks: route
    says: A server's host name does not resolve, so HAProxy does not start.
    advice: Correct the name on the `server` line, or its DNS entry. To start while a member's name is missing, add a `resolvers` section and `default-server init-addr last,libc,none resolvers NAME`.
  - id: no_server_address
    signs: ['Failed to initialize server(s) addr | no method found to resolve address']
    breaks: route
    says: HAProxy found no address for a server and does not start.
    advice: When `getent hosts HOST` finds the names on the `server` lines, start HAProxy again. To start while one is missing, add a `resolvers` section and `default-server init-addr last,libc,none resolvers NAME`.
    example: '[ALERT]    (1) : Failed to initialize server(s) addr.'
  - id: resolvers_missing
    signs: ['unable to find required resolvers']
    breaks: route
    says: A server refers to a `resolvers` section that does not exist.
    advice: Add a `resolvers` section of that name with a `nameserver` line or `parse-resolv-conf`, or correct the name on the `server` line.
    example: "[ALERT]    (1) : config : proxy 'primary', server 'pg1': unable to find required resolvers 'dns'"
  - id: name_invalid
    signs: ["failed to parse FQDN | Can't create DNS resolution for server | unable to set DNS resolution for server | : invalid FQDN <"]
    breaks: route
    says: HAProxy cannot set up DNS lookups for a server, usually because the name is not valid.
    advice: Give that `server` line a valid host name or an IP address; look for empty variables and stray characters.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : Can't create DNS resolution for server 'pg1..internal'"
  - id: nameserver_unusable
    signs: ['socket for nameserver']
    says: HAProxy cannot open a socket to a name server, so it cannot follow changing addresses through it.
    advice: Compare the `nameserver` address with `ip route get ADDRESS`; remove IPv6 name servers on a host without IPv6, and start HAProxy after `network-online.target`.
    example: "[WARNING]  (1) : config : resolvers 'dns': can't connect socket for nameserver 'ns1'."
  - id: no_nameserver
    signs: ['has no nameservers configured | failed to open /etc/resolv.conf | nameserver line is missing address | could not be recognized, name']
    says: A `resolvers` section lacks a name server that it should have.
    advice: Add `nameserver NAME ADDRESS:53` to the section, or mend /etc/resolv.conf if it uses `parse-resolv-conf`.
    example: "[WARNING]  (1) : config : resolvers 'dns' [/etc/haproxy/haproxy.cfg:24] has no nameservers configured!"

  # Sessions
  - id: session_without_server
    messages: [session_without_server, raw_session_without_server]
    rank: symptom
    advice: Run `patronictl list` to see whether a member has this backend's role; HAProxy's earlier `is DOWN` lines say why each server is out. If the line names the frontend twice, also make sure that it has servers or a `default_backend`.
  - id: session_not_connected
    messages: [session_not_connected, raw_session_not_connected]
    rank: symptom
    advice: Try `pg_isready -h HOST -p PORT` from HAProxy's host with the values of the `server` line. The health check queries Patroni's port, so it misses a wrong `postgresql.listen`, a firewall or a stopped PgBouncer.
  - id: session_queued_too_long
    messages: [session_queued_too_long, raw_session_queued_too_long]
    advice: Raise `maxconn` on the `server` line as far as PostgreSQL's `max_connections` allows, or shrink the clients' pools; `pg_stat_activity` shows who holds the connections.
  - id: proxy_header_missing
    session: true
    messages: [session_refused]
    signs: ['does not look like a PROXY protocol | invalid PROXY protocol header | unhandled protocol in the PROXY']
    says: The listener demands a PROXY protocol header, and this client sent no valid one.
    advice: Remove `accept-proxy` from the `bind` line that clients use directly, or switch the PROXY protocol on in the load balancer before it.
    example: '<134>Aug 10 21:57:41 haproxy[8]: 10.0.0.8:59828 [10/Aug/2025:21:27:41.204] write/1: Received something which does not look like a PROXY protocol header'
  - id: client_certificate
    session: true
    messages: [session_refused]
    signs: ['SSL client CA chain cannot be verified | SSL client certificate not trusted']
    says: HAProxy did not accept a client's certificate.
    advice: Test it with `openssl verify -CAfile CA_FILE CERT` against the `ca-file` of the `bind` line; renew the certificate or add its CA.
    example: '<134>Aug 10 21:57:41 haproxy[8]: 10.0.0.8:59828 [10/Aug/2025:21:27:41.204] write/1: SSL client certificate not trusted'
  - id: client_handshake
    session: true
    messages: [session_refused]
    signs: ['SSL handshake failure']
    rank: symptom
    says: A client's TLS handshake with HAProxy failed.
    advice: "Remove `ssl` from the `bind` line of a PostgreSQL port: its clients begin in plain text by default, so TLS must pass through to the server. On other ports, compare the client's CA and TLS versions with the `bind` line."
    example: '<134>Aug 10 21:57:41 haproxy[8]: 10.0.0.8:59828 [10/Aug/2025:21:27:41.204] write/1: SSL handshake failure'
  - id: tls_sessions_exhausted
    messages: [session_refused]
    signs: ['Too many SSL connections | Out of memory when initializing an SSL']
    says: HAProxy had no room for another TLS connection.
    advice: Raise `maxsslconn` in the `global` section, and HAProxy's memory limit with it.
    example: '<134>Aug 10 21:57:41 haproxy[8]: 10.0.0.8:59828 [10/Aug/2025:21:27:41.204] write/1: Too many SSL connections'
  - id: session_abandoned
    messages: [session_refused]
    rank: harmless

  # Listeners
  - id: unix_socket_name
    signs: ['name too long for UNIX socket | socket path … too long']
    breaks: route
    says: The path of a Unix socket is too long.
    advice: Shorten the path of `stats socket` or `bind` to fewer than 97 characters.
    example: '[ALERT]    (1) : Binding [/etc/haproxy/haproxy.cfg:24] for proxy primary: name too long for UNIX socket (limit usually 97) [/srv/deployments/production/database/cluster-one/load-balancer/releases/current/run/haproxy/admin.sock]'
  - id: unix_socket
    signs: ['cannot bind UNIX socket | cannot listen on UNIX socket | cannot listen to UNIX socket | previous UNIX socket | cannot change UNIX socket ownership | cannot switch final and temporary UNIX']
    breaks: route
    says: HAProxy cannot create a Unix socket, usually the stats socket, and does not start.
    advice: Create the socket's directory and make it writable for the user who starts HAProxy (`RuntimeDirectory=haproxy` in the unit does so for /run/haproxy), or move `stats socket`. Only root can give the socket to another user.
    example: '[ALERT]    (1) : Binding [/etc/haproxy/haproxy.cfg:24] for frontend GLOBAL: cannot bind UNIX socket (No such file or directory) [/run/haproxy/admin.sock]'
  - id: port_taken
    signs: ['cannot bind socket (Address already in use | busy while trying to enable']
    breaks: route
    says: Another process holds a port that HAProxy must listen on.
    advice: Find the holder with `ss -ltnp 'sport = :PORT'`. If it is PostgreSQL or PgBouncer on the same host, give `bind` another port or address; if it is a second HAProxy, keep only one service.
    example: '[ALERT]    (1) : Binding [/etc/haproxy/haproxy.cfg:24] for proxy primary: cannot bind socket (Address already in use) for [0.0.0.0:5432]'
  - id: address_not_here
    signs: ['cannot bind socket (Cannot assign requested address | cannot bind socket (Address not available']
    breaks: route
    says: The address of a `bind` line is not on this host, typically a virtual IP that another node holds.
    advice: Set the sysctl `net.ipv4.ip_nonlocal_bind=1` for a virtual IP, or use `bind *:PORT`; otherwise take an address that `ip addr` shows.
    example: '[ALERT]    (1) : Binding [/etc/haproxy/haproxy.cfg:24] for proxy primary: cannot bind socket (Cannot assign requested address) for [10.0.0.100:5000]'
  - id: port_forbidden
    signs: ['cannot bind socket (Permission denied']
    breaks: route
    says: HAProxy is not allowed to listen on this port.
    advice: Run `setsebool -P haproxy_connect_any 1` under SELinux. For a port below 1024, start HAProxy as root or with CAP_NET_BIND_SERVICE.
    example: '[ALERT]    (1) : Binding [/etc/haproxy/haproxy.cfg:24] for proxy primary: cannot bind socket (Permission denied) for [0.0.0.0:5000]'
  - id: bind_failed
    messages: [bind_failed]
    rank: symptom
    breaks: route
    advice: Look for another listener on the port with `ss -ltnp`. If there is none, a virtual IP needs `net.ipv4.ip_nonlocal_bind=1`, and SELinux needs `setsebool -P haproxy_connect_any 1`.
  - id: interface_unusable
    signs: ['cannot bind receiver to device | cannot bind listener to device | socket transparent']
    says: HAProxy could not apply `interface` or `transparent` to a listener.
    advice: Compare the interface's name with `ip link`, and start HAProxy as root or with CAP_NET_RAW; or take the option off the `bind` line.
    example: "[WARNING]  (1) : Binding [/etc/haproxy/haproxy.cfg:24] for proxy primary: cannot bind receiver to device 'eth1' (No such device) for [0.0.0.0:5000]"
  - id: no_listener
    signs: ['No enabled listener found | will not start (no listener)']
    breaks: route
    says: The configuration has nothing to listen on, so HAProxy exits.
    advice: Add a `bind` line to a `listen` or `frontend` section that is not `disabled`, and make sure that `-f` names the right file; if confd writes it, see that it was rendered.
    example: "[ALERT]    (1) : [haproxy.main()] No enabled listener found (check for 'bind' directives) ! Exiting."
  - id: listeners_failed
    messages: [nothing_listens]
    rank: symptom
    breaks: route
    advice: 'Take the address from the `cannot bind` alert just before: `ss -ltnp` shows who holds the port, and `ip addr` whether the address is on this host. Correct the `bind` line and start HAProxy again.'
  - id: bind_missing
    signs: ["has no 'bind' directive | 'bind' ignored because"]
    says: A section has no working `bind` line, so clients cannot connect to it directly.
    advice: Put `bind *:PORT` into the `listen` or `frontend` section; a section that is only reached through another one should be a `backend` without it.
    example: "[WARNING]  (1) : config : proxy 'primary' has no 'bind' directive. Please declare it as a backend if this was intended."

  # Limits
  - id: fd_limit_tolerated
    signs: ['[WARNING] … Cannot raise FD limit | [WARNING] … too low for maxconn']
    says: HAProxy runs with fewer file descriptors than `maxconn` needs and will refuse connections under load.
    advice: 'Raise `LimitNOFILE` in the unit (`--ulimit nofile` for a container) to the number asked for, or lower the global `maxconn`: a connection takes two descriptors.'
    example: '[WARNING]  (1) : [haproxy.main()] Cannot raise FD limit to 8233, limit is 4096.'
  - id: fd_limit
    signs: ['Cannot raise FD limit | too low for maxconn']
    breaks: route
    says: HAProxy cannot get the file descriptors that `maxconn` needs; with `strict-limits`, the default since 2.3, it does not start.
    advice: 'Raise `LimitNOFILE` in the unit (`--ulimit nofile` for a container) to the number asked for, or lower the global `maxconn`: a connection takes two descriptors.'
    example: '[ALERT]    (1) : [haproxy.main()] Cannot raise FD limit to 8233, limit is 4096.'
  - id: system_fd_limit
    messages: [no_file_descriptors]
    signs: ['reached system FD limit']
    says: The whole host is out of file descriptors, so HAProxy cannot open connections.
    advice: Compare `sysctl fs.file-nr` with `fs.file-max`; raise the latter, or find the process that hoards descriptors with `lsof`.
    example: '<128>Aug 10 21:57:41 haproxy[8]: Proxy primary reached system FD limit (maxsock=8233). Please check system tunables.'
  - id: no_file_descriptors
    messages: [no_file_descriptors]
    advice: Raise `LimitNOFILE` in HAProxy's unit above twice the global `maxconn`, remove a fixed `ulimit-n` from haproxy.cfg, and restart HAProxy.
  - id: maxconn_reached
    signs: ['reached the configured maximum connection limit | not enough free sockets']
    says: HAProxy has used up the sockets that its global `maxconn` allows.
    advice: Raise `maxconn` in the `global` section, and the limit of open files with it. `show sess` on the stats socket shows who holds the connections.
    example: "<128>Aug 10 21:57:41 haproxy[8]: Proxy primary reached the configured maximum connection limit. Please check the global 'maxconn' value."
  - id: no_memory
    messages: [no_memory]
    advice: Compare /proc/net/sockstat with `net.ipv4.tcp_mem`, and look at `free -m`; give the host or container more memory, or lower `maxconn`.
  - id: no_ports
    messages: [no_ports]
    advice: Widen `net.ipv4.ip_local_port_range` and set `net.ipv4.tcp_tw_reuse=1` on HAProxy's host, and make clients keep their connections in a pool. `ss -s` shows how many are in TIME-WAIT.
  - id: memory_limit_not_set
    signs: ['[WARNING] … Cannot fix MEM limit']
    says: HAProxy runs without the memory limit given with `-m`.
    advice: Lower `-m` below the hard memory limit of the service (`ulimit -Ha`), or remove it.
    example: '[WARNING]  (1) : [haproxy.main()] Cannot fix MEM limit to 2048 megs.'
  - id: memory_limit
    signs: ['Cannot compute the automatic max | Cannot fix MEM limit']
    breaks: route
    says: The memory limit given with `-m` cannot be set, or is too small for the configured connections.
    advice: Remove `-m` from HAProxy's command line, or choose a value within the service's hard limit and lower `maxconn` and `maxsslconn` to fit it.
    example: '[ALERT]    (1) : [haproxy.main()] Cannot fix MEM limit to 2048 megs.'
  - id: tables_too_large
    signs: ['Not enough memory to allocate … entries for']
    breaks: route
    says: HAProxy cannot allocate its table of file descriptors; without `maxconn` it sizes it by the limit of open files, which is huge in some containers.
    advice: Set a realistic `maxconn` in the `global` section, or lower the container's limit with `--ulimit nofile=65536`.
    example: '[ALERT]    (1) : Not enough memory to allocate 1073741816 entries for fdtab!'
  - id: no_poller
    signs: ['No polling mechanism available']
    breaks: route
    says: HAProxy could set up no poller for this many connections and does not start.
    advice: Set a realistic global `maxconn` and remove `noepoll`; if `haproxy -vv` lists no epoll, install a build for Linux.
    example: '[ALERT]    (1) : No polling mechanism available.'
  - id: threads_compete
    signs: ['will compete for the same CPU | not mapped to any CPU']
    says: Several of HAProxy's threads share a CPU, which can stall traffic.
    advice: Lower `nbthread` to the number of CPUs that HAProxy may use, or remove both `nbthread` and `cpu-map`.
    example: '[WARNING]  (1) : This configuration enables 8 threads running on a total of 2 CPUs. This means that some threads will compete for the same CPU, which will cause severe performance degradation.'
  - id: threads_invalid
    signs: ["unassigned thread | 'nbthread' value must be | cannot enable multiple processes if multiple threads"]
    breaks: route
    says: The settings for threads and processes do not fit together.
    advice: 'Remove `nbproc`, `nbthread` and `thread-groups` from the `global` section: HAProxy then chooses by the CPUs it has.'
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'nbthread' value must be between 1 and 64 (was 128)"

  # Connections to servers
  - id: source_address
    signs: ['source address before connect() | Connect() failed for … local address already in use']
    says: HAProxy cannot use its source address or port for connections to servers.
    advice: Make `source` an address of this host without a fixed port, or remove it; `usesrc` also needs CAP_NET_ADMIN. Without `source`, widen `net.ipv4.ip_local_port_range`.
    example: '[ALERT]    (1) : Cannot bind to source address before connect() for backend primary. Aborting.'
  - id: server_socket_forbidden
    signs: ['insufficient permissions to open server socket']
    says: HAProxy is not allowed to open a socket towards a server.
    advice: Add `setcap cap_sys_admin` to the `global` section if the server has a `namespace`; otherwise look for an SELinux, AppArmor or seccomp denial in the audit log.
    example: '<128>Aug 10 21:57:41 haproxy[8]: Proxy primary has insufficient permissions to open server socket.'

  # Start-up
  - id: configuration_unreadable
    signs: ['Cannot open configuration | Could not open configuration file | Cannot load configuration file | stat() failed for configuration file']
    breaks: route
    says: HAProxy cannot read its configuration file.
    advice: Make the path after `-f` exist and be readable for the user who starts HAProxy. The official image runs as haproxy and expects the file at /usr/local/etc/haproxy/haproxy.cfg.
    example: '[ALERT]    (1) : Cannot open configuration file/directory /usr/local/etc/haproxy/haproxy.cfg : No such file or directory'
  - id: pidfile
    signs: ['Cannot create pidfile']
    breaks: route
    says: HAProxy cannot write its PID file and exits.
    advice: Create the directory of `pidfile` (or `-p`) and make it writable for the user who starts HAProxy; in a container, remove the setting.
    example: '[ALERT]    (1) : [haproxy.main()] Cannot create pidfile /run/haproxy.pid'
  - id: chroot
    signs: ['Cannot chroot']
    breaks: route
    says: HAProxy cannot enter its `chroot` directory and exits.
    advice: Create that directory and start HAProxy as root, or remove `chroot` from the `global` section where it runs unprivileged, as in the official image.
    example: '[ALERT]    (1) : [haproxy.main()] Cannot chroot(/var/lib/haproxy).'
  - id: user_unknown
    signs: ['cannot find user id for | cannot find group id for | unknown user name | unknown group name']
    breaks: route
    says: The configuration names a user or group that this system does not have.
    advice: Create it, as with `useradd -r -U haproxy`, or correct `user` and `group` in haproxy.cfg.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : cannot find user id for 'haproxy' (0:Success)"
  - id: user_switch
    signs: ['Cannot set gid | Cannot set uid | Cannot switch uid | Failed to set effective uid | using capset() | Failed to preserve capabilities']
    breaks: route
    says: HAProxy cannot change to the configured user, group or capabilities and exits.
    advice: Start it as root with CAP_SETUID and CAP_SETGID, or remove `user`, `group`, `uid`, `gid` and `setcap` from the `global` section if it starts unprivileged.
    example: '[ALERT]    (1) : [haproxy.main()] Cannot set gid 99.'
  - id: privileges_needed
    signs: ['Some configuration options require full privileges | if your system supports Linux capabilities']
    breaks: route
    says: An option such as `usesrc` needs privileges that HAProxy would lose by changing its user.
    advice: Add `setcap cap_net_raw` (or the capability that the option needs) to the `global` section where the version has it, or remove the option.
    example: '[ALERT]    (1) : [haproxy.main()] Some configuration options require full privileges, so global.uid cannot be changed.'
  - id: privileges_lacking
    signs: ['Some options which require full privileges']
    says: HAProxy runs unprivileged, so options such as `usesrc` may fail.
    advice: Give the service CAP_NET_RAW and CAP_NET_ADMIN with `AmbientCapabilities`, or remove those options.
    example: '[WARNING]  (1) : [haproxy.main()] Some options which require full privileges might not work well.'
  - id: cannot_fork
    signs: ['Cannot fork. | Cannot fork program | failed to initialize thread']
    breaks: route
    says: HAProxy could not create a process or set up a thread.
    advice: Raise `TasksMax` and `LimitNPROC` of the unit, or the container's limit of PIDs, and see with `free -m` whether memory is left.
    example: '[ALERT]    (1) : [haproxy.main()] Cannot fork.'
  - id: master_worker_needed
    signs: ['master-worker mode (-W) is not enabled | without master worker mode']
    breaks: route
    says: The master socket and `program` sections need master-worker mode.
    advice: Start HAProxy with `-W` (`-Ws` under systemd), or remove `-S` and the `program` sections.
    example: '[ALERT]    (1) : a master CLI socket was defined, but master-worker mode (-W) is not enabled.'
  - id: no_systemd_support
    signs: ['(-Ws) requested, but not compiled']
    breaks: route
    says: This build of HAProxy cannot notify systemd.
    advice: Install a build made with `USE_SYSTEMD=1`, or use `-W` in a unit without `Type=notify`.
    example: '[ALERT]    (1) : master-worker mode with systemd support (-Ws) requested, but not compiled.'
  - id: command_line
    signs: ['expected with the -x flag | expected with the -S flag | option: failed to parse { | bytes unconsumed in PID list | Could not change to directory | get back to initial directory']
    breaks: route
    says: An argument on HAProxy's command line is missing or wrong.
    advice: 'Compare the command in `systemctl cat haproxy` or the start script with the alert: `-x` and `-S` take a socket, `-sf` and `-st` process ids, `-C` a directory. Look for an empty variable.'
    example: '[ALERT]    (1) : Unix socket path expected with the -x flag'
  - id: wrong_build
    signs: ['built with AWS-LC but running with | please fix it and rebuild']
    breaks: route
    says: This binary of HAProxy was built wrongly, or for another TLS library, and does not start.
    advice: Install a packaged build for this system; `ldd` on the binary shows which TLS library it loads.
    example: '[ALERT]    (1) : HAPRoxy built with AWS-LC but running with OpenSSL 3.0.15.'
  - id: zero_warning
    signs: ["'zero-warning' is set"]
    breaks: route
    says: HAProxy refuses a configuration with warnings because `zero-warning` is set.
    advice: Mend the lines that `haproxy -c -f FILE` warns about, or remove `zero-warning` and `-dW`.
    example: "[ALERT]    (1) : Some warnings were found and 'zero-warning' is set. Aborting."
  - id: devices_missing
    signs: ['Cannot open /dev/null | Cannot make /dev/null | random data generator initialization failed']
    breaks: route
    says: HAProxy cannot use /dev/null or the system's source of randomness.
    advice: Make /dev/null and /dev/urandom available as character devices with mode 666 where HAProxy starts.
    example: '[ALERT]    (1) : Cannot open /dev/null'
  - id: core_limit
    signs: ['[ALERT] … Failed to set the raise the']
    breaks: route
    says: HAProxy cannot lift the limits for core dumps that `set-dumpable` asks for.
    advice: Set `LimitCORE=infinity` and `LimitFSIZE=infinity` in the unit, or remove `set-dumpable`.
    example: '[ALERT]    (1) : [haproxy.main()] Failed to set the raise the core dump size.'
  - id: startup_notes
    signs: ['[WARNING] … .main()] | [NOTICE] … .main()] | Failed to drop supplementary groups | HAProxy was started as | Failed to disable setuid | Failed to disable forks | mode incompatible with <quiet> | <nbproc> is only meaningful | -x option already set | nice value | disabling lockup detection | Cannot set the cpu affinity | than the configured thread-hard-limit | ^cpu-policy: | to restore initial FD limits | default value of TCP_MAXSEG | Failed to create a temporary socket | Disabling sharding for listener | cannot set MSS | cannot set TCP User Timeout | cannot enable DEFER_ACCEPT | able TCP_FASTOPEN | cannot enable ACCEPT_FILTER | ^Automatically setting global.maxconn']
    rank: harmless
    says: HAProxy starts without an optional piece of tuning or hardening.
    example: "[WARNING]  (1) : [haproxy.main()] Failed to drop supplementary groups. Using 'gid'/'group' without 'uid'/'user' is generally useless."
  - id: startup_failed
    messages: [limits]
    rank: symptom
    breaks: route
    says: A step of HAProxy's start failed.
    advice: Compare the service's limits on open files, tasks and memory (`systemctl show haproxy`) with what the alert could not do, then start it again; `haproxy -db -f FILE` shows all alerts in the foreground.

  # Master and workers
  - id: worker_killed
    messages: [worker_died]
    signs: ['exited with code 137']
    rank: symptom
    breaks: route
    says: HAProxy's worker was killed with SIGKILL, most often for lack of memory; all its connections are gone.
    advice: Look for the OOM killer in `journalctl -k`. Raise the memory limit and set a global `maxconn`, without which HAProxy sizes itself by the limit of open files; then start it again.
    example: '[ALERT]    (1) : Current worker (8) exited with code 137 (Killed)'
  - id: worker_aborted
    messages: [worker_died]
    signs: ['exited with code 134']
    rank: symptom
    breaks: route
    says: HAProxy's worker aborted, usually because its watchdog found a thread stuck.
    advice: Keep the thread dump before this line and start HAProxy again. Rule out a CPU quota, swapping and blocking Lua code, and update to the latest release of the branch.
    example: '[ALERT]    (1) : Current worker (8) exited with code 134 (Aborted)'
  - id: worker_crashed
    messages: [worker_died]
    signs: ['exited with code 139 | exited with code 132 | exited with code 135 | exited with code 136']
    breaks: route
    says: HAProxy's worker crashed, which points to a bug in it or a library; all its connections are gone.
    advice: Start HAProxy again and update it to the latest release of its branch. If it recurs, get a core with `set-dumpable` and report it with `haproxy -vv`.
    example: '[ALERT]    (1) : Current worker (8) exited with code 139 (Segmentation fault)'
  - id: worker_died
    messages: [worker_died, exit_on_failure]
    rank: symptom
    breaks: route
    advice: "Start HAProxy again unless its supervisor has. The worker's exit code tells why it ended: 137 is a kill (see `journalctl -k`), 134 or 139 a crash, and 1 follows an alert of its own."
  - id: master_failed
    messages: [all_workers_ended]
    signs: ['Exiting... (1) | Exiting... (132) | Exiting... (134) | Exiting... (135) | Exiting... (136) | Exiting... (137) | Exiting... (139) | Exiting... (255)']
    rank: symptom
    breaks: route
    says: HAProxy has exited because its worker failed.
    advice: Start HAProxy again unless its supervisor has. Code 137 is a kill (see `journalctl -k`), 134 or 139 a crash; for 1, run `haproxy -c -f FILE` and read the alerts before.
    example: '[WARNING]  (1) : All workers exited. Exiting... (137)'
  - id: load_failed
    risk: configuration
    messages: [load_failed]
    rank: symptom
    says: 'HAProxy could not start a worker with this configuration: after a reload the old worker goes on with the old one, at a first start nothing runs.'
    advice: Run `haproxy -c -f FILE` and mend the line it names; if it passes, look for a `cannot bind` alert just before. Then reload; a restart before that would leave no proxy.
  - id: watchdog
    signs: ['is about to kill the process']
    breaks: route
    says: HAProxy's watchdog found a thread stuck and aborts the process.
    advice: Keep the thread dump and start HAProxy again. Rule out a CPU quota below `nbthread`, swapping and blocking Lua code, and update to the latest release of the branch.
    example: 'Thread 2 is about to kill the process.'
  - id: thread_stalled
    signs: ['has stopped processing traffic for']
    says: One of HAProxy's threads stalled, and its connections waited that long.
    advice: Look for CPU throttling, steal time and swapping on HAProxy's host (`vmstat 1`), and keep `nbthread` within its CPUs. If there is none, the dump below shows the code that blocked.
    example: 'WARNING! thread 1 has stopped processing traffic for 201 milliseconds'
  - id: bug
    signs: ['FATAL: bug condition | A bogus STREAM | A bogus APPCTX | FATAL ERROR: invalid code detected']
    breaks: route
    says: HAProxy found an internal error and aborts.
    advice: Install the latest packaged release of the branch and start it again. If it recurs, report this line and the trace after it with `haproxy -vv`.
    example: 'FATAL: bug condition "task->expire == 0" matched at src/task.c:285'
  - id: bug_survived
    signs: ['WARNING: bug condition | WARNING: warn condition | WARNING: check condition | too many watchers | too many async fds | System might be unstable | The master internals are corrupted']
    says: HAProxy found its own state inconsistent and goes on.
    advice: Restart HAProxy at a quiet time, which drops its sessions, on the latest release of its branch. If it recurs, report the line with `haproxy -vv`.
    example: '[WARNING]  (1) : The master internals are corrupted or it was started with a too old version (< 1.9). Please restart the master process.'
  - id: socket_handover
    signs: ['Failed to get the sockets from the old process | Failed to connect to the old process socket | the number of sockets to | expected number of sockets | while transferring sockets | Failed to transfer sockets | Got to many sockets | _getsocks: attempt | Failed to get socket address | Cannot make the unix socket | flags for the unix socket | socketpair: Cannot transfer | Cannot create socketpair. Giving up']
    says: The new process did not get the old one's listening sockets. In master-worker mode it binds them anew; otherwise it exits.
    advice: Point `-x` at the running process's `stats socket`, which needs `level admin expose-fd listeners`, and leave `-x` out when no HAProxy runs yet.
    example: '[ALERT]    (1) : Failed to get the sockets from the old process!'
  - id: hard_stop
    messages: [hard_stopped, stop_takes_too_long]
    advice: "Raise `hard-stop-after` above the lifetime of the clients' pooled connections, or reload less often: sessions that the old process still has by then are cut."
  - id: too_many_reloads
    messages: [former_worker_ended]
    signs: ['exceeds max reloads']
    says: An old worker was ended with its sessions because it had outlived `mworker-max-reloads` reloads.
    advice: Raise `mworker-max-reloads`, reload less often, or shorten the lifetime of the clients' pooled connections.
    example: '[WARNING]  (1) : Former worker (8) exited with code 143 (Terminated), as it exceeds max reloads (3)'
  - id: former_worker_died
    messages: [former_worker_ended]
    signs: ['with code 134 | with code 137 | with code 139']
    rank: symptom
    says: A process from before a reload crashed or was killed, and its sessions with it; the current worker goes on.
    advice: Look for the OOM killer in `journalctl -k` if the code is 137, and limit old workers with `hard-stop-after`. For a crash, update HAProxy.
    example: '[WARNING]  (1) : Former worker (8) exited with code 137 (Killed)'
  - id: life_cycle
    messages: [proxy_stopped, stopping_proxy, paused, worker_ended, former_worker_ended, all_workers_ended, master_exiting, reloading, states_dumped, diagnostics]
    rank: harmless
  - id: life_cycle_notes
    signs: ['^Paused proxy | ^Paused frontend | ^Resumed proxy | ^Resumed frontend | Scheduling a soft-stop | Grace period expired | Some tasks resisted to hard-stop | New server registered | Server deleted. | ^New program | exited with code 0 ( | Current program … exited with code 143 | changed its FQDN from | port changed from | feedback with invalid severity | Unrecognized severity output | Only works on real connections | ^Server … deleted. | ^Backend … deleted. | ^Server … flagged for deletion | ^Backend … flagged for deletion | ^Server … purged. | ^Backend … purged. | ^Server … renamed from']
    rank: harmless
    says: HAProxy reports a step of a reload or stop, or a command on its stats socket.
    example: '[WARNING]  (1) : Paused proxy primary.'

  # Saved server state
  - id: state_file_absent
    signs: ["server state file … No such file or directory | Empty global server state file | Empty server state file | Can't read first line of the server state file | mismatch: from server state file | can't find server … in backend"]
    rank: harmless
    says: There is no saved state for some servers, as at a first start or after a change of the configuration; the health checks decide.
    example: "[WARNING]  (1) : config: Can't open global server state file '/var/lib/haproxy/state': No such file or directory"
  - id: state_file_unset
    signs: ["'server-state-file' is not set"]
    says: A backend should load saved server states, but no file is named.
    advice: Add `server-state-file PATH` to the `global` section, or remove `load-server-state-from-file`.
    example: "[WARNING]  (1) : config : backend 'primary' configured to load server state file from global section 'server-state-file' directive. Unfortunately, 'server-state-file' is not set!"
  - id: state_file_unusable
    signs: ["Can't … server state file | corrupted … server state file | server-state partially applied | server-state application failed | server-state file … truncated line"]
    says: HAProxy could not use saved server states, so a replica may count as UP in the write backend until its first check.
    advice: Write the file anew before each reload with `echo 'show servers state' | socat stdio SOCKET > FILE`, at a path that HAProxy can read.
    example: "[WARNING]  (1) : config: corrupted global server state file '/var/lib/haproxy/state' at line 3."

  # How checks are set up
  - id: check_port_missing
    signs: ['has neither service port nor check port | does not have agent port']
    breaks: route
    says: A server's check has no port to connect to.
    advice: Write the line as `server NAME HOST:5432 check port 8008`; `agent-check` needs an `agent-port` too.
    example: "[ALERT]    (1) : config : config: proxy 'primary': server 'pg1' has neither service port nor check port."
  - id: check_rules_ignored
    signs: ["rules without 'option httpchk' | (requires 'option httpchk') | rules without 'option tcp-check' | (requires 'option external-check')"]
    says: The backend's check rules are ignored, so a replica can pass the check and get writes.
    advice: Add the option that the warning names to this backend, for Patroni `option httpchk GET /primary`, and reload HAProxy.
    example: "[WARNING]  (1) : config : proxy 'primary' uses http-check rules without 'option httpchk', so the rules are ignored."
  - id: check_headers
    signs: ['at the end of the version string is unsupported']
    breaks: route
    says: This version no longer takes headers at the end of `option httpchk`.
    advice: Shorten the line to `option httpchk` and add `http-check send meth GET uri /primary ver HTTP/1.1 hdr Host NAME`.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'option httpchk' : hiding headers or body at the end of the version string is unsupported.Use 'http-check send' directive instead."
  - id: check_syntax
    signs: ["[ALERT] … 'http-check expect' : | [ALERT] … 'http-check send' : | 'http-check' only supports | 'option pgsql-check' expects | 'option pgsql-check' only supports | tcp-check configured but no ruleset"]
    breaks: route
    says: A line that defines the health check is not valid.
    advice: Write Patroni's check as `option httpchk GET /primary` and `http-check expect status 200`. `http-check send` needs HAProxy 2.2, and `option pgsql-check` needs `user NAME`.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'option pgsql-check' expects 'user <username>' as argument."
  - id: tracking
    signs: ['unable to … for tracking | tracking chain looping | checks and tracking at the same time | disable-on-404 option inconsistency']
    breaks: route
    says: A server cannot follow the health check that its `track` names.
    advice: Point `track BACKEND/SERVER` at an existing server that has `check`, and leave `check` off the tracking one; both backends must agree on `disable-on-404`.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : unable to find required proxy 'health' for tracking."
  - id: external_check_incomplete
    signs: ["required 'global.external-check' | required 'external-check command' | 'external-check path' is not set"]
    breaks: route
    says: The settings for an external check are incomplete.
    advice: Put `external-check` and, from 2.2 on, `insecure-fork-wanted` into the `global` section, and `external-check command` with an absolute path into the backend.
    example: "[ALERT]    (1) : config : Proxy 'primary' : 'option external-check' unable to find required 'global.external-check'."
  - id: external_check_fork
    signs: ["'insecure-fork-wanted' not enabled | Failed to fork process for external health check"]
    says: HAProxy cannot start processes for external checks, so the checks fail.
    advice: Add `insecure-fork-wanted` to the `global` section (2.2 and later). If it is there, raise the service's `TasksMax` and `LimitNPROC`, or its memory.
    example: "[ALERT]    (1) : Failed to fork process for external health check (likely caused by missing 'insecure-fork-wanted'): Resource temporarily unavailable. Aborting."
  - id: external_check_exec
    signs: ['Failed to exec process for external health check']
    says: HAProxy cannot run the external check's program, so the check fails.
    advice: Make the `external-check command` executable for HAProxy's user; with `chroot`, it and its interpreter must be inside that directory.
    example: '[ALERT]    (1) : Failed to exec process for external health check: No such file or directory. Aborting.'

  # Logging
  - id: log_burst
    messages: [logger_failed]
    signs: ['Resource temporarily unavailable | No buffer space available']
    rank: harmless
    says: The log's reader was too slow, and HAProxy dropped a line; traffic is not affected.
    example: '[ALERT]    (1) : sendmsg()/writev() failed in logger #1: Resource temporarily unavailable (errno=11)'
  - id: logger_failed
    messages: [logger_failed]
    rank: harmless
    says: HAProxy cannot reach a log target; lines are lost, but traffic is not affected.
    advice: Make the syslog daemon listen on the socket of the `log` line, inside the `chroot` if there is one (/var/lib/haproxy/dev/log). In a container use `log stdout local0`.
  - id: log_line_invalid
    signs: ['unknown log facility | unknown log format | unknown optional log level | failed to parse log-format | failed to parse error-log-format | failed to parse logformat']
    breaks: route
    says: A `log` or `log-format` line is not valid.
    advice: Write the target as in `log /dev/log local0 info`. Put a `log-format` in double quotes and without HTTP fields in TCP mode, or use `option tcplog`.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : log : unknown log facility 'info'"

  # TLS
  - id: tls_key_missing
    signs: ['No Private Key found | unable to load SSL private key | unable to load private key']
    breaks: route
    says: HAProxy found no usable private key for a certificate.
    advice: Put the certificate, its chain and the unencrypted key into the one PEM file that `crt` names, readable for the user who starts HAProxy.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'bind *:7000' : No Private Key found in '/etc/haproxy/lb.pem.key'."
  - id: tls_key_mismatch
    signs: ['inconsistencies between private key and certificate']
    breaks: route
    says: The private key does not belong to the certificate.
    advice: "Assemble the PEM file again, with the host's certificate first and the key it was issued for: `openssl x509 -noout -pubkey -in FILE` and `openssl pkey -pubout -in FILE` must agree."
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'bind *:7000' : inconsistencies between private key and certificate loaded '/etc/haproxy/lb.pem'."
  - id: tls_certificate_unusable
    signs: ["unable to stat SSL certificate | unable to load certificate | unable to load SSL certificate | unable to load ssl certificate | cannot open the file ' | is present but cannot be read or parsed | unable to load chain certificate"]
    breaks: route
    says: HAProxy cannot load a certificate or a file that goes with it.
    advice: 'Run `openssl x509 -noout -text -in FILE` as the user who starts HAProxy: the file of `crt` must exist, be readable and be in PEM format, and an RSA key should have 2048 bits or more.'
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'bind *:7000' : unable to stat SSL certificate from file '/etc/haproxy/lb.pem' : No such file or directory."
  - id: tls_ca_unset
    signs: ['but no CA file specified']
    breaks: route
    says: HAProxy must verify certificates but has no CA to do it with.
    advice: Add `ca-file PATH` to that line; for `check-ssl` it is the CA that signed Patroni's `restapi.certfile`.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : verify is enabled but no CA file specified."
  - id: system_ca_absent
    signs: ['[WARNING] … httpclient | [WARNING] … @system-ca']
    rank: harmless
    says: HAProxy's built-in HTTP client is not fully set up; routing and health checks do not use it.
    example: "[WARNING]  (1) : config : ca-file: 0 CA were loaded from '@system-ca'"
  - id: tls_ca_unusable
    signs: ["[ALERT] … Couldn't open the ca-file | 'ca-file' : unable to load | 'crl-file' : unable to load | unable to set CA file | unable to load CA file | unable to configure CRL file | Failed to read CA"]
    breaks: route
    says: HAProxy cannot load a CA file or revocation list.
    advice: Make the file in the alert a PEM file that the user who starts HAProxy can read; a relative path is looked up under `ca-base`.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : Couldn't open the ca-file '/etc/haproxy/ca.pem' (No such file or directory)."
  - id: tls_half_set
    signs: ['SSL was not enabled on bind | ssl connections will fail']
    says: A `bind` line has only one of `ssl` and `crt`, so TLS does not work on it.
    advice: Write `ssl crt FILE` together, or remove both on a PostgreSQL port, where TLS passes through to the server.
    example: "[WARNING]  (1) : config : Proxy 'stats': A certificate was specified but SSL was not enabled on bind '*:7000' at [/etc/haproxy/haproxy.cfg:24] (use 'ssl')."
  - id: tls_certificate_unset
    signs: ['no SSL certificate specified for bind']
    breaks: route
    says: A `bind` line has `ssl` but no certificate.
    advice: Add `crt FILE` to it, or remove `ssl` on a PostgreSQL port, where TLS passes through to the server.
    example: "[ALERT]    (1) : config : Proxy 'stats': no SSL certificate specified for bind '*:7000' at [/etc/haproxy/haproxy.cfg:24] (use 'crt')."
  - id: tls_algorithms
    signs: ['all SSL/TLS versions are disabled | unable to set SSL | unable to set TLS 1.3 cipher | unable to set elliptic named curve | ^ssl-engine … failed | ^ssl-provider … unknown provider']
    breaks: route
    says: The TLS library cannot provide the configured versions, algorithms or module.
    advice: Remove the setting that the alert names to get the defaults, or choose from what `openssl ciphers -v` and `haproxy -vv` list; limit versions with `ssl-min-ver` alone.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : unable to set SSL cipher list to 'PROFILE=SYSTEM'."
  - id: tls_notes
    signs: ['Setting tune.ssl.default-dh-param | no-sslv3/no-tlsv1x are ignored | versions range not contiguous | Ambiguous configuration for bind | [WARNING] … OCSP response | [WARNING] … crt-list:']
    rank: harmless
    says: HAProxy remarks on a TLS setting and goes on.
    example: '[WARNING]  (1) : Setting tune.ssl.default-dh-param to 1024 by default, if your workload permits it you should set it to at least 2048.'

  # Mistakes in haproxy.cfg that HAProxy accepts
  - id: timeouts_missing
    signs: ['missing timeouts for']
    says: A section lacks timeouts, so connections to a dead host can hang and pile up; HAProxy starts all the same.
    advice: Set `timeout connect`, `timeout client` and `timeout server` in `defaults`, such as 4s, 30m and 30m; the last two must exceed the longest query and idle time.
    example: "[WARNING]  (1) : config : missing timeouts for proxy 'primary'."
  - id: timeout_without_unit
    signs: ['suspiciously small for a value in milliseconds']
    says: A time without a unit counts as milliseconds, and this one is very short.
    advice: Add the unit on that line, as in `30s` or `30m`.
    example: "[WARNING]  (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'timeout client 30' in defaults '' is suspiciously small for a value in milliseconds."
  - id: servers_unused
    signs: ["always has precedence over the servers | 'server' ignored because | servers will be ignored for"]
    says: The `server` lines of this section are never used.
    advice: Move them into a `backend` that `default_backend` names, or into a `listen` section with `mode tcp` and no `default_backend`.
    example: "[WARNING]  (1) : config : In proxy 'primary', the 'default_backend' rule always has precedence over the servers, which will never be used."
  - id: empty_argument
    signs: ['is empty and marks the end of the argument list']
    says: A word of this line is empty, usually an unset variable, and the rest of the line is not read.
    advice: Set the variable in the environment of HAProxy's service, or give it a default as in `"${NAME-VALUE}"`.
    example: '[WARNING]  (1) : config : parsing [/etc/haproxy/haproxy.cfg:24]: argument number 2 at position 15 is empty and marks the end of the argument list; all subsequent arguments will be ignored:'
  - id: acl_never_matches
    signs: ['will never match because']
    says: A condition uses data that is not available at that point, so it never matches.
    advice: Rewrite the ACL with what a TCP proxy knows, such as `src`, `dst_port` or `nbsrv()`; separate reads from writes by port.
    example: "[WARNING]  (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : acl 'ok' will never match because it only involves keywords that are incompatible with 'frontend use-backend rule'"
  - id: http_setting_ignored
    signs: ["(needs 'mode http') | as it requires HTTP mode | as they require HTTP mode | as HTTP mode is disabled"]
    rank: harmless
    says: A setting for HTTP has no effect in a TCP section; routing is not affected.
    advice: Keep `mode tcp` and `option tcplog` for PostgreSQL, and move HTTP settings such as `stats` to a section of their own with `mode http`.
    example: "[WARNING]  (1) : config : 'option forwardfor' ignored for proxy 'primary' as it requires HTTP mode."
  - id: no_log_target
    signs: ['since it has no log address']
    rank: harmless
    says: This section logs no sessions because it has no log target.
    advice: Add a `log` target to `global` and `log global` to `defaults` if you want those lines.
    example: "[WARNING]  (1) : config : log format ignored for proxy 'primary' since it has no log address."
  - id: configuration_notes
    signs: ["[WARNING] … config : | [WARNING] … arsing [ | [NOTICE] … config : | [NOTICE] … parsing [ | [WARNING] … deprecated | already specified. Continuing | in multi-process mode | [WARNING] … process' directive | Removing incomplete section | [WARNING] … Peers section | L6 sample fetches ignored | with 'mode log' in | two equal cookies | retry-on with any other keywords"]
    rank: harmless
    says: HAProxy remarks on its configuration, such as a deprecated or ignored setting, and accepts it.
    example: "[WARNING]  (1) : config : parsing [/etc/haproxy/haproxy.cfg:24]: 'bind-process' has no effect, is deprecated, and will be removed in version 2.7."

  # Mistakes in haproxy.cfg that HAProxy refuses
  - id: last_line
    signs: ['Missing LF on last line']
    breaks: route
    says: The configuration does not end with a newline, so HAProxy takes it for cut off.
    advice: Make sure that the file is complete, then add the newline with `echo >> FILE`, and in the template that it comes from.
    example: '[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : Missing LF on last line, file might have been truncated at position 52.'
  - id: outside_section
    signs: ['unknown keyword … out of section']
    breaks: route
    says: A line stands before any section, or the section's name was not recognised.
    advice: Put it under `global`, `defaults`, `listen`, `frontend` or `backend`; `cat -A FILE` shows a byte order mark or other stray characters before the first one.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : unknown keyword 'maxconn' out of section."
  - id: nbproc_removed
    signs: ["nbproc is not supported | 'bind-process' is not supported | unknown keyword 'nbproc' | unknown keyword 'bind-process'"]
    breaks: route
    says: This version of HAProxy runs threads instead of several processes and refuses the settings for those.
    advice: Remove `nbproc`, `bind-process` and `process` from haproxy.cfg; HAProxy uses threads by itself, and `nbthread` sets their number.
    example: '[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : nbproc is not supported any more since HAProxy 2.5.'
  - id: keyword_removed
    signs: ["not supported anymore | not supported any more | doesn't exist anymore | no longer supported"]
    breaks: route
    says: The configuration uses a directive that this version of HAProxy has dropped.
    advice: Replace it with the successor that the alert names, or remove the line; test with `haproxy -c -f FILE`.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : the 'contimeout' directive is not supported anymore since HAProxy 2.1. Use 'timeout connect'."
  - id: keyword_unknown
    signs: ["unknown keyword ' | unknown option ' | unknown directive ' | unknown proxy mode"]
    breaks: route
    says: 'HAProxy does not know a word on this line: it is misspelt, in the wrong section, or not in this version or build.'
    advice: Correct or move the word at the file and line given, using the manual of the version that `haproxy -vv` shows (`ssl` needs a build with OpenSSL). Test with `haproxy -c -f FILE`.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : unknown keyword 'chek'; did you mean 'check' maybe ?"
  - id: not_built_in
    signs: ['is not implemented in this version | not compiled in']
    breaks: route
    says: This build of HAProxy lacks a feature that the configuration uses.
    advice: Install a build whose `haproxy -vv` lists the feature, or remove the option from that line.
    example: "[ALERT]    (1) : config : [/etc/haproxy/haproxy.cfg:24] : 'server primary/pg1' : 'tfo' option is not implemented in this version (check build options)"
  - id: wrong_section
    signs: ["not allowed because … capability | not allowed in 'defaults' section | not accepted in default-server"]
    breaks: route
    says: A directive stands in a kind of section where it is not allowed.
    advice: 'Move it: `server` lines belong in `backend` or `listen`, `bind` in `frontend` or `listen`. Look for a missing section header above the line.'
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'server' not allowed because frontend 'write' has no backend capability."
  - id: address_in_header
    signs: ["please use the 'bind' keyword | 'listen' cannot handle unexpected argument | 'frontend' cannot handle unexpected argument"]
    breaks: route
    says: A section's first line has more than a name, such as the address that old versions took there.
    advice: Write `listen NAME` or `frontend NAME` alone, and the address below it as `bind *:PORT`.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : please use the 'bind' keyword for listening addresses."
  - id: name_twice
    signs: ['has the same name as | has same name as another | another server named']
    breaks: route
    says: Two sections, or two servers of a backend, have the same name.
    advice: Rename or remove one of the two at the lines given, and make sure that `-f` does not load the file twice or a copy of it from a directory.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : proxy 'primary', another server named 'pg1' was already defined at line 10, please use distinct names."
  - id: backend_missing
    signs: ["unable to find required default_backend | unable to find required use_backend | loop detected for | referenced in a 'use-server' rule"]
    breaks: route
    says: A rule sends clients to a backend or server that does not exist, or back to its own section.
    advice: Make the name after `default_backend`, `use_backend` or `use-server` match an existing backend or server exactly, and load its file with `-f`.
    example: "[ALERT]    (1) : config : Proxy 'write': unable to find required default_backend: 'primary'."
  - id: modes_differ
    signs: ['tries to use incompatible']
    breaks: route
    says: A frontend and its backend have different modes.
    advice: Set `mode tcp` in both sections for PostgreSQL; `option httpchk` works in TCP mode too.
    example: "[ALERT]    (1) : config : http frontend 'write' (haproxy.cfg:20) tries to use incompatible tcp backend 'primary' (haproxy.cfg:25) as its default backend (see 'mode')."
  - id: address_invalid
    signs: ["missing port specification | missing port number | invalid port | invalid address: | in port number | 'server' expects <name> | 'bind' expects | port ranges … not allowed | port range not permitted"]
    breaks: route
    says: An address or port on this line is missing, malformed or does not resolve.
    advice: Write it as in `bind *:5000` or `server NAME HOST:5432`. Look for a variable that is empty or outside double quotes, and try a name with `getent hosts HOST`.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : 'bind' : missing port specification in '10.0.0.5'"
  - id: time_invalid
    signs: ["timer overflow in | timer underflow in | unexpected character … timeout | unexpected character … inter'"]
    breaks: route
    says: A time on this line is malformed or out of range.
    advice: Write a whole number followed directly by `ms`, `s`, `m`, `h` or `d`, between 1ms and 24d.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : timer overflow in argument '30d' to 'timeout client' (maximum value is 2147483647 ms or ~24.8 days)"
  - id: stray_characters
    signs: ['unmatched quote | unmatched brace | Mismatched … quotes | Variable expansion: | in environment variable name | Stray NUL character | character … is not permitted in | cannot handle unexpected argument | too many words, truncating | line too long']
    breaks: route
    says: A line has an open quote, a surplus word or a character that is not allowed.
    advice: 'View the line with `cat -A FILE`: close quotes and braces, keep one directive a line, and remove what a template left unfilled. Test with `haproxy -c -f FILE`.'
    example: '[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : unmatched quote at position 16:'
  - id: acl_unknown
    signs: ['no such ACL']
    breaks: route
    says: A rule uses an ACL that is not defined before it.
    advice: Define it with an `acl` line above the rule in the same section; an inline condition needs spaces inside its braces.
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : error detected while parsing switching rule : no such ACL : 'is_app'."
  - id: file_missing
    signs: ['error opening file | failed to open pattern file | error in Lua file … cannot open']
    breaks: route
    says: HAProxy cannot open a file that the configuration refers to.
    advice: 'Put the file at that path, readable for the user who starts HAProxy, or correct the path. `errorfile` lines can simply go: TCP mode does not use them.'
    example: "[ALERT]    (1) : config : parsing [/etc/haproxy/haproxy.cfg:24] : errorfile : error opening file '/etc/haproxy/errors/400.http'."
  - id: configuration_error
    messages: [configuration_error, configuration_hint]
    rank: symptom
    breaks: route
    says: 'HAProxy refuses a part of its configuration: it does not start, or after a reload goes on with the old one.'
    advice: Edit the line or section of haproxy.cfg that the alert names until `haproxy -c -f FILE` passes, or put the last working file back. Do not restart a running HAProxy before that.
  - id: configuration_refused
    messages: [configuration_refused]
    rank: symptom
    breaks: route
    advice: Run `haproxy -c -f FILE` and mend the line in its first alert, or put the last working file back. Do not restart a running HAProxy until the test passes.

  # Fallbacks
  - id: listener_not_resumed
    signs: ['failed to enter pause mode | Some proxies refused to | Resuming listener:']
    rank: symptom
    says: A listener could not be paused or resumed during a reload, so its port may be closed.
    advice: See with `ss -ltnp` whether HAProxy holds all its ports; if not, free the port and restart HAProxy once `haproxy -c -f FILE` passes.
    example: '[WARNING]  (1) : Some proxies refused to resume, a restart is probably needed to resume safe operations.'
  - id: listener_failed
    signs: ['cannot bind socket | cannot create receiving socket | cannot create listening socket | cannot listen to socket | cannot dup() receiving socket | cannot make socket non-blocking | [ALERT] … Binding [ | [ALERT] … Starting [ … ] for | [ALERT] … Starting proxy | [ALERT] … Starting frontend']
    rank: symptom
    breaks: route
    says: HAProxy cannot set up a listener and does not start.
    advice: 'Compare the `bind` line with `ip addr` and `ss -ltnp`: the port must be free, and an IPv6 address needs IPv6 on this host.'
    example: '[ALERT]    (1) : Binding [/etc/haproxy/haproxy.cfg:24] for proxy primary: cannot create receiving socket (Address family not supported by protocol) for [:::5000]'
  - id: server_socket_failed
    signs: ['cannot create a server socket | Connect() failed for | Cannot set client socket to non blocking | Cannot set CLOEXEC on client socket']
    rank: symptom
    says: HAProxy could not open a socket towards a server.
    advice: Compare the `server` address with what this host supports (`resolve-prefer ipv4` without IPv6), and look at `ss -s`. For a Unix socket, raise the server's backlog.
    example: '<128>Aug 10 21:57:41 haproxy[8]: Proxy primary cannot create a server socket: Address family not supported by protocol'
  - id: reload_failed
    risk: configuration
    signs: ['Master failed to load new configuration | Master failed to parse new configuration | Failed to reexecute the master process']
    rank: symptom
    says: A reload failed, and the old worker goes on with the old configuration.
    advice: Make sure that HAProxy's binary and configuration are still at the paths it was started with and that `haproxy -c -f FILE` passes, then reload again.
    example: '[WARNING]  (1) : Failed to reexecute the master process [1]: No such file or directory'
  - id: master_socket
    signs: ["Master failed to bind master CLI | create the master's CLI | create the mcli_reload | listener of the master CLI | Cannot create worker … socketpair | Cannot create a CLI sockpair | Can't create MASTER proxy | servers needed for master CLI"]
    rank: symptom
    breaks: route
    says: HAProxy's master cannot create its control sockets and exits.
    advice: Make the directory of the socket after `-S` exist and be writable for the user who starts HAProxy, and see that it has file descriptors left.
    example: '[ALERT]    (1) : Master failed to bind master CLI socket.'
  - id: process_failed
    signs: ['A worker process unexpectedly died | Master encountered a | Non-recoverable mworker | Master failed to deserialize | Worker failed to … its env | Fatal error(s) found, exiting']
    rank: symptom
    breaks: route
    says: A process of HAProxy ended on an error that it cannot recover from.
    advice: Start HAProxy again once `haproxy -c -f FILE` passes. Look for the OOM killer in `journalctl -k`; if it was not that, update to the latest release of the branch.
    example: '[ALERT]    (1) : Master encountered a non-recoverable error, exiting.'
  - id: child_ended
    signs: ['^Process … exited with code | ^Current program … exited with code | ^Cannot execute']
    rank: symptom
    says: A process that HAProxy started has failed.
    advice: Run the `command` of the `program` section by hand as HAProxy's user, if there is one, and see with `systemctl status haproxy` whether HAProxy ended with it.
    example: "[ALERT]    (1) : Current program 'api' (9) exited with code 1 (Exit)"
  - id: external_check_setup
    signs: ['signal handler for external health checks | Illegal environment variable index | Failed to store the environment variable | Environment variable … was truncated | check: unsupported address family']
    rank: symptom
    says: HAProxy could not prepare an external check.
    advice: Give the server an IP address or host name and see that memory is left; or replace the script by `option httpchk` against Patroni's REST port.
    example: '[ALERT]    (1) : Starting [primary:pg1] check: unsupported address family.'
  - id: allocation_failed
    signs: ['out of memory | Out of memory | ailed to allocate | nable to allocate | annot allocate | Not enough memory | failed to initialize … buffers']
    rank: symptom
    says: HAProxy could not get memory.
    advice: Raise the memory limit of its service or container (and `-m`), or lower the global `maxconn` and `tune.bufsize`; then make sure that HAProxy runs.
    example: '[ALERT]    (1) : failed to initialize trash buffers.'
  - id: configuration_other
    signs: ["[ALERT] … arsing [ | [ALERT] … config: | [ALERT] … Proxy ' | [ALERT] … .cfg: | [ALERT] … Peers section | Failed to finalize pattern config | Failed to initialize namespace support | lacks a command to launch | Cannot open namespace | input is too large | Refusing to use duplicated server | disagree on 'option http-use-htx' | lock for the shared SSL session cache | parsing agent-addr failed"]
    rank: symptom
    breaks: route
    says: 'HAProxy refuses a part of its configuration: it does not start, or after a reload goes on with the old one.'
    advice: Edit the line or section of haproxy.cfg that the alert names until `haproxy -c -f FILE` passes, or put the last working file back. Do not restart a running HAProxy before that.
    example: "[ALERT]    (1) : Proxy 'primary': unable to find sync peers 'lb'."
