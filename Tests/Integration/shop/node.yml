scope: orders
restapi: {listen: "0.0.0.0:8008"}
etcd3: {hosts: "etcd:2379"}
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    postgresql:
      use_pg_rewind: true
      parameters: {logging_collector: "on", log_filename: postgresql-%a.log, log_timezone: Asia/Tokyo, shared_buffers: 16MB}
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/orders
  bin_dir: /usr/lib/postgresql/15/bin
  pgpass: /tmp/pgpass
  authentication:
    superuser: {username: postgres}
    replication: {username: copier, password: swordfish-file}
  pg_hba:
    - local all all peer
    - host replication copier all scram-sha-256
    - host all all all scram-sha-256
