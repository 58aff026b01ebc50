"""Saves one order with SQLAlchemy on psycopg2."""
import logging

import shop
from sqlalchemy import create_engine, text


def save_order() -> None:
    engine = create_engine("postgresql+psycopg2://", connect_args={"connect_timeout": 3}, future=True)
    with engine.begin() as connection:
        shop.pause()
        price = connection.scalar(text(shop.READ))
        shop.pause()
        connection.execute(text("INSERT INTO orders (id, total) VALUES (:id, :total)"), {"id": 1001, "total": price})


shop.start_logging()
try:
    save_order()
except Exception as error:
    logging.exception("could not save the order: %s", error)
