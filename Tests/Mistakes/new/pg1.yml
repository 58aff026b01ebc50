scope: shop
name: pg1
restapi:
  listen: 0.0.0.0:8008
  connect_address: 192.0.2.1:8008
etcd:
  hosts: 192.0.2.7:2379,192.0.2.8:2379
bootstrap:
  initdb: [data-checksums]
  pg_hba:
    - host all all all md5
    - host replication copier all md5
  dcs:
    ttl: 20
    retry_timeout: 30
    postgresql:
      use_slots: false
      parameters:
        synchronous_standby_names: pg2
postgresql:
  listen: 0.0.0.0:5432
  connect_address: 192.0.2.1:5432
  authentication:
    superuser: {username: postgres}
    replication: {username: copier}
    rewind: {username: rewinder}
watchdog:
  mode: "off"
maximum_lag_on_failover: 4096
