services:
  pg1:
    image: patroni
    volumes: [./patroni.yml:/patroni.yml]
    environment: [PATRONI_NAME=pg1, PATRONI_POSTGRESQL_CONNECT_ADDRESS=pg1:5432]
  pg2:
    image: patroni
    volumes: [./patroni.yml:/patroni.yml]
    environment: [PATRONI_NAME=pg2, PATRONI_POSTGRESQL_CONNECT_ADDRESS=pg2:5432]
  pg3:
    image: patroni
    volumes: [./patroni.yml:/patroni.yml]
    environment: [PATRONI_NAME=pg3, PATRONI_POSTGRESQL_CONNECT_ADDRESS=pg3:5432]
  proxy:
    image: haproxy
    volumes: [./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg]
  store:
    image: etcd
    command: >
      etcd --advertise-client-urls http://store:2379
