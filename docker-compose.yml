# A PostgreSQL HA cluster to break and to read: three etcd members, two PostgreSQL members under Patroni, HAProxy, PgBouncer and a
# client that writes once a second. docs/reference/install.md says how to use it; lab/lab runs the same files without Docker.
#
#   docker compose up --detach --wait
#   docker compose kill pg1                                # the primary; or whatever you would like to understand
#   docker compose logs | failscope
#
# Every port is bound to loopback, and the passwords in lab/lab.env are for that only. Settings: `--env-file lab/lab.env`; without it
# the defaults below are the same.

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.5.17
  command: etcd
  env_file: lab/conf/etcd.env
  healthcheck:
    test: ["CMD", "etcdctl", "endpoint", "health"]
    interval: 2s
    timeout: 3s
    retries: 15
  restart: "no"

x-etcd-environment: &etcd-environment
  ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380

x-member: &member
  image: failscope-lab/member:5.0.0
  build:
    context: lab
    target: member
    args:
      PATRONI_VERSION: 5.0.0
  stop_grace_period: 10s
  restart: "no"
  depends_on:
    etcd1: {condition: service_healthy}
    etcd2: {condition: service_healthy}
    etcd3: {condition: service_healthy}
  healthcheck:
    # 200 as soon as PostgreSQL runs, as primary or replica.
    test: ["CMD", "curl", "-sf", "http://localhost:8008/health"]
    interval: 3s
    timeout: 3s
    retries: 20
    start_period: 10s

x-member-environment: &member-environment
  PATRONI_SCOPE: ${LAB_SCOPE:-demo}
  PATRONI_ETCD3_HOSTS: etcd1:2379,etcd2:2379,etcd3:2379
  PATRONI_SUPERUSER_USERNAME: postgres
  PATRONI_SUPERUSER_PASSWORD: ${LAB_SUPERUSER_PASSWORD:-postgres}
  PATRONI_REPLICATION_USERNAME: replicator
  PATRONI_REPLICATION_PASSWORD: ${LAB_REPLICATION_PASSWORD:-replicator}
  PATRONI_REWIND_USERNAME: rewind
  PATRONI_REWIND_PASSWORD: ${LAB_REWIND_PASSWORD:-rewind}

services:
  etcd1:
    <<: *etcd
    hostname: etcd1
    environment:
      <<: *etcd-environment
      ETCD_NAME: etcd1
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd1:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd1:2380
    volumes: ["etcd1:/var/lib/etcd"]

  etcd2:
    <<: *etcd
    hostname: etcd2
    environment:
      <<: *etcd-environment
      ETCD_NAME: etcd2
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd2:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd2:2380
    volumes: ["etcd2:/var/lib/etcd"]

  etcd3:
    <<: *etcd
    hostname: etcd3
    environment:
      <<: *etcd-environment
      ETCD_NAME: etcd3
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd3:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd3:2380
    volumes: ["etcd3:/var/lib/etcd"]

  pg1:
    <<: *member
    hostname: pg1
    environment:
      <<: *member-environment
      PATRONI_NAME: pg1
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: pg1:5432
      PATRONI_RESTAPI_CONNECT_ADDRESS: pg1:8008
    volumes:
      - ./lab/conf/patroni.yml:/etc/patroni.yml:ro
      - pg1:/var/lib/postgresql

  pg2:
    <<: *member
    hostname: pg2
    # So that pg1 is the first primary.
    depends_on:
      pg1: {condition: service_healthy}
    environment:
      <<: *member-environment
      PATRONI_NAME: pg2
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: pg2:5432
      PATRONI_RESTAPI_CONNECT_ADDRESS: pg2:8008
    volumes:
      - ./lab/conf/patroni.yml:/etc/patroni.yml:ro
      - pg2:/var/lib/postgresql

  haproxy:
    image: haproxy:2.6.6
    hostname: haproxy
    command: ["haproxy", "-W", "-db", "-f", "/etc/haproxy/haproxy.cfg"]
    restart: "no"
    depends_on:
      pg1: {condition: service_healthy}
      pg2: {condition: service_healthy}
    ports:
      - "${LAB_BIND:-127.0.0.1}:${LAB_WRITE_PORT:-5432}:5432"
      - "${LAB_BIND:-127.0.0.1}:${LAB_READ_PORT:-5433}:5433"
      - "${LAB_BIND:-127.0.0.1}:${LAB_STATS_PORT:-7000}:7000"
    volumes:
      - ./lab/conf/haproxy.cfg:/etc/haproxy/haproxy.cfg:ro
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/7000"]
      interval: 3s
      timeout: 3s
      retries: 10

  pgbouncer:
    image: failscope-lab/pooler:1.18
    build:
      context: lab
      target: pooler
    hostname: pgbouncer
    restart: "no"
    depends_on:
      haproxy: {condition: service_healthy}
    ports:
      - "${LAB_BIND:-127.0.0.1}:${LAB_POOLER_PORT:-6432}:6432"
    volumes:
      - ./lab/conf/pgbouncer.ini:/etc/pgbouncer/pgbouncer.ini:ro
      - ./lab/conf/userlist.txt:/etc/pgbouncer/userlist.txt:ro
    healthcheck:
      test: ["CMD", "pg_isready", "-q", "-h", "127.0.0.1", "-p", "6432"]
      interval: 3s
      timeout: 3s
      retries: 10

  monitor:
    # Built for the pooler; it has psql.
    image: failscope-lab/pooler:1.18
    pull_policy: never
    hostname: monitor
    command: ["bash", "/monitor.sh"]
    restart: "no"
    depends_on:
      pgbouncer: {condition: service_healthy}
    environment:
      PGHOST: pgbouncer
      PGPORT: "6432"
      PGUSER: postgres
      PGPASSWORD: ${LAB_SUPERUSER_PASSWORD:-postgres}
    volumes:
      - ./lab/monitor.sh:/monitor.sh:ro
    healthcheck:
      # So that `up --wait` returns when writes work, and the log has a calm beginning.
      test: ["CMD", "test", "-e", "/tmp/writes-work"]
      interval: 3s
      retries: 30

  # The services below are not started by `up`, because their image compiles failscope, which takes 10 to 30 minutes.

  # Tells what happens while it happens: `docker compose --profile live up --detach`, then `docker compose logs -f failscope`,
  # and numbers at http://127.0.0.1:9187/metrics.
  # It reads the project's logs through Docker's socket, which is as much as root on this machine.
  failscope:
    image: failscope-lab/failscope-live:dev
    build:
      context: .
      target: live
    profiles: ["live"]
    command: ["tail", "--compose", "--format", "text", "--metrics", "0.0.0.0:9187"]
    restart: unless-stopped
    depends_on: [monitor]
    ports:
      - "${LAB_BIND:-127.0.0.1}:${LAB_METRICS_PORT:-9187}:9187"
    # `docker compose` wants this file at hand.
    working_dir: /project
    volumes:
      - .:/project:ro
      - ${LAB_DOCKER_SOCKET:-/var/run/docker.sock}:/var/run/docker.sock

  # Reads a log from its standard input, without a network: `docker compose logs | docker compose run --rm -T report`.
  report:
    image: failscope-lab/failscope:dev
    build:
      context: .
      target: program
    profiles: ["report"]
    network_mode: none
    stdin_open: true

volumes:
  etcd1:
  etcd2:
  etcd3:
  pg1:
  pg2:
