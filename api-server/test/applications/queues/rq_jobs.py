"""RQ, in database 3."""

import os
import sys
import time

from redis import RedisError, Sentinel
from rq import Queue, Retry, Worker

nodes = [("127.0.0.1", int(port)) for port in os.environ["PORTS"].split(",")]
queue = Queue(connection=Sentinel(nodes).master_for("mymaster", db=3))


def note(number):
    print(f"done {number}", flush=True)


def fail_once(key):
    assert queue.connection.incr(key) > 1
    return "second attempt"


def work():
    print("ready", flush=True)
    Worker([queue], connection=queue.connection).work(logging_level="WARNING")


def submit(first, end):
    for number in range(int(first), int(end)):
        try:
            queue.enqueue("rq_jobs.note", number)
            print(f"accepted {number}", flush=True)
        except RedisError as error:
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
    {"work": work, "submit": submit, "features": features}[sys.argv[1]](*sys.argv[2:])
