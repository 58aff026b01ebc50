"""Runs clusters side by side, each in a process of its own."""
import multiprocessing
import signal
from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

Task = TypeVar("Task")
Outcome = TypeVar("Outcome")


def side_by_side(work: Callable[[Task], Outcome], tasks: Iterable[Task], jobs: int) -> Iterator[Outcome]:
    # Ctrl-C reaches a worker only as the pool's SIGTERM, since a second signal would interrupt its clearing up.
    with multiprocessing.get_context("fork").Pool(jobs, signal.signal, (signal.SIGINT, lambda *_: None), maxtasksperchild=1) as pool:
        yield from pool.imap_unordered(work, tasks)
        # A worker that has just been forked may miss that SIGTERM, and would be waited for without end.
        pool.close()
        pool.join()
