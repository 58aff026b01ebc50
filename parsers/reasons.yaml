# Why any program fails, whatever it was doing; the first one that fits counts. docs/reference/parsers.md has the keys.
reasons:
  - id: no_space
    signs: ['No space left on device | no space left on device | Disk quota exceeded | disk quota exceeded']
    severity: critical
    says: A disk or a quota is full.
    advice: Find the full volume with `df -h` and `df -i`, and free space on it or enlarge it. Never delete files from pg_wal or from the data of the DCS yourself.
    remedies: [free_disk_space]
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: No space left on device'
  - id: read_only
    signs: ['^Read-only file system | ^read-only file system']
    severity: critical
    says: The file system is read-only.
    advice: 'Check the mount with `findmnt -T PATH`, and `dmesg`: the kernel makes a file system read-only after disk errors. In a container, mount the volume for writing.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Read-only file system'
  - id: storage_fails
    signs: ['^Input/output error | ^input/output error | ^Structure needs cleaning | ^structure needs cleaning | ^Stale file handle | ^stale NFS file handle']
    severity: critical
    says: The storage fails.
    advice: Check the disk and its mount, and `dmesg`. Until it is known to be sound, copy no data from this node to another one.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Input/output error'
  - id: too_many_files
    signs: ['^Too many open files | ^too many open files | (Too many open files']
    severity: critical
    says: No file descriptor is left.
    advice: Raise the limit of open files for this service (LimitNOFILE, `ulimit -n`, or ulimits in Compose); `ls /proc/PID/fd | wc -l` shows how many it holds.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Too many open files'
  - id: no_memory
    signs: ['Cannot allocate memory | cannot allocate memory | ^MemoryError | can''t start new thread']
    says: The system gives it no more memory or threads.
    advice: Check `free -m`, vm.overcommit_memory and the limits of the service or container (MemoryMax, TasksMax), and give it more or move other work away.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Cannot allocate memory'
  - id: no_permission
    signs: ['^Permission denied | : permission denied" | open … : permission denied | mkdir … : permission denied | (Permission denied) | PermissionError( | ^Operation not permitted | ^operation not permitted']
    says: Its user lacks a permission.
    advice: 'Give the program''s user access to the file, folder or port that the line names: `namei -l PATH` shows owner and mode of each part. If they are right, look for a denial by SELinux or AppArmor.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Permission denied'
  - id: missing_program
    signs: ['command not found | executable file not found | No module named | cannot open shared object file | Exec format error']
    says: A program, a module or a library is missing or cannot be run.
    advice: 'Install what the line names on this node or in its image, or give its whole path: a service has another PATH than a login. A script needs a #! line.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: command not found'
  - id: missing_file
    signs: ['No such file or directory | no such file or directory | Not a directory | not a directory']
    rank: symptom
    says: A file or a folder is missing.
    advice: Check that the path in the line exists on this node and that its volume is mounted, or correct the setting that names it. If Patroni names no path, it is a certificate or a key.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: No such file or directory'
  - id: address_in_use
    signs: ['Address already in use | address already in use | Address in use']
    says: Another process holds the port.
    advice: Find the process with `ss -ltnp`. Unless it is this very service, started twice, free the port or listen on another one.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Address already in use'
  - id: foreign_address
    signs: ['Cannot assign requested address | cannot assign requested address | Address not available']
    rank: symptom
    says: The host does not have that address, or has no free port on it.
    advice: Compare the address with `ip address`, and listen on one of the host or on 0.0.0.0. A virtual address needs net.ipv4.ip_nonlocal_bind=1.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Cannot assign requested address'
  - id: certificate_expired
    signs: ['certificate has expired | certificate expired | expired certificate | certificate is not yet valid']
    says: A certificate has expired or is not valid yet.
    advice: Renew the certificate (`openssl x509 -noout -dates -in FILE`) and reload the program that uses it; if its dates are right, set the clock of this host.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: certificate has expired'
  - id: certificate_name
    signs: ['certificate is valid for | doesn''t contain any IP SANs | Hostname mismatch | IP address mismatch | does not match host name | hostname … doesn''t match']
    says: The certificate is for another name or address.
    advice: Connect by a name that the certificate has (`openssl x509 -noout -ext subjectAltName -in FILE`), or issue it again with this name or address.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: certificate is valid for'
  - id: certificate_refused
    signs: ['certificate verify failed | CERTIFICATE_VERIFY_FAILED | signed by unknown authority | alert unknown ca | bad certificate | certificate required | self-signed certificate | self signed certificate']
    says: One side does not accept the other's certificate.
    advice: Give each side the authority that signed the other's certificate, and check with `openssl verify -CAfile CA_FILE FILE`, which also shows an expired one.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: certificate verify failed'
  - id: tls_on_one_side
    signs: ['wrong version number | WRONG_VERSION_NUMBER | does not look like a TLS handshake | HTTP response to HTTPS client | HTTP request to an HTTPS server | server does not support SSL']
    says: One side speaks TLS and the other does not.
    advice: 'Use the same protocol on both sides: http or https in the address, or sslmode and ssl for PostgreSQL.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: wrong version number'
  - id: no_access_rule
    signs: ['no pg_hba.conf entry | pg_hba.conf rejects']
    says: pg_hba.conf does not allow the login.
    advice: 'Allow the host, user and database that the line names in {pg_hba} of the server that refuses them, and reload it.'
    remedies: [fix_configuration]
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: no pg_hba.conf entry'
  - id: wrong_password
    signs: ['password authentication failed | no password supplied | SASL authentication failed | invalid user ID or password']
    says: The password is wrong or missing.
    advice: Make the password in this program's configuration agree with that of the user on the server; changing one does not change the other.
    remedies: [fix_configuration]
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: password authentication failed'
  - id: not_authenticated
    signs: ['401 Unauthorized | Reason: Unauthorized | "code":401 | status code 401 | ACL not found']
    says: The other side does not accept the login or the token (401).
    advice: Renew the token, or correct user and password, in this program's configuration.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: 401 Unauthorized'
  - id: forbidden
    signs: ['403 Forbidden | Reason: Forbidden | "code":403 | status code 403 | AccessDenied | is forbidden: | etcdserver: permission denied']
    says: The other side refuses a right (403).
    advice: 'Grant this program''s account the right that the line names: in its Role, its ACL policy or the policy of the bucket.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: 403 Forbidden'
  - id: unknown_name
    signs: ['Name or service not known | Temporary failure in name resolution | no such host | Name does not resolve | could not translate host name | No address associated with hostname']
    rank: symptom
    says: A host name does not resolve.
    advice: Try `getent hosts NAME` on this node, and correct the name or DNS. A container that is stopped has no name.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Name or service not known'
  - id: refused
    signs: ['Connection refused | connection refused']
    rank: symptom
    says: Nothing listens at that address.
    advice: Check that the program at that address runs, and with `ss -ltn` there that it listens on this address and port.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Connection refused'
  - id: no_route
    signs: ['No route to host | no route to host | Network is unreachable | network is unreachable | Host is unreachable']
    rank: symptom
    says: The other host cannot be reached.
    advice: 'Check that the host runs, then the route and the firewall to it: `nc -vz HOST PORT` from this node.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: No route to host'
  - id: timed_out
    signs: ['timed out | i/o timeout | deadline exceeded | timeout expired']
    rank: symptom
    says: The other side did not answer in time.
    advice: 'Try `nc -vz HOST PORT` from this node: no answer points to the network or a firewall, a quick one to load on the other host.'
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: timed out'
  - id: connection_broken
    signs: ['Connection reset by peer | connection reset by peer | Broken pipe | broken pipe']
    rank: symptom
    says: The other side closed the connection.
    advice: See in the other side's log at that time whether it restarted; if not, look for an idle timeout in a proxy or a firewall between them.
    example: '2025-08-10 21:57:43,740 ERROR: The task failed: Connection reset by peer'
