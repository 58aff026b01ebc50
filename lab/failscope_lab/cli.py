"""The command line of lab/lab."""
import argparse
import os
import shlex
import signal
import subprocess
import sys
from pathlib import Path

from . import cluster as clusters
from . import chaos, control, cures, drill, faults, forms, managers, programs, recorder, scenario, scoring, tour
from .alarms import shift, troubles
from .containers import Compose
from .heal import trial
from .lab import Lab
from .options import Options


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
    drills = commands.add_parser("drill", help="play scenarios, let failscope analyze each live and from the saved log, and compare")
    drills.add_argument("scenarios", nargs="*", metavar="SCENARIO", help=f"default: {' '.join(drill.USUAL)}")
    drills.add_argument("-o", "--output", required=True, metavar="FOLDER")
    drills.add_argument("--compare-only", action="store_true", help="compare what FOLDER already holds")
    drills.set_defaults(run=run_drill)
    storm = commands.add_parser("chaos", help="play random faults on random stacks, and compare timeline and report with the observer")
    storm.add_argument("seeds", nargs="*", type=int, metavar="SEED", help="without any, compare what FOLDER already holds")
    storm.add_argument("-o", "--output", required=True, type=Path, metavar="FOLDER")
    storm.add_argument("--one-fault", action="store_true", help="give each run exactly one fault")
    storm.add_argument("--jobs", type=int, default=4, help="how many runs go side by side; default: %(default)s")
    storm.add_argument("--all-orders", action="store_true", help="score the log in every order of Compose, not only in the seed's")
    storm.set_defaults(run=run_chaos)
    heal = commands.add_parser("heal", help="break random stacks for good, do what failscope's first screen says, and judge the result")
    heal.add_argument("seeds", nargs="+", type=int, metavar="SEED")
    heal.add_argument("-o", "--output", default=".build/heal", type=Path, metavar="FOLDER", help="default: %(default)s")
    heal.add_argument("--jobs", type=int, help="how many runs go side by side; default: 6, or 2 in containers")
    heal.add_argument("--containers", action="store_true", help="use docker-compose.yml with Docker or podman, and Compose 2.18 or later")
    heal.set_defaults(run=run_heal)
    add_alarms(commands)
    play = commands.add_parser("tour", help="run the steps of docs/lab.md with Docker or podman, and check them")
    play.add_argument("--rounds", type=int, default=2, help="how often the steps are played, without `down` between")
    play.add_argument("-o", "--output", default=".build/tour", metavar="FOLDER", help="where the log and what was told live are kept")
    play.set_defaults(run=run_tour)
    cure = commands.add_parser("cure", help="break the cluster of docker-compose.yml and type what failscope advises, as it is printed")
    cure.add_argument("cases", nargs="*", metavar="WORD", help="only cases with such a word in their name")
    cure.add_argument("-o", "--output", required=True, metavar="FOLDER")
    cure.set_defaults(run=run_cure)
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


def add_up(commands):
    up = commands.add_parser("up", help="start the cluster and print its log until Ctrl-C or `lab down`")
    defaults = Options()
    for name in ("name", "patroni", "postgres", "etcd", "scope", "proxy", "pooler", "client", "subnet", "boxes"):
        up.add_argument(f"--{name}", default=getattr(defaults, name), help="default: %(default)s")
    up.add_argument("--members", default="pg1,pg2", help="names, or how many; default: %(default)s")
    up.add_argument("--set", action="append", default=[], metavar="PATH=VALUE", dest="settings")
    up.add_argument("--skew", action="append", default=[], metavar="MEMBER=OFFSET")
    up.set_defaults(run=run_up)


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


def run_tour(options):
    compose = Compose()
    folder = Path(options.output).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    try:
        faults = tour.Tour(compose, programs.failscope(), folder).play(options.rounds)
    finally:
        compose("down", "--volumes", "--remove-orphans")
    print("\n".join(faults) if faults else "every step holds")
    return 1 if faults else 0


def run_cure(options):
    return cures.run(programs.failscope(), Path(options.output).resolve(), options.cases)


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


def run_drill(arguments):
    if not arguments.compare_only:
        require_root()
        names = arguments.scenarios or drill.USUAL
        install_what_is_missing({scenario.Scenario.load(name).options.patroni for name in names})
        drill.play(names, arguments.output)
    return drill.report(arguments.output)


def run_chaos(arguments: argparse.Namespace) -> int:
    if arguments.jobs < 1:
        sys.exit("lab: --jobs must be at least 1")
    failscope, is_recorded = programs.failscope(), True
    if arguments.seeds:
        require_root()
        prepare_stacks()
        is_recorded = chaos.record_all(arguments.seeds, arguments.output, arguments.one_fault, arguments.jobs)
    return 0 if scoring.compare(failscope, arguments.output, arguments.all_orders) and is_recorded else 1


def run_heal(arguments: argparse.Namespace) -> int:
    if arguments.jobs is not None and arguments.jobs < 1:
        sys.exit("lab: --jobs must be at least 1")
    failscope = programs.failscope()
    require_root()
    if not arguments.containers:
        prepare_stacks()
    jobs = arguments.jobs or (2 if arguments.containers else 6)
    return trial.play_all(arguments.seeds, failscope, arguments.output.resolve(), arguments.containers, jobs)


def prepare_stacks() -> None:
    install_what_is_missing({Options().patroni})
    for jar in programs.JARS:
        programs.existing(jar, "scripts/setup chaos")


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
    missing = sorted(version for version in versions if not programs.environment(version).is_dir())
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
