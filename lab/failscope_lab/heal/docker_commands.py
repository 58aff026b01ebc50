"""What the stand-in for `docker` does for each command."""
import re
import signal
import time
from dataclasses import dataclass, field
from pathlib import Path

from .. import printing
from ..forms import stamp
from ..journal import LIFECYCLE
from .docker_words import Call, Unsupported, seconds
from .engine import GRACE, Engine, Refusal


@dataclass
class Answer:
    """A `program` takes the caller's place, and so its pipes."""

    output: list[str] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)
    program: list[str] = field(default_factory=list)


def filled(template: str, fields: dict[str, str]) -> str:
    def value(match: re.Match[str]) -> str:
        if match[1].strip() not in fields:
            raise Unsupported(f"template {match[0]}")
        return fields[match[1].strip()]

    return re.sub(r"\{\{(.*?)\}\}", value, template)


class Command:
    def __init__(self, engine: Engine, call: Call) -> None:
        self.engine, self.layout, self.call = engine, engine.layout, call
        self.network = f"{self.layout.project}_default"
        self.user = call.value("user").partition(":")[0]
        self.variables = ["env", *call.options.get("env", [])]

    def answer(self) -> Answer:
        verbs = {"exec": self.execute, "run": self.run, "cp": self.copy, "ps": self.listing, "logs": self.logs,
                 "inspect": self.inspect, "up": self.up}
        try:
            least = {"exec": 2, "cp": 2, "run": 1, "ps": 0}.get(self.call.verb, 0 if self.call.is_compose else 1)
            if len(self.call.operands) < least:
                raise Refusal(f"docker: '{self.call.verb}' requires more arguments")
            return verbs.get(self.call.verb, self.control_services if self.call.is_compose else self.control_containers)()
        except Refusal as refusal:
            return Answer(errors=[str(refusal)])

    def service(self, name: str) -> str:
        if self.call.is_compose:
            if name not in self.layout.options.services:
                raise Refusal(f"no such service: {name}")
            return name
        if not (service := self.layout.service_of(name)):
            raise Refusal(f"Error response from daemon: No such container: {name}")
        return service

    def services(self) -> list[str]:
        return [self.service(name) for name in self.call.operands] or self.layout.options.services

    def image(self, service: str) -> str:
        options = self.layout.options
        return "lab/" + ("patroni" if service in options.members else "etcd" if service in options.dcs else service)

    def control(self, service: str) -> None:
        call = self.call
        if call.verb == "kill":
            name = call.value("signal", "KILL").upper().removeprefix("SIG")
            if not name.isdigit() and f"SIG{name}" not in signal.Signals.__members__:
                raise Refusal(f"Error response from daemon: invalid signal: {name}")
            self.engine.kill(service, int(name) if name.isdigit() else signal.Signals[f"SIG{name}"])
        elif call.verb in ("stop", "restart"):
            getattr(self.engine, call.verb)(service, float(call.value("timeout") or GRACE))
        else:
            getattr(self.engine, call.verb)(service)

    def control_containers(self) -> Answer:
        answer = Answer()
        for name in self.call.operands:
            try:
                self.control(self.service(name))
                answer.output.append(name)
            except Refusal as refusal:
                answer.errors.append(str(refusal))
        return answer

    def control_services(self) -> Answer:
        verb = self.call.verb
        for service in self.layout.with_dependencies(self.services()) if verb == "start" else self.services():
            if verb in ("start", "restart") or self.engine.status(service) != "exited":
                self.control(service)
        return Answer()

    def up(self) -> Answer:
        options, named = self.call.options, self.services()
        if "detach" not in options:
            raise Unsupported("up without --detach")
        services = named if "no-deps" in options else self.layout.with_dependencies(named)
        if "no-deps" not in options and "no-recreate" not in options:
            for service in services:
                self.engine.remove(service)
        for service in services:
            self.engine.start(service)
        return Answer()

    def execute(self) -> Answer:
        name, *command = self.call.operands
        return Answer(program=self.engine.inside(self.service(name), self.user) + self.variables + command)

    def run(self) -> Answer:
        call = self.call
        if lacking := {"rm", "entrypoint", "no-deps" if call.is_compose else "volumes-from"} - set(call.options):
            raise Unsupported(f"run without --{min(lacking)}")
        name, *arguments = call.operands
        service, network = self.service(call.value("volumes-from", name)), call.value("network", "none")
        if not call.is_compose and name != self.image(service):
            raise Unsupported(f"image {name}")
        if network not in (self.network, "none"):
            raise Unsupported(f"network {network}")
        box = self.engine.beside(service, self.user, has_network=call.is_compose or network != "none", has_variables=call.is_compose)
        return Answer(program=[*box, *self.variables, call.value("entrypoint"), *arguments])

    def copy(self) -> Answer:
        source, target = self.call.operands[:2]
        name, colon, path = source.partition(":")
        if not colon:
            raise Unsupported("cp into a container")
        file = self.engine.file(self.service(name), path)
        if target != "-":
            return Answer(program=["cp", "--archive", "--", f"{file}/." if path.endswith("/.") else str(file), target])
        # Docker does not mind files that change while it reads them, for which tar exits with 1.
        return Answer(program=["sh", "-c", 'tar "$@"; [ $? -le 1 ]', "tar", "--create", "--warning=none", "--directory", str(file.parent),
                               f"--transform=s|^{file.name}|{Path(path).name}|", file.name])

    def inspect(self) -> Answer:
        if "format" not in self.call.options:
            raise Unsupported("inspect without --format")
        answer = Answer()
        for service in self.services():
            status = self.engine.status(service)
            ends = [line for line in self.engine.lines() if line.service == service and line.stream == LIFECYCLE]
            answer.output.append(filled(self.call.value("format"), {
                ".Name": "/" + self.layout.container(service), ".State.Status": status, ".State.Paused": str(status == "paused").lower(),
                ".State.Running": str(status != "exited").lower(), ".Config.Image": self.image(service),
                ".HostConfig.NetworkMode": self.network, ".State.OOMKilled": "false",
                ".State.ExitCode": ends[-1].text.split()[-1] if ends and status == "exited" else "0",
                ".State.FinishedAt": stamp(ends[-1].at) if ends else "0001-01-01T00:00:00Z"}))
        return answer

    def listing(self) -> Answer:
        call, answer = self.call, Answer()
        if call.operands and not call.is_compose:
            raise Refusal("docker: 'docker ps' accepts no arguments")
        filters: dict[str, list[str]] = {"name": [], "status": list(call.options.get("status", []))}
        for key, _, value in (text.partition("=") for text in call.options.get("filter", [])):
            if key not in filters:
                raise Unsupported(f"filter {key}")
            filters[key].append(value)
        states = filters["status"] or ["running", "paused", *(["exited"] if "all" in call.options else [])]
        template = "{{.ID}}" if "quiet" in call.options else call.value("format", "{{.Names}}  {{.Image}}  {{.Status}}")
        if "{{" not in template:
            raise Unsupported(f"format {template}")
        for service in self.services():
            name, status = self.layout.container(service), self.engine.status(service)
            if status in states and re.search("|".join(filters["name"]), name):
                answer.output.append(filled(template.removeprefix("table "), {
                    ".ID": self.layout.container_id(service)[:64 if call.is_compose else 12], ".Names": name, ".State": status,
                    ".Image": self.image(service), ".Status": {"running": "Up", "paused": "Up (Paused)", "exited": "Exited"}[status],
                } | ({".Name": name, ".Service": service} if call.is_compose else {})))
        return answer

    def logs(self) -> Answer:
        has_times, tail, lines = "timestamps" in self.call.options, self.call.value("tail"), []
        since = time.time() - seconds(self.call.value("since")) if "since" in self.call.options else 0
        recent = [line for line in self.engine.lines() if line.at >= since]
        for service in self.services():
            own = [line for line in recent if line.service == service and line.stream != LIFECYCLE]
            lines += own[max(0, len(own) - int(tail)):] if tail.isdigit() else own
        if self.call.is_compose:
            return Answer(printing.compose_log(lines, self.layout.prefixes, "follow-timestamps" if has_times else "follow", 0).splitlines())
        return Answer([f"{stamp(line.at)} {line.text}" if has_times else line.text for line in lines])
