import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from support import BINARY, TOP, Case, request

ALERTS = "http://127.0.0.1:19093/api/v2/alerts"
COMEBACK = """pg1        | 2025-08-10 21:58:20.000 UTC [50] LOG:  started streaming WAL from primary at 0/4000000 on timeline 3
pg1        | 2025-08-10 21:58:45,000 INFO: no action. I am (pg1), a secondary, and following a leader (pg2)
"""
# A standby is killed, then the primary, and then the other standby takes over.
WORSENING = ["""pg1 | 2025-08-10 21:50:00,000 INFO: no action. I am (pg1), the leader with the lock
pg2 | 2025-08-10 21:50:00,000 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)
pg3 | 2025-08-10 21:50:00,000 INFO: no action. I am (pg3), a secondary, and following a leader (pg1)
pg3 exited with code 137
pg1 | 2025-08-10 21:50:10,000 INFO: no action. I am (pg1), the leader with the lock
""", """pg1 exited with code 137
pg2 | 2025-08-10 21:50:15.000 UTC [50] FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly
""", """pg2 | 2025-08-10 21:50:41,000 INFO: promoted self to leader by acquiring session lock
"""]


class Alertmanager(Case):
    def test_a_corrected_receiver_gets_the_alert_and_its_end(self):
        self.write("settings.yml", "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n")
        self.start("server", "prometheus-alertmanager --config.file=settings.yml --storage.path=data "
                   "--web.listen-address=127.0.0.1:19093 --cluster.listen-address=")
        self.until(lambda: request(ALERTS))
        log = self.write("cluster.log", (TOP / "samples/seed-failover/compose.log").read_text())
        tail = f"{BINARY} tail cluster.log --state-dir state --webhook-format alertmanager --webhook {ALERTS}"
        wrong = self.start("wrong", tail + "-misspelt")
        self.until(lambda: "answered 404 (" in self.output("wrong"), seconds=30)
        wrong.terminate()
        wrong.wait()
        self.start("right", tail)
        self.assertEqual(len(self.until(lambda: json.loads(request(ALERTS)), seconds=30)), 1)
        with log.open("a") as file:
            file.write(COMEBACK)
        self.until(lambda: not json.loads(request(ALERTS)), seconds=90)

    def test_the_manuals_route_holds_no_outage_behind_a_warning(self):
        notified = []

        class Receiver(BaseHTTPRequestHandler):
            def do_POST(self):
                notified.append(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["groupLabels"])
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_):
                pass

        server = HTTPServer(("127.0.0.1", 0), Receiver)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        route = re.search(r"```yaml\n(route:.*?)```", (TOP / "docs/live.md").read_text(), re.S).group(1)
        hook = f"{{url: 'http://127.0.0.1:{server.server_port}', send_resolved: false}}"
        self.write("settings.yml", route + f"receivers: [{{name: default}}, {{name: on-call, webhook_configs: [{hook}]}}]\n")
        self.start("server", "prometheus-alertmanager --config.file=settings.yml --storage.path=data "
                   "--web.listen-address=127.0.0.1:19093 --cluster.listen-address=")
        self.until(lambda: request(ALERTS))
        log = self.write("cluster.log", "")
        self.start("tail", f"{BINARY} tail cluster.log --webhook-format alertmanager --webhook {ALERTS}")
        for count, lines in enumerate(WORSENING, 1):
            with log.open("a") as file:
                file.write(lines)
            self.until(lambda count=count: len(notified) >= count, seconds=15)
        self.assertEqual([group["severity"] for group in notified], ["warning", "critical", "critical"])
