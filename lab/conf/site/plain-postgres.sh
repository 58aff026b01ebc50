#!/bin/bash
# A PostgreSQL without Patroni, which creates its database at the first start, as the official image does.
#   PASSWORD=… plain-postgres.sh BINDIR DATABASE TABLE-DEFINITION
set -eu
export PGDATA=/var/lib/postgresql/data
if [ ! -d "$PGDATA" ]; then
  "$1/initdb" --no-sync --auth-local=trust --auth-host=scram-sha-256 --pwfile=<(echo "$PASSWORD")
  echo 'host all all all scram-sha-256' >> "$PGDATA/pg_hba.conf"
  [ "$2" = postgres ] || "$1/postgres" --single postgres <<< "CREATE DATABASE $2" > /dev/null 2>&1
  "$1/postgres" --single "$2" <<< "$3" > /dev/null 2>&1
fi
# System V memory ends with the box, whereas files in /dev/shm would outlive a kill.
exec "$1/postgres" -c 'listen_addresses=*' -c shared_buffers=16MB -c dynamic_shared_memory_type=sysv
