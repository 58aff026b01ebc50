"""Saves one order with asyncpg."""
import asyncio
import logging

import asyncpg
import shop


async def save_order() -> None:
    connection = await asyncpg.connect(timeout=3)
    # The event loop goes on during a pause, as it does in a service.
    await asyncio.to_thread(shop.pause)
    async with connection.transaction():
        price = await connection.fetchval(shop.READ)
        await asyncio.to_thread(shop.pause)
        await connection.execute("INSERT INTO orders (id, total) VALUES ($1, $2)", 1001, price)


shop.start_logging()
try:
    asyncio.run(save_order())
except Exception as error:
    logging.exception("could not save the order: %s", error)
