"""What the Python clients share. failscope_lab/drivers/attempt.py describes what every client does."""
import logging
import sys
import time

READ = "SELECT price FROM prices WHERE item = 'book'"


def start_logging() -> None:
    logging.Formatter.converter = time.gmtime
    logging.addLevelName(logging.WARNING, "WARN")
    logging.basicConfig(format="%(asctime)s.%(msecs)03dZ %(levelname)s %(message)s", datefmt="%Y-%m-%dT%H:%M:%S")


def pause() -> None:
    sys.stdin.readline()
