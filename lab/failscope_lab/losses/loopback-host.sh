# Process 1 of the host $1, whose files are in the current folder. It starts Patroni, and outlives it.
set -e
hostname "$1"
# What this machine has installed or logged is no part of the cluster.
for folder in /run /dev/shm /etc/haproxy /etc/pgbouncer /etc/postgresql /etc/systemd/system; do
  if [ -d $folder ]; then mount -t tmpfs none $folder; fi
done
mkdir -p -m 755 /run/sshd /run/postgresql log/patroni log/postgresql
chown postgres: . log/* /run/postgresql
mount --bind . /var/lib/postgresql
mount --bind log /var/log
mount --bind patroni /etc/patroni
mount --bind hosts /etc/hosts
touch booted
cd /
setpriv --reuid=postgres --regid=postgres --init-groups /usr/bin/patroni /etc/patroni/config.yml &
sleep infinity &
wait
