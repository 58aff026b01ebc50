# What Patroni logs about stores other than etcd. Its heads are in patroni.yaml.
component: patroni
name: Patroni
role: agent
versions: "1.6 to 5.0"

messages:
  # --- Consul ---------------------------------------------------------------------------------------------------
  - id: consul_session_gone
    meaning: This member's Consul session has expired. If it held the leader lock, it has lost that too.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: 'Our session disappeared from Consul[.,] (?:Will try to get a new one|Deadline exceeded|can not "touch_member")'
    event: dcs.lease_lost
    set: {store: consul, reason: session}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Our session disappeared from Consul. Will try to get a new one and retry attempt', fields: {store: consul, reason: session}}
      - {line: '2025-08-10 21:57:31,402 ERROR: Our session disappeared from Consul. Deadline exceeded, giving up', fields: {store: consul, reason: session}}
      - {line: '2025-08-10 21:57:31,402 ERROR: Our session disappeared from Consul, can not "touch_member"', fields: {store: consul, reason: session}}
  - id: consul_recreate_leader
    meaning: Patroni is recreating the leader lock in Consul because the lock belongs to a different session.
    versions: ">=2.1.6"
    origin: patroni/dcs/consul.py
    pattern: 'Recreating the leader key due to session mismatch'
    event: dcs.lease_lost
    set: {store: consul, reason: session}
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Recreating the leader key due to session mismatch', fields: {store: consul, reason: session}}
  - id: consul_refresh_session
    meaning: Patroni could not renew its Consul session; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: 'refresh_session$'
    event: dcs.unreachable
    set: {store: consul}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: refresh_session', fields: {store: consul}}
  - id: store_waiting
    meaning: Patroni is starting and waits for the DCS, which is unreachable or has no quorum yet.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py, patroni/dcs/raft.py
    pattern: 'waiting on (?<store>consul|raft|zookeeper|exhibitor)$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: waiting on consul', fields: {store: consul}}
      - {line: '2025-08-10 21:57:31,402 INFO: waiting on raft', fields: {store: raft}}
    near_misses:
      - '2025-08-10 21:57:31,402 INFO: waiting on etcd'
  - id: consul_ttl
    meaning: Patroni changed its session TTL to the minimum that Consul allows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: 'Changing Session TTL from \S+ to \S+'
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Changing Session TTL from 15.0 to 10.0'}
  - id: consul_register
    meaning: Patroni is registering this member in Consul's service catalogue, which DNS routing uses.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: 'Register service \S+, params '
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Register service postgres-cluster, params {''service_id'': ''postgres-cluster/pg2'', ''address'': ''192.168.100.7'', ''port'': 5432, ''tags'': [''replica'']}'}
  - id: consul_deregister
    meaning: Patroni is removing this member from Consul's service catalogue.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py
    pattern: 'Deregister service \S+'
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Deregister service postgres-cluster/pg1'}
  - id: consul_check_deprecated
    meaning: Patroni's library for Consul warns of an old way to define a health check, which still works.
    versions: "python-consul"
    origin: python-consul
    pattern: 'DEPRECATED: use consul\.Check\.'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: DEPRECATED: use consul.Check.script/http/ttl to specify check'}

  # --- any store: errors whose traceback names the store ---------------------------------------------------------
  - id: store_get_cluster
    meaning: Patroni could not read the cluster state from the DCS; the last line of the traceback says why.
    versions: "all (>=1.6)"
    origin: patroni/dcs/consul.py, patroni/dcs/zookeeper.py, patroni/dcs/kubernetes.py
    pattern: 'get_cluster$'
    event: dcs.unreachable
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: get_cluster', fields: {}}
  - id: raft_tick
    meaning: Patroni's built-in Raft failed; a traceback follows.
    versions: ">=2.0.0"
    origin: patroni/raft_controller.py
    pattern: 'doTick$'
    event: dcs.unreachable
    set: {store: raft}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: doTick', fields: {store: raft}}
  - id: raft_timeouts
    meaning: Patroni's built-in Raft runs with the timeouts of patroni.yml.
    versions: ">=5.0.0"
    origin: patroni/dcs/raft.py
    pattern: 'Applying custom pysyncobj timeouts: '
    examples:
      - {line: '2025-08-10 21:57:43,740 INFO: Applying custom pysyncobj timeouts: raftMinTimeout=2.0'}
  - id: raft_unresolved
    meaning: Patroni's built-in Raft cannot resolve the host name of a partner.
    versions: "pysyncobj"
    origin: pysyncobj/dns_resolver.py
    pattern: 'failed to resolve hostname: (?<host>\S+)$'
    event: fault.name_unresolved
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: failed to resolve hostname: pg3', fields: {host: 'pg3'}}
  - id: raft_library_failed
    meaning: Patroni's built-in Raft could not start, do its work, or store or pass on its state.
    versions: "pysyncobj"
    origin: pysyncobj/syncobj.py, pysyncobj/serializer.py
    pattern: '(?:failed to perform initialization|failed _onTick in |failed to load full dump|Failed to store full dump|Error reading transmission file|Failed to open file for (?:transmission|incoming transition)|Failed to (?:write|rename temporary) incoming transition|request to switch to unsupported code version)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: failed to perform initialization'}
      - {line: '2025-08-10 21:57:43,740 WARNING: Failed to store full dump'}
  - id: raft_journal_short
    meaning: The journal of Patroni's built-in Raft lacks its last entries, as after a crash; the partners send them again.
    versions: "pysyncobj"
    origin: pysyncobj/syncobj.py
    pattern: 'raftCommitIndex \(\d+\) exceeds journal end '
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: raftCommitIndex (812) exceeds journal end (809) after loading dump, likely due to unsynced journal entries lost on crash; clamping to journal end'}

  - id: kubernetes_error
    meaning: A request from Patroni to the Kubernetes API failed with this error.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    headless: true
    pattern: 'patroni\.dcs\.kubernetes\.KubernetesError: (?<error>.{1,300})$'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - {line: 'patroni.dcs.kubernetes.KubernetesError: Kubernetes API is not responding properly', fields: {store: kubernetes, error: Kubernetes API is not responding properly}}
  - id: zookeeper_error
    meaning: A request from Patroni to ZooKeeper failed with this error.
    versions: "all (>=1.6)"
    origin: patroni/dcs/zookeeper.py
    headless: true
    pattern: 'patroni\.dcs\.zookeeper\.ZooKeeperError: (?<error>.{1,300})$'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: 'patroni.dcs.zookeeper.ZooKeeperError: ZooKeeper in not responding properly', fields: {store: zookeeper, error: ZooKeeper in not responding properly}}
  - id: consul_error
    meaning: A request from Patroni to Consul failed with this error.
    versions: "all (>=1.6)"
    origin: python-consul
    headless: true
    pattern: '(?:consul\.base|consul\.exceptions|consul|patroni\.dcs\.consul)\.Consul\w*(?:Exception|Error): (?<error>.{1,300})$'
    event: dcs.unreachable
    set: {store: consul}
    examples:
      - {line: 'consul.base.ConsulException: 500 rpc error: No cluster leader', fields: {store: consul, error: '500 rpc error: No cluster leader'}}
  - id: consul_denied
    meaning: Consul does not know Patroni's token, or the token may not use keys or sessions.
    versions: "all (>=1.6)"
    origin: python-consul
    headless: true
    # A token that only cannot register the service still holds the leader lock.
    pattern: 'consul\.(?:base|exceptions)\.ACLPermissionDenied: (?<error>.{0,200}(?:ACL not found|lacks permission ''(?:key|session):).{0,200})$'
    event: dcs.unreachable
    set: {store: consul}
    examples:
      - {line: 'consul.base.ACLPermissionDenied: ACL not found', fields: {store: consul, error: ACL not found}}
    near_misses:
      - 'consul.base.ACLPermissionDenied: Permission denied: token lacks permission ''service:write'' on "shop"'

  # --- ZooKeeper and its client library kazoo --------------------------------------------------------------------
  - id: zookeeper_session_expired
    meaning: This member's ZooKeeper session has expired. If it held the leader lock, it has lost that too.
    versions: "kazoo"
    origin: kazoo.client
    pattern: 'Zookeeper session lost, state: EXPIRED_SESSION'
    event: dcs.lease_lost
    set: {store: zookeeper, reason: session}
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Zookeeper session lost, state: EXPIRED_SESSION', fields: {store: zookeeper, reason: session}}
  - id: zookeeper_not_owner
    meaning: Patroni is removing the leader lock in ZooKeeper because it belongs to an older session of this member.
    versions: "<=2.1.5"
    origin: patroni/dcs/zookeeper.py
    pattern: 'I am leader but not owner of the session'
    event: dcs.lease_lost
    set: {store: zookeeper, reason: session}
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: I am leader but not owner of the session. Removing leader node', fields: {store: zookeeper, reason: session}}
  - id: zookeeper_recreate
    meaning: Patroni is recreating its leader or member znode in ZooKeeper because the znode belongs to a different session.
    versions: ">=2.1.6"
    origin: patroni/dcs/zookeeper.py
    pattern: 'Recreating the (?:leader|member) ZNode due to ownership mismatch'
    event: dcs.lease_lost
    set: {store: zookeeper, reason: session}
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Recreating the leader ZNode due to ownership mismatch', fields: {store: zookeeper, reason: session}}
      - {line: '2025-08-10 21:57:31,402 WARNING: Recreating the member ZNode due to ownership mismatch', fields: {store: zookeeper, reason: session}}
  - id: zookeeper_lost_race
    meaning: Patroni could not create a znode in ZooKeeper because it already exists; usually another member was faster.
    versions: "all (>=1.6)"
    origin: patroni/dcs/zookeeper.py
    pattern: 'Failed to create /[^\s:]+: NodeExistsError'
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Failed to create /service/postgres-cluster/leader: NodeExistsError()'}
  - id: zookeeper_create_failed
    meaning: Patroni could not create a znode in ZooKeeper.
    versions: "all (>=1.6)"
    origin: patroni/dcs/zookeeper.py
    pattern: 'Failed to create (?<path>/[^\s:]+): (?<error>.{1,500})$'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Failed to create /service/postgres-cluster/leader: ConnectionLoss()', fields: {store: zookeeper, path: /service/postgres-cluster/leader, error: ConnectionLoss()}}
    near_misses:
      - '2025-08-10 21:57:31,402 ERROR: Failed to create physical replication slot ''pg2'''
  - id: zookeeper_not_created
    meaning: Patroni could not create a znode in ZooKeeper; a traceback follows. Another member may just have been faster.
    versions: "all (>=1.6)"
    origin: patroni/dcs/zookeeper.py
    pattern: 'Failed to create /[^\s:]+$'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Failed to create /service/shop/initialize'}
  - id: zookeeper_update_failed
    meaning: Patroni could not update a znode in ZooKeeper; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/zookeeper.py
    pattern: 'Failed to update (?<path>/\S+)$'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Failed to update /service/postgres-cluster/optime/leader', fields: {store: zookeeper, path: /service/postgres-cluster/optime/leader}}
  - id: zookeeper_dropped
    meaning: The connection to a ZooKeeper server broke.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Connection dropped: (?<error>.{1,300})$'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Connection dropped: socket connection broken', fields: {store: zookeeper, error: socket connection broken}}
      - {line: '2025-08-10 21:57:31,402 WARNING: Connection dropped: socket connection error: Connection refused', fields: {store: zookeeper, error: 'socket connection error: Connection refused'}}
  - id: zookeeper_timed_out
    meaning: A ZooKeeper server did not answer in time.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Connection time-out(?:: (?<error>.{0,300}))?$'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Connection time-out: socket time-out during read', fields: {error: 'socket time-out during read', store: zookeeper}}
  - id: zookeeper_expiry_told
    meaning: ZooKeeper answered that this member's session has expired. If it held the leader lock, it has lost that too.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Session has expired$'
    event: dcs.lease_lost
    set: {store: zookeeper, reason: session}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Session has expired', fields: {store: zookeeper, reason: session}}
  - id: zookeeper_login_refused
    meaning: ZooKeeper refused Patroni's login, and the connection is closed.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: '(?<error>AUTH_FAILED) closing'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: AUTH_FAILED closing: ', fields: {error: 'AUTH_FAILED', store: zookeeper}}
  - id: zookeeper_library_failed
    meaning: Patroni's library for ZooKeeper met an unexpected error; a traceback follows.
    versions: "kazoo"
    origin: kazoo.client, kazoo.protocol.connection
    pattern: '(?:Error in connection state listener|Exception in worker queue thread|Unhandled exception in connection loop|Exception raised during deserialization of request)'
    examples:
      - {line: '2025-08-10 21:57:43,740 ERROR: Unhandled exception in connection loop'}
  - id: zookeeper_writable_found
    meaning: Patroni leaves a read-only ZooKeeper server for one that accepts writes.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Found a RW server, dropping connection$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Found a RW server, dropping connection'}
  - id: zookeeper_event_unknown
    meaning: Patroni's library for ZooKeeper ignored a kind of notification that it does not know.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Received unknown event -?\d+$'
    examples:
      - {line: '2025-08-10 21:57:43,740 WARNING: Received unknown event 5'}
  - id: zookeeper_retries_spent
    meaning: Patroni could not connect to any ZooKeeper server and has used up its retries.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Failed connecting to Zookeeper within the connection retry policy'
    event: dcs.unreachable
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Failed connecting to Zookeeper within the connection retry policy.', fields: {store: zookeeper}}
  - id: zookeeper_connected
    meaning: Patroni is connected to ZooKeeper.
    versions: "kazoo"
    origin: kazoo.client
    pattern: 'Zookeeper connection established, state: CONNECTED'
    event: dcs.reconnected
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Zookeeper connection established, state: CONNECTED', fields: {store: zookeeper}}
  - id: zookeeper_unresolved
    meaning: The host name of a ZooKeeper server did not resolve.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Cannot resolve (?<host>[^\s:]+): (?<error>.{1,300})$'
    event: fault.name_unresolved
    set: {store: zookeeper}
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Cannot resolve zk1: [Errno -2] Name or service not known', fields: {store: zookeeper, host: zk1, error: '[Errno -2] Name or service not known'}}
  - id: zookeeper_connecting
    meaning: Patroni is connecting to a ZooKeeper server.
    versions: "kazoo"
    origin: kazoo.protocol.connection
    pattern: 'Connecting to \S{1,200}:\d+(?:, use_ssl: \w+)?$'
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Connecting to zk1(192.168.100.21):2181, use_ssl: False'}
      - {line: '2025-08-10 21:57:31,402 INFO: Connecting to zk1:2181'}
  - id: zookeeper_transition
    meaning: Patroni is reconnecting to ZooKeeper.
    versions: "kazoo"
    origin: kazoo.client
    pattern: 'Transition to CONNECTING'
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Transition to CONNECTING'}
  - id: zookeeper_closed
    meaning: Patroni closed its ZooKeeper session cleanly.
    versions: "kazoo"
    origin: kazoo.client
    pattern: 'Zookeeper session closed, state: CLOSED'
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Zookeeper session closed, state: CLOSED'}
  - id: exhibitor_changed
    meaning: Exhibitor gave Patroni a new list of ZooKeeper servers.
    versions: "all (>=1.6)"
    origin: patroni/dcs/exhibitor.py
    pattern: 'ZooKeeper connection string has changed: '
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: ZooKeeper connection string has changed: zk1:2181 => zk1:2181,zk2:2181'}

  # --- Kubernetes -------------------------------------------------------------------------------------------------
  # `Request to server … failed` is worded as for etcd and stands in patroni.yaml.
  - id: kubernetes_denied
    meaning: The Kubernetes API denied a request from Patroni, usually because of missing permissions; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    pattern: '(?<error>Permission denied)$'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Permission denied', fields: {store: kubernetes, error: Permission denied}}
  - id: kubernetes_unexpected
    meaning: The Kubernetes API answered with an error; a traceback follows.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Unexpected error from Kubernetes API'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Unexpected error from Kubernetes API', fields: {store: kubernetes}}
  - id: kubernetes_leader_object
    meaning: Patroni could not read the Kubernetes object that holds the leader lock.
    versions: ">=2.0.2"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Failed to get the leader object "[^"]+": (?<error>.{1,500})$'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Failed to get the leader object "pg-cluster": K8sConnectionFailed(''No more API server nodes in the cluster'')', fields: {store: kubernetes, error: 'K8sConnectionFailed(''No more API server nodes in the cluster'')'}}
  - id: kubernetes_token
    meaning: Patroni could not refresh its service account token, so the Kubernetes API may reject its requests.
    versions: ">=2.1.4"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Failed to refresh service account token: (?<error>.{1,500})$'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: Failed to refresh service account token: FileNotFoundError(2, ''No such file or directory'')', fields: {store: kubernetes, error: 'FileNotFoundError(2, ''No such file or directory'')'}}
  - id: kubernetes_selected
    meaning: Patroni selected this Kubernetes API server for its requests.
    versions: ">=2.0.0"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Selected new K8s API server endpoint (?<address>\S+)'
    event: dcs.reconnected
    set: {store: kubernetes}
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Selected new K8s API server endpoint https://192.168.100.31:6443', fields: {store: kubernetes, address: 'https://192.168.100.31:6443'}}
  - id: kubernetes_retrying
    meaning: Patroni is retrying a request to the DCS on another endpoint.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Retrying on \S+'
    examples:
      - {line: '2025-08-10 21:57:31,402 INFO: Retrying on https://10.96.0.1:443'}
  - id: kubernetes_concurrent
    meaning: Patroni's update of a Kubernetes object conflicted with another update.
    versions: ">=2.0.0"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Concurrent update of \S+'
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Concurrent update of pg-cluster'}
  - id: kubernetes_bypass
    meaning: Patroni may not read the endpoints of the Kubernetes API, so it turned bypass_api_service off and uses the service address.
    versions: ">=2.0.0"
    origin: patroni/dcs/kubernetes.py
    pattern: 'Kubernetes RBAC doesn''t allow GET access'
    examples:
      - {line: '2025-08-10 21:57:31,402 WARNING: Kubernetes RBAC doesn''t allow GET access to the ''kubernetes'' endpoint in the ''default'' namespace. Disabling ''bypass_api_service''.'}
  - id: kubernetes_cache_refused
    meaning: The Kubernetes API refuses to list or watch the cluster's objects, so Patroni cannot see the cluster's state.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    pattern: 'ObjectCache\.run (?<error>ApiException\(.*)'
    event: dcs.unreachable
    set: {store: kubernetes}
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: ObjectCache.run ApiException()', fields: {store: kubernetes, error: ApiException()}}
  - id: kubernetes_cache
    meaning: Patroni's watch on Kubernetes objects failed and is being restarted.
    versions: "all (>=1.6)"
    origin: patroni/dcs/kubernetes.py
    pattern: 'ObjectCache\.run '
    examples:
      - {line: '2025-08-10 21:57:31,402 ERROR: ObjectCache.run ProtocolError(''Connection broken: InvalidChunkLength(got length b\''\'', 0 bytes read)'', ...)'}
