"""redis-py, by Sentinel, through HAProxy and as a cluster client. WritingClients says how this is called."""

import os
import sys
import threading
import time

import redis

username, password = "app", "secret"


def nodes(variable):
    return [("127.0.0.1", int(port)) for port in os.environ[variable].split(",")]


def by_sentinel():
    sentinel = redis.Sentinel(nodes("SENTINELS"), sentinel_kwargs={"socket_timeout": 1})
    return sentinel.master_for("mymaster", socket_timeout=5, username=username, password=password)


def by_proxy():
    return redis.Redis("127.0.0.1", int(os.environ["PROXY"]), socket_timeout=5, username=username, password=password)


def by_cluster():
    return redis.RedisCluster(
        startup_nodes=[redis.cluster.ClusterNode(*node) for node in nodes("CLUSTER")],
        socket_timeout=5,
        socket_connect_timeout=2,
        username=username,
        password=password,
    )


def write(name):
    cluster = name.endswith("-cluster")
    client = by_cluster() if cluster else {"redis-py": by_sentinel, "HAProxy": by_proxy}[name]()
    while True:
        begun = time.time_ns() // 10**6
        try:
            if cluster:
                client.sadd(name, begun)
            else:
                client.incr(name)
            outcome = "ok"
        except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
            outcome = repr(error)
        os.write(1, f"{name} {begun} {time.time_ns() // 10**6} {outcome}\n".encode())
        time.sleep(0.1)


for argument in sys.argv[1:]:
    threading.Thread(target=write, args=[argument]).start()
