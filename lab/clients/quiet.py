"""An application that logs only errors: those of its writes, and those of the Redis that CACHE may name as HOST:PORT."""
import os
import socket
import sys
import threading
import time

import psycopg2
from application import Database, log


def keep_sessions(wording: str, cache: str) -> None:
    host, port = cache.split(":")
    while True:
        try:
            with socket.create_connection((host, int(port)), timeout=2) as link:
                link.sendall(b"SET session 1\r\n")
                if not link.recv(100):
                    raise ConnectionError("Connection closed by server.")
        except OSError as error:
            log(wording, "error", f"could not store session in {cache}", error)
        time.sleep(2)


def main(wording: str) -> None:
    if cache := os.environ.get("CACHE"):
        threading.Thread(target=keep_sessions, args=(wording, cache), daemon=True).start()
    database = Database()
    while True:
        try:
            database.execute("INSERT INTO purchases (note) VALUES ('order')")
        except psycopg2.Error as error:
            log(wording, "error", "could not save order", error)
        time.sleep(0.5)


main(sys.argv[1])
