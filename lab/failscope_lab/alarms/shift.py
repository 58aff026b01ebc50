"""One run: noise alone, then one trouble after another while the noise goes on."""
import json
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path

from .. import wire
from . import judging, watcher
from .judging import Alert, Episode
from .noise import Noise
from .shop import Shop
from .troubles import TROUBLES


@dataclass(frozen=True)
class Times:
    """All in seconds."""

    noise: float
    alert_within: float
    end_within: float
    hold: float


def run(failscope: str, name: str, troubles: list[str], times: Times, folder: Path) -> int:
    """1 if an alert is missing or extra, 2 if the run did not go as planned."""
    alerts: list[Alert] = []
    episodes: list[Episode] = []
    problems: list[str] = []
    folder.mkdir(parents=True, exist_ok=True)
    shop = Shop(name)
    shop.cluster.claim()
    noise = Noise(shop)
    try:
        with watcher.receiving(alerts, folder / "alerts.ndjson") as url, watcher.watching(failscope, shop, url, folder) as tail:
            shop.open()
            with noise:
                announce("noise")
                shop.idle(times.noise)
                noise.end_calm()
                for trouble in dict.fromkeys(troubles):
                    save(folder, episodes, noise)
                    episodes.append(play(shop, trouble, times, alerts))
            received = list(alerts)
            if tail.poll() is not None:
                problems.append(f"failscope tail ended with status {tail.returncode}")
    except (OSError, RuntimeError, wire.ServerError) as error:
        received = alerts
        problems.append(str(error))
    finally:
        shop.down()
        save(folder, episodes, noise)
    problems += noise.problems()
    print(judging.table(episodes, received), *(f"NOT AS PLANNED: {problem}" for problem in problems), sep="\n")
    return 2 if problems else 0 if judging.holds(episodes, received) else 1


def play(shop: Shop, trouble: str, times: Times, alerts: list[Alert]) -> Episode:
    def wait(since: float, find: Callable[[list[Alert]], Alert | None], limit: float) -> None:
        shop.idle(since + times.hold - time.time())
        with suppress(TimeoutError):
            shop.until(lambda: find(alerts), "alert", since + limit - time.time())

    announce(f"{trouble}: making")
    episode, steps = Episode(trouble, time.time()), TROUBLES[trouble](shop)
    logs = next(steps)
    shop.until(lambda: shop.has_logged(logs, episode.made), f"line with '{logs}'")
    wait(episode.made, episode.alert, times.alert_within)
    announce(f"{trouble}: repairing")
    episode.repaired = time.time()
    next(steps, None)
    wait(episode.repaired, episode.end, times.end_within)
    episode.left = time.time()
    return episode


def announce(text: str) -> None:
    print(time.strftime("%H:%M:%S", time.gmtime()), text, file=sys.stderr)


def save(folder: Path, episodes: list[Episode], noise: Noise) -> None:
    (folder / "troubles.json").write_text(json.dumps([asdict(episode) for episode in episodes], indent=1) + "\n")
    (folder / "noise.tsv").write_text("".join(f"{at:.3f}\t{kind.name}\n" for at, kind in noise.made))
