# Why systemd does not start a unit, or kills it. A trouble says whose unit it is, and a reason what went wrong.
program: runtime

troubles:
  - id: etcd_start_timeout
    messages: [unit_stop_timeout]
    signs: ['^etcd … tart operation timed out']
    breaks: dcs
    until: 'Started etcd | Started Etcd'
    says: systemd ended etcd because it was not ready in time. etcd is ready only once a majority of its members is connected.
    advice: Start the other members of etcd too, and check that they reach each other's peer port (2380). If etcd's log shows that it was still loading its data, raise TimeoutStartSec.
    example: 'etcd.service: start operation timed out. Terminating.'
  - id: patroni_unit_failed
    messages: &failures [unit_not_run, unit_step_failed, systemctl_not_run, unit_stop_timeout, unit_watchdog]
    signs: ['^patroni … .service | spawning … /patroni: | ExecStart= … bin/patroni']
    rank: symptom
    breaks: agent
    says: The unit of Patroni failed.
    advice: &read Find the reason in `journalctl -u UNIT`, and compare it with the settings in `systemctl cat UNIT`.
    example: 'patroni.service: Main process exited, code=exited, status=203/EXEC'
  - id: postgres_unit_failed
    messages: *failures
    signs: ['^postgres … .service | spawning … /postgres: | ExecStart= … bin/postgres']
    rank: symptom
    breaks: server
    until: 'Started postgres | Started PostgreSQL'
    says: The unit of PostgreSQL failed.
    advice: *read
    example: 'postgresql.service: Main process exited, code=exited, status=203/EXEC'
  - id: etcd_unit_failed
    messages: *failures
    signs: ['^etcd … .service | spawning … /etcd: | ExecStart= … bin/etcd']
    rank: symptom
    breaks: dcs
    until: 'Started etcd | Started Etcd'
    says: The unit of etcd failed.
    advice: *read
    example: 'etcd.service: Main process exited, code=exited, status=203/EXEC'
  - id: haproxy_unit_failed
    messages: *failures
    signs: ['^haproxy … .service | spawning … /haproxy: | ExecStart= … bin/haproxy']
    rank: symptom
    breaks: route
    until: 'Started haproxy | Started HAProxy'
    says: The unit of HAProxy failed.
    advice: *read
    example: 'haproxy.service: Main process exited, code=exited, status=203/EXEC'
  - id: pgbouncer_unit_failed
    messages: *failures
    signs: ['^pgbouncer … .service | spawning … /pgbouncer: | ExecStart= … bin/pgbouncer']
    rank: symptom
    breaks: pooler
    until: 'Started pgbouncer | Started connection pooler'
    says: The unit of PgBouncer failed.
    advice: *read
    example: 'pgbouncer.service: Main process exited, code=exited, status=203/EXEC'
  - id: other_unit_failed
    messages: *failures
    rank: symptom
    says: A unit failed.
    advice: *read
  - id: unit_command_failed
    messages: [unit_command_not_run]
    rank: symptom
    says: A command of a unit failed.
    advice: *read
  - id: unit_start_limit
    messages: [unit_gave_up, unit_gave_up_219]
    rank: symptom
    severity: warning
    advice: Mend what made the earlier starts fail (`journalctl -u UNIT`), then run `systemctl reset-failed UNIT` and start the unit.

