#!/usr/bin/python3 -IS
"""Stands on the PATH as `docker`, and hands its words to the lab that owns the boxes."""
import json
import os
import signal
import socket
import sys


def main() -> int:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    with socket.socket(socket.AF_UNIX) as handle:
        handle.connect(os.environ["LAB_ENGINE"])
        handle.sendall(json.dumps(sys.argv[1:]).encode() + b"\n")
        answer = json.load(handle.makefile())
    if answer["program"]:
        os.execvp(answer["program"][0], answer["program"])
    sys.stdout.writelines(line + "\n" for line in answer["output"])
    sys.stderr.writelines(line + "\n" for line in answer["errors"])
    return 1 if answer["errors"] else 0


if __name__ == "__main__":
    sys.exit(main())
