# CloudNativePG's operator, which has no server beside it: it watches the instances and chooses the primary.
component: cnpg
name: CloudNativePG operator
role: runtime
versions: "1.15 to 1.28"
programs: [cnpg-controller-manager]
levels: {debug: debug, info: info, warning: warning, warn: warning, error: error, fatal: fatal, panic: panic}

heads:
  - id: operator
    json: {time: [ts], level: [level], message: [msg]}
    requires: [msg, controller, '!logging_pod']
    example: '{"level":"info","ts":"2025-08-10T21:57:51.350883071Z","msg":"Current primary isn''t healthy, initiating a failover","controller":"cluster","namespace":"default","name":"db"}'

messages:
  - id: failing_over
    meaning: The operator found the primary unhealthy and started a failover.
    versions: ">=1.15"
    origin: internal/controller/replicas.go
    pattern: 'Current primary isn''t healthy, initiating a failover'
    event: leader.lost
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:51.350883071Z","msg":"Current primary isn''t healthy, initiating a failover","controller":"cluster","namespace":"default","name":"db"}'}
  - id: new_primary
    meaning: The operator has chosen this instance as the new primary.
    versions: ">=1.15"
    origin: internal/controller/replicas.go
    pattern: 'Failing over|(?:Current target|Target) primary isn''t healthy|Waiting for the new primary to notice the promotion request'
    event: promotion.requested
    keys: {name: newPrimary}
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:51.402276519Z","msg":"Waiting for the new primary to notice the promotion request","controller":"cluster","namespace":"default","name":"db","newPrimary":"db-2"}', fields: {name: db-2}}
  - id: leads
    meaning: The operator labelled this instance as the primary, so writes now go to it.
    versions: ">=1.15"
    origin: pkg/reconciler/instance/metadata.go
    pattern: 'Setting primary label'
    event: leader.acquired
    set: {reason: already_primary}
    keys: {name: pod}
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:59.498150226Z","msg":"Setting primary label","controller":"cluster","namespace":"default","name":"db","pod":"db-2"}', fields: {name: db-2, reason: already_primary}}
  - id: moving
    meaning: A switchover or failover is in progress; the operator is waiting for the chosen instance to become primary.
    versions: ">=1.15"
    origin: internal/controller/cluster_controller.go
    pattern: 'There is a switchover or a failover in progress'
    event: agent.lock_owner
    keys: {leader: currentPrimary, candidate: targetPrimary}
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:51.498150226Z","msg":"There is a switchover or a failover in progress, waiting for the operation to complete","controller":"cluster","namespace":"default","name":"db","currentPrimary":"db-1","targetPrimary":"db-2"}', fields: {leader: db-1, candidate: db-2}}
  - id: note
    meaning: This is a general message from the CloudNativePG operator.
    versions: ">=1.15"
    origin: various
    levels: [debug, info, warning, warn]
    examples:
      - {line: '{"level":"info","ts":"2025-08-10T21:57:51.350883071Z","msg":"Cluster is healthy","controller":"cluster","namespace":"default","name":"db"}'}
