"""Saves one order with psycopg 3 and its pool."""
import logging

import shop
from psycopg_pool import ConnectionPool


def save_order() -> None:
    with ConnectionPool(min_size=1, timeout=5, kwargs={"connect_timeout": 3}) as pool, pool.connection() as connection:
        shop.pause()
        (price,) = connection.execute(shop.READ).fetchone()
        shop.pause()
        connection.execute("INSERT INTO orders (id, total) VALUES (%s, %s)", [1001, price])


shop.start_logging()
try:
    save_order()
except Exception as error:
    logging.exception("could not save the order: %s", error)
