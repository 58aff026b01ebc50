"""The conditions in a step's sentences, and whether they hold for somebody who looks at the cluster."""
import re
from collections.abc import Callable
from dataclasses import dataclass

from .witness import Witness

CONJUNCTION = r"(?:if|when|once|after)"


@dataclass(frozen=True)
class View:
    """What `docker ps`, `patronictl list`, the logs and `ls` would show. Members are given by any text that names them."""

    witness: Witness
    # The one that the step is about.
    member: str

    def named(self, text: str) -> set[str]:
        return self.witness.site.layout.members_in(self.member if text == "it" else text)

    def leads(self, who: str) -> bool:
        """Without a name, any member but the step's own."""
        meant = self.named(who) or set(self.witness.roles) - self.named("it")
        return any(map(self.has_patroni, meant.intersection(self.witness.primaries())))

    def has_patroni(self, member: str) -> bool:
        return self.witness.site.status(member) == "running" and self.witness.patroni_runs(member)

    def is_watched_or_stopped(self, who: str) -> bool:
        meant = self.named(who) or self.witness.primaries()
        return all(self.has_patroni(member) or self.witness.site.status(member) == "exited" for member in meant)

    def runs(self, who: str) -> bool:
        site = self.witness.site
        meant = self.named(who) or {name for name in site.layout.options.services if who.lower() in (name, site.layout.container(name))}
        return bool(meant) and all(site.status(service) == "running" for service in meant)

    def is_missing(self) -> bool:
        return any(self.witness.roles[member] not in ("primary", "streaming") or not self.has_patroni(member) for member in self.named("it"))

    def is_cut_off(self) -> bool:
        return not self.named("it").isdisjoint(self.witness.site.cuts)

    def logs_damage(self) -> bool:
        site = self.witness.site
        prefixes = {site.layout.prefixes[member] for member in self.named("it")}
        return any(re.search("forked off|not a child of|not in this server's history|has already been removed|valid checkpoint record", line)
                   for file, text in site.logs().items() for line in text.splitlines()
                   if prefixes & {file.removesuffix(".log"), line.partition(" ")[0]})

    def has_copy(self) -> bool:
        return any(path.stat().st_size for path in self.witness.site.home.glob("*-diverged*"))


WHO = r"((?:the |another )?\S+)"
# What follows the conjunction, and its test, which gets the pattern's groups.
TESTS: dict[str, Callable[..., bool]] = {
    rf"{WHO} (?:leads(?: again|(?=[,.:]|$))|still leads|(?:still )?accepts writes|is still the (?:running )?leader|is (?:the|a) running leader)": View.leads,
    rf"{WHO} is stopped,? or its Patroni logs again": View.is_watched_or_stopped,
    r"(?:there is still|starting the lost members brings) no leader": lambda view: not view.witness.primaries(),
    r"it is (?:still missing|paused, or runs and stays silent)": View.is_missing,
    r"it reaches (?:the DCS|etcd) again,? and still does not replicate": lambda view: view.is_missing() and not view.is_cut_off(),
    r"it runs again and still does not stream": lambda view: view.runs("it") and view.is_missing(),
    r"its own log shows that its data has diverged": lambda view: view.is_missing() and view.logs_damage(),
    r"all members run": lambda view: all(map(view.runs, view.witness.roles)),
    r"Patroni runs (?:there|on)": lambda view: all(map(view.has_patroni, view.named("it"))),
    r"(?<!if )(\S+) runs(?=[,.:]|$)": View.runs,
    r"the copy(?=[,.:]|$)": View.has_copy,
    # So it is in every stack of the lab.
    r"(?:the|that) maintenance is over|nobody has paused it to save data|it is PostgreSQL's own": lambda _: True,
    # The driver corrects no file, and gives up neither a member nor its data.
    r"the correction|no standby can be brought back|the rewind cannot|the record is wrong|.{1,30} data is the wrong one":
        lambda _: False,
}


def find(text: str) -> list[str]:
    """The known conditions in a text, and all that follow "only" or ", and". Any other "if" may just describe a risk."""
    found = re.finditer(rf"\b{CONJUNCTION} (?:{'|'.join(TESTS)})|(?:(?<=\bonly )|(?<=, and )){CONJUNCTION} [^,.:;]+", text, re.I)
    return [match[0] for match in found]


def holds(condition: str, view: View) -> bool | None:
    """None if the driver does not understand it."""
    for pattern, test in TESTS.items():
        if match := re.match(rf"{CONJUNCTION} (?:{pattern})", condition, re.I):
            return test(view, *match.groups())
    return None


def is_awaited(condition: str) -> bool:
    return condition.lower().startswith(("when ", "once "))


def obstacle(condition: str, view: View, patience: float) -> str | None:
    """Why a step with this condition is not taken, after the wait that its words ask for."""
    if holds(condition, view) is None:
        return f'the driver does not understand "{condition}"'
    if is_awaited(condition):
        view.witness.site.until(lambda: holds(condition, view), patience)
    # These ask whether a cheaper cure has failed, which needs its time.
    if re.search("brings no|still does not", condition):
        view.witness.site.until(lambda: not holds(condition, view), patience)
    return None if holds(condition, view) else f'"{condition}" does not hold'
