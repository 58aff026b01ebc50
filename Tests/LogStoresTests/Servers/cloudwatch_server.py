#!/usr/bin/env python3
"""CloudWatch Logs as moto imitates it, with a failover of yesterday in the group `/ecs/db`.

usage: cloudwatch_server.py [LINES]

LINES more lines have the time of the first one. Prints the port, and ends with its input.
"""

from __future__ import annotations

import datetime
import json
import sys

import boto3
import corpus
from moto.server import ThreadedMotoServer

GROUP = "/ecs/db"
TASK = "0123456789abcdef0123456789abcdef"

midnight = datetime.datetime.now(datetime.UTC).replace(hour=0, minute=0, second=0, microsecond=0)
lines = corpus.failover(midnight - datetime.timedelta(1))
crowd = [corpus.Line(lines[0].time, "crowd", f"line {number}") for number in range(int(sys.argv[1]))]

server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
server.start()
port = server.get_host_and_port()[1]
client = boto3.client("logs", region_name="eu-west-1", endpoint_url=f"http://127.0.0.1:{port}",
                      aws_access_key_id="test", aws_secret_access_key="test")
client.create_log_group(logGroupName=GROUP)
for container in {line.container for line in lines + crowd}:
    stream = f"db/{container}/{TASK}"
    client.create_log_stream(logGroupName=GROUP, logStreamName=stream)
    events = [{"timestamp": line.time // 1_000_000, "message": line.text}
              for line in crowd + lines if line.container == container]
    for start in range(0, len(events), 10_000):
        client.put_log_events(logGroupName=GROUP, logStreamName=stream, logEvents=events[start : start + 10_000])
print(json.dumps({"port": port}), flush=True)
sys.stdin.read()
server.stop()
