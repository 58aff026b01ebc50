# More of what runs the programs: Kubernetes' events and kubectl's answers, dmesg -T, and systemd up to 2016. The heads of
# the other forms are in runtime.yaml.
component: runtime
name: containers and hosts
role: runtime
versions: "docker-compose 1, Compose 2 to 5, systemd, Kubernetes"
levels: {debug: debug, info: info, warning: warning, error: error, fatal: fatal}

heads:
  - id: dmesg
    layout: '[{skip} {time Mon D hh:mm:ss YYYY}] {message}'
    example: '[Sun Aug 10 21:57:23 2025] Out of memory: Killed process 4711 (postgres) total-vm:4194304kB'
  - id: zalando_operator
    layout: 'time="{time YYYY-MM-DDThh:mm:ss}{zone}" level={level} msg={message}'
    example: 'time="2025-08-10T21:57:23Z" level=info msg="cluster has been synced" cluster-name=db/shop pkg=controller'

messages:
  # --- dmesg -T -----------------------------------------------------------------------------------------------------
  - id: dmesg_killed
    meaning: The kernel killed a process because the host ran out of memory.
    versions: "all"
    origin: Linux
    pattern: 'Out of memory: Kill(?:ed)? process (?<pid>\d+) \((?<process>[^)]{1,64})\)'
    event: fault.out_of_memory
    set: {reason: host}
    examples:
      - {line: '[Sun Aug 10 21:57:23 2025] Out of memory: Killed process 4711 (postgres) total-vm:4194304kB, anon-rss:3145728kB', fields: {reason: host, pid: '4711', process: postgres}}
    near_misses:
      - '[Sun Aug 10 21:57:23 2025] Memory cgroup out of memory: Killed process 4711 (postgres) total-vm:4194304kB'
  - id: dmesg_killed_cgroup
    meaning: The kernel killed a process because its container or unit reached its memory limit.
    versions: "all"
    origin: Linux
    pattern: 'Memory cgroup out of memory: Kill(?:ed)? process (?<pid>\d+) \((?<process>[^)]{1,64})\)'
    event: fault.out_of_memory
    set: {reason: cgroup}
    examples:
      - {line: '[Sun Aug 10 21:57:23 2025] Memory cgroup out of memory: Killed process 4711 (postgres) total-vm:4194304kB', fields: {reason: cgroup, pid: '4711', process: postgres}}
  - id: dmesg_io_error
    meaning: A disk failed to read or write.
    versions: "all"
    origin: Linux
    pattern: '(?:blk_update_request: |print_req_error: )?(?<error>(?:critical \w+ error|I/O error), dev \w+, sector \d+)'
    event: fault.other
    examples:
      - {line: '[Sun Aug 10 21:57:23 2025] blk_update_request: I/O error, dev sda, sector 12345678 op 0x1:(WRITE) flags 0x800', fields: {error: 'I/O error, dev sda, sector 12345678'}}

  # --- systemd up to 229 --------------------------------------------------------------------------------------------
  - id: unit_killed_219
    meaning: The main process of a systemd unit was killed with SIGKILL.
    versions: "systemd <=229"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: main process exited, code=killed, status=9/KILL'
    contains: '.service: main process exited, code=killed, '
    event: runtime.exited
    set: {reason: unit, code: '137', signal: '9'}
    examples:
      - {line: 'patroni.service: main process exited, code=killed, status=9/KILL', fields: {reason: unit, code: '137', signal: '9', name: patroni}}
  - id: unit_exited_219
    meaning: The main process of a systemd unit exited with the status shown.
    versions: "systemd <=229"
    origin: systemd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: main process exited, code=exited, status=(?!2(?:[0-3]\d|4[0-5])/[A-Z])(?<code>\d+)'
    contains: '.service: main process exited, code=exited, '
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: 'patroni.service: main process exited, code=exited, status=1/FAILURE', fields: {reason: unit, name: patroni, code: '1'}}
  - id: unit_failed_219
    meaning: A systemd unit failed.
    versions: "systemd <=229"
    origin: systemd
    headless: true
    pattern: 'Unit (?<name>[\w@.:\\-]+?)\.service entered failed state'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: 'Unit patroni.service entered failed state.', fields: {state: stopped, name: patroni}}
  - id: unit_note_219
    meaning: A systemd unit failed.
    versions: "systemd <=229"
    origin: systemd
    headless: true
    # Repeats unit_failed_219.
    pattern: '[\w@.:\\-]+?\.service failed\.$'
    contains: '.service failed.'
    examples:
      - {line: 'patroni.service failed.'}
  - id: oomd_killed
    meaning: systemd-oomd killed the processes of a unit because memory was low.
    versions: "systemd >=247"
    origin: systemd-oomd
    headless: true
    pattern: '(?<name>[\w@.:\\-]+?)\.service: systemd-oomd killed \d+ process'
    contains: '.service: systemd-oomd killed '
    event: runtime.state_changed
    set: {state: oom}
    examples:
      - {line: 'patroni.service: systemd-oomd killed 12 process(es) in this unit.', fields: {state: oom, name: patroni}}

  # --- runit in Spilo -----------------------------------------------------------------------------------------------
  - id: spilo_killed
    meaning: Patroni was killed with SIGKILL inside its container, often for lack of memory.
    versions: "Spilo >=1.6"
    origin: postgres-appliance/runit/patroni/finish
    headless: true
    pattern: '/[\w/]{1,40}/(?<name>patroni): finished with code=-1 signal=9$'
    contains: '/patroni: finished with code='
    event: runtime.exited
    set: {reason: unit, code: '137', signal: '9'}
    examples:
      - {line: '/run/service/patroni: finished with code=-1 signal=9', fields: {reason: unit, code: '137', signal: '9', name: patroni}}
    near_misses:
      - '/run/service/pgqd: finished with code=-1 signal=9'
  - id: spilo_exited
    meaning: Patroni exited inside its container with the status shown.
    versions: "Spilo >=1.6"
    origin: postgres-appliance/runit/patroni/finish
    headless: true
    pattern: '/[\w/]{1,40}/(?<name>patroni): finished with code=(?<code>\d+) signal=0$'
    contains: '/patroni: finished with code='
    event: runtime.exited
    set: {reason: unit}
    examples:
      - {line: '/run/service/patroni: finished with code=1 signal=0', fields: {reason: unit, code: '1', name: patroni}}
  - id: spilo_gave_up
    meaning: Patroni failed so often that Spilo does not start it again, although the container may still run.
    versions: "Spilo >=1.6"
    origin: postgres-appliance/runit/patroni/finish
    headless: true
    pattern: '/[\w/]{1,40}/(?<name>patroni): exceeded maximum number of restarts '
    contains: '/patroni: exceeded maximum number'
    event: runtime.state_changed
    set: {state: stopped}
    examples:
      - {line: '/run/service/patroni: exceeded maximum number of restarts 5', fields: {state: stopped, name: patroni}}

  # --- kubectl get events, with or without the time and the namespace -----------------------------------------------------
  - id: kubernetes_unschedulable
    meaning: Kubernetes cannot schedule the pod on any node, so it does not start.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Warning +FailedScheduling +pod/(?<name>[\w.-]+) +(?<error>[^\n]{1,300})'
    contains: 'FailedScheduling '
    event: fault.other
    examples:
      - {line: '10m         Warning   FailedScheduling    pod/db-2      0/3 nodes are available: 1 node(s) had untolerated taint', fields: {name: db-2, error: '0/3 nodes are available: 1 node(s) had untolerated taint'}}
  - id: kubernetes_no_volume
    meaning: Kubernetes cannot attach or mount the pod's volume, so the pod does not start.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Warning +(?:FailedMount|FailedAttachVolume) +pod/(?<name>[\w.-]+) +(?<error>[^\n]{1,300})'
    contains: ['FailedMount ', 'FailedAttachVolume ']
    event: fault.other
    examples:
      - {line: '3m          Warning   FailedMount         pod/db-2      MountVolume.SetUp failed for volume "pvc-1"', fields: {name: db-2, error: 'MountVolume.SetUp failed for volume "pvc-1"'}}
  - id: kubernetes_pod_node_lost
    meaning: The Kubernetes node that runs this pod is not ready.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Warning +NodeNotReady +pod/(?<name>[\w.-]+)'
    contains: 'NodeNotReady '
    event: runtime.state_changed
    set: {state: disconnected}
    examples:
      - {line: '3m          Warning   NodeNotReady        pod/db-2      Node is not ready', fields: {state: disconnected, name: db-2}}
  - id: kubernetes_pod_thrown_out
    meaning: Kubernetes is evicting the pod because its node is unreachable, not ready or otherwise tainted.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?(?:Normal|Warning) +TaintManagerEviction +pod/(?<name>[\w.-]+) +(?:Marking|deleting)'
    contains: 'TaintManagerEviction '
    event: runtime.state_changed
    set: {state: stopping, reason: node_gone}
    examples:
      - {line: '3m          Normal    TaintManagerEviction   pod/db-2      Marking for deletion Pod default/db-2', fields: {state: stopping, reason: node_gone, name: db-2}}
  - id: kubernetes_pod_replaced
    meaning: The StatefulSet deleted the pod, usually to recreate it in a rolling update.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Normal +SuccessfulDelete +statefulset/\S+ +delete Pod (?<name>[\w.-]+) in StatefulSet'
    contains: 'SuccessfulDelete '
    event: runtime.state_changed
    set: {state: stopping, reason: replaced}
    examples:
      - {line: '0s   Normal   SuccessfulDelete   statefulset/db   delete Pod db-1 in StatefulSet db successful', fields: {state: stopping, reason: replaced, name: db-1}}
    near_misses:
      - '0s   Normal   SuccessfulCreate   statefulset/db   create Pod db-1 in StatefulSet db successful'
  - id: zalando_recreating
    meaning: Zalando's operator replaces the primary's pod in a rolling update.
    versions: "postgres-operator 1.0 to 1.15"
    origin: zalando/postgres-operator pkg/cluster/pod.go
    pattern: '"recreating old master pod \\"(?:[\w.-]+/)?(?<name>[\w.-]+)'
    event: runtime.state_changed
    set: {state: stopping, reason: replaced}
    examples:
      - {line: 'time="2025-08-10T21:57:23Z" level=info msg="recreating old master pod \"db/shop-0\"" cluster-name=db/shop pkg=cluster worker=0', fields: {state: stopping, reason: replaced, name: shop-0}}
  - id: zalando_moving
    meaning: Zalando's operator moves a pod away from a node that is being drained.
    versions: "postgres-operator 1.0 to 1.15"
    origin: zalando/postgres-operator pkg/cluster/pod.go
    pattern: '"moving pod \\"(?:[\w.-]+/)?(?<name>[\w.-]+)\\" out of the end-of-life node'
    event: runtime.state_changed
    set: {state: stopping, reason: drained}
    examples:
      - {line: 'time="2025-08-10T21:57:23Z" level=info msg="moving pod \"db/shop-0\" out of the end-of-life node \"node-3\"" cluster-name=db/shop pkg=cluster', fields: {state: stopping, reason: drained, name: shop-0}}
  - id: kubernetes_node_rebooted
    meaning: A Kubernetes node was rebooted, and with it all its pods.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Warning +Rebooted +node/(?<name>[\w.-]+)'
    contains: 'Rebooted '
    event: runtime.state_changed
    set: {state: restarting}
    examples:
      - {line: '3m          Warning   Rebooted            node/node-3   Node node-3 has been rebooted, boot id: 1b2c', fields: {state: restarting, name: node-3}}
  - id: kubernetes_node_short
    meaning: A Kubernetes node is low on memory or disk space and may evict pods.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Warning +EvictionThresholdMet +node/(?<host>[\w.-]+) +(?<error>[^\n]{1,200})'
    contains: 'EvictionThresholdMet '
    event: fault.other
    examples:
      - {line: '3m          Warning   EvictionThresholdMet   node/node-3   Attempting to reclaim memory', fields: {host: node-3, error: Attempting to reclaim memory}}
  - id: kubernetes_node_note
    meaning: A Kubernetes node became ready, was cordoned or uncordoned, or reported enough resources.
    versions: "all"
    origin: kubectl get events
    headless: true
    pattern: '(?:\S+ +){0,3}?Normal +Node(?:Ready|NotSchedulable|Schedulable|HasSufficient\w+|HasNoDiskPressure) +node/'
    contains: 'Normal '
    examples:
      - {line: '3m          Normal    NodeReady           node/node-3   Node node-3 status is now: NodeReady'}

  # --- what operators for PostgreSQL tell as events ---------------------------------------------------------------------
  - id: operator_failing_over
    meaning: The operator found the primary unhealthy and started a failover.
    versions: "CloudNativePG >=1.15"
    origin: internal/controller/replicas.go
    headless: true
    pattern: '(?:\S+ +){0,3}?Normal +FailingOver +cluster/\S+ +(?:Current|Target|Current target) primary isn''t healthy, [a-z ]{1,40} from (?<name>[\w.-]+)'
    contains: ' primary isn''t healthy, '
    event: leader.lost
    examples:
      - {line: '3m          Normal    FailingOver         cluster/db    Current primary isn''t healthy, initiating a failover from db-1', fields: {name: db-1}}
  - id: operator_new_primary
    meaning: The operator has chosen this instance as the new primary.
    versions: "CloudNativePG >=1.15"
    origin: internal/controller/replicas.go
    headless: true
    pattern: '(?:\S+ +){0,3}?Normal +FailoverTarget +cluster/\S+ +Failing over from [\w.-]+ to (?<name>[\w.-]+)'
    contains: 'Failing over from '
    event: promotion.requested
    examples:
      - {line: '3m          Normal    FailoverTarget      cluster/db    Failing over from db-1 to db-2', fields: {name: db-2}}
  - id: operator_switching_over
    meaning: The operator is switching the primary over to another instance, for example for an update or a node drain.
    versions: "Zalando's postgres-operator 1, CloudNativePG >=1.20"
    origin: pkg/cluster/cluster.go
    headless: true
    pattern: '(?:\S+ +){0,3}?Normal +(?:Switchover|SwitchingOver) +(?:postgresql|cluster)/\S+ +[^\n]{0,120}?[Ss]witching over from "?[\w./-]+"? to "?(?:[\w.-]+/)?(?<name>[\w.-]+)'
    contains: ' over from '
    event: promotion.requested
    examples:
      - {line: '3m          Normal    Switchover          postgresql/shop    Switching over from "shop-0" to "default/shop-1"', fields: {name: shop-1}}
      - {line: '3m          Normal    SwitchingOver       cluster/db    Current primary is running on unschedulable node node-3, switching over from db-1 to db-2', fields: {name: db-2}}
  - id: operator_switchover_failed
    meaning: The operator could not move the primary to another instance.
    versions: "Zalando's postgres-operator 1"
    origin: pkg/cluster/cluster.go
    headless: true
    pattern: '(?:\S+ +){0,3}?Normal +Switchover +postgresql/\S+ +(?<error>Switchover from "[\w./-]+" to "(?:[\w.-]+/)?(?<name>[\w.-]+)" FAILED[^\n]{0,200})'
    contains: 'Switchover from "'
    event: promotion.failed
    examples:
      - {line: '3m          Normal    Switchover          postgresql/shop    Switchover from "shop-0" to "default/shop-1" FAILED: could not reach Patroni', fields: {name: shop-1, error: 'Switchover from "shop-0" to "default/shop-1" FAILED: could not reach Patroni'}}

  # --- kubectl drain, describe and get pods ---------------------------------------------------------------------------
  - id: drain_evicting
    meaning: This pod is being evicted because somebody is draining its node.
    versions: "all"
    origin: kubectl drain
    headless: true
    pattern: 'evicting pod (?:[\w.-]+/)?(?<name>[\w.-]+)$'
    event: runtime.state_changed
    set: {state: stopping, reason: drained}
    examples:
      - {line: 'evicting pod default/db-2', fields: {state: stopping, reason: drained, name: db-2}}
  - id: drain_evicted
    meaning: kubectl evicted or deleted this pod, as it does when a node is drained.
    versions: "all"
    origin: kubectl drain
    headless: true
    pattern: 'pod/(?<name>[\w.-]+) (?:evicted|deleted)$'
    event: runtime.state_changed
    set: {state: removed}
    examples:
      - {line: 'pod/db-2 evicted', fields: {state: removed, name: db-2}}
  - id: drain_note
    meaning: Somebody cordoned, drained or uncordoned a Kubernetes node.
    versions: "all"
    origin: kubectl drain
    headless: true
    pattern: 'node/[\w.-]+ (?:already )?(?:cordoned|uncordoned|drained|evicted)$'
    examples:
      - {line: 'node/node-3 cordoned'}
      - {line: 'node/node-3 drained'}
  - id: container_oom
    meaning: A container was killed because it reached its memory limit.
    versions: "all"
    origin: kubectl describe pod
    headless: true
    pattern: ' *Reason: +OOMKilled$'
    event: fault.out_of_memory
    set: {reason: cgroup}
    examples:
      - {line: '      Reason:       OOMKilled', fields: {reason: cgroup}}
  - id: pod_oom
    meaning: A container of the pod was killed because it reached its memory limit.
    versions: "all"
    origin: kubectl get pods
    headless: true
    pattern: '(?<name>[a-z0-9][\w.-]*) +\d+/\d+ +OOMKilled '
    contains: 'OOMKilled '
    event: runtime.state_changed
    set: {state: oom}
    examples:
      - {line: 'db-2   1/2     OOMKilled   3 (20s ago)   10m', fields: {state: oom, name: db-2}}
