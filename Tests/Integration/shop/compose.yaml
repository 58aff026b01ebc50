# A stack unlike the lab's: one etcd, members that start as root, three names for each, and PostgreSQL's log in files.
x-member: &member
  image: failscope-lab/member:5.0.0
  user: root
  command: ["sh", "-c", "exec setpriv --reuid postgres --regid postgres --init-groups patroni /srv/ha/node.yml"]
  volumes: ["./node.yml:/srv/ha/node.yml:ro", "/var/lib/postgresql"]

services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.17
    command: etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
  db-a:
    <<: *member
    environment:
      PATRONI_NAME: alpha
      PATRONI_RESTAPI_CONNECT_ADDRESS: db-a:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: db-a:5432
      PATRONI_SUPERUSER_PASSWORD: swordfish-variable
  db-b:
    <<: *member
    environment:
      PATRONI_NAME: beta
      PATRONI_RESTAPI_CONNECT_ADDRESS: db-b:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: db-b:5432
      PATRONI_SUPERUSER_PASSWORD: swordfish-variable
