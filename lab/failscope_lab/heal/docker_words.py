"""The part of Docker's command line that the stand-in knows."""
import getopt
import re
from dataclasses import dataclass

# Each option as `long/short`, with `=` if it takes a value.
SHARED = {"start": "", "pause": "", "unpause": "", "stop": "timeout/t=", "restart": "timeout/t=", "kill": "signal/s=", "cp": "archive/a"}
DOCKER = SHARED | {
    "exec": "user/u= env/e= interactive/i", "ps": "all/a quiet/q filter/f= format=", "logs": "timestamps/t tail/n= since=",
    "inspect": "format/f=", "run": "rm volumes-from= network= user/u= env/e= entrypoint= interactive/i"}
COMPOSE = SHARED | {
    "restart": "timeout/t= no-deps", "exec": "user/u= env/e= no-tty/T", "ps": "all/a quiet/q status= format=",
    "logs": "timestamps/t tail/n= since= no-color",
    "up": "detach/d no-deps no-recreate", "run": "rm no-deps no-tty/T user/u= env/e= entrypoint="}


class Unsupported(Exception):
    """Docker may know it, but the stand-in does not."""


@dataclass(frozen=True)
class Call:
    is_compose: bool
    verb: str
    options: dict[str, list[str]]
    operands: list[str]

    def value(self, option: str, default: str = "") -> str:
        return self.options.get(option, [default])[-1]


def seconds(duration: str) -> float:
    if not (match := re.fullmatch(r"(\d+(?:\.\d+)?)([smh])", duration)):
        raise Unsupported(f"duration {duration}")
    return float(match[1]) * {"s": 1, "m": 60, "h": 3600}[match[2]]


def parse(words: list[str]) -> Call:
    is_compose = words[:1] == ["compose"]
    verb, *rest = words[is_compose:] or [""]
    known = COMPOSE if is_compose else DOCKER
    if verb not in known:
        raise Unsupported(f"command {verb}")
    shorts, longs = "", []
    names: dict[str, str] = {}
    for option in known[verb].split():
        long, _, short = option.rstrip("=").partition("/")
        longs.append(long + "=" * option.endswith("="))
        shorts += short and short + ":" * option.endswith("=")
        names |= {f"--{long}": long, f"-{short}": long}
    try:
        # What follows the container of `exec` and `run` belongs to the program.
        pairs, operands = (getopt.getopt if verb in ("exec", "run") else getopt.gnu_getopt)(rest, shorts, longs)
    except getopt.GetoptError as error:
        raise Unsupported(error.msg) from None
    options: dict[str, list[str]] = {}
    for option, value in pairs:
        options.setdefault(names[option], []).append(value)
    return Call(is_compose, verb, options, operands)
