#!/bin/bash
while sleep 1; do
  date
  psql -c "insert into test (note) values ('hello')"
done
