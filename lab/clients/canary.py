"""Connects with psycopg 3 for each attempt, and prints JSON or, with --csv, a table."""
import csv
import json
import sys
import time
from datetime import datetime

import psycopg

table = csv.writer(sys.stdout) if "--csv" in sys.argv else None
if table:
    table.writerow(["timestamp", "operation", "success", "latency_ms", "error"])
while True:
    began, problem = time.monotonic(), None
    try:
        with psycopg.connect(connect_timeout=2) as connection:
            connection.execute("INSERT INTO canary DEFAULT VALUES")
    except psycopg.Error as error:
        problem = str(error).partition("\n")[0]
    now, took = datetime.now(), round((time.monotonic() - began) * 1000, 1)
    if table:
        table.writerow([now.isoformat(), "insert", problem is None, took, problem])
    else:
        print(json.dumps({"ts": now.astimezone().isoformat(), "check": "db_write", "ok": problem is None, "ms": took, "error": problem}))
    time.sleep(0.5)
