#!/bin/bash
export PGCONNECT_TIMEOUT=2
while true; do
  if node=$(psql -qAtc 'INSERT INTO heartbeat DEFAULT VALUES RETURNING inet_server_addr()' 2>&1); then
    echo "$(date '+%F %T') insert OK on $node"
  else
    echo "$(date '+%F %T') insert FAILED: $node"
  fi
  sleep 1
done
