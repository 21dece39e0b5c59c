"""The server's settings, and those that earlier releases know."""

import re
from pathlib import Path

REPO = Path(__file__).resolve().parents[2]
MANUAL = (REPO / "docs/operations/configuration.md").read_text()
SOURCE = (REPO / "api-server/server/src/main/java/io/raftwood/server/config/VariableNames.java").read_text()

VARIABLE_BY_KEY = dict(re.findall(r"^\| `(\S+)` \| `(RAFTWOOD_\w+)`", MANUAL, re.M))
KNOWN = {"1.0.0": set(SOURCE.split('"""')[1].split())}
KNOWN["1.1.0"] = KNOWN["1.0.0"].union("""
    auth.app-password-file auth.app-user node.drain-delay redis.announce-host redis.announce-port
    redis.announce-sentinel-port redis.announce-sentinel-tls-port redis.announce-tls-port redis.master-name
    redis.sentinel-port redis.sentinel-tls-port redis.work-max
""".split())


def variables_after(release):
    return {variable for key, variable in VARIABLE_BY_KEY.items() if key not in KNOWN[release]}
