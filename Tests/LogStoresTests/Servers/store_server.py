#!/usr/bin/env python3
"""A log store on the loopback address that answers as the store's documentation says.

usage: store_server.py STORE CORPUS [FAULT …]

Each fault spoils one request, in their order: a status such as 429 or 503, `cut` for a connection that ends in the
middle of the answer, `junk` for a text that is no answer, `red` for a shard that is unassigned, `field` for two documents
with their text in an unknown field, `slow` and `greedy` for too long a range, `ok` for none.
The store `opensearch` wants its requests signed as Amazon's service
does. Prints its port, the size of all its lines, and for each line of its input what was asked and sent so far, as JSON.
"""

from __future__ import annotations

import datetime
import http.server
import itertools
import json
import re
import sys
import threading
import time
import urllib.parse
from collections.abc import Callable
from typing import Any

import corpus

store, name, *faults = sys.argv[1:]
wants_signature = store == "opensearch"
if wants_signature:
    import botocore.auth
    import botocore.awsrequest
    import botocore.credentials
stored = corpus.CORPORA[name]()
sent = 0
queries: list[str] = []
logins: list[str] = []

# Loki's max_entries_limit_per_query and Elasticsearch's index.max_result_window
MOST = {"loki": 5000, "elasticsearch": 10_000, "opensearch": 10_000, "victorialogs": sys.maxsize}[store]
REFUSALS = {"slow": (503, "the request couldn't be executed in 30.000 seconds"),
            "greedy": (400, "the query would read too many bytes")}


class Refusal(Exception):
    """An answer with another status than 200."""


def labels(line: corpus.Line) -> dict[str, str]:
    return {"namespace": "db", "container": line.container}


