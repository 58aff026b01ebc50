#!/bin/bash
echo "Writing to $PGHOST:$PGPORT, press Ctrl+C to stop"
for ((i = 1; ; i++)); do
  if timeout 3 psql -c "INSERT INTO ha_test (note) VALUES ('row $i')" >/dev/null 2>&1; then
    echo "[$(date +%T)] ✓ write $i"
  else
    echo "[$(date +%T)] ✗ write $i - database unavailable"
  fi
  sleep 1
done
