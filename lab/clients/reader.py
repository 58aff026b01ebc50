"""Only reads, and logs each result."""
import sys
import time

import psycopg2
from application import Database, log

database = Database()
while True:
    try:
        database.execute("SELECT count(*) FROM purchases")
        log(sys.argv[1], "info", "dashboard refreshed")
    except psycopg2.Error as error:
        log(sys.argv[1], "error", "dashboard query failed", error)
    time.sleep(2)
