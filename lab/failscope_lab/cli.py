"""The command line of lab/lab."""
import argparse
import os
import re
import shlex
import signal
import subprocess
import sys
from functools import partial
from pathlib import Path

from . import cluster as clusters
from . import archives, chaos, control, drill, everyday, faults, forms, managers, programs, recorder, scenario, scoreboard, stacks
from .alarms import shift, troubles
from .drivers import recording as driver_recording
from .heal import cures, engine, seeds, stops, tour, trial
from .heal.container_site import ContainerSite
from .heal.host_site import HostSite
from .heal.stack_site import StackSite
from .lab import Lab
from .losses import failover
from .options import Options
from .sites import recording as site_recording


def main():
    options = parser().parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    signal.signal(signal.SIGHUP, lambda *_: sys.exit(129))
    try:
        return options.run(options)
    except (programs.Missing, clusters.Busy) as error:
        print(f"lab: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130


def parser():
    top = argparse.ArgumentParser(prog="lab", description="A PostgreSQL HA cluster in network namespaces, broken on purpose.")
    commands = top.add_subparsers(required=True, metavar="COMMAND")
    add_up(commands)
    fault = commands.add_parser("fault", help="break, repair or use the running cluster", epilog=catalogue(),
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    fault.add_argument("--name", default="lab")
    fault.add_argument("words", nargs=argparse.REMAINDER, metavar="WORD")
    fault.set_defaults(run=run_fault)
    record = commands.add_parser("record", help="play a scenario and write compose.log, truth.json and expected.json")
    record.add_argument("scenario", help=f"a TOML file, or one of: {', '.join(scenario.names())}")
    record.add_argument("-o", "--output", required=True, metavar="FOLDER")
    record.add_argument("--echo", action="store_true", help="print the log too")
    record.set_defaults(run=run_record)
    manager = commands.add_parser("manager", help="record a failover or a switchover of repmgr or pg_auto_failover")
    manager.add_argument("manager", choices=sorted(managers.MANAGERS))
    manager.add_argument("event", choices=["failover", "switchover"])
    manager.add_argument("-o", "--output", required=True, metavar="FOLDER")
    manager.set_defaults(run=run_manager)
    expect = commands.add_parser("expect", help="derive a recording's expected.json anew from its scenario and truth.json")
    expect.add_argument("scenario")
    expect.add_argument("recording", metavar="FOLDER")
    expect.set_defaults(run=run_expect)
    storm = commands.add_parser("chaos", help="play random faults on random stacks, and compare timeline and report with the observer")
    storm.add_argument("seeds", nargs="*", type=int, metavar="SEED",
                       help=f"from {stacks.FIRST_VARIED_SEED} on, stacks vary more, and multiples of ten have ten faults; "
                            "without any, compare what FOLDER already holds")
    storm.add_argument("-o", "--output", required=True, type=Path, metavar="FOLDER")
    kinds = storm.add_mutually_exclusive_group()
    kinds.add_argument("--one-fault", action="store_true", help="give each run exactly one fault")
    kinds.add_argument("--everyday", action="store_true", help=f"give each run {everyday.COUNT} everyday operations in place of faults")
    kinds.add_argument("--site", action="store_true",
                       help="add a second proxy, more clients and other applications to each stack, and break these too")
    kinds.add_argument("--operation", action="append", choices=everyday.NAMES, metavar="VERB:PLACE",
                       help=f"play this everyday operation; repeat it for further ones: {', '.join(everyday.NAMES)}")
    storm.add_argument("--patroni", type=release, metavar="VERSION",
                       help=f"default: a scenario's own version, and for a seed one of {', '.join(stacks.PATRONI_VERSIONS)}")
    storm.add_argument("--jobs", type=int, default=4, help="how many runs go side by side; default: %(default)s")
    storm.add_argument("--all-orders", action="store_true", help="score the log in every order of Compose, not only in the seed's")
    storm.add_argument("--final", action="store_true", help="score only the report on each whole log, not those on its cuts and parts")
    storm.add_argument("--scenarios", nargs="*", metavar="SCENARIO",
                       help=f"play these in place of seeds, while `failscope tail` reads along; default: {' '.join(drill.USUAL)}")
    storm.add_argument("--accept", action="store_true", help=f"rewrite {scoreboard.KNOWN}, the known mistakes on packed recordings")
    storm.set_defaults(run=run_chaos)
    pack = commands.add_parser("pack", help="store recordings of `chaos` with their cuts in one small file each")
    pack.add_argument("recordings", nargs="+", type=Path, metavar="RECORDING")
    pack.add_argument("-o", "--output", required=True, type=Path, metavar="FOLDER")
    pack.set_defaults(run=run_pack)
    add_heal(commands)
    add_losses(commands)
    add_alarms(commands)
    drivers = commands.add_parser("drivers", help="record how ten database drivers and their pools word their failures")
    drivers.add_argument("-o", "--output", default=".build/drivers", type=Path, metavar="FOLDER", help="default: %(default)s")
    drivers.set_defaults(run=run_drivers)
    form = commands.add_parser("form", help="write a recording in another form")
    form.add_argument("form", choices=sorted(forms.FORMS))
    form.add_argument("recording", metavar="FOLDER")
    form.add_argument("-o", "--output", required=True, metavar="FOLDER")
    form.set_defaults(run=run_form)
    down = commands.add_parser("down", help="end the running cluster, or clear up after one that was killed")
    down.add_argument("--name", default="lab")
    down.set_defaults(run=run_down)
    install = commands.add_parser("install", help="install the programs, as root, from Debian and PyPI")
    install.add_argument("--patroni", action="append", default=[], metavar="VERSION")
    install.add_argument("--tools", action="store_true", help="PostgreSQL 16 and 18, etcd 3.5")
    install.set_defaults(run=run_install)
    return top


def release(text: str) -> str:
    """It names a folder, and goes into a requirement of pip."""
    if not re.fullmatch(r"\d+(\.\d+)+\w*", text):
        raise argparse.ArgumentTypeError(f"{text!r} is not a version such as {Options.patroni}")
    return text


def add_up(commands):
    up = commands.add_parser("up", help="start the cluster and print its log until Ctrl-C or `lab down`")
    defaults = Options()
    for name in ("name", "patroni", "postgres", "etcd", "scope", "proxy", "pooler", "client", "subnet", "boxes"):
        up.add_argument(f"--{name}", default=getattr(defaults, name), help="default: %(default)s")
    up.add_argument("--members", default="pg1,pg2", help="names, or how many; default: %(default)s")
    up.add_argument("--set", action="append", default=[], metavar="PATH=VALUE", dest="settings")
    up.add_argument("--skew", action="append", default=[], metavar="MEMBER=OFFSET")
    up.set_defaults(run=run_up)


def add_heal(commands: argparse._SubParsersAction) -> None:
    heal = commands.add_parser("heal", help="break random stacks for good, do what failscope's screens say, and judge the result",
                               epilog=f"faults: {', '.join(seeds.NAMES)}")
    heal.add_argument("seeds", nargs="*", type=int, metavar="SEED")
    heal.add_argument("-o", "--output", default=".build/heal", type=Path, metavar="FOLDER", help="default: %(default)s")
    heal.add_argument("--jobs", type=int, help="how many runs go side by side; default: 6 random stacks, or 2 others")
    heal.add_argument("--rounds", type=int, default=1, help="how often each stack is broken, in one growing log; default: %(default)s")
    heal.add_argument("--fault", action="append", default=[], metavar="KIND:PLACE",
                      help="play this in place of the seed's faults; repeat it for further rounds, and join those of one round with +")
    heal.add_argument("--consul", action="store_true", help="replace etcd in the seed's stack by Consul")
    heal.add_argument("--only", choices=["pipe", "check"], help="take all steps from the piped log, or all from `failscope check`")
    kinds = heal.add_mutually_exclusive_group()
    kinds.add_argument("--containers", action="store_true", help="use docker-compose.yml in place of the seed's stack")
    kinds.add_argument("--hosts", action="store_true", help="use Debian hosts with systemd, over ssh")
    kinds.add_argument("--tour", action="store_true", help="without seeds: run the steps of docs/reference/install.md, and check the outages that are told")
    kinds.add_argument("--cures", nargs="*", metavar="WORD",
                       help="without seeds: try the advice that needs a decision or can wait, in the cases with such a word in their name")
    kinds.add_argument("--stops", nargs="*", choices=stops.CASES, metavar="CASE",
                       help=f"without seeds: start a stopped stack, or a member that only looks stopped; default: {' '.join(stops.CASES)}")
    heal.set_defaults(run=run_heal)


def add_losses(commands: argparse._SubParsersAction) -> None:
    losses = commands.add_parser("losses", help="make failovers, and compare the lost commits that `failscope check` counts with the databases")
    losses.add_argument("seeds", nargs="+", type=int, metavar="SEED", help="1 to 12 cover all cases; odd seeds lose commits")
    losses.add_argument("-o", "--output", default=".build/losses", type=Path, metavar="FOLDER", help="default: %(default)s")
    losses.add_argument("--jobs", type=int, default=2, help="how many runs go side by side; default: %(default)s")
    losses.add_argument("--loopback", action="store_true", help="kill a primary on hosts that need no Docker engine, as the slow tests do")
    losses.set_defaults(run=run_losses)


def run_losses(arguments: argparse.Namespace) -> int:
    if arguments.jobs < 1:
        sys.exit("lab: --jobs must be at least 1")
    failscope = programs.failscope()
    require_root()
    if not arguments.loopback:
        engine.make_images(StackSite.images + HostSite.images)
    return failover.play_all(failscope, arguments.seeds, arguments.loopback, arguments.output.resolve(), arguments.jobs)


def add_alarms(commands):
    alarms = commands.add_parser("alarms", help="make everyday noise, then lasting troubles, and count the alerts of `failscope tail`")
    alarms.add_argument("-o", "--output", default=".build/alarms", type=Path, metavar="FOLDER", help="default: %(default)s")
    alarms.add_argument("--name", default="alarms", help="of the lab; default: %(default)s")
    alarms.add_argument("--troubles", nargs="*", choices=troubles.TROUBLES, default=list(troubles.TROUBLES), metavar="TROUBLE",
                        help=f"default: {' '.join(troubles.TROUBLES)}")
    for name, default, unit, meaning in (("noise", 20, "MINUTES", "noise before the first trouble"),
                                         ("alert-within", 150, "SECONDS", "longest wait for an alert"),
                                         ("end-within", 400, "SECONDS", "longest wait for its end"),
                                         ("hold", 0, "SECONDS", "shortest wait after a trouble and after its repair")):
        alarms.add_argument(f"--{name}", type=float, default=default, metavar=unit, help=f"{meaning}; default: %(default)s")
    alarms.set_defaults(run=run_alarms)


def run_alarms(arguments: argparse.Namespace) -> int:
    failscope = programs.failscope()
    require_root()
    install_what_is_missing({Options().patroni})
    times = shift.Times(arguments.noise * 60, arguments.alert_within, arguments.end_within, arguments.hold)
    return shift.run(failscope, arguments.name, arguments.troubles, times, arguments.output)


def run_drivers(arguments: argparse.Namespace) -> int:
    require_root()
    return driver_recording.record(arguments.output)


def catalogue():
    texts = [f.__doc__.splitlines()[0] for f in (faults.FAULTS | faults.ACTIONS).values()]
    return "steps:\n" + "\n".join(f"  {text}" for text in texts)


def run_up(arguments):
    fields = {k: v for k, v in vars(arguments).items() if k != "run"}
    members = fields["members"]
    fields["members"] = [f"pg{i + 1}" for i in range(int(members))] if members.isdigit() else members.split(",")
    require_root()
    lab = Lab(Options.from_mapping(fields))
    lab.cluster.claim()
    server = control.Server(lab.options.name)
    try:
        lab.up()
        server.serve(lab)
    finally:
        lab.down()
        server.close()
    return 0


def run_fault(arguments):
    try:
        answer = control.ask(arguments.name, shlex.join(arguments.words))
    except (FileNotFoundError, ConnectionRefusedError):
        print(f"lab: no lab named {arguments.name} runs", file=sys.stderr)
        return 1
    print(answer.get("error") or "\n".join(filter(None, [answer.get("what"), answer.get("output")])))
    return 1 if "error" in answer else 0


def run_record(arguments):
    require_root()
    document = recorder.record(scenario.Scenario.load(arguments.scenario), arguments.output, arguments.echo)
    print(f"{arguments.output}: {document['compose_lines']} lines"
          + (f"; NOT AS PLANNED: {document['problem']}" if "problem" in document else ""))
    return 2 if "problem" in document else 0


def run_manager(arguments):
    require_root()
    print(managers.record(arguments.manager, arguments.event, arguments.output), end="")
    return 0


def run_expect(arguments):
    recorder.expect(scenario.Scenario.load(arguments.scenario), arguments.recording)
    return 0


def run_chaos(arguments: argparse.Namespace) -> int:
    if arguments.jobs < 1:
        sys.exit("lab: --jobs must be at least 1")
    if arguments.final and arguments.accept:
        sys.exit("lab: --accept needs all screens, so it excludes --final")
    failscope, is_recorded = programs.failscope(), True
    if arguments.seeds:
        require_root()
        prepare_stacks([stacks.with_patroni(stacks.choose_varied(seed), seed, arguments.patroni) for seed in arguments.seeds], arguments.site)
        programme = chaos.Programme(arguments.one_fault, [] if arguments.everyday else arguments.operation)
        record = site_recording.record if arguments.site else partial(chaos.record, programme=programme)
        is_recorded = chaos.record_all(partial(record, folder=arguments.output, patroni=arguments.patroni), arguments.seeds, arguments.jobs)
    if arguments.scenarios is not None:
        require_root()
        scenarios = [scenario.Scenario.load(name, arguments.patroni) for name in arguments.scenarios or drill.USUAL]
        install_what_is_missing({one.options.patroni for one in scenarios})
        drill.play(scenarios, arguments.output)
    results = [drill.report(arguments.output) == 0] if any(arguments.output.glob("*/live.log")) else []
    if not results or scoreboard.recordings(arguments.output):
        results.append(scoreboard.compare(failscope, arguments.output, arguments.all_orders, arguments.accept, arguments.final))
    return 0 if all(results) and is_recorded else 1


def run_pack(arguments: argparse.Namespace) -> int:
    for recording in arguments.recordings:
        if not (recording / "observed.json").is_file():
            sys.exit(f"lab: {recording} is not a recording of `chaos`")
        print(archives.pack(recording, arguments.output))
    return 0


def run_heal(arguments: argparse.Namespace) -> int:
    has_stops = arguments.stops is not None
    needs_containers = arguments.tour or arguments.cures is not None
    is_fixed = needs_containers or has_stops
    kind: trial.Kind = HostSite if arguments.hosts else ContainerSite if arguments.containers or needs_containers else StackSite
    jobs = arguments.jobs if arguments.jobs is not None else 6 if kind is StackSite and not is_fixed else 2
    if min(jobs, arguments.rounds) < 1:
        sys.exit("lab: --jobs and --rounds must be at least 1")
    if is_fixed == bool(arguments.seeds) or is_fixed and (arguments.fault or arguments.consul or arguments.only):
        sys.exit("lab: heal needs seeds, except that --tour, --cures and --stops take no seeds, --fault, --consul or --only")
    if arguments.consul and kind is not StackSite or arguments.only and kind is HostSite:
        sys.exit("lab: --consul needs a seed's own stack, and --only needs Compose")
    named = named_faults(arguments.fault, [*kind.lacking_faults, *(["foreign-identifier"] if arguments.consul else [])])
    failscope, folder = programs.failscope(), arguments.output.resolve()
    require_root()
    cases = arguments.stops or list(stops.CASES) if has_stops else []
    needs_consul = arguments.consul or any(stops.CASES[name].has_consul for name in cases)
    if needs_consul:
        programs.install_consul()
    engine.make_images((() if has_stops else kind.images) + (StackSite.consul_images if needs_consul else ()))
    if arguments.tour:
        return tour.run(failscope, folder / "tour", arguments.rounds)
    if has_stops:
        return stops.run(cases, trial.Setup(failscope, folder / "stops", kind, 1, []), jobs)
    if is_fixed:
        return cures.run(failscope, folder / "cures", arguments.cures, jobs)
    return trial.play_all(arguments.seeds, trial.Setup(failscope, folder, kind, arguments.rounds, named, arguments.consul, arguments.only), jobs)


def named_faults(texts: list[str], lacking: list[str]) -> list[list[seeds.Fault]]:
    try:
        named = [seeds.named(text) for text in texts]
    except ValueError as error:
        sys.exit(f"lab: {error}")
    if impossible := [f"{fault.kind}:{fault.place}" for faults in named for fault in faults if fault.kind in lacking or fault.place in lacking]:
        sys.exit(f"lab: {impossible[0]} cannot be played on this kind of stack")
    return named


def prepare_stacks(chosen: list[stacks.Stack], are_sites: bool) -> None:
    install_what_is_missing({stack.options.patroni for stack in chosen})
    for program in (programs.KEEPALIVED, programs.NGINX, programs.REDIS) if are_sites else ():
        programs.existing(program, "scripts/setup sites")
    for jar in programs.JARS:
        programs.existing(jar, "scripts/setup chaos")
    for version in {stack.options.patroni for stack in chosen if stack.dcs == "consul"}:
        programs.install_consul()
        programs.install_consul_library(version)


def run_form(arguments):
    forms.write(arguments.form, arguments.recording, arguments.output)
    return 0


def run_down(arguments):
    try:
        control.ask(arguments.name, "down")
    except (FileNotFoundError, ConnectionRefusedError):
        # Nobody listens: its boxes died with it, namespaces and mounts may be left.
        cluster = clusters.Cluster(Options(name=arguments.name), echo=False)
        cluster.claim()
        cluster.destroy()
        control.path(arguments.name).unlink(missing_ok=True)
    return 0


def install_what_is_missing(versions):
    """The versions of Patroni that are played, and the tools beside them."""
    missing = sorted(version for version in versions if not (programs.environment(version) / "bin/patroni").exists())
    has_tools = programs.environment("tools").is_dir()
    if missing or not has_tools:
        run_install(argparse.Namespace(patroni=missing, tools=not has_tools))


def run_install(arguments):
    require_root()
    environment = dict(os.environ, DEBIAN_FRONTEND="noninteractive")
    subprocess.run(["apt-get", "install", "-y", "--no-install-recommends", *programs.DEBIAN_PACKAGES], check=True, env=environment)
    programs.install(arguments.patroni, arguments.tools)
    return 0


def require_root():
    if os.geteuid():
        sys.exit("lab: namespaces need root")