reasons:
  - id: unit_exec
    signs: ['code=exited … status=203 | Failed at step EXEC']
    says: systemd could not execute the program.
    advice: Check that the path in ExecStart (or ExecStartPre, ExecReload) exists and is executable for the unit's user, and so is the interpreter in a script's first line; SELinux or a noexec mount can forbid it, too. After a change to the unit, run `systemctl daemon-reload`.
    example: 'patroni.service: Main process exited, code=exited, status=203/EXEC'
  - id: unit_user
    signs: ['code=exited … status=217 | Failed at step USER | code=exited … status=216 | Failed at step GROUP']
    says: systemd could not switch to the unit's user or group.
    advice: Check with `id NAME` that the unit's User= and Group= exist on this host; create them, or correct the names. After a change to the unit, run `systemctl daemon-reload`.
    example: 'patroni.service: Main process exited, code=exited, status=217/USER'
  - id: unit_chdir
    signs: ['code=exited … status=200 | Failed at step CHDIR | code=exited … status=210 | Failed at step CHROOT']
    says: systemd could not enter the unit's directory.
    advice: Check that the unit's WorkingDirectory (or RootDirectory) exists, is mounted, and is open to the unit's user. After a change to the unit, run `systemctl daemon-reload`.
    example: 'patroni.service: Main process exited, code=exited, status=200/CHDIR'
  - id: unit_limits
    signs: ['code=exited … status=205 | Failed at step LIMITS']
    says: systemd could not set the unit's resource limits.
    advice: Lower LimitNOFILE or the unit's other limits to what the host or container allows (`sysctl fs.nr_open`). After a change to the unit, run `systemctl daemon-reload`.
    example: 'patroni.service: Main process exited, code=exited, status=205/LIMITS'
  - id: unit_output
    signs: ['code=exited … status=209 | Failed at step STDOUT | code=exited … status=208 | Failed at step STDIN | code=exited … status=222 | Failed at step STDERR']
    says: systemd could not open the unit's input or output.
    advice: 'Check the paths in StandardOutput, StandardError and StandardInput: their directories must exist and be accessible. After a change to the unit, run `systemctl daemon-reload`.'
    example: 'patroni.service: Main process exited, code=exited, status=209/STDOUT'
  - id: unit_priority
    signs: ['code=exited … status=206 | Failed at step OOM_ADJUST | code=exited … status=201 | Failed at step NICE | code=exited … status=211 | Failed at step IOPRIO | code=exited … status=214 | Failed at step SETSCHEDULER | code=exited … status=215 | Failed at step CPUAFFINITY | code=exited … status=242 | Failed at step NUMA_POLICY']
    says: systemd could not set the unit's priority or CPUs.
    advice: 'Correct or remove the setting that the status names: OOMScoreAdjust, Nice, IOSchedulingClass, CPUSchedulingPolicy, CPUAffinity or NUMAPolicy. After a change to the unit, run `systemctl daemon-reload`.'
    example: 'patroni.service: Main process exited, code=exited, status=206/OOM_ADJUST'
  - id: unit_namespace
    signs: ['code=exited … status=226 | Failed at step NAMESPACE | code=exited … status=225 | Failed at step NETWORK']
    says: systemd could not set up the unit's namespaces.
    advice: Check that each path in ReadWritePaths and similar settings exists. In a container, allow nesting, or do without PrivateTmp, PrivateNetwork and ProtectSystem. After a change to the unit, run `systemctl daemon-reload`.
    example: 'patroni.service: Main process exited, code=exited, status=226/NAMESPACE'
  - id: unit_directories
    signs: ['code=exited … status=233 | Failed at step RUNTIME_DIRECTORY | code=exited … status=238 | Failed at step STATE_DIRECTORY | code=exited … status=239 | Failed at step CACHE_DIRECTORY | code=exited … status=240 | Failed at step LOGS_DIRECTORY | code=exited … status=241 | Failed at step CONFIGURATION_DIRECTORY']
    says: systemd could not set up a directory for the unit.
    advice: 'Check the directory that the status names, such as RuntimeDirectory or StateDirectory: no file may be in its place, and its file system must be writable and have room. After a change to the unit, run `systemctl daemon-reload`.'
    example: 'patroni.service: Main process exited, code=exited, status=233/RUNTIME_DIRECTORY'
  - id: unit_security
    signs: ['code=exited … status=218 | Failed at step CAPABILITIES | code=exited … status=213 | Failed at step SECUREBITS | code=exited … status=224 | Failed at step PAM | code=exited … status=227 | Failed at step NO_NEW_PRIVILEGES | code=exited … status=228 | Failed at step SECCOMP | code=exited … status=229 | Failed at step SELINUX_CONTEXT | code=exited … status=231 | Failed at step APPARMOR | code=exited … status=232 | Failed at step ADDRESS_FAMILIES | code=exited … status=236 | Failed at step SMACK | code=exited … status=237 | Failed at step KEYRING | code=exited … status=243 | Failed at step CREDENTIALS | code=exited … status=244 | Failed at step BPF']
    says: systemd could not apply a security setting of the unit.
    advice: Look up the status under "Process Exit Codes" in `man systemd.exec`, and correct the setting that it names; the kernel or container may not support it. After a change to the unit, run `systemctl daemon-reload`.
    example: 'patroni.service: Main process exited, code=exited, status=218/CAPABILITIES'
  - id: unit_process
    signs: ['code=exited … status=219 | Failed at step CGROUP | code=exited … status=202 | Failed at step FDS | code=exited … status=204 | Failed at step MEMORY | code=exited … status=207 | Failed at step SIGNAL_MASK | code=exited … status=212 | Failed at step TIMERSLACK | code=exited … status=220 | Failed at step SETSID | code=exited … status=221 | Failed at step CONFIRM | code=exited … status=230 | Failed at step PERSONALITY | code=exited … status=235 | Failed at step CHOWN | code=exited … status=245 | Failed at step KSM']
    says: systemd could not prepare the process, so the program never ran.
    advice: Read the error after "Failed at step" in `journalctl -u UNIT`; `man systemd.exec` explains the status under "Process Exit Codes".
    example: 'patroni.service: Main process exited, code=exited, status=219/CGROUP'
  - id: unit_start_timeout
    signs: ['.service … operation timed out.']
    says: systemd ended it because its start took too long.
    advice: Read in the program's own log what it was waiting for. Raise TimeoutStartSec if it needs longer, as for a recovery; if it was already working, the unit's Type= does not fit the program.
    example: 'patroni.service: start operation timed out. Terminating.'
  - id: unit_stop_timeout
    signs: ['.service: State … timed out. | .service stop … timed out. | .service: Stopping timed out.']
    says: systemd killed it because it did not stop in time.
    advice: Read in the program's own log what delayed its end, such as PostgreSQL's last checkpoint or archiving, and raise TimeoutStopSec to cover that.
    example: 'patroni.service: State ''stop-sigterm'' timed out. Killing.'
  - id: unit_watchdog
    signs: ['.service: Watchdog timeout | .service watchdog timeout']
    says: systemd killed it because it sent no sign of life within WatchdogSec.
    advice: Remove WatchdogSec from the unit unless the program sends systemd such signs; Patroni does not. Otherwise, look for a stall of the host or its disk at that time.
    example: 'patroni.service: Watchdog timeout (limit 30s)!'
