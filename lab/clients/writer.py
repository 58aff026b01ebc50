"""Keeps one connection of psycopg2, and reports with the logging module."""
import logging
import time

import psycopg2

logging.basicConfig(level=logging.INFO, format="%(asctime)s [%(levelname)s] %(message)s")
while True:
    try:
        connection = psycopg2.connect(connect_timeout=3)
        logging.info("Connected to %s:%s", connection.info.host, connection.info.port)
        while True:
            with connection, connection.cursor() as cursor:
                cursor.execute("INSERT INTO events (note) VALUES ('login') RETURNING id")
                (number,) = cursor.fetchone()
            logging.info("Inserted event %d", number)
            time.sleep(1)
    except psycopg2.Error as error:
        logging.error("Database error: %s", error)
        logging.warning("Retrying in 1s...")
        time.sleep(1)
