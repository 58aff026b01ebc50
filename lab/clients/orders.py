"""Logs each order after its commit. It numbers them itself, because a sequence may repeat numbers after a failover."""
import itertools
import logging
import time
from contextlib import closing

import psycopg2

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
for number in itertools.count(1):
    try:
        with closing(psycopg2.connect(connect_timeout=3, tcp_user_timeout=3000)) as connection:
            with connection, connection.cursor() as cursor:
                cursor.execute("INSERT INTO orders (batch) VALUES (%s)", [number])
                cursor.execute("SAVEPOINT items")
                cursor.execute("INSERT INTO items (batch) VALUES (%s), (%s)", [number, number])
            logging.info("insert ok id=%d", number)
    except psycopg2.Error as error:
        logging.error("insert failed: %s", " ".join(str(error).split()))
    time.sleep(0.5)
