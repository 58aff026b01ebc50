# Adds a proxy and a shared archive to compose.yaml. The test writes the members' files.
services:
  db-a:
    volumes: ["archive:/var/tmp", "${HOME}/alpha.yml:/srv/ha/node.yml:ro"]
  db-b:
    volumes: ["archive:/var/tmp", "${HOME}/beta.yml:/srv/ha/node.yml:ro"]
  haproxy:
    image: haproxy:2.6.6
    command: haproxy -W -db -f /usr/local/etc/haproxy/haproxy.cfg
    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]

volumes:
  archive:
