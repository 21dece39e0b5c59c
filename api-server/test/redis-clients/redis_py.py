"""redis-py, at a node that stays and by Sentinel. RedisClientPrograms says how this is called."""

import sys
import time

import redis


def same(found: object, expected: object) -> None:
    assert found == expected, f"{found!r} instead of {expected!r}"


def use(client: redis.Redis, p: str) -> None:
    client.set(p + "cache", "v", ex=600)
    same(client.get(p + "cache"), b"v")
    assert 0 < client.ttl(p + "cache") <= 600

    client.hset(p + "session", mapping={"user": "ann", "cart": 2})
    same(client.expire(p + "session", 600), True)
    same(client.hgetall(p + "session"), {b"user": b"ann", b"cart": b"2"})

    same(client.pipeline().incr(p + "rate").expire(p + "rate", 600).execute(), [1, True])

    client.zadd(p + "board", {"ann": 1.5, "bob": 2})
    client.zincrby(p + "board", 1, "ann")
    same(client.zrevrange(p + "board", 0, 0, withscores=True), [(b"ann", 2.5)])

    with client.lock(p + "lock", timeout=600) as lock:
        same(client.lock(p + "lock").acquire(blocking=False), False)
        assert lock.extend(10) and lock.reacquire()
    same(client.exists(p + "lock"), 0)

    pipeline = client.pipeline(transaction=False)
    for i in range(20):
        pipeline.set(f"{p}item:{i}", i)
    same(pipeline.get(p + "item:19").execute(), [True] * 20 + [b"19"])
    same(len(set(client.scan_iter(p + "item:*"))), 20)

    def double(watching: redis.client.Pipeline) -> None:
        old = int(watching.get(p + "rate"))
        watching.multi()
        watching.set(p + "rate", 2 * old).get(p + "rate")

    same(client.transaction(double, p + "rate"), [True, b"2"])


def await_leader(client: redis.Redis) -> None:
    while True:
        try:
            client.set("py:led", "yes")
            return
        except redis.RedisError as error:
            print(repr(error), flush=True)
            time.sleep(0.2)


def main() -> None:
    nodes = [("127.0.0.1", int(port)) for port in sys.argv[1:]]
    clients = {"direct": redis.Redis(*nodes[1]), "sentinel": redis.Sentinel(nodes).master_for("mymaster")}
    print("redis-py", redis.__version__)
    for name, client in clients.items():
        use(client, f"py:{name}:before:")
    same(clients["sentinel"].info()["tcp_port"], nodes[0][1])
    print("ready", flush=True)
    input()
    for name, client in reversed(clients.items()):
        await_leader(client)
        same(client.get(f"py:{name}:before:cache"), b"v")
        use(client, f"py:{name}:after:")


main()
