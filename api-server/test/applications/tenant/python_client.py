"""redis-py with its default settings."""

import os
import sys
import time

import redis

clients = {
    port: redis.Redis("127.0.0.1", int(port), db=1, username="shop", password=sys.argv[1])
    for port in os.environ["PORTS"].split(",")
}
while True:
    for port, client in clients.items():
        try:
            client.incr("redis-py")
            print(f"ok redis-py@{port}", flush=True)
        except redis.RedisError as error:
            print(f"error redis-py@{port} {error}", flush=True)
    time.sleep(0.02)
