# keepalived and vip-manager, which move a virtual address to the node that shall answer. Their lines tell where the address
# goes; whether a server can be written to, others tell.
component: vip
name: keepalived and vip-manager
role: runtime
versions: "keepalived 1.2 to 2.3, vip-manager 1 to 4"
programs: [Keepalived_vrrp, Keepalived, keepalived, vip-manager]
levels: {DEBUG: debug, INFO: info, WARN: warning, ERROR: error, FATAL: fatal}
heads:
  # keepalived with --log-console, as in a container
  - id: console
    layout: '{skip} {time Mon D hh:mm:ss YYYY}: {message}'
    example: 'Sat Jan  9 16:20:00 2027: (VI_1) Entering MASTER STATE'
  # vip-manager up to 2, and since 3
  - id: go
    layout: '{time YYYY/MM/DD hh:mm:ss} {message}'
    named_only: true
    example: '2025/01/27 21:40:53 IP address 192.168.100.5/24 state is false, desired true'
  - id: zap
    layout: '{time YYYY-MM-DDThh:mm:ss[.S]}{zone} {level} {message}'
    named_only: true
    example: '2025-05-02T19:34:59.978+0300 INFO IP address 192.168.100.5/24 is down, must be down'

messages:
  - id: vip_state
    meaning: vip-manager checked whether this node has the virtual IP address, and whether it should according to the leader lock.
    versions: "vip-manager"
    origin: ipmanager/ip_manager.go
    pattern: 'IP address \S{2,45} (?:state )?is (?<state>\w+), (?:desired|must be) \w+'
    event: runtime.address
    examples:
      - {line: '2025/01/27 21:40:53 IP address 192.168.100.5/24 state is false, desired true', fields: {state: 'false'}}
      - {line: '2025-05-02T19:34:59.978+0300 INFO IP address 192.168.100.5/24 is down, must be down', fields: {state: down}}
  - id: vip_note
    meaning: vip-manager logged its configuration, the current leader, a move of the address or a problem with ARP.
    versions: "vip-manager"
    origin: main.go
    pattern: '(?:current leader from DCS: |No arp client available|Problems with producing the arp client|This is the config that will be used|(?:Configuring|Removing) address |Sent gratuitous ARP |Current (?:value|leader) from DCS:|Setting WATCH on )'
    examples:
      - {line: '2025/01/27 21:40:53 current leader from DCS: pg1'}
  - id: vip_failed
    meaning: vip-manager could not add or remove the virtual IP address, so clients may not reach the primary.
    versions: "vip-manager"
    origin: ipmanager/ip_manager.go
    pattern: '(?<error>(?:Error while acquiring|Failed to configure) virtual ip|Error running ip address [^\n]{1,200})'
    event: fault.other
    set: {reason: no_address}
    examples:
      - {line: '2025/01/27 21:40:53 Error while acquiring virtual ip for this machine', fields: {error: Error while acquiring virtual ip, reason: no_address}}
  - id: vip_blind
    meaning: vip-manager could not find out who leads, so the virtual IP address may be on the wrong node or on none.
    versions: "vip-manager"
    origin: checker
    pattern: '(?<error>(?:patroni )?REST API error|(?:etcd|consul) error|Failed to get (?:value from etcd|etcd value))'
    event: fault.other
    examples:
      - {line: '2025-05-02T19:34:59.978+0300 ERROR patroni REST API error:Get "http://192.168.100.10:8008/leader": EOF', fields: {error: patroni REST API error}}
  - id: vip_moves
    meaning: vip-manager checked whether this node has the virtual IP address; it adds or removes the address to match the leader lock.
    versions: "vip-manager"
    origin: ipmanager/ip_manager.go
    headless: true
    pattern: '(?:20\d\d/\d\d/\d\d [\d:]{8} )?IP address [\da-fA-F:.]{2,45}/\d+ (?:state )?is (?<state>true|false), (?:desired|must be) (?:true|false)'
    contains:
      - ' is true, desired true'
      - ' is true, desired false'
      - ' is true, must be true'
      - ' is true, must be false'
      - ' is false, desired true'
      - ' is false, desired false'
      - ' is false, must be true'
      - ' is false, must be false'
    event: runtime.address
    examples:
      - {line: 'IP address 192.168.100.5/24 state is false, desired true', fields: {state: 'false'}}
  - id: fault_state
    meaning: This node cannot hold the virtual address, because a check failed or its network is down.
    versions: "keepalived"
    origin: keepalived/vrrp/vrrp.c
    headless: true
    pattern: '(?:VRRP_Instance)?\((?<value>[\w.-]{1,60})\) (?<error>(?:Entering|Now in) FAULT (?:STATE|state))'
    contains: [') Entering FAULT STATE', ') Entering FAULT state', ') Now in FAULT STATE', ') Now in FAULT state']
    event: fault.other
    set: {reason: address_fault}
    examples:
      - {line: '(VI_1) Entering FAULT STATE', fields: {value: VI_1, error: Entering FAULT STATE, reason: address_fault}}
      - {line: 'VRRP_Instance(VI_1) Now in FAULT state', fields: {value: VI_1, error: Now in FAULT state, reason: address_fault}}
  - id: master_state
    meaning: keepalived put the virtual IP address on this node.
    versions: "keepalived"
    origin: keepalived/vrrp/vrrp.c
    headless: true
    pattern: '(?:VRRP_Instance)?\((?<value>[\w.-]{1,60})\) Entering (?<state>MASTER) STATE'
    contains: ') Entering MASTER STATE'
    event: runtime.address
    set: {reason: changed}
    examples:
      - {line: '(VI_1) Entering MASTER STATE', fields: {value: VI_1, state: MASTER, reason: changed}}
      - {line: 'VRRP_Instance(VI_1) Entering MASTER STATE', fields: {value: VI_1, state: MASTER, reason: changed}}
  - id: backup_state
    meaning: 'keepalived is now in the BACKUP state: this node does not hold the virtual IP address.'
    versions: "keepalived"
    origin: keepalived/vrrp/vrrp.c
    headless: true
    pattern: '(?:VRRP_Instance)?\((?<value>[\w.-]{1,60})\) Entering (?<state>BACKUP) STATE'
    contains: ') Entering BACKUP STATE'
    event: runtime.address
    set: {reason: changed}
    examples:
      - {line: '(VI_1) Entering BACKUP STATE', fields: {value: VI_1, state: BACKUP, reason: changed}}
      - {line: '(VI_1) Entering BACKUP STATE (init)', fields: {value: VI_1, state: BACKUP, reason: changed}}
  - id: check_failed
    meaning: keepalived's check of this node failed, which may move the virtual address away.
    versions: "keepalived"
    origin: keepalived/vrrp/vrrp_track.c
    headless: true
    pattern: '(?:Script `[\w.-]{1,60}` now returning [1-9]|VRRP_Script\([\w.-]{1,60}\) (?:failed|timed out))'
    examples:
      - {line: 'VRRP_Script(chk_haproxy) failed (exited with status 1)'}
      - {line: 'Script `chk_haproxy` now returning 1'}
  - id: keepalived_note
    meaning: keepalived logged a detail of its checks, priorities or VRRP messages.
    versions: "keepalived"
    origin: keepalived/vrrp
    headless: true
    pattern: '(?:VRRP_Script\([\w.-]{1,60}\) |(?:VRRP_Instance)?\([\w.-]{1,60}\) (?:Changing effective priority|Received (?:higher|lower|advert)|Master received advert|Receive advertisement|received (?:higher|lower)|sending |removing |setting )|Starting VRRP child process|Sending gratuitous ARP on )'
    contains:
      - 'VRRP_Script('
      - ') Changing effective priority'
      - ') Received higher'
      - ') Received lower'
      - ') Received advert'
      - ') Master received advert'
      - ') Receive advertisement'
      - ') received higher'
      - ') received lower'
      - ') sending '
      - ') removing '
      - ') setting '
      - 'Starting VRRP child process'
      - 'Sending gratuitous ARP on '
    examples:
      - {line: 'VRRP_Script(chk_haproxy) succeeded'}
      - {line: '(VI_1) Changing effective priority from 100 to 102'}

  # A message without a prefix is not tried behind one, so the console's messages have their own entries.
  - id: console_state
    meaning: keepalived took the virtual IP address on this node (MASTER), or does not hold it (BACKUP).
    versions: "keepalived"
    origin: keepalived/vrrp/vrrp.c
    heads: [console]
    pattern: '(?:VRRP_Instance)?\((?<value>[\w.-]{1,60})\) Entering (?<state>MASTER|BACKUP) STATE'
    contains: [' MASTER STATE', ' BACKUP STATE']
    event: runtime.address
    set: {reason: changed}
    examples:
      - {line: 'Sat Jan  9 16:20:00 2027: (VI_1) Entering MASTER STATE', fields: {value: VI_1, state: MASTER, reason: changed}}
      - {line: 'Sat Jan  9 16:21:09 2027: (VI_1) Entering BACKUP STATE', fields: {value: VI_1, state: BACKUP, reason: changed}}
  - id: console_fault
    meaning: keepalived gave up the virtual IP address on this node, because a check or an interface failed.
    versions: "keepalived"
    origin: keepalived/vrrp/vrrp.c
    heads: [console]
    pattern: '(?:VRRP_Instance)?\((?<value>[\w.-]{1,60})\) (?<error>(?:Entering|Now in) FAULT (?:STATE|state))'
    contains: [') Entering FAULT', ') Now in FAULT']
    event: fault.other
    set: {reason: address_fault}
    examples:
      - {line: 'Sat Jan  9 16:22:31 2027: (VI_1) Entering FAULT STATE', fields: {value: VI_1, error: Entering FAULT STATE, reason: address_fault}}
  - id: console_note
    meaning: keepalived logged its start or stop, the result of a check, or an advertisement.
    versions: "keepalived"
    origin: keepalived/core/main.c
    heads: [console]
    pattern: '(?:VRRP_Script\(|Script `|(?:VRRP_Instance)?\([\w.-]{1,60}\) |Start(?:ing|up) |Stopp(?:ing|ed)|Running on |Command line: |Configuration file |NOTICE: |Sending gratuitous ARP on )'
    examples:
      - {line: 'Sat Jan  9 16:19:57 2027: VRRP_Script(chk_haproxy) succeeded'}
      - {line: 'Sat Jan  9 16:19:56 2027: Starting Keepalived v2.2.7 (01/16,2022)'}
