"""Saves one order with psycopg2."""
import logging

import psycopg2
import shop


def save_order() -> None:
    connection = psycopg2.connect(connect_timeout=3)
    shop.pause()
    cursor = connection.cursor()
    cursor.execute(shop.READ)
    (price,) = cursor.fetchone()
    shop.pause()
    cursor.execute("INSERT INTO orders (id, total) VALUES (%s, %s)", [1001, price])
    connection.commit()


shop.start_logging()
try:
    save_order()
except Exception as error:
    logging.exception("could not save the order: %s", error)