def stamp(time: int) -> str:
    moment = datetime.datetime.fromtimestamp(time // corpus.SECOND, datetime.UTC)
    return f"{moment:%Y-%m-%dT%H:%M:%S}.{time % corpus.SECOND:09}Z"


def read_stamp(text: str) -> int:
    whole, fraction = text.rstrip("Z").split(".")
    moment = datetime.datetime.fromisoformat(whole).replace(tzinfo=datetime.UTC)
    return corpus.nanoseconds(moment) + int(fraction.ljust(9, "0"))


def loki(path: str, fields: dict[str, str], body: str) -> str:
    """As in https://grafana.com/docs/loki/latest/reference/loki-http-api/ ."""
    assert path == "/loki/api/v1/query_range" and fields["direction"] == "forward"
    start, end, limit = int(fields["start"]), int(fields["end"]), int(fields["limit"])
    if limit > MOST:
        limits = f"limit > max_entries_limit_per_query ({limit} > {MOST})"
        raise Refusal(400, f"max entries limit per query exceeded, {limits}")
    if end - start > 721 * 3600 * corpus.SECOND:
        raise Refusal(400, "the query time range exceeds the limit (query length: 744h0m0s, limit: 30d1h)")
    query = re.fullmatch(r'\{(.*?)\}(?: \|~ (".*"))?', fields["query"])
    assert query, fields["query"]
    selector = re.findall(r'(\w+)(=~|=)"((?:[^"\\]|\\.)*)"', query[1])
    wanted = [(key, re.compile(value if operator == "=~" else re.escape(value))) for key, operator, value in selector]
    text = re.compile(json.loads(query[2] or '""'))
    found = stored.search(start, end, lambda line: bool(
        all(pattern.fullmatch(labels(line).get(key, "")) for key, pattern in wanted) and text.search(line.text)))
    streams: dict[str, list[list[str]]] = {}
    page = list(itertools.islice(found, limit))
    hour = 3600 * corpus.SECOND
    # Before 3.7, a full page that crosses an hour ends earlier for the busiest stream than for the others.
    if name == "numbered" and len(page) == limit and start // hour != (end - 1) // hour:
        quiet = list(itertools.islice((line for line in found if line.container != "pg1"), limit // 10))
        page = page[: limit - len(quiet)] + quiet
    for line in page:
        streams.setdefault(line.container, []).append([str(line.time), line.text])
    result = [{"stream": {"namespace": "db", "container": key}, "values": values} for key, values in streams.items()]
    return json.dumps({"status": "success", "data": {"resultType": "streams", "result": result, "stats": {}}})


def victorialogs(path: str, fields: dict[str, str], body: str) -> str:
    """As in https://docs.victoriametrics.com/victorialogs/querying/ ."""
    assert path == "/select/logsql/query"
    text = urllib.parse.parse_qs(body)["query"][0]
    query = re.fullmatch(r"_time:\[(\S+), (\S+)\) \((.*?)\)(.*) \| sort by \(_time\) limit (\d+)", text)
    assert query, text
    groups = re.findall(r"\(((?:[^()\"]|\"(?:[^\"\\]|\\.)*\")*)\)", query[4])
    fields_wanted = [re.findall(r'"([^"]*)":="([^"]*)"', group) for group in groups]
    phrases = [re.findall(r'"([^"]*)"', group) for group in groups]

    def fits(line: corpus.Line) -> bool:
        return all(any(labels(line).get(key, "") == value for key, value in pairs) if pairs
                   else any(phrase in line.text for phrase in words) for pairs, words in zip(fields_wanted, phrases, strict=True))

    found = stored.search(read_stamp(query[1]), read_stamp(query[2]), fits)
    rows = [{"_time": stamp(line.time), "_stream": "{}", "_msg": line.text, **labels(line)}
            for line in itertools.islice(found, int(query[5]))]
    return "".join(json.dumps(row) + "\n" for row in rows)


def matches(query: dict[str, Any], line: corpus.Line) -> bool:
    """Whether a line answers a question in Elasticsearch's query language."""
    (kind, terms), = query.items()
    if kind == "bool":
        return (all(matches(part, line) for part in terms.get("filter", []))
                and not any(matches(part, line) for part in terms.get("must_not", []))
                and ("should" not in terms or any(matches(part, line) for part in terms["should"])))
    if kind == "multi_match":
        return str(terms["query"]).lower() in line.text.lower()
    if kind == "query_string":
        return bool(terms["query"] == "kubernetes.namespace:db")
    return kind == "range"


def elasticsearch(path: str, fields: dict[str, str], body: str) -> str:
    """As in https://www.elastic.co/docs/api/doc/elasticsearch/operation/operation-search ."""
    assert path == "/filebeat-*/_search"
    search = json.loads(body)
    if search["size"] > MOST:
        raise Refusal(400, f"Result window is too large, from + size must be less than or equal to: [{MOST}] but was")
    conditions = search["query"]["bool"]["filter"]
    span = conditions[0]["range"]["@timestamp"]
    start = read_stamp(span["gte"])
    if name == "crowd":
        # A field of the type `date` has only milliseconds.
        start -= start % 1_000_000
    found = stored.search(start, read_stamp(span["lt"]), lambda line: matches(search["query"], line))
    assert fields["filter_path"] == "timed_out,_shards.total,_shards.successful,hits.hits._source,hits.hits.sort"
    assert {"MESSAGE", "host", "_HOSTNAME", "kubernetes.namespace"} <= set(search["_source"]["includes"])
    hits = [{"sort": [line.time, None, 7], "_source": {
        "message": line.text, "kubernetes": {"namespace": "db", "labels": {"a": "b"}},
        "container": {"name": line.container},
    }} for line in itertools.islice(found, search["size"])]
    reply = {"timed_out": False, "_shards": {"total": 2, "successful": 2}}
    return json.dumps({**reply, "hits": {"hits": hits}} if hits else reply, separators=(",", ":"))


ANSWERS: dict[str, Callable[[str, dict[str, str], str], str]] = {
    "loki": loki, "victorialogs": victorialogs, "elasticsearch": elasticsearch,
    "opensearch": elasticsearch}


def is_signed(request: http.server.BaseHTTPRequestHandler, body: str) -> bool:
    """Whether Amazon's own library gets the same signature for this request, with the secret `sesame`."""
    headers = request.headers
    match = re.fullmatch(r"AWS4-HMAC-SHA256 Credential=(\w+)/\d{8}/([\w-]+)/(\w+)/aws4_request, "
                         r"SignedHeaders=([\w;-]+), Signature=(\w+)", headers.get("Authorization", ""))
    if not match or abs(time.time() - read_date(headers["X-Amz-Date"])) > 300:
        return False
    signer = botocore.auth.SigV4Auth(botocore.credentials.Credentials(match[1], "sesame"), match[3], match[2])
    names = match[4].split(";")
    sent = botocore.awsrequest.AWSRequest(request.command, f"http://{headers['Host']}{request.path}",
                                          {name: headers[name] for name in names}, body.encode())
    sent.context["timestamp"] = headers["X-Amz-Date"]
    text = signer.string_to_sign(sent, signer.canonical_request(sent))
    return bool(signer.signature(text, sent) == match[5] and headers["X-Amz-Security-Token"] == "guest")


def read_date(text: str) -> float:
    return datetime.datetime.strptime(text, "%Y%m%dT%H%M%SZ").replace(tzinfo=datetime.UTC).timestamp()


class Handler(http.server.BaseHTTPRequestHandler):
    """Answers one question."""

    def log_message(self, format: str, *arguments: object) -> None:
        pass

    def do_GET(self) -> None:
        self.answer("")

    def do_POST(self) -> None:
        self.answer(self.rfile.read(int(self.headers["Content-Length"])).decode())

    def answer(self, body: str) -> None:
        global sent
        fault = faults.pop(0) if faults else "ok"
        address = urllib.parse.urlsplit(self.path)
        fields = dict(urllib.parse.parse_qsl(address.query))
        queries.append(fields.get("query", urllib.parse.unquote_plus(body)))
        logins.append(" ".join(self.headers.get(key, "-") for key in ("Authorization", "X-Scope-OrgID", "AccountID")))
        status, text = 200, ""
        if wants_signature and not is_signed(self, body):
            status, text = 403, "The request signature we calculated does not match the signature you provided."
        elif fault in REFUSALS:
            status, text = REFUSALS[fault]
        elif fault.isdigit():
            status, text = int(fault), "too many outstanding requests"
        else:
            try:
                text = ANSWERS[store](address.path, fields, body)
            except Refusal as refusal:
                status, text = refusal.args
        if fault == "junk":
            text = "\x1b]0;owned\x07\x1b[2J{" + "[" * 100_000
        if fault == "red":
            text = text.replace('"successful":2', '"successful":1')
        if fault == "field":
            text = re.sub('"message":|"_msg":', '"other":', text, count=2)
        data = text.encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        if fault == "429":
            self.send_header("Retry-After", "1")
        self.end_headers()
        self.wfile.write(data[: len(data) // 2] if fault == "cut" else data)
        self.close_connection = True
        sent += len(data)


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(json.dumps({"port": server.server_port, "size": stored.size}), flush=True)
for _ in sys.stdin:
    print(json.dumps({"sent": sent, "queries": queries, "logins": logins}), flush=True)
