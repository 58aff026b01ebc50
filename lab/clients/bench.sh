#!/bin/bash
until pgbench --initialize --quiet; do
  echo 'waiting for the database...'
  sleep 3
done
[[ $* != *--select-only* ]] || export PGHOST=$READ_HOST PGPORT=$READ_PORT
# pgbench gives up when it loses its connections.
while true; do
  pgbench --no-vacuum --client 2 --rate 10 --time 3600 --progress 1 "$@"
  sleep 1
done
