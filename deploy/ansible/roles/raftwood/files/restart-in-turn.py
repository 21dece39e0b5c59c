#!/usr/bin/env python3
"""Restarts this node if every other one is ready and votes, and returns when that holds for it too.

  restart-in-turn.py SECONDS AUTHORITY OWN_URL [OTHER_URL...]

AUTHORITY is the certificate that nodes with https:// are checked against.
"""

import http.client
import ssl
import subprocess
import sys
import time
from urllib.parse import urlsplit

TIMEOUT = 5


def ready(url, authority):
    """Asked without a proxy, which the environment may name."""
    address = urlsplit(url)
    if address.scheme == "https":
        context = ssl.create_default_context(cafile=authority)
        connection = http.client.HTTPSConnection(address.netloc, timeout=TIMEOUT, context=context)
    else:
        connection = http.client.HTTPConnection(address.netloc, timeout=TIMEOUT)
    try:
        connection.request("GET", "/readyz?voter")
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def wait(url, authority, seconds):
    deadline = time.monotonic() + seconds
    while not ready(url, authority):
        if time.monotonic() > deadline:
            return False
        time.sleep(1)
    return True


def main(seconds, authority, own, *others):
    for other in others:
        if not wait(other, authority, 30):
            sys.exit(f"{other} is not ready, so this node is not restarted")
    subprocess.run(["systemctl", "daemon-reload"], check=True)
    subprocess.run(["systemctl", "restart", "raftwood.service"], check=True)
    if not wait(own, authority, int(seconds)):
        sys.exit(f"restarted, and not ready after {seconds} s: journalctl -u raftwood")


main(*sys.argv[1:])
