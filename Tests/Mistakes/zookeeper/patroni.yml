scope: shop
name: pg1
restapi:
  listen: 0.0.0.0:8008
  connect_address: 192.0.2.1:8008
zookeeper:
  hosts: ['192.0.2.11:2181', '192.0.2.12:2181', '192.0.2.13:2181']
bootstrap:
  dcs:
    ttl: 130
    loop_wait: 10
    retry_timeout: 60
    failsafe_mode: true
    synchronous_cross_site: remote-only
    postgresql:
      use_pg_rewind: true
  initdb: [data-checksums]
  pg_hba: [host replication replicator all scram-sha-256, host all all all scram-sha-256]
postgresql:
  listen: 0.0.0.0:5432
  connect_address: 192.0.2.1:5432
  data_dir: /var/lib/postgresql/data
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator}
    rewind: {username: rewinder}
