#!/bin/bash
# Pid 1 of a container that runs keepalived beside a proxy.
#   with-keepalived.sh COMMAND…
# A box shares /run with the machine, and keeps its /tmp when it is killed.
rm -f /tmp/*.pid
"$@" &
/usr/sbin/keepalived --dont-fork --log-console --no-syslog --vrrp --pid /tmp/keepalived.pid --vrrp_pid /tmp/vrrp.pid &
trap 'kill $(jobs -p); wait; exit 0' TERM
wait
