"""RQ, in database 3."""

import os
import sys
import time

import redis
from redis.backoff import ConstantBackoff
from redis.retry import Retry as Reconnect
from rq import Queue, Retry, Worker

nodes = [("127.0.0.1", int(port)) for port in os.environ["PORTS"].split(",")]
connection = redis.Sentinel(nodes, sentinel_kwargs={"socket_timeout": 0.5}).master_for(
    "mymaster",
    db=3,
    socket_timeout=6,
    retry=Reconnect(ConstantBackoff(0.5), 60),
    retry_on_error=[redis.ConnectionError, redis.TimeoutError],
)
queue = Queue(connection=connection)


def note(number):
    # One write, because the worker logs warnings to the same stream from another process.
    os.write(1, f"done {number}\n".encode())


def fail_once(key):
    assert connection.incr(key) > 1
    return "second attempt"


def work():
    print("ready", flush=True)
    Worker([queue], connection=connection, default_worker_ttl=17).work(logging_level="WARNING")


def submit():
    for number in map(int, sys.stdin):
        try:
            queue.enqueue("rq_jobs.note", number, retry=Retry(max=3))
            print(f"accepted {number}", flush=True)
        except redis.RedisError as error:
            print(f"failed {number}: {error}", flush=True)


def features():
    shaky = queue.enqueue("rq_jobs.fail_once", f"attempts:{os.getpid()}", retry=Retry(max=1))
    after = queue.enqueue("operator.mul", 6, 7, depends_on=shaky)
    broken = queue.enqueue("operator.truediv", 1, 0)
    while not (after.is_finished and broken.is_failed):
        time.sleep(0.05)
    assert (shaky.return_value(), after.return_value()) == ("second attempt", 42)
    assert "ZeroDivisionError" in broken.latest_result().exc_string
    assert Worker.count(queue=queue) >= 1


if __name__ == "__main__":
    {"work": work, "submit": submit, "features": features}[sys.argv[1]]()
