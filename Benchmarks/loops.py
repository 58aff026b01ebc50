"""Compose logs of a cluster in which the same thing happens again and again, and then one failover."""
import datetime
import pathlib

from workload import EPOCH

# Seconds into a round, the service, and the message; a service of None stands for Compose itself.
Line = tuple[float, str | None, str]

DOWN = ('[WARNING]  (8) : Server primary/pg1 is DOWN, reason: Layer7 timeout, check duration: 3002ms. '
        '0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.')
UP = ('[WARNING]  (8) : Server primary/pg1 is UP, reason: Layer7 check passed, code: 200, check duration: 2ms. '
      '1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.')
FLAP: list[Line] = [(3, "haproxy", DOWN), (3, "haproxy", "[ALERT]    (8) : backend 'primary' has no server available!"), (8, "haproxy", UP)]
CRASH: list[Line] = [
    (3, "pg1", "LOG:  server process (PID {round}) was terminated by signal 11: Segmentation fault"),
    (3.1, "pg2", "FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly"),
    (3.2, "pg1", "LOG:  all server processes terminated; reinitializing"),
    (4, "pg1", "LOG:  database system was not properly shut down; automatic recovery in progress"),
    (8, "pg1", "LOG:  database system is ready to accept connections"),
    (9, "pg2", "LOG:  started streaming WAL from primary at 0/5000000 on timeline 1"),
]
FAILED_START: list[Line] = [
    (3, "pg3", "INFO: Lock owner: pg1; I am pg3"), (3.1, "pg3", "INFO: starting as a secondary"),
    (3.5, "pg3", "LOG:  entering standby mode"), (3.6, "pg3", "PANIC:  could not locate a valid checkpoint record"),
    (3.7, "pg3", "LOG:  database system is shut down"), (4, "pg3", "ERROR: postmaster is not running"),
]
# The seconds of a round, its lines, and whether they make writes fail; None if no client logs.
LOOPS: dict[str, tuple[int, list[Line], bool | None]] = {
    "job-exits": (60, [(3, "backup", "done"), (4, None, "backup exited with code 0")], False),
    "worker-restarts": (10, [(3, "worker", "no queue"), (4, None, "worker exited with code 1 (restarting)")], False),
    "new-containers": (30, [(3, "job-{round}", "done"), (4, None, "job-{round} exited with code 0")], False),
    "pooler-restarts": (60, [(3, "pgbouncer", "LOG process up: PgBouncer 1.21.0, libevent 2.1.12"), (4, None, "pgbouncer exited with code 1")], None),
    "route-flaps": (20, FLAP, True),
    "route-flaps-rarely": (300, FLAP, True),
    "proxy-restarts": (30, [(3, None, "haproxy exited with code 137"), (7, "haproxy", "[NOTICE]   (1) : Loading success.")], True),
    "primary-crashes": (30, CRASH, True),
    "standby-does-not-start": (10, FAILED_START, False),
    "standby-restarts": (10, [*FAILED_START, (5, None, "pg3 exited with code 1")], False),
}
HEARTBEATS: list[Line] = [(1, "pg1", "INFO: no action. I am (pg1), the leader with the lock"),
                          (1.1, "pg2", "INFO: no action. I am (pg2), a secondary, and following a leader (pg1)")]
FAILOVER: list[Line] = [(0, None, "pg1 exited with code 137"), (22, "pg2", "INFO: promoted self to leader by acquiring session lock"),
                        (23, "pg2", "INFO: no action. I am (pg2), the leader with the lock")]


def printed(second: float, service: str | None, message: str) -> str:
    if service is None:
        return f"{message}\n"
    at = (EPOCH + datetime.timedelta(seconds=second)).strftime("%Y-%m-%d %H:%M:%S.%f")[:-3]
    if service == "haproxy":
        return f"{service:8} | {message}\n"
    return f"{service:8} | " + (f"{at} UTC [40] {message}\n" if ":  " in message or service == "pgbouncer" else f"{at.replace('.', ',')} {message}\n")


def write(path: pathlib.Path, name: str, lines: int) -> pathlib.Path:
    seconds, loop, hurts = LOOPS[name]
    beats = [(start + at, service, message) for start in range(0, seconds, 10) for at, service, message in HEARTBEATS]
    failure = '[ERROR] connection to server at "haproxy" (10.0.0.7), port 5432 failed: server closed the connection unexpectedly'
    writes = [(at, "client", failure if hurts and at == 5 else "[INFO] Inserted row {row}") for at in range(0, seconds, 5) if hurts is not None]
    each = sorted([*beats, *writes, *loop], key=lambda line: line[0])
    rounds = lines // len(each)
    path.parent.mkdir(parents=True, exist_ok=True)
    with open(path, "w") as out:
        for number in range(rounds + 1):
            for at, service, message in each if number < rounds else FAILOVER:
                second = number * seconds + at
                out.write(printed(second, service and service.format(round=number), message.format(round=number, row=int(second) // 5)))
    return path
