# Boots host number $1 in namespaces of its own, with the files, names and tags of Debian's packages for PostgreSQL $2.
set -e
address=192.0.2.$1
hostname "db$1"
mount -t tmpfs -o mode=755 none /run
mkdir /run/sshd /run/upper /run/work
mount -t overlay none -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work /etc
for folder in /var/log /var/lib/postgresql /var/lib/etcd /var/lib/haproxy /etc/postgresql; do mount -t tmpfs -o mode=755 none $folder; done
mount -t tmpfs none /dev/shm
install -d -o postgres -g postgres /var/lib/postgresql /etc/postgresql /run/postgresql
install -d -g postgres -m 1775 /var/log/postgresql
install -d -g adm -m 2755 /run/log/journal
mkdir /run/haproxy /var/lib/haproxy/dev
ln -sf /usr/share/zoneinfo/Europe/Berlin /etc/localtime
printf '%032d\n' "$1" > /etc/machine-id
printf '[Journal]\nReadKMsg=no\nAudit=\n' > /etc/systemd/journald.conf
useradd -p '*' -d / guest
useradd -p '*' -d / -G adm reader
echo 'guest ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers
printf '127.0.0.1 localhost\n192.0.2.1 db1\n192.0.2.2 db2\n192.0.2.3 db3\n' > /etc/hosts

until ip address add "$address/24" dev eth0 2> /dev/null; do sleep 0.1; done
ip link set lo up
ip link set eth0 up

/lib/systemd/systemd-journald &
until [ -S /run/systemd/journal/stdout ]; do sleep 0.1; done
/usr/sbin/sshd -f /dev/null -h "$PWD/key" -o AuthorizedKeysFile="$PWD/key.pub" -o StrictModes=no

# With its default timers, etcd takes much CPU time, and holds elections on a busy machine.
cat > /etc/default/etcd << END
ETCD_NAME=db$1
ETCD_HEARTBEAT_INTERVAL=300
ETCD_ELECTION_TIMEOUT=3000
ETCD_DATA_DIR=/var/lib/etcd/default
ETCD_LISTEN_PEER_URLS=http://$address:2380
ETCD_LISTEN_CLIENT_URLS=http://$address:2379
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$address:2380
ETCD_ADVERTISE_CLIENT_URLS=http://$address:2379
ETCD_INITIAL_CLUSTER=db1=http://192.0.2.1:2380,db2=http://192.0.2.2:2380,db3=http://192.0.2.3:2380
END

printf 'etcd3:\n  hosts: 192.0.2.1:2379,192.0.2.2:2379,192.0.2.3:2379\n' > /etc/patroni/dcs.yml
pg_createconfig_patroni --hostip="$address" --network=192.0.2.0/24 --port=5432 "$2" shop
# The watchdog device is that of the machine which runs the test.
printf 'watchdog:\n  mode: "off"\n' >> "/etc/patroni/$2-shop.yml"

if [ "$1" = 3 ]; then
  # The kernel's log and /dev/log are that machine's, too.
  sed -i -e /imklog/d -e 's/load="imuxsock"/& SysSock.Use="off"/' /etc/rsyslog.conf
  rsyslogd
fi
touch "booted$1"
wait
