#!/usr/bin/env python3
"""A client that survives the loss of a node. Run it, kill any node, and see that each increment counts once."""
import base64
import os
import sys
import threading
import time
import uuid
from collections.abc import Iterator
from urllib.parse import quote, urlencode

import requests

# With these, another attempt may succeed.
TRANSIENT = {"outcome-unknown", "no-quorum", "overloaded", "not-ready", "node-unavailable", "password-delayed",
             "too-many-watchers"}
# These may come from a write that takes effect.
IN_DOUBT = {"outcome-unknown", "internal-fault", "partial"}
# These come from the stored data, so all attempts with one idempotency key get the same.
RESULTS = {"", "not-found", "version-conflict", "precondition-failed", "call-refused", "wrong-kind", "not-a-number",
           "out-of-range", "no-expiry", "no-such-tree", "no-such-node", "compare-failed", "idempotency-key-reused"}


class Unavailable(Exception):
    """No node could serve the request. It has changed nothing."""


class OutcomeUnknown(Exception):
    """The write may have taken effect, or may still do so."""


class Raftwood:
    """One thread's client for a database of a cluster."""

    def __init__(self, nodes: list[str], database: int = 0, timeout: float = 60) -> None:
        self.urls = [f"{node}/db/{database}" for node in nodes]
        self.timeout = timeout  # Keep it below the ten minutes for which an idempotency key is remembered.
        self.http = requests.Session()

    def read(self, path: str, **params: str) -> requests.Response:
        return self._send("GET", path, {"consistency": "lease", **params})

    def write(self, path: str, body: bytes = b"", **params: str) -> requests.Response:
        return self._send("POST", path, params, body, key=str(uuid.uuid4()))

    def watch(self, cursor: str = "start", **params: str) -> Iterator[dict]:
        """Yields every change once and in order, whichever nodes serve them."""
        while True:
            response = self._send("GET", "watch", {**params, "from": cursor, "wait": "2s"})
            response.raise_for_status()  # After 410, drop your copy and watch from "start" again.
            page = response.json()
            yield from page["changes"]
            cursor = page["cursor"]

    def _send(self, method: str, path: str, params: dict, body: bytes = b"", key: str = "") -> requests.Response:
        deadline = time.monotonic() + self.timeout
        in_doubt, error = False, ""
        query = urlencode(params, safe=":", quote_via=quote)  # To a node, the usual "+" is no space.
        while time.monotonic() < deadline:
            headers = {"X-Request-Id": uuid.uuid4().hex} | ({"Idempotency-Key": key} if key else {})
            try:
                response = self.http.request(method, f"{self.urls[0]}/{path}?{query}", data=body, headers=headers,
                                             timeout=5, allow_redirects=False)
                # A proxy's response says nothing about the request. Some echo the ID too, but none has an Error.
                from_node = response.headers.get("X-Request-Id") == headers["X-Request-Id"] and (
                    response.status_code == 200 or "Error" in response.headers)
            except requests.RequestException:
                from_node = False
            error = response.headers.get("Error", "").partition(":")[0] if from_node else "outcome-unknown"
            in_doubt |= bool(key) and error in IN_DOUBT
            if error not in TRANSIENT:
                if in_doubt and error not in RESULTS:
                    break  # The refusal of this attempt says nothing about an earlier one.
                return response
            self.urls.append(self.urls.pop(0))
            time.sleep(0.1)
        raise OutcomeUnknown(f"{error}, with the idempotency key {key}") if in_doubt else Unavailable(error)


def main() -> None:
    nodes = [os.environ.get(f"NODE{n}", f"http://127.0.0.1:{8081 + n}") for n in (1, 2, 3)]
    writer, watcher = Raftwood(nodes), Raftwood(nodes[::-1])
    counter = {"tb": "example_failover", "key": uuid.uuid4().hex}
    changes = (change for change in watcher.watch(**counter) if change["op"] == "put")
    enter = threading.Thread(target=sys.stdin.readline, daemon=True)
    enter.start()
    print("Counting until you press Enter.", flush=True)
    count = 0
    while enter.is_alive():
        count += 1
        stored = writer.write("hincrby", b"", val="1", **counter)
        stored.raise_for_status()
        watched = base64.b64decode(next(changes)["val"]).decode()
        read = writer.read("hget", **counter)
        print(f"sent {count}, stored {stored.text}, watched {watched}, read {read.text}", flush=True)
        enter.join(0.2)
    writer.write("hdel", b"", **counter)


if __name__ == "__main__":
    main()
