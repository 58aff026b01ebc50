"""Fetches a page from HOST:PORT, so that the web servers and their proxy have requests to log. It logs nothing itself."""
import http.client
import sys
import time
from contextlib import closing, suppress

while True:
    with suppress(OSError, http.client.HTTPException), closing(http.client.HTTPConnection(sys.argv[1], timeout=5)) as server:
        server.request("GET", "/")
        server.getresponse().read()
    time.sleep(2)
