#!/bin/bash
# The client of docker-compose.yml: writes a row and reads the table once a second, each time over a new connection.
# It prints the lines of `failscope monitor`, and needs only psql. The variables PGHOST, PGUSER and so on say where.
export TZ=UTC PGCONNECT_TIMEOUT=3
trap exit TERM INT

say() { printf '[%(%T)T] %s\n' -1 "$1"; }

# An INSERT answers before its commit, so only psql's exit status shows that the row is written.
run() { # operation, statement that returns the rest of the line
  local answer
  answer=$(timeout 5 psql --no-psqlrc --no-password --quiet --tuples-only --no-align --command "$2" 2>&1)
  case $? in
    0) say "$1: ${answer##*$'\n'}" && return ;;
    124) answer='timeout expired' ;;
  esac
  answer=${answer%%$'\n'*}
  answer=${answer#psql: error: connection to server * failed: }
  say "$1 ERROR: ${answer#*:  }"
  failures=$((failures + 1))
  return 1
}

create='SET LOCAL client_min_messages = warning;
  CREATE TABLE IF NOT EXISTS test_data (id bigserial PRIMARY KEY, data text NOT NULL, created_at timestamptz NOT NULL DEFAULT now());'
row="format('ID=%s, Data=%L', id, data)"
number=1 failures=0
while :; do
  sleep 1 &
  overcome=0
  if run WRITE "$create INSERT INTO test_data (data) VALUES ('Test data #$number') RETURNING $row"; then
    create='' number=$((number + 1)) overcome=$failures failures=0
    # For the container's health check.
    [ $number != 5 ] || touch "${TMPDIR:-/tmp}/writes-work"
  fi
  run READ "SELECT concat('Total records=', count(*), (SELECT ', Latest: ' || $row FROM test_data ORDER BY id DESC LIMIT 1)) FROM test_data"
  [ "$overcome" = 0 ] || say "Connection restored after $overcome failures"
  wait
done
