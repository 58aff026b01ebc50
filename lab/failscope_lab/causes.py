"""Compares the cause that a report names with the fault that was injected."""
from collections.abc import Iterator

from . import claims
from .grades import Mistake, falsehood

# A member that is killed, frozen or cut off from everything leaves the same lines, so a report may name any of these.
LOST_MEMBER = frozenset({"container_stopped", "host_lost", "patroni_stalled", "network_partition"})
NO_DCS = frozenset({"dcs_quorum_lost", "dcs_unreachable", "dcs_slow", "network_partition"})
CAUSES_BY_FAULT: dict[str, frozenset[str]] = {
    "kill member": LOST_MEMBER,
    "stop member": frozenset({"container_stopped", "patroni_stopped", "host_lost"}),
    "freeze member all": LOST_MEMBER,
    "freeze member patroni": frozenset({"patroni_stalled", "host_lost"}),
    "kill-process member backend": frozenset({"backend_crash"}),
    "kill-process member postmaster": frozenset({"postmaster_crash"}),
    "kill-process member patroni": frozenset({"patroni_stopped", "patroni_stalled", "container_stopped"}),
    "partition member dcs": NO_DCS,
    "partition member dcs members": NO_DCS,
    "partition member members": frozenset({"network_partition"}),
    "ctl member switchover --force": frozenset({"operator_switchover"}),
    "kill dcs": NO_DCS,
    "stop dcs": NO_DCS,
    "kill proxy": frozenset({"proxy_restart"}),
    "stop proxy": frozenset({"proxy_restart"}),
    "kill pooler": frozenset({"pooler_restart"}),
    "stop pooler": frozenset({"pooler_restart"}),
}
REPAIRS = ("start", "thaw", "heal")


def kind_of_fault(step: str, options: dict) -> str:
    """The step with the part that its service plays, such as `kill member` for `kill pg1`."""
    parts = {options["proxy"]: "proxy", options["pooler"]: "pooler"}
    parts |= dict.fromkeys(options["members"], "member") | dict.fromkeys(options["dcs"], "dcs")
    verb, *words = step.split()
    return " ".join([verb, *(parts.get(word, word) for word in words[:1]), *words[1:]])


def wrong_causes(report: dict, observed: dict) -> Iterator[Mistake]:
    """Only a recording with one fault is judged, as several can share an incident. `unknown` is never wrong."""
    faults = [(at, step) for at, step in observed["steps"] if step.split()[0] not in REPAIRS]
    if len(faults) != 1:
        return
    at, step = faults[0]
    possible = CAUSES_BY_FAULT.get(kind_of_fault(step, observed["stack"]["options"]))
    first = next((incident for incident in report["incidents"] if abs(claims.epoch(incident["started_at"]) - at) <= claims.LONGEST_TTL), None)
    if possible and first and first["root_cause"]["code"] not in {"unknown", *possible}:
        yield falsehood(f"{first['title']}: the cause is {first['root_cause']['code']}, but the fault was `{step}`", at)
