"""Which alerts were due, and which were too many."""
import math
from dataclasses import dataclass


@dataclass(frozen=True)
class Alert:
    at: float
    action: str
    incident: str
    title: str = ""


@dataclass
class Episode:
    """When the making and the repair of a trouble began, and when the wait for its end was over."""

    trouble: str
    made: float
    repaired: float = math.inf
    left: float = math.inf

    def alert(self, alerts: list[Alert]) -> Alert | None:
        return next((a for a in alerts if a.action == "opened" and self.made <= a.at < self.repaired), None)

    def end(self, alerts: list[Alert]) -> Alert | None:
        if (alert := self.alert(alerts)) is None:
            return None
        return next((a for a in alerts if a.action == "closed" and a.incident == alert.incident and self.repaired <= a.at < self.left), None)


def extras(episodes: list[Episode], alerts: list[Alert]) -> list[Alert]:
    due = [alert for episode in episodes for alert in (episode.alert(alerts), episode.end(alerts))]
    return [alert for alert in alerts if alert not in due]


def holds(episodes: list[Episode], alerts: list[Alert]) -> bool:
    return all(episode.end(alerts) for episode in episodes) and not extras(episodes, alerts)


def table(episodes: list[Episode], alerts: list[Alert]) -> str:
    def delay(alert: Alert | None, since: float) -> str:
        return f"{alert.at - since:.0f} s" if alert else "MISSED"

    def part(alert: Alert) -> str:
        return next((episode.trouble for episode in reversed(episodes) if episode.made <= alert.at), "noise")

    extra = extras(episodes, alerts)
    count = [part(alert) for alert in extra].count
    rows = ["| part | alert after | end after | extra | title |", "| --- | --- | --- | --- | --- |", f"| noise | | | {count('noise')} | |"]
    for episode in episodes:
        alert = episode.alert(alerts)
        rows.append(f"| {episode.trouble} | {delay(alert, episode.made)} | {delay(episode.end(alerts), episode.repaired)}"
                    f" | {count(episode.trouble)} | {alert.title if alert else ''} |")
    return "\n".join(rows + [f"EXTRA in {part(alert)}: {alert.action} {alert.incident}: {alert.title}" for alert in extra])
