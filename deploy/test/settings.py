"""The server's settings, and those that the release before knows."""

import re
from pathlib import Path

REPO = Path(__file__).resolve().parents[2]
MANUAL = (REPO / "docs/reference/configuration.md").read_text()

VARIABLE_BY_KEY = dict(re.findall(r"^\| `(\S+)` \| `(RAFTWOOD_\w+)`", MANUAL, re.M))
# The settings of 1.3.0, whose nodes run beside this release's during an upgrade, and reject all others.
FORMER_KEYS = set("""
    auth.admin-password-file auth.app-password-file auth.app-user auth.enabled auth.iterations cache.allow-disk
    cache.directory cache.enabled cache.max-bytes cluster.data-groups cluster.founding-wait cluster.initial-nodes
    cluster.level-raise-delay cluster.name disk.alarm-free disk.min-free disk.quota dt.autocreate dt.inner-max
    dt.leaf-max history.max-bytes history.retention http.body-max http.bytes-in-flight-max http.connections-max
    http.connections-per-address http.host http.io-threads http.names http.plain http.port http.request-timeout
    http.stale-fallback-after https.client-certificates https.port hustdb.decode-val hustdb.public-pem hustdb.strict
    hustdb.sync-lag-entries hustdb.sync-lag-time insecure log.file log.format log.level log.slow-requests node.data-dir
    node.drain-delay node.name node.warm-up node.zone raft.cli-rpc raft.election-timeout raft.host
    raft.in-flight-entries raft.port raft.prefer-leader raft.queue-bytes-max raft.queue-commands-max
    raft.snapshot-interval raft.snapshot-log-margin raft.snapshot-rate raft.time-step-max redis.allow-flush
    redis.announce-cluster-port redis.announce-cluster-tls-port redis.announce-host redis.announce-port
    redis.announce-sentinel-port redis.announce-sentinel-tls-port redis.announce-tls-port redis.cluster-port
    redis.cluster-tls-port redis.cross-group-writes redis.master-name redis.port redis.redeliver redis.sentinel-port
    redis.sentinel-tls-port redis.tls-port redis.work-max storage.background-threads storage.blob-files
    storage.block-cache storage.flush-interval storage.memtable storage.read-threads storage.scrub-interval
    storage.write-buffer tls.between-nodes tls.ca tls.certificate tls.client-ca tls.key tls.server-certificate
    tls.server-key watch.event-memory watch.memory watch.watchers-max watch.watchers-per-user
""".split())
NEW_KEYS = VARIABLE_BY_KEY.keys() - FORMER_KEYS
