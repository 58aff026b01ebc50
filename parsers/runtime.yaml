# What runs the programs, and what it says of their life: Docker and Compose, systemd, the kernel, Kubernetes.
component: runtime
name: containers and hosts
role: runtime
versions: "docker-compose 1, Compose 2 to 5, systemd, Kubernetes"
programs: [docker, dockerd, systemd, kubelet, containerd, kernel]
levels: {debug: debug, info: info, warning: warning, error: error, fatal: fatal, I: info, W: warning, E: error, F: fatal, INFO: info, WARN: info}

heads:
  - id: docker_event
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} container {message}'
    example: '2025-08-10T21:57:23.702004112Z container die 4f3c2b1a0d9e (exitCode=137, image=patroni, name=pg1)'
  - id: docker_network_event
    layout: '{time YYYY-MM-DDThh:mm:ss.S}{zone} network {message}'
    example: '2025-08-10T21:57:23.702004112Z network disconnect 5e2d8a61c7b4 (container=4f3c2b1a0d9e, name=app_default, type=bridge)'
  # Many clients log in supervisord's layout, so each head ends with supervisord's own first word.
  - id: supervisord_spawned
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} spawned: {message}'
    example: "2025-08-10 21:57:23,702 INFO spawned: 'patroni' with pid 9"
  - id: supervisord_stopped
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} stopped: {message}'
    example: "2025-08-10 21:57:23,702 INFO stopped: patroni (exit status 0)"
  - id: supervisord_exited
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} exited: {message}'
    example: "2025-08-10 21:57:23,702 WARN exited: patroni (exit status 1; not expected)"
  - id: supervisord_received
    layout: '{time YYYY-MM-DD hh:mm:ss,S} {level} received SIG{message}'
    example: "2025-08-10 21:57:23,702 WARN received SIGTERM indicating exit request"
  # dockerd and containerd
  - id: logfmt
    layout: 'time="{time YYYY-MM-DDThh:mm:ss.S}{zone}" level={level} msg={message}'
    named_only: true
    example: 'time="2025-08-10T21:57:23.702004112Z" level=info msg="ignoring event" container=4f3c2b1a0d9e module=libcontainerd namespace=moby topic=/tasks/delete type="*events.TaskDelete"'
  # kubelet
  - id: klog
    layout: '{level}{time MMDD hh:mm:ss.S} {pid} {skip}] {message}'
    named_only: true
    example: 'I0810 21:57:23.702004    1234 kuberuntime_container.go:742] "Killing container with a grace period" pod="default/pg-cluster-0" podUID="1b2c" containerName="postgres" gracePeriod=30'

