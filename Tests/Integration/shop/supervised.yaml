# Changes compose.yaml and checked.yaml: supervisord runs Patroni, etcd is small and wants certificates, and there are a pooler
# and a client. The test writes the files in its home.
x-supervised: &member
  command: supervisord -c /etc/supervisor/supervisord.conf
  volumes:
    - ./supervisord.conf:/etc/supervisor/supervisord.conf:ro
    - ${HOME}/member:/srv/tls:ro
    # This machine's supervisor, which saves an image.
    - /usr/bin/supervisord:/usr/bin/supervisord:ro
    - /usr/bin/supervisorctl:/usr/bin/supervisorctl:ro
    - /usr/lib/python3/dist-packages:/usr/lib/python3/dist-packages:ro

services:
  etcd:
    command: >-
      etcd --listen-client-urls https://0.0.0.0:2379 --advertise-client-urls https://etcd:2379 --quota-backend-bytes 2000000
      --client-cert-auth --trusted-ca-file /tls/ca.crt --cert-file /tls/own.crt --key-file /tls/own.key
    volumes: ["${HOME}/etcd:/tls:ro"]
  db-a: *member
  db-b: *member
  pgbouncer:
    image: failscope-lab/pooler:1.18
    volumes: ["${HOME}/pgbouncer:/etc/pgbouncer:ro"]
  monitor:
    image: failscope-lab/pooler:1.18
    command: bash /monitor.sh
    environment: {PGHOST: haproxy, PGUSER: postgres, PGPASSWORD: swordfish-variable}
    volumes: ["../../../lab/monitor.sh:/monitor.sh:ro"]
  haproxy:
    volumes: ["${HOME}/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
