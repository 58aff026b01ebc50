# The members and the pooler of docker-compose.yml. One base, so that all run what Debian ships.
FROM debian:bookworm-20241223-slim AS base
ENV DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8

# Patroni over PostgreSQL. The package must not create a cluster of its own: Patroni does that.
FROM base AS member
ARG PATRONI_VERSION=5.0.0
RUN mkdir -p /etc/postgresql-common \
    && echo "create_main_cluster = false" > /etc/postgresql-common/createcluster.conf \
    && apt-get update \
    && apt-get install -y --no-install-recommends postgresql-15 python3 python3-venv curl \
    && rm -rf /var/lib/apt/lists/* \
    && python3 -m venv /opt/patroni \
    && /opt/patroni/bin/pip install --no-cache-dir "patroni[etcd3]==${PATRONI_VERSION}" "psycopg2-binary==2.9.10"
ENV PATH=/opt/patroni/bin:$PATH PYTHONUNBUFFERED=1
USER postgres
CMD ["patroni", "/etc/patroni.yml"]

FROM base AS pooler
RUN apt-get update \
    && apt-get install -y --no-install-recommends pgbouncer postgresql-client-15 \
    && rm -rf /var/lib/apt/lists/*
USER postgres
CMD ["pgbouncer", "/etc/pgbouncer/pgbouncer.ini"]

# For the random stacks of `make heal`: a member with its own pooler, and what lab/clients needs.
FROM member AS pooled
USER root
RUN apt-get update && apt-get install -y --no-install-recommends pgbouncer && rm -rf /var/lib/apt/lists/*
USER postgres

# For stacks with Consul: a member with Patroni's library for it, and a server. The lab mounts the program, which Debian 12 lacks.
FROM pooled AS full-member
USER root
RUN pip install --no-cache-dir "patroni[consul]"
USER postgres

FROM base AS consul
CMD ["consul", "agent", "-config-file=/etc/consul.json"]

FROM member AS client
USER root
RUN mkdir -p /usr/share/man/man1 \
    && apt-get update \
    && apt-get install -y --no-install-recommends default-jdk-headless libpostgresql-jdbc-java libhikaricp-java libslf4j-java \
        python3-psycopg python3-psycopg2 tzdata \
    && rm -rf /var/lib/apt/lists/*
USER postgres

# For `make heal HOSTS=1`: a Debian host with the units of its packages, which the lab starts.
FROM member AS host
USER root
RUN apt-get update \
    && apt-get install -y --no-install-recommends systemd dbus openssh-server sudo procps iproute2 \
        patroni python3-etcd etcd-server etcd-client haproxy pgbouncer \
    && rm -rf /var/lib/apt/lists/* /opt/patroni /var/lib/dbus/machine-id \
    && : > /etc/machine-id \
    && systemctl disable patroni etcd haproxy pgbouncer postgresql \
    && systemctl mask timers.target getty.target systemd-sysctl systemd-binfmt systemd-modules-load proc-sys-fs-binfmt_misc.automount \
    && printf '[Journal]\nReadKMsg=no\nAudit=\n' > /etc/systemd/journald.conf \
    && useradd --create-home --password '*' --shell /bin/bash dba \
    && echo 'dba ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/dba
ENV container=docker
# systemd needs to write to the container's own control group, of version 1 or 2, and no further right to mount.
CMD ["sh", "-c", "mount -o remount,bind,rw /sys/fs/cgroup/systemd || mount -o remount,bind,rw /sys/fs/cgroup; exec setpriv --bounding-set -sys_admin /lib/systemd/systemd"]
