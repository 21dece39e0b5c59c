"""redis-py, by Sentinel and through HAProxy. WritingClients says how this is called."""

import os
import sys
import threading
import time

import redis

nodes = [("127.0.0.1", int(port)) for port in os.environ["SENTINELS"].split(",")]
username, password = "app", "secret"


def by_sentinel():
    sentinel = redis.Sentinel(nodes, sentinel_kwargs={"socket_timeout": 1})
    return sentinel.master_for("mymaster", socket_timeout=5, username=username, password=password)


def by_proxy():
    return redis.Redis("127.0.0.1", int(os.environ["PROXY"]), socket_timeout=5, username=username, password=password)


def write(name):
    client = {"redis-py": by_sentinel, "HAProxy": by_proxy}[name]()
    while True:
        begun = time.time_ns() // 10**6
        try:
            client.incr(name)
            outcome = "ok"
        except redis.RedisError as error:
            outcome = repr(error)
        os.write(1, f"{name} {begun} {time.time_ns() // 10**6} {outcome}\n".encode())
        time.sleep(0.1)


for argument in sys.argv[1:]:
    threading.Thread(target=write, args=[argument]).start()
