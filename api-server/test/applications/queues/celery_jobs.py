"""Celery, with its broker and its results in database 1."""

import os
import sys
from functools import partialmethod

from celery import Celery, chain, group, signals
from kombu.exceptions import OperationalError
from kombu.transport.redis import QoS
from redis import RedisError

nodes = ";".join(f"sentinel://127.0.0.1:{port}/1" for port in os.environ["PORTS"].split(","))
app = Celery("jobs", broker=nodes, backend=nodes)
app.conf.update(
    broker_transport_options={"master_name": "mymaster", "visibility_timeout": 10},
    result_backend_transport_options={"master_name": "mymaster"},
    task_acks_late=True,
)

# Looks for unacknowledged jobs every 10 seconds, not every 100.
QoS.restore_visible = partialmethod(QoS.restore_visible, interval=1)


def say(line):
    """A worker sends print() to its log."""
    os.write(1, f"{line}\n".encode())


@signals.worker_ready.connect
def ready(**_):
    say("ready")


@app.task(name="note")
def note(number):
    say(f"done {number}")
    return number


@app.task(name="square")
def square(number):
    return number * number


@app.task(name="largest")
def largest(numbers):
    return max(numbers)


@app.task(name="attempts", bind=True)
def attempts(task):
    if task.request.retries < 2:
        raise task.retry(countdown=0.1)
    return task.request.retries + 1


def work():
    app.worker_main(["worker", "--concurrency=1", f"--hostname=worker-{os.getpid()}"])


def submit(first, end):
    for number in range(int(first), int(end)):
        try:
            note.delay(number).forget()
            say(f"accepted {number}")
        except (OperationalError, RedisError) as error:
            say(f"failed {number}: {error}")


def features():
    assert chain(square.s(3), square.s())().get(timeout=60) == 81
    assert (group(square.s(n) for n in (2, -7, 5)) | largest.s())().get(timeout=60) == 49
    assert attempts.delay().get(timeout=60) == 3
    assert len(app.control.ping(timeout=60, limit=1)) == 1


if __name__ == "__main__":
    {"work": work, "submit": submit, "features": features}[sys.argv[1]](*sys.argv[2:])
