#!/usr/bin/env python3
"""The part of Kubernetes' API that kubectl asks for pods, logs and events.

usage: kubernetes_server.py LABEL OPERATOR_LABEL=VALUE

The namespace `db` has the cluster `shop`, whose pods have its name in LABEL, and one pod of a cluster `shop-test`. The
operator's pod is in another namespace. Prints the port, and ends with its input.
"""

from __future__ import annotations

import datetime
import http.server
import json
import sys
import threading
import urllib.parse
from typing import Any

import corpus

label, operator = sys.argv[1:]
operator_key, operator_value = operator.split("=")
lines = [line for line in corpus.failover() if line.container != "docker"]
Document = dict[str, Any]


def stamp(time: int) -> str:
    moment = datetime.datetime.fromtimestamp(time // corpus.SECOND, datetime.UTC)
    return f"{moment:%Y-%m-%dT%H:%M:%S}.{time % corpus.SECOND:09}Z"


def pod(name: str, namespace: str, labels: dict[str, str], restarts: int = 0) -> Document:
    return {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": name, "namespace": namespace, "labels": labels},
        "spec": {"containers": [{"name": "postgres", "image": "postgres"}]},
        "status": {"phase": "Running", "containerStatuses": [{"name": "postgres", "restartCount": restarts}]},
    }


# A container that waits for its volume has no log.
WAITING = {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "BadRequest", "code": 400,
           "message": 'container "postgres" in pod "pg3" is waiting to start: ContainerCreating'}

names = sorted({line.container for line in lines})
pods = [pod(name, "db", {label: "shop"}, restarts=int(name == "pg1")) for name in names]
pods += [pod("pg3", "db", {label: "shop"}), pod("shop-test-0", "db", {label: "shop-test"}, restarts=1), pod("operator-0", "operators", {operator_key: operator_value})]
events = [
    {"metadata": {"name": f"event-{number}", "namespace": "db"}, "type": "Warning", "reason": "BackOff",
     "message": "Back-off restarting failed container postgres", "lastTimestamp": stamp(lines[40].time)[:19] + "Z",
     "involvedObject": {"kind": "Pod", "name": name, "namespace": "db"}}
    for number, name in enumerate(["pg1", "shop-test-0"])
]


def log(name: str, fields: dict[str, str]) -> str:
    if name == "operator-0":
        clusters = ("cluster-name=db/shop", "shop-test", "cluster-name=db-test/shop", '"namespace":"qa","name":"shop"')
        return "".join(f"{stamp(lines[0].time)} reconciling {cluster}\n" for cluster in clusters)
    # pg1's container died, and what it had printed is the log of its previous run.
    if (name == "pg1") != (fields.get("previous") == "true"):
        return ""
    return "".join(f"{stamp(line.time)} {line.text}\n" for line in lines if line.container == name)


def resource(name: str, kind: str) -> Document:
    return {"name": name, "singularName": "", "namespaced": True, "kind": kind, "verbs": ["get", "list"]}


def answer(path: str, fields: dict[str, str]) -> Document | str:
    match path.strip("/").split("/"):
        case ["api"]:
            return {"kind": "APIVersions", "versions": ["v1"]}
        case ["apis"]:
            return {"kind": "APIGroupList", "apiVersion": "v1", "groups": []}
        case ["api", "v1"]:
            resources = [resource("pods", "Pod"), resource("pods/log", "Pod"), resource("events", "Event")]
            return {"kind": "APIResourceList", "groupVersion": "v1", "resources": resources}
        case ["api", "v1", "pods"]:
            selector = fields["labelSelector"].split("=")
            found = [item for item in pods if selector[0] in item["metadata"]["labels"]
                     and item["metadata"]["labels"][selector[0]] == (selector + [operator_value])[1]]
            return {"kind": "PodList", "apiVersion": "v1", "metadata": {}, "items": found}
        case ["api", "v1", "namespaces", namespace, "pods"]:
            found = [item for item in pods if item["metadata"]["namespace"] == namespace]
            return {"kind": "PodList", "apiVersion": "v1", "metadata": {}, "items": found}
        case ["api", "v1", "namespaces", "db", "events"]:
            return {"kind": "EventList", "apiVersion": "v1", "metadata": {}, "items": events}
        case ["api", "v1", "namespaces", _, "pods", name]:
            return next(item for item in pods if item["metadata"]["name"] == name)
        case ["api", "v1", "namespaces", _, "pods", "pg3", "log"]:
            return WAITING
        case ["api", "v1", "namespaces", _, "pods", "shop-test-0", "log"] if "previous" in fields:
            return {**WAITING, "reason": "InternalError", "code": 500, "message": "the node does not answer"}
        case ["api", "v1", "namespaces", _, "pods", name, "log"]:
            return log(name, fields)
    return {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}


class Handler(http.server.BaseHTTPRequestHandler):
    """Answers one question."""

    def log_message(self, format: str, *arguments: object) -> None:
        pass

    def do_GET(self) -> None:
        address = urllib.parse.urlsplit(self.path)
        found = answer(address.path, dict(urllib.parse.parse_qsl(address.query)))
        self.send_response(200 if isinstance(found, str) else found.get("code", 200))
        self.send_header("Content-Type", "text/plain" if isinstance(found, str) else "application/json")
        self.end_headers()
        self.wfile.write((found if isinstance(found, str) else json.dumps(found)).encode())


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(json.dumps({"port": server.server_port}), flush=True)
sys.stdin.read()