messages:
  # --- Compose ------------------------------------------------------------------------------------------------------
  - id: systemctl_failed
    meaning: systemctl status shows that a unit has failed and does not run.
    versions: "all"
    origin: systemd src/systemctl/systemctl-show.c
    headless: true
    pattern: '\s{0,20}(?<error>Active: failed \(Result: [\w-]{1,30}\))'
    contains: 'Active: failed (Result: '
    event: fault.other
    examples:
      - {line: '   Active: failed (Result: exit-code) since Tue 2026-07-07 09:31:10 CEST; 10s ago', fields: {error: 'Active: failed (Result: exit-code)'}}
    near_misses:
      - '   Active: active (running) since Tue 2026-07-07 09:31:10 CEST; 10s ago'
  - id: compose_exited
    meaning: A container exited. Code 0 is a clean exit, 137 means SIGKILL and 143 SIGTERM.
    versions: "all"
    origin: docker/compose pkg/compose/printer.go
    headless: true
    pattern: '(?<name>[A-Za-z0-9][\w.-]*) +exited with code (?<code>\d+)(?: \(restarting\))?$'
    contains: 'exited with code '
    event: runtime.exited
    examples:
      - {line: 'pg1 exited with code 137', fields: {name: pg1, code: '137'}, real: true}
      - {line: 'pg1-1 exited with code 137 (restarting)', fields: {name: pg1-1, code: '137'}}
      - {line: 'haproxy    exited with code 0', fields: {name: haproxy, code: '0'}}
  - id: compose_has_been_recreated
    meaning: A container was replaced by a new one.
    versions: "Compose >=2.17"
    origin: docker/compose
    headless: true
    pattern: '(?<name>[A-Za-z0-9][\w.-]*) has been recreated$'
    contains: ' has been recreated'
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: 'pg1-1 has been recreated', fields: {state: created, name: pg1-1}}
  - id: compose_attaching
    meaning: Docker Compose is attaching to the output of these containers.
    versions: "all"
    origin: docker/compose pkg/compose/attach.go
    headless: true
    pattern: 'Attaching to (?<members>[\w.-]+(?:, [\w.-]+)*)'
    event: runtime.attached
    examples:
      - {line: 'Attaching to etcd1, etcd2, etcd3, haproxy, monitor, pg1, pg2, pgbouncer', fields: {members: 'etcd1, etcd2, etcd3, haproxy, monitor, pg1, pg2, pgbouncer'}, real: true}
  - id: compose_stopping_all
    meaning: Somebody interrupted docker compose up, so it is stopping all containers.
    versions: "all"
    origin: docker/compose pkg/compose/up.go
    headless: true
    pattern: '(?:\^C)?Gracefully [Ss]topping\.\.\.'
    event: runtime.stopping_all
    examples:
      - {line: 'Gracefully stopping... (press Ctrl+C again to force)', fields: {}}
      - {line: '^CGracefully Stopping... press Ctrl+C again to force', fields: {}}
  - id: compose_aborting
    meaning: Docker Compose is stopping all containers because one of them exited.
    versions: "all"
    origin: docker/compose pkg/compose/up.go
    headless: true
    pattern: 'Aborting on container exit\.\.\.'
    event: runtime.stopping_all
    examples:
      - {line: 'Aborting on container exit...', fields: {}}
  - id: compose_stopping
    meaning: A container is being stopped.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Stopping(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: ' Container pg1  Stopping', fields: {state: stopping, name: pg1}}
  - id: compose_stopped
    meaning: A container was stopped.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Stopped(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: ' Container pg1  Stopped', fields: {state: stopped, name: pg1}}
      - {line: ' ✔ Container pg1  Stopped                0.4s ', fields: {state: stopped, name: pg1}}
      - {line: 'Container app-pg1-1 Stopped', fields: {state: stopped, name: app-pg1-1}}
      - {line: ' ⠿ Container pg1 Stopped 10.3s', fields: {state: stopped, name: pg1}}
  - id: compose_killing
    meaning: A container is being killed.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Killing(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: ' Container pg1  Killing', fields: {state: killing, name: pg1}}
  - id: compose_killed
    meaning: A container was killed.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Killed(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: killed}
    examples:
      - {line: ' Container pg1  Killed', fields: {state: killed, name: pg1}}
  - id: compose_starting
    meaning: A container is being started.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Starting(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: starting}
    examples:
      - {line: ' Container pg1  Starting', fields: {state: starting, name: pg1}}
  - id: compose_started
    meaning: A container was started.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Started(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: ' Container pg1  Started', fields: {state: started, name: pg1}}
  - id: compose_restarting
    meaning: A container is being restarted.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Restarting(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: restarting}
    examples:
      - {line: ' Container pg1  Restarting', fields: {state: restarting, name: pg1}}
  - id: compose_restarted
    meaning: A container was restarted.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Restarted(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: ' Container pg1  Restarted', fields: {state: started, name: pg1}}
  - id: compose_created
    meaning: A container was created.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Created(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: ' Container pg1  Created', fields: {state: created, name: pg1}}
  - id: compose_recreated
    meaning: A container was replaced by a new one.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Recreated(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: ' Container pg1  Recreated', fields: {state: created, name: pg1}}
  - id: compose_removed
    meaning: A container was removed.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Removed(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: removed}
    examples:
      - {line: ' Container pg1  Removed', fields: {state: removed, name: pg1}}
  - id: compose_pausing
    meaning: A container is being paused, which freezes its processes.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Pausing(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: paused}
    examples:
      - {line: ' Container pg1  Pausing', fields: {state: paused, name: pg1}}
  - id: compose_paused
    meaning: A container was paused, which freezes its processes.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Paused(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: paused}
    examples:
      - {line: ' Container pg1  Paused', fields: {state: paused, name: pg1}}
  - id: compose_unpaused
    meaning: A container was unpaused.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Unpaused(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: unpaused}
    examples:
      - {line: ' Container pg1  Unpaused', fields: {state: unpaused, name: pg1}}
  - id: compose_healthy
    meaning: A container passed its health check.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Healthy(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: healthy}
    examples:
      - {line: ' Container pg1  Healthy', fields: {state: healthy, name: pg1}}
  - id: compose_unhealthy
    meaning: A container failed its health check.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Container +(?<name>[A-Za-z0-9][\w.-]*) +Unhealthy(?:\s|$)'
    contains: 'Container '
    event: runtime.state_changed
    set: {state: unhealthy}
    examples:
      - {line: ' Container pg1  Unhealthy', fields: {state: unhealthy, name: pg1}}
  - id: compose_progress
    meaning: Docker Compose reported the status of a container.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?(?:Container|Containers?) +[A-Za-z0-9][\w.-]* +(?:Creating|Running|Waiting|Removing|Recreate|Unpausing|Exited|Error)(?:\s|$)'
    contains: ['Container ', 'Containers ']
    examples:
      - {line: ' Container pg1  Running'}
      - {line: ' Container pg1  Waiting'}
      - {line: ' Container migrate Exited'}
  - id: compose_network
    meaning: Docker Compose reported on creating or removing a network.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Network +"?[\w.-]+"? +(?:Creating|Created|Removing|Removed|Error)'
    contains: 'Network '
    examples:
      - {line: ' Network app_default  Created'}
  - id: compose_volume
    meaning: Docker Compose reported on creating or removing a volume.
    versions: "Compose >=2.0"
    origin: docker/compose pkg/progress
    headless: true
    pattern: '\s*(?:[^\w\s]{1,6} +)?Volume +"?[\w.-]+"? +(?:Creating|Created|Removing|Removed|Error)'
    contains: 'Volume '
    examples:
      - {line: ' Volume app_default  Created'}
  - id: compose_count
    meaning: Docker Compose reported how many of its steps are done.
    versions: "Compose >=2.0"
    origin: docker/compose
    headless: true
    pattern: '\[\+\] [A-Za-z]+ +\d+/\d+'
    examples:
      - {line: '[+] Running 8/8'}
      - {line: '[+] up 8/8'}
  - id: compose1_stopping_done
    meaning: A container was stopped.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Stopping (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'Stopping pg1 ... done', fields: {state: stopped, name: pg1}}
  - id: compose1_stopping
    meaning: A container is being stopped.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Stopping (?<name>[A-Za-z0-9][\w.-]*) +\.\.\.\s*$'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: 'Stopping pg1 ... ', fields: {state: stopping, name: pg1}}
  - id: compose1_killing_done
    meaning: A container was killed.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Killing (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: killed}
    examples:
      - {line: 'Killing pg1 ... done', fields: {state: killed, name: pg1}}
  - id: compose1_killing
    meaning: A container is being killed.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Killing (?<name>[A-Za-z0-9][\w.-]*) +\.\.\.\s*$'
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: 'Killing pg1 ... ', fields: {state: killing, name: pg1}}
  - id: compose1_starting_done
    meaning: A container was started.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Starting (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'Starting pg1 ... done', fields: {state: started, name: pg1}}
  - id: compose1_starting
    meaning: A container is being started.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Starting (?<name>[A-Za-z0-9][\w.-]*) +\.\.\.\s*$'
    event: runtime.state_changed
    set: {state: starting}
    examples:
      - {line: 'Starting pg1 ... ', fields: {state: starting, name: pg1}}
  - id: compose1_restarting_done
    meaning: A container was restarted.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Restarting (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'Restarting pg1 ... done', fields: {state: started, name: pg1}}
  - id: compose1_restarting
    meaning: A container is being restarted.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Restarting (?<name>[A-Za-z0-9][\w.-]*) +\.\.\.\s*$'
    event: runtime.state_changed
    set: {state: restarting}
    examples:
      - {line: 'Restarting pg1 ... ', fields: {state: restarting, name: pg1}}
  - id: compose1_recreating_done
    meaning: A container was replaced by a new one.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Recreating (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'Recreating pg1 ... done', fields: {state: started, name: pg1}}
  - id: compose1_recreating
    meaning: A container is being replaced by a new one.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Recreating (?<name>[A-Za-z0-9][\w.-]*) +\.\.\.\s*$'
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: 'Recreating pg1 ... ', fields: {state: created, name: pg1}}
  - id: compose1_creating_done
    meaning: A container was created and started.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Creating (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'Creating pg1 ... done', fields: {state: started, name: pg1}}
  - id: compose1_creating
    meaning: A container is being created and started.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Creating (?<name>[A-Za-z0-9][\w.-]*) +\.\.\.\s*$'
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: 'Creating pg1 ... ', fields: {state: created, name: pg1}}
  - id: compose1_removing_done
    meaning: A container was removed.
    versions: "docker-compose 1"
    origin: docker/compose compose/parallel.py
    headless: true
    pattern: 'Removing (?<name>[A-Za-z0-9][\w.-]*) +\.\.\. done'
    event: runtime.state_changed
    set: {state: removed}
    examples:
      - {line: 'Removing pg1 ... done', fields: {state: removed, name: pg1}}
  - id: compose1_up_to_date
    meaning: The container is already running and up to date.
    versions: "docker-compose 1"
    origin: docker/compose compose/service.py
    headless: true
    pattern: '[A-Za-z0-9][\w.-]* is up-to-date$'
    contains: ' is up-to-date'
    examples:
      - {line: 'pg1 is up-to-date'}
  - id: compose1_network
    meaning: Docker Compose is creating or removing a network.
    versions: "docker-compose 1"
    origin: docker/compose
    headless: true
    pattern: '(?:Creating|Removing) network "?[\w.-]+"?'
    examples:
      - {line: 'Creating network "app_default" with the default driver'}
  # --- docker events; the same without the time where the framing has taken it --------------------------------------
  - id: event_die
    meaning: A container exited.
    versions: "all"
    origin: docker events
    pattern: 'die (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?exitCode=(?<code>\d+)(?:, [^()]*)?, name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.exited
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container die 4f3c2b1a0d9e (exitCode=137, image=patroni, name=pg1)', fields: {id: 4f3c2b1a0d9e, code: '137', name: pg1}}
  - id: event_die_bare
    meaning: A container exited.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container die (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?exitCode=(?<code>\d+)(?:, [^()]*)?, name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.exited
    examples:
      - {line: 'container die 4f3c2b1a0d9e (exitCode=137, image=patroni, name=pg1)', fields: {id: 4f3c2b1a0d9e, code: '137', name: pg1}}
  - id: event_kill
    meaning: A signal was sent to a container.
    versions: "all"
    origin: docker events
    pattern: 'kill (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)(?:, [^()]*)?, signal=(?<signal>\w+)'
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container kill 4f3c2b1a0d9e (image=patroni, name=pg1, signal=9)', fields: {state: killing, id: 4f3c2b1a0d9e, name: pg1, signal: '9'}}
  - id: event_kill_bare
    meaning: A signal was sent to a container.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container kill (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)(?:, [^()]*)?, signal=(?<signal>\w+)'
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: 'container kill 4f3c2b1a0d9e (image=patroni, name=pg1, signal=9)', fields: {state: killing, id: 4f3c2b1a0d9e, name: pg1, signal: '9'}}
  - id: event_stop
    meaning: A container was stopped.
    versions: "all"
    origin: docker events
    pattern: 'stop (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container stop 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: stopped, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_stop_bare
    meaning: A container was stopped.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container stop (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'container stop 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: stopped, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_start
    meaning: A container was started.
    versions: "all"
    origin: docker events
    pattern: 'start (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container start 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: started, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_start_bare
    meaning: A container was started.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container start (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'container start 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: started, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_restart
    meaning: A container was restarted.
    versions: "all"
    origin: docker events
    pattern: 'restart (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: restarting}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container restart 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: restarting, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_restart_bare
    meaning: A container was restarted.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container restart (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: restarting}
    examples:
      - {line: 'container restart 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: restarting, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_oom
    meaning: A container ran out of memory.
    versions: "all"
    origin: docker events
    pattern: 'oom (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: oom}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container oom 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: oom, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_oom_bare
    meaning: A container ran out of memory.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container oom (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: oom}
    examples:
      - {line: 'container oom 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: oom, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_pause
    meaning: A container was paused, which freezes its processes.
    versions: "all"
    origin: docker events
    pattern: 'pause (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: paused}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container pause 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: paused, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_pause_bare
    meaning: A container was paused, which freezes its processes.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container pause (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: paused}
    examples:
      - {line: 'container pause 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: paused, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_unpause
    meaning: A container was unpaused.
    versions: "all"
    origin: docker events
    pattern: 'unpause (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: unpaused}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container unpause 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: unpaused, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_unpause_bare
    meaning: A container was unpaused.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container unpause (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: unpaused}
    examples:
      - {line: 'container unpause 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: unpaused, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_destroy
    meaning: A container was removed.
    versions: "all"
    origin: docker events
    pattern: 'destroy (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: removed}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container destroy 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: removed, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_destroy_bare
    meaning: A container was removed.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container destroy (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: removed}
    examples:
      - {line: 'container destroy 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: removed, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_create
    meaning: A container was created.
    versions: "all"
    origin: docker events
    pattern: 'create (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container create 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: created, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_create_bare
    meaning: A container was created.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container create (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: 'container create 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: created, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_health_healthy
    meaning: A container's health check found it healthy.
    versions: "all"
    origin: docker events
    pattern: 'health_status: healthy (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: healthy}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container health_status: healthy 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: healthy, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_health_healthy_bare
    meaning: A container's health check found it healthy.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container health_status: healthy (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: healthy}
    examples:
      - {line: 'container health_status: healthy 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: healthy, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_health_unhealthy
    meaning: A container's health check found it unhealthy.
    versions: "all"
    origin: docker events
    pattern: 'health_status: unhealthy (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: unhealthy}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container health_status: unhealthy 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: unhealthy, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_health_unhealthy_bare
    meaning: A container's health check found it unhealthy.
    versions: "all"
    origin: docker events
    headless: true
    pattern: 'container health_status: unhealthy (?<id>[0-9a-f]{12,64}) \((?:[^()]*, )?name=(?<name>[A-Za-z0-9][\w.-]*)'
    event: runtime.state_changed
    set: {state: unhealthy}
    examples:
      - {line: 'container health_status: unhealthy 4f3c2b1a0d9e (image=patroni, name=pg1)', fields: {state: unhealthy, id: 4f3c2b1a0d9e, name: pg1}}
  - id: event_disconnect
    meaning: A container was disconnected from a network; the line gives only its ID.
    versions: "all"
    origin: docker events
    pattern: 'disconnect [0-9a-f]{12,64} \((?:[^()]*, )?container=(?<name>[0-9a-f]{12,64})'
    event: runtime.state_changed
    set: {state: disconnected}
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z network disconnect 5e2d8a61c7b4 (container=4f3c2b1a0d9e, name=app_default, type=bridge)', fields: {state: disconnected, name: 4f3c2b1a0d9e}}
  - id: event_connect
    meaning: A container was connected to a network.
    versions: "all"
    origin: docker events
    pattern: 'connect [0-9a-f]{12,64} \('
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z network connect 5e2d8a61c7b4 (container=4f3c2b1a0d9e, name=app_default, type=bridge)'}
  - id: event_exec
    meaning: Something ran inside a container, such as its health check.
    versions: "all"
    origin: docker events
    pattern: 'exec_(?:create|start|die)'
    examples:
      - {line: '2025-08-10T21:57:23.702004112Z container exec_create: /bin/sh -c pg_isready 4f3c2b1a0d9e (image=patroni, name=pg1)'}
  # --- dockerd ------------------------------------------------------------------------------------------------------
  - id: dockerd_kill_after_timeout
    meaning: A container did not stop within its grace period, so Docker is killing it.
    versions: "all"
    origin: moby daemon/stop.go
    pattern: '"Container (?:[0-9a-f]{12,64} )?failed to (?:exit|stop) within [^"]{1,80}using the force"(?:.{0,40} container=(?<name>[0-9a-f]{12,64}))?'
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: 'time="2025-08-10T21:57:33.702004112Z" level=info msg="Container failed to exit within 10s of signal 15 - using the force" container=4f3c2b1a0d9e', fields: {state: killing, name: 4f3c2b1a0d9e}}
  - id: dockerd_chatter
    meaning: This is an informational or debug message from the Docker daemon.
    versions: "all"
    origin: moby
    levels: [debug, info]
    examples:
      - {line: 'time="2025-08-10T21:57:23.702004112Z" level=info msg="ignoring event" container=4f3c2b1a0d9e module=libcontainerd namespace=moby topic=/tasks/delete type="*events.TaskDelete"'}
  # --- systemd ------------------------------------------------------------------------------------------------------
  - id: unit_killed
    meaning: The main process of a systemd unit was killed with SIGKILL.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=killed, status=9/KILL'
    contains: '.service: Main process exited, code=killed, '
    event: runtime.exited
    set: {reason: unit, code: '137', signal: '9'}
    examples:
      - {line: 'patroni.service: Main process exited, code=killed, status=9/KILL', fields: {reason: unit, code: '137', signal: '9', name: patroni}}
  - id: unit_killed_term
    meaning: The main process of a systemd unit was terminated by SIGTERM.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=(?:killed|dumped), status=15/TERM'
    contains: '.service: Main process exited, code='
    event: runtime.exited
    set: {reason: unit, code: '143', signal: '15'}
    examples:
      - {line: 'patroni.service: Main process exited, code=killed, status=15/TERM', fields: {reason: unit, code: '143', signal: '15', name: patroni}}
  - id: unit_killed_abrt
    meaning: The main process of a systemd unit aborted (SIGABRT).
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=(?:killed|dumped), status=6/ABRT'
    contains: '.service: Main process exited, code='
    event: runtime.exited
    set: {reason: unit, code: '134', signal: '6'}
    examples:
      - {line: 'patroni.service: Main process exited, code=dumped, status=6/ABRT', fields: {reason: unit, code: '134', signal: '6', name: patroni}}
  - id: unit_killed_segv
    meaning: The main process of a systemd unit crashed with a segmentation fault (SIGSEGV).
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=(?:killed|dumped), status=11/SEGV'
    contains: '.service: Main process exited, code='
    event: runtime.exited
    set: {reason: unit, code: '139', signal: '11'}
    examples:
      - {line: 'patroni.service: Main process exited, code=dumped, status=11/SEGV', fields: {reason: unit, code: '139', signal: '11', name: patroni}}
  - id: unit_killed_bus
    meaning: The main process of a systemd unit crashed with a bus error (SIGBUS).
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=(?:killed|dumped), status=7/BUS'
    contains: '.service: Main process exited, code='
    event: runtime.exited
    set: {reason: unit, code: '135', signal: '7'}
    examples:
      - {line: 'patroni.service: Main process exited, code=dumped, status=7/BUS', fields: {reason: unit, code: '135', signal: '7', name: patroni}}
  - id: unit_not_run
    meaning: systemd could not start the program of a unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: [Mm]ain process exited, code=exited, status=(?<code>2(?:[0-3]\d|4[0-5]))/[A-Z]'
    contains: ['.service: Main process exited, code=exited, ', '.service: main process exited, code=exited, ']
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: 'patroni.service: Main process exited, code=exited, status=203/EXEC', fields: {reason: unit, name: patroni, code: '203'}}
    near_misses:
      - 'patroni.service: Main process exited, code=exited, status=255/EXCEPTION'
  # The command may be that of a reload, after which the program still runs.
  - id: unit_command_not_run
    meaning: systemd could not run a command of a unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: [Cc]ontrol process exited, code=exited,? status=(?<code>2(?:[0-3]\d|4[0-5]))\b'
    contains: 'ontrol process exited'
    event: fault.other
    examples:
      - {line: 'etcd.service: Control process exited, code=exited, status=217/USER', fields: {name: etcd, code: '217'}}
  - id: unit_step_failed
    meaning: systemd could not start a program of the cluster.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?:(?<name>[\w@.:\\-]+?)\.service: )?(?<error>Failed at step [A-Z_]+ spawning \S{0,200}/(?<process>patroni|etcd|haproxy|pgbouncer|postgres|pg_ctl): .{1,100})'
    contains: 'Failed at step '
    event: fault.other
    set: {reason: unit}
    examples:
      - {line: 'Failed at step USER spawning /bin/etcd: No such process', fields: {reason: unit, process: etcd, error: 'Failed at step USER spawning /bin/etcd: No such process'}}
    near_misses:
      - 'patroni.service: Failed at step EXEC spawning /usr/bin/sudo: No such file or directory'
  - id: systemctl_not_run
    meaning: systemd could not start a program of the cluster.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '\s{0,20}Process: \d+ ExecStart=\S{0,200}/(?<process>patroni|etcd|haproxy|pgbouncer|postgres|pg_ctl) .{0,400}?\(code=exited, status=(?<code>2(?:[0-3]\d|4[0-5]))/'
    contains: ' ExecStart='
    event: fault.other
    set: {reason: unit}
    examples:
      - {line: '  Process: 90 ExecStart=/usr/bin/patroni /etc/node.yml (code=exited, status=200/CHDIR)', fields: {reason: unit, process: patroni, code: '200'}}
  - id: unit_exited
    meaning: The main process of a systemd unit exited with the status shown.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=exited, status=(?<code>\d+)'
    contains: '.service: Main process exited, code=exited, '
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: 'patroni.service: Main process exited, code=exited, status=1/FAILURE', fields: {reason: unit, name: patroni, code: '1'}}
      - {line: 'postgresql@15-main.service: Main process exited, code=exited, status=0/SUCCESS', fields: {reason: unit, name: 'postgresql@15-main', code: '0'}}
  - id: unit_killed_other
    meaning: The main process of a systemd unit was terminated by the signal shown.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Main process exited, code=(?:killed|dumped), status=(?<signal>\d+)'
    contains: '.service: Main process exited, code='
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: 'etcd.service: Main process exited, code=killed, status=1/HUP', fields: {reason: unit, name: etcd, signal: '1'}}
  - id: unit_oom
    meaning: The kernel's OOM killer killed a process of this systemd unit because memory ran out.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: A process of this unit has been killed by the OOM killer'
    contains: '.service: A process of this unit has been '
    event: runtime.state_changed
    set: {state: oom}
    examples:
      - {line: 'patroni.service: A process of this unit has been killed by the OOM killer.', fields: {state: oom, name: patroni}}
  - id: unit_failed_oom
    meaning: A systemd unit failed because the kernel's OOM killer killed one of its processes.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Failed with result ''oom-kill'''
    contains: '.service: Failed with result ''oom-kill'''
    event: runtime.state_changed
    set: {state: oom}
    examples:
      - {line: 'patroni.service: Failed with result ''oom-kill''.', fields: {state: oom, name: patroni}}
  - id: unit_deactivated
    meaning: A systemd unit stopped cleanly.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: (?:Deactivated successfully|Succeeded)\.'
    contains: '.service: '
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'patroni.service: Deactivated successfully.', fields: {state: stopped, name: patroni}}
  - id: unit_failed
    meaning: A systemd unit failed.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Failed with result '''
    contains: '.service: Failed with result '''
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'patroni.service: Failed with result ''exit-code''.', fields: {state: stopped, name: patroni}}
  - id: unit_restart_job
    meaning: systemd is restarting the unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: (?:Scheduled restart job|Service (?:RestartSec=\S+ expired|hold-off time over), scheduling restart)'
    contains: '.service: '
    event: runtime.state_changed
    set: {state: restarting}
    examples:
      - {line: 'patroni.service: Scheduled restart job, restart counter is at 1.', fields: {state: restarting, name: patroni}}
  - id: unit_stop_timeout
    meaning: The unit did not stop or start in time, so systemd is killing it.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service:? (?:State ''[\w-]+''|stop-[\w-]+|[Ss]topping|[Ss]tart(?:-pre|-post)? operation) timed out\. ?(?:Killing|Terminating|Aborting|Stopping)'
    contains: ' timed out.'
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: 'patroni.service: State ''stop-sigterm'' timed out. Killing.', fields: {state: killing, name: patroni}}
  - id: unit_watchdog
    meaning: The unit missed its systemd watchdog deadline, so systemd is killing it.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service:? [Ww]atchdog timeout'
    contains: 'atchdog timeout'
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: 'patroni.service: Watchdog timeout (limit 30s)!', fields: {state: killing, name: patroni}}
  - id: unit_killing
    meaning: systemd is killing a process of the unit with SIGKILL.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Killing process \d+ \((?<process>[^)]{1,64})\) with signal SIGKILL'
    contains: '.service: Killing process '
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: 'patroni.service: Killing process 812 (patroni) with signal SIGKILL.', fields: {state: killing, name: patroni, process: patroni}}
      - {line: 'patroni.service: Killing process 4100 (postgres) with signal SIGKILL.', fields: {state: killing, name: patroni, process: postgres}}
  - id: unit_gave_up
    meaning: systemd gave up starting the unit because it was restarted too often in a short time.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: Start request repeated too quickly'
    contains: '.service: Start request repeated too '
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'patroni.service: Start request repeated too quickly.', fields: {state: stopped, name: patroni}}
  - id: unit_gave_up_219
    meaning: systemd gave up starting the unit because it was restarted too often in a short time.
    versions: "systemd 219"
    origin: systemd
    headless: true
    pattern: 'start request repeated too quickly for (?<name>[\w@.:\\-]+?)\.service'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'start request repeated too quickly for etcd.service', fields: {state: stopped, name: etcd}}
  - id: unit_started
    meaning: systemd started the unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: 'Started (?<name>[\w@.:\\-]+?)\.service(?: - |\.|$)'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'Started patroni.service - Runners to orchestrate a high-availability PostgreSQL.', fields: {state: started, name: patroni}}
      - {line: 'Started patroni.service', fields: {state: started, name: patroni}}
  - id: unit_started_patroni
    meaning: systemd started Patroni.
    versions: "<=248"
    origin: systemd
    headless: true
    # Older systemd prints only the unit's description, here and in the next four messages.
    pattern: 'Started (?:Runners to orchestrate a high-availability PostgreSQL|Patroni instance )'
    event: runtime.state_changed
    set: {name: patroni, state: started}
    examples:
      - {line: 'Started Runners to orchestrate a high-availability PostgreSQL.', fields: {name: patroni, state: started}}
      - {line: 'Started Patroni instance 16-main.', fields: {name: patroni, state: started}}
  - id: unit_started_etcd
    meaning: systemd started etcd.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Started etcd - highly-available key value store'
    event: runtime.state_changed
    set: {name: etcd, state: started}
    examples:
      - {line: 'Started etcd - highly-available key value store.', fields: {name: etcd, state: started}}
  - id: unit_started_haproxy
    meaning: systemd started HAProxy.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Started HAProxy Load Balancer'
    event: runtime.state_changed
    set: {name: haproxy, state: started}
    examples:
      - {line: 'Started HAProxy Load Balancer.', fields: {name: haproxy, state: started}}
  - id: unit_started_pgbouncer
    meaning: systemd started PgBouncer.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Started connection pooler for PostgreSQL'
    event: runtime.state_changed
    set: {name: pgbouncer, state: started}
    examples:
      - {line: 'Started connection pooler for PostgreSQL.', fields: {name: pgbouncer, state: started}}
  - id: unit_started_postgresql
    meaning: systemd started PostgreSQL.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Started PostgreSQL Cluster (?<name>[\w-]+)'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'Started PostgreSQL Cluster 15-main.', fields: {state: started, name: 15-main}}
  - id: unit_starting
    meaning: systemd is starting the unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: 'Starting (?<name>[\w@.:\\-]+?)\.service(?: - |\.|$)'
    event: runtime.state_changed
    set: {state: starting}
    examples:
      - {line: 'Starting patroni.service - Runners to orchestrate a high-availability PostgreSQL.', fields: {state: starting, name: patroni}}
      - {line: 'Starting patroni.service', fields: {state: starting, name: patroni}}
  - id: unit_starting_patroni
    meaning: systemd is starting Patroni.
    versions: "<=248"
    origin: systemd
    headless: true
    # Older systemd prints only the unit's description, here and in the next four messages.
    pattern: 'Starting (?:Runners to orchestrate a high-availability PostgreSQL|Patroni instance )'
    event: runtime.state_changed
    set: {name: patroni, state: starting}
    examples:
      - {line: 'Starting Runners to orchestrate a high-availability PostgreSQL...', fields: {name: patroni, state: starting}}
      - {line: 'Starting Patroni instance 16-main...', fields: {name: patroni, state: starting}}
  - id: unit_starting_etcd
    meaning: systemd is starting etcd.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Starting etcd - highly-available key value store'
    event: runtime.state_changed
    set: {name: etcd, state: starting}
    examples:
      - {line: 'Starting etcd - highly-available key value store...', fields: {name: etcd, state: starting}}
  - id: unit_starting_haproxy
    meaning: systemd is starting HAProxy.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Starting HAProxy Load Balancer'
    event: runtime.state_changed
    set: {name: haproxy, state: starting}
    examples:
      - {line: 'Starting HAProxy Load Balancer...', fields: {name: haproxy, state: starting}}
  - id: unit_starting_pgbouncer
    meaning: systemd is starting PgBouncer.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Starting connection pooler for PostgreSQL'
    event: runtime.state_changed
    set: {name: pgbouncer, state: starting}
    examples:
      - {line: 'Starting connection pooler for PostgreSQL...', fields: {name: pgbouncer, state: starting}}
  - id: unit_starting_postgresql
    meaning: systemd is starting PostgreSQL.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Starting PostgreSQL Cluster (?<name>[\w-]+)'
    event: runtime.state_changed
    set: {state: starting}
    examples:
      - {line: 'Starting PostgreSQL Cluster 15-main...', fields: {state: starting, name: 15-main}}
  - id: unit_stopping
    meaning: systemd is stopping the unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: 'Stopping (?<name>[\w@.:\\-]+?)\.service(?: - |\.|$)'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: 'Stopping patroni.service - Runners to orchestrate a high-availability PostgreSQL.', fields: {state: stopping, name: patroni}}
      - {line: 'Stopping patroni.service', fields: {state: stopping, name: patroni}}
  - id: unit_stopping_patroni
    meaning: systemd is stopping Patroni.
    versions: "<=248"
    origin: systemd
    headless: true
    # Older systemd prints only the unit's description, here and in the next four messages.
    pattern: 'Stopping (?:Runners to orchestrate a high-availability PostgreSQL|Patroni instance )'
    event: runtime.state_changed
    set: {name: patroni, state: stopping}
    examples:
      - {line: 'Stopping Runners to orchestrate a high-availability PostgreSQL...', fields: {name: patroni, state: stopping}}
      - {line: 'Stopping Patroni instance 16-main...', fields: {name: patroni, state: stopping}}
  - id: unit_stopping_etcd
    meaning: systemd is stopping etcd.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopping etcd - highly-available key value store'
    event: runtime.state_changed
    set: {name: etcd, state: stopping}
    examples:
      - {line: 'Stopping etcd - highly-available key value store...', fields: {name: etcd, state: stopping}}
  - id: unit_stopping_haproxy
    meaning: systemd is stopping HAProxy.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopping HAProxy Load Balancer'
    event: runtime.state_changed
    set: {name: haproxy, state: stopping}
    examples:
      - {line: 'Stopping HAProxy Load Balancer...', fields: {name: haproxy, state: stopping}}
  - id: unit_stopping_pgbouncer
    meaning: systemd is stopping PgBouncer.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopping connection pooler for PostgreSQL'
    event: runtime.state_changed
    set: {name: pgbouncer, state: stopping}
    examples:
      - {line: 'Stopping connection pooler for PostgreSQL...', fields: {name: pgbouncer, state: stopping}}
  - id: unit_stopping_postgresql
    meaning: systemd is stopping PostgreSQL.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopping PostgreSQL Cluster (?<name>[\w-]+)'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: 'Stopping PostgreSQL Cluster 15-main...', fields: {state: stopping, name: 15-main}}
  - id: unit_stopped
    meaning: systemd stopped the unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: 'Stopped (?<name>[\w@.:\\-]+?)\.service(?: - |\.|$)'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'Stopped patroni.service - Runners to orchestrate a high-availability PostgreSQL.', fields: {state: stopped, name: patroni}}
      - {line: 'Stopped patroni.service', fields: {state: stopped, name: patroni}}
  - id: unit_stopped_patroni
    meaning: systemd stopped Patroni.
    versions: "<=248"
    origin: systemd
    headless: true
    # Older systemd prints only the unit's description, here and in the next four messages.
    pattern: 'Stopped (?:Runners to orchestrate a high-availability PostgreSQL|Patroni instance )'
    event: runtime.state_changed
    set: {name: patroni, state: stopped}
    examples:
      - {line: 'Stopped Runners to orchestrate a high-availability PostgreSQL.', fields: {name: patroni, state: stopped}}
      - {line: 'Stopped Patroni instance 16-main.', fields: {name: patroni, state: stopped}}
  - id: unit_stopped_etcd
    meaning: systemd stopped etcd.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopped etcd - highly-available key value store'
    event: runtime.state_changed
    set: {name: etcd, state: stopped}
    examples:
      - {line: 'Stopped etcd - highly-available key value store.', fields: {name: etcd, state: stopped}}
  - id: unit_stopped_haproxy
    meaning: systemd stopped HAProxy.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopped HAProxy Load Balancer'
    event: runtime.state_changed
    set: {name: haproxy, state: stopped}
    examples:
      - {line: 'Stopped HAProxy Load Balancer.', fields: {name: haproxy, state: stopped}}
  - id: unit_stopped_pgbouncer
    meaning: systemd stopped PgBouncer.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopped connection pooler for PostgreSQL'
    event: runtime.state_changed
    set: {name: pgbouncer, state: stopped}
    examples:
      - {line: 'Stopped connection pooler for PostgreSQL.', fields: {name: pgbouncer, state: stopped}}
  - id: unit_stopped_postgresql
    meaning: systemd stopped PostgreSQL.
    versions: "<=248"
    origin: systemd
    headless: true
    pattern: 'Stopped PostgreSQL Cluster (?<name>[\w-]+)'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'Stopped PostgreSQL Cluster 15-main.', fields: {state: stopped, name: 15-main}}
  - id: unit_remark
    meaning: systemd logged a detail about a unit.
    versions: "all"
    origin: systemd
    headless: true
    pattern: '[\w@.:\\-]+\.service: (?:Consumed |Unit process |Found left-over process |Control process exited|Changed |Unit entered failed state|Reloading|Sent signal|Current command vanished)'
    contains: '.service: '
    examples:
      - {line: 'patroni.service: Consumed 1min 12.345s CPU time.'}
      - {line: 'patroni.service: Unit process 4711 (postgres) remains running after unit stopped.'}
  - id: boot
    meaning: The host rebooted at this point in the journal.
    versions: "all"
    origin: journalctl
    headless: true
    pattern: '-- Boot [0-9a-f]{4,40} --$'
    event: runtime.state_changed
    set: {name: host, state: restarting}
    examples:
      - {line: '-- Boot 3f2a8c0d1e4b4f6a9d2c7b5e8f1a0c3d --', fields: {name: host, state: restarting}}
  - id: reboot
    meaning: The host rebooted at this point in the journal.
    versions: "systemd <250"
    origin: journalctl
    headless: true
    pattern: '-- Reboot --$'
    event: runtime.state_changed
    set: {name: host, state: restarting}
    examples:
      - {line: '-- Reboot --', fields: {name: host, state: restarting}}
  - id: kernel_boot
    meaning: The host is booting.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *0\.\d+\] )?(?:Linux version \d+\.\d\S* \(|Command line: .{0,300}?\b(?:BOOT_IMAGE|root)=)'
    contains: ['Linux version ', 'Command line: ']
    event: runtime.state_changed
    set: {name: host, state: restarting, process: kernel}
    examples:
      - {line: 'Linux version 6.8.0-45-generic (buildd@builder) #45 SMP', fields: {name: host, state: restarting, process: kernel}}
    near_misses:
      - 'Linux version 5.4 on all nodes'
  - id: journal_begins
    meaning: This line shows when the journal begins.
    versions: "all"
    origin: journalctl
    headless: true
    pattern: '-- (?:Logs|Journal) begins? at '
    examples:
      - {line: '-- Logs begin at Sun 2025-08-10 09:00:01 UTC, end at Sun 2025-08-10 22:10:00 UTC. --'}
      - {line: '-- Journal begins at Sun 2025-08-10 09:00:01 UTC. --'}
  - id: journal_empty
    meaning: journalctl found no matching entries.
    versions: "all"
    origin: journalctl
    headless: true
    pattern: '-- No entries --'
    examples:
      - {line: '-- No entries --'}
  # --- supervisord --------------------------------------------------------------------------------------------------
  - id: supervisord_spawned
    meaning: supervisord started the program.
    versions: "all"
    origin: supervisor process.py
    heads: [supervisord_spawned]
    pattern: '''(?<name>[\w.-]{1,64})'' with pid '
    contains: ' with pid '
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: "2025-08-10 21:57:23,702 INFO spawned: 'patroni' with pid 9", fields: {state: started, name: patroni}}
  - id: supervisord_stopped
    meaning: supervisord stopped the program on request.
    versions: "all"
    origin: supervisor process.py
    heads: [supervisord_stopped]
    pattern: '(?<name>[\w.-]{1,64}) \(exit status '
    contains: ' (exit status '
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: "2025-08-10 21:57:23,702 INFO stopped: patroni (exit status 0)", fields: {state: stopped, name: patroni}}
  - id: supervisord_exited
    meaning: A program under supervisord exited with the status shown.
    versions: "all"
    origin: supervisor process.py
    heads: [supervisord_exited]
    pattern: '(?<name>[\w.-]{1,64}) \(exit status (?<code>\d+)'
    contains: ' (exit status '
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: "2025-08-10 21:57:23,702 WARN exited: patroni (exit status 1; not expected)", fields: {reason: unit, name: patroni, code: '1'}}
  - id: supervisord_killed
    meaning: A program under supervisord was killed.
    versions: "all"
    origin: supervisor process.py
    heads: [supervisord_exited, supervisord_stopped]
    pattern: '(?<name>[\w.-]{1,64}) \(terminated by SIGKILL'
    contains: ' (terminated by SIGKILL'
    event: runtime.exited
    set: {reason: unit, code: '137', signal: '9'}
    examples:
      - {line: "2025-08-10 21:57:23,702 WARN exited: patroni (terminated by SIGKILL; not expected)", fields: {reason: unit, code: '137', signal: '9', name: patroni}}
  - id: supervisord_terminated
    meaning: A signal ended a program under supervisord.
    versions: "all"
    origin: supervisor process.py
    heads: [supervisord_exited, supervisord_stopped]
    pattern: '(?<name>[\w.-]{1,64}) \(terminated by SIG(?!KILL)'
    contains: ' (terminated by SIG'
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: "2025-08-10 21:57:23,702 INFO stopped: etcd (terminated by SIGTERM)", fields: {reason: unit, name: etcd}}
  - id: supervisord_leaving
    meaning: supervisord was told to stop all its programs and to exit.
    versions: "all"
    origin: supervisor supervisord.py
    heads: [supervisord_received]
    pattern: '[A-Z]{3,4} indicating exit request'
    contains: ' indicating exit request'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: "2025-08-10 21:57:23,702 WARN received SIGTERM indicating exit request", fields: {state: stopping}}
  # --- the kernel ---------------------------------------------------------------------------------------------------
  - id: oom_killed
    meaning: The kernel killed a process because the host ran out of memory.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:kernel: )?(?:\[ *\d+\.\d+\] )?Out of memory: Kill(?:ed)? process (?<pid>\d+) \((?<process>[^)]{1,64})\)'
    contains: 'Out of memory: '
    event: fault.out_of_memory
    set: {reason: host}
    examples:
      - {line: 'Out of memory: Killed process 4711 (postgres) total-vm:4194304kB, anon-rss:3145728kB, file-rss:0kB, shmem-rss:131072kB, UID:999 pgtables:6789kB oom_score_adj:0', fields: {reason: host, pid: '4711', process: postgres}}
      - {line: '[ 8123.456789] Out of memory: Kill process 4711 (postgres) score 912 or sacrifice child', fields: {reason: host, pid: '4711', process: postgres}}
  - id: oom_killed_cgroup
    meaning: The kernel killed a process because its container or unit reached its memory limit.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:kernel: )?(?:\[ *\d+\.\d+\] )?Memory cgroup out of memory: Kill(?:ed)? process (?<pid>\d+) \((?<process>[^)]{1,64})\)'
    contains: 'Memory cgroup out of memory: '
    event: fault.out_of_memory
    set: {reason: cgroup}
    examples:
      - {line: 'Memory cgroup out of memory: Killed process 4711 (postgres) total-vm:4194304kB, anon-rss:3145728kB, file-rss:0kB, shmem-rss:131072kB, UID:999 pgtables:6789kB oom_score_adj:0', fields: {reason: cgroup, pid: '4711', process: postgres}}
      - {line: 'kernel: Memory cgroup out of memory: Kill process 4711 (postgres) score 1021 or sacrifice child', fields: {reason: cgroup, pid: '4711', process: postgres}}
  - id: oom_kill_cgroup
    meaning: The OOM killer chose a process to kill because its container or unit reached its memory limit.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?oom-kill:constraint=CONSTRAINT_MEMCG,[^ ]{0,400}task=(?<process>[^,]{1,64}),pid=(?<pid>\d+)'
    contains: 'oom-kill:constraint=CONSTRAINT_MEMCG,'
    event: fault.out_of_memory
    set: {reason: cgroup}
    examples:
      - {line: 'oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=4f3c2b1a0d9e,mems_allowed=0,oom_memcg=/docker/4f3c2b1a0d9e,task_memcg=/docker/4f3c2b1a0d9e,task=postgres,pid=4711,uid=999', fields: {reason: cgroup, process: postgres, pid: '4711'}}
  - id: oom_kill
    meaning: The OOM killer chose a process to kill because the host ran out of memory.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?oom-kill:constraint=\w+,[^ ]{0,400}task=(?<process>[^,]{1,64}),pid=(?<pid>\d+)'
    contains: 'oom-kill:constraint='
    event: fault.out_of_memory
    set: {reason: host}
    examples:
      - {line: 'oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom,task_memcg=/system.slice/patroni.service,task=postgres,pid=4711,uid=999', fields: {reason: host, process: postgres, pid: '4711'}}
  - id: oom_invoked
    meaning: A process needed more memory than was available, which triggered the kernel's OOM killer.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?[\w.:/ -]{1,32} invoked oom-killer: '
    contains: ' invoked oom-killer: '
    examples:
      - {line: 'postgres invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0'}
  - id: oom_reaper
    meaning: The kernel reclaimed the memory of a process that the OOM killer had killed.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?oom_reaper: reaped process '
    contains: 'oom_reaper: reaped process '
    examples:
      - {line: 'oom_reaper: reaped process 4711 (postgres), now anon-rss:0kB, file-rss:0kB, shmem-rss:131072kB'}
  - id: io_error
    meaning: A disk failed to read or write.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?:blk_update_request: |print_req_error: )?(?<error>(?:critical \w+ error|I/O error), dev \w+, sector \d+)'
    contains: ', sector '
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: 'blk_update_request: I/O error, dev sda, sector 12345678 op 0x1:(WRITE) flags 0x800', fields: {error: 'I/O error, dev sda, sector 12345678', reason: storage}}
  - id: buffer_io_error
    meaning: A disk failed to read or write.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?<error>Buffer I/O error on dev(?:ice)? \S{1,40}, logical block \d+)'
    contains: 'Buffer I/O error on '
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: 'Buffer I/O error on dev sda1, logical block 2048, lost async page write', fields: {error: 'Buffer I/O error on dev sda1, logical block 2048', reason: storage}}
  - id: ext4_error
    meaning: The file system is damaged or its disk fails.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?<error>EXT4-fs error \(device \S{1,40}\): .{1,200})$'
    contains: 'EXT4-fs error (device '
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: 'EXT4-fs error (device sda1): ext4_find_entry:1455: inode #2: comm postgres: reading directory lblock 0', fields: {error: 'EXT4-fs error (device sda1): ext4_find_entry:1455: inode #2: comm postgres: reading directory lblock 0', reason: storage}}
  - id: xfs_shutdown
    meaning: The file system shut itself down.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?<error>XFS \(\S{1,40}\): .{0,120}[Ss]hutting down filesystem)'
    contains: ' down filesystem'
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: 'XFS (sda1): Log I/O Error Detected. Shutting down filesystem', fields: {error: 'XFS (sda1): Log I/O Error Detected. Shutting down filesystem', reason: storage}}
  - id: remounted_readonly
    meaning: The file system was remounted read-only after an error.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?<error>(?:EXT4-fs|XFS|BTRFS)[^\n]{0,80}: Remounting filesystem read-only)'
    contains: ': Remounting filesystem read-only'
    event: fault.other
    set: {reason: storage}
    examples:
      - {line: 'EXT4-fs (sda1): Remounting filesystem read-only', fields: {error: 'EXT4-fs (sda1): Remounting filesystem read-only', reason: storage}}
  - id: hung_task
    meaning: The kernel reports that a process has been blocked for a long time, usually waiting for a disk.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?:INFO: )?(?<error>task \S{1,32}:\d+ blocked for more than \d+ seconds)'
    contains: ' blocked for more than '
    event: fault.other
    set: {reason: slow_disk}
    examples:
      - {line: '[ 8123.456789] INFO: task postgres:4711 blocked for more than 120 seconds.', fields: {reason: slow_disk, error: 'task postgres:4711 blocked for more than 120 seconds'}}
  - id: soft_lockup
    meaning: The kernel reports that a CPU was stuck (soft lockup).
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?:watchdog: )?(?<error>BUG: soft lockup - CPU#\d+ stuck for \d+s!)'
    contains: 'BUG: soft lockup - CPU#'
    event: fault.other
    set: {reason: lockup}
    examples:
      - {line: 'watchdog: BUG: soft lockup - CPU#1 stuck for 23s! [postgres:4711]', fields: {reason: lockup, error: 'BUG: soft lockup - CPU#1 stuck for 23s!'}}
  - id: kernel_panic
    meaning: The host crashed with a kernel panic.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?<error>Kernel panic - not syncing: .{1,200})$'
    contains: 'Kernel panic - not syncing: '
    event: fault.other
    examples:
      - {line: 'Kernel panic - not syncing: Fatal exception', fields: {error: 'Kernel panic - not syncing: Fatal exception'}}
  - id: conntrack_full
    meaning: The host is dropping packets because its connection tracking table (nf_conntrack) is full.
    versions: "all"
    origin: Linux
    headless: true
    pattern: '(?:\[ *\d+\.\d+\] )?(?<error>nf_conntrack: (?:nf_conntrack: )?table full, dropping packet)'
    contains: 'nf_conntrack: table full, dropping'
    event: fault.other
    examples:
      - {line: 'nf_conntrack: nf_conntrack: table full, dropping packet', fields: {error: 'nf_conntrack: nf_conntrack: table full, dropping packet'}}
  # --- Kubernetes: kubelet, kubectl get events, stern ---------------------------------------------------------------
  - id: pod_killing
    meaning: A container is being stopped.
    versions: "all"
    origin: kubelet
    pattern: '"Killing container with a grace period".{0,200}? pod="(?:[\w.-]+/)?(?<name>[\w.-]+)"'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: 'I0810 21:57:23.702004    1234 kuberuntime_container.go:742] "Killing container with a grace period" pod="default/pg-cluster-0" podUID="1b2c" containerName="postgres" gracePeriod=30', fields: {state: stopping, name: pg-cluster-0}}
  - id: probe_failed
    meaning: A container failed its probe.
    versions: "all"
    origin: kubelet
    pattern: '"Probe failed".{0,200}? pod="(?:[\w.-]+/)?(?<name>[\w.-]+)"'
    event: runtime.state_changed
    set: {state: unhealthy}
    examples:
      - {line: 'I0810 21:57:23.702004    1234 prober.go:107] "Probe failed" probeType="Readiness" pod="default/pg-cluster-0" podUID="1b2c" containerName="postgres" probeResult="failure"', fields: {state: unhealthy, name: pg-cluster-0}}
  - id: pod_deleted
    meaning: A pod is being deleted.
    versions: "all"
    origin: kubelet
    pattern: '"SyncLoop DELETE".{0,80}? pods=\["(?:[\w.-]+/)?(?<name>[\w.-]+)"'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: 'I0810 21:57:23.702004    1234 kubelet.go:2000] "SyncLoop DELETE" source="api" pods=["default/pg-cluster-0"]', fields: {state: stopping, name: pg-cluster-0}}
  - id: pod_removed
    meaning: A pod was removed.
    versions: "all"
    origin: kubelet
    pattern: '"SyncLoop REMOVE".{0,80}? pods=\["(?:[\w.-]+/)?(?<name>[\w.-]+)"'
    event: runtime.state_changed
    set: {state: removed}
    examples:
      - {line: 'I0810 21:57:23.702004    1234 kubelet.go:2000] "SyncLoop REMOVE" source="api" pods=["default/pg-cluster-0"]', fields: {state: removed, name: pg-cluster-0}}
  - id: pod_container_died
    meaning: A container of the pod ended.
    versions: "all"
    origin: kubelet
    pattern: '"SyncLoop \(PLEG\): event for pod" pod="(?:[\w.-]+/)?(?<name>[\w.-]+)" event=\{.{0,200}?"?Type"?:"?ContainerDied'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'I0810 21:57:23.702004    1234 kubelet.go:1952] "SyncLoop (PLEG): event for pod" pod="default/pg-cluster-0" event={"ID":"1b2c","Type":"ContainerDied","Data":"4f3c2b1a0d9e"}', fields: {state: stopped, name: pg-cluster-0}}
  - id: pod_container_started
    meaning: A container of the pod was started.
    versions: "all"
    origin: kubelet
    pattern: '"SyncLoop \(PLEG\): event for pod" pod="(?:[\w.-]+/)?(?<name>[\w.-]+)" event=\{.{0,200}?"?Type"?:"?ContainerStarted'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: 'I0810 21:57:23.702004    1234 kubelet.go:1952] "SyncLoop (PLEG): event for pod" pod="default/pg-cluster-0" event={"ID":"1b2c","Type":"ContainerStarted","Data":"4f3c2b1a0d9e"}', fields: {state: started, name: pg-cluster-0}}
  - id: kubelet_chatter
    meaning: This is an informational message from the kubelet.
    versions: "all"
    origin: kubelet
    levels: [I]
    examples:
      - {line: 'I0810 21:57:23.702004    1234 kubelet.go:1921] "SyncLoop ADD" source="api" pods=["default/pg-cluster-0"]'}
  - id: kubernetes_stopping
    meaning: A container of the pod is being stopped.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Killing +pod/(?<name>[\w.-]+) +Stopping container'
    contains: 'Stopping container'
    event: runtime.state_changed
    set: {state: stopping}
    examples:
      - {line: '2m13s       Normal    Killing             pod/pg-cluster-0     Stopping container postgres', fields: {state: stopping, name: pg-cluster-0}}
  - id: kubernetes_liveness
    meaning: A container of the pod is killed.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Killing +pod/(?<name>[\w.-]+) +'
    contains: 'Killing '
    event: runtime.state_changed
    set: {state: killing}
    examples:
      - {line: '90s         Normal    Killing             pod/pg-cluster-0     Container postgres failed liveness probe, will be restarted', fields: {state: killing, name: pg-cluster-0}}
  - id: kubernetes_started
    meaning: A container of the pod was started.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Started +pod/(?<name>[\w.-]+) +Started container'
    contains: 'Started container'
    event: runtime.state_changed
    set: {state: started}
    examples:
      - {line: '2m1s        Normal    Started             pod/pg-cluster-0     Started container postgres', fields: {state: started, name: pg-cluster-0}}
  - id: kubernetes_created
    meaning: A container of the pod was created.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Created +pod/(?<name>[\w.-]+) +Created container'
    contains: 'Created container'
    event: runtime.state_changed
    set: {state: created}
    examples:
      - {line: '2m1s        Normal    Created             pod/pg-cluster-0     Created container postgres', fields: {state: created, name: pg-cluster-0}}
  - id: kubernetes_unhealthy
    meaning: A Kubernetes health probe of the pod failed.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Unhealthy +pod/(?<name>[\w.-]+) +'
    contains: 'Unhealthy '
    event: runtime.state_changed
    set: {state: unhealthy}
    examples:
      - {line: '3m          Warning   Unhealthy           pod/pg-cluster-0     Readiness probe failed: HTTP probe failed with statuscode: 503', fields: {state: unhealthy, name: pg-cluster-0}}
  - id: kubernetes_back_off_past
    meaning: A container of the pod kept failing, but not in the last quarter of an hour.
    versions: "all"
    origin: kubectl get events
    headless: true
    # Kubernetes waits five minutes at most, and renews the event while the container goes on failing.
    pattern: '(?:[a-z][\w-]* +)?(?<value>(?:1[5-9]|[2-9]\d|\d{3})m|\d+[hd]\w*) +(?:Normal|Warning) +BackOff +pod/(?<name>[\w.-]+)'
    contains: 'BackOff '
    event: runtime.failed_earlier
    examples:
      - {line: '47m         Warning   BackOff             pod/pg-cluster-0     Back-off restarting failed container', fields: {value: 47m, name: pg-cluster-0}}
      - {line: 'db   3h5m   Warning   BackOff   pod/pg-cluster-0   Back-off restarting failed container', fields: {value: 3h5m, name: pg-cluster-0}}
    near_misses:
      - '4m50s       Warning   BackOff             pod/pg-cluster-0     Back-off restarting failed container'
  - id: kubernetes_back_off
    meaning: A container of the pod keeps failing, so Kubernetes waits before it tries again.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +BackOff +pod/(?<name>[\w.-]+) +'
    contains: 'BackOff '
    event: runtime.state_changed
    set: {state: restarting, reason: back_off}
    examples:
      - {line: '3m          Warning   BackOff             pod/pg-cluster-0     Back-off restarting failed container', fields: {state: restarting, reason: back_off, name: pg-cluster-0}}
  - id: kubernetes_crash_loop
    meaning: The pod is listed with a container that keeps failing.
    versions: "all"
    origin: kubectl get pods
    headless: true
    pattern: '(?<name>[a-z0-9][\w.-]*) +\d+/\d+ +(?:Init:)?CrashLoopBackOff '
    contains: 'CrashLoopBackOff '
    event: runtime.state_changed
    set: {state: restarting, reason: back_off}
    examples:
      - {line: 'db-2   0/1     CrashLoopBackOff   7 (40s ago)   10m', fields: {state: restarting, reason: back_off, name: db-2}}
  - id: kubernetes_evicted
    meaning: The pod was evicted from its node.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Evicted +pod/(?<name>[\w.-]+) +'
    contains: 'Evicted '
    event: runtime.state_changed
    set: {state: removed, reason: evicted}
    examples:
      - {line: '3m          Warning   Evicted             pod/pg-cluster-0     The node was low on resource: memory.', fields: {state: removed, reason: evicted, name: pg-cluster-0}}
  - id: kubernetes_preempted
    meaning: The pod was preempted to make room for one with a higher priority.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +Preempted +pod/(?<name>[\w.-]+) +'
    contains: 'Preempted '
    event: runtime.state_changed
    set: {state: removed, reason: preempted}
    examples:
      - {line: '3m          Normal    Preempted           pod/pg-cluster-0     Preempted by default/other on node node-3', fields: {state: removed, reason: preempted, name: pg-cluster-0}}
  - id: kubernetes_oom
    meaning: A process on a Kubernetes node was killed because memory ran out.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +(?:SystemOOM|OOMKilling) +node/(?<host>[\w.-]+)'
    contains: ['SystemOOM ', 'OOMKilling ']
    event: fault.out_of_memory
    examples:
      - {line: '5m          Warning   OOMKilling          node/node-3          Memory cgroup out of memory: Killed process 4711 (postgres)', fields: {host: node-3}}
  - id: kubernetes_node_lost
    meaning: A Kubernetes node is not ready.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +NodeNotReady +node/(?<name>[\w.-]+)'
    contains: 'NodeNotReady '
    event: runtime.state_changed
    set: {state: disconnected}
    examples:
      - {line: '5m          Normal    NodeNotReady        node/node-3          Node node-3 status is now: NodeNotReady', fields: {state: disconnected, name: node-3}}
  - id: kubernetes_pod_other
    meaning: Kubernetes reported on scheduling the pod, pulling its image or attaching its volume.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){1,3}?(?:Normal|Warning) +(?:Scheduled|Pulling|Pulled|SuccessfulAttachVolume|FailedScheduling) +pod/[\w.-]+ '
    contains: ['Normal ', 'Warning ']
    examples:
      - {line: '2m          Normal    Pulled              pod/pg-cluster-0     Container image "patroni" already present on machine'}
  - id: events_header
    meaning: This is the header of the output of kubectl get events.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: 'LAST SEEN +TYPE +REASON +OBJECT'
    examples:
      - {line: 'LAST SEEN   TYPE      REASON    OBJECT             MESSAGE'}
  - id: stern_joined
    meaning: stern started following this container's log.
    versions: "all"
    origin: stern
    headless: true
    pattern: '\+ (?<members>[A-Za-z0-9][\w.-]*) › [\w.-]+$'
    contains: ' › '
    event: runtime.attached
    examples:
      - {line: '+ pg-cluster-0 › postgres', fields: {members: pg-cluster-0}}
  - id: stern_left
    meaning: stern stopped following this container's log because the container is gone.
    versions: "all"
    origin: stern
    headless: true
    pattern: '- (?<name>[A-Za-z0-9][\w.-]*) › [\w.-]+$'
    contains: ' › '
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: '- pg-cluster-0 › postgres', fields: {state: stopped, name: pg-cluster-0}}
