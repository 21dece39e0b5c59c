#!/usr/bin/env python3
"""Prints the cluster's status if every group has a leader and every voter keeps up; otherwise fails with the reasons.

  caught-up.py PROGRAM ENDPOINTS LAG_MAX [NODE_TO_IGNORE...]
"""

import json
import subprocess
import sys
import time


def ask(program, endpoints):
    done = subprocess.run([program, "admin", "status", "-o", "json", "-e", endpoints], capture_output=True)
    if done.returncode != 0:
        sys.exit(done.stderr.decode())
    status = json.loads(done.stdout)
    if "cluster" not in status:
        sys.exit("no node has joined a cluster")
    return status


def doubts(status, earlier, lag_max, ignored):
    standbys = [each["name"] for each in status["cluster"].get("nodes", []) if each["standing"] == "standby"]
    for group in (each["name"] for each in status["cluster"]["groups"]):
        replicas = [each for each in status["replicas"] if each["group"] == group and each["node"] not in ignored]
        # A cache that is disabled has no replicas. One without a leader may be waiting for the node that is down.
        optional = group.startswith("cache-") and (ignored or not replicas)
        if [each["role"].lower() for each in replicas].count("leader") != 1 and not optional:
            yield f"{group} has no leader"
        committed = [each["commitIndex"] for each in earlier["replicas"] if each["group"] == group]
        for replica in replicas:
            lag = max(committed or [each["commitIndex"] for each in replicas]) - replica["appliedIndex"]
            if lag > lag_max and replica["node"] not in standbys:
                yield f"{group} on {replica['node']} ({replica['role'].lower()}) is {lag} entries behind"


def main(program, endpoints, lag_max, *ignored):
    status = earlier = ask(program, endpoints)
    if any(doubts(status, earlier, int(lag_max), ignored)):
        # Reports differ in age by up to half a second, which under writes looks like lag.
        time.sleep(1)
        status = ask(program, endpoints)
    reasons = "; ".join(doubts(status, earlier, int(lag_max), ignored))
    if reasons:
        sys.exit(reasons)
    print(json.dumps(status))


main(*sys.argv[1:])
