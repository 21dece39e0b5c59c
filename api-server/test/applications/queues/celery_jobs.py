"""Celery, with its broker and its results in database 1."""

import os
import sys
from functools import partialmethod

from celery import Celery, bootsteps, chain, group, signals
from celery.worker import state
from kombu.exceptions import OperationalError
from kombu.transport.redis import QoS
from redis import RedisError

nodes = ";".join(f"sentinel://127.0.0.1:{port}/1" for port in os.environ["PORTS"].split(","))
app = Celery("jobs", broker=nodes, backend=nodes)
sentinel = {"master_name": "mymaster", "sentinel_kwargs": {"socket_timeout": 0.5}}
app.conf.update(
    broker_transport_options={
        **sentinel,
        "socket_timeout": 6,
        "retry_on_timeout": True,
        "visibility_timeout": 10,
    },
    result_backend_transport_options=sentinel,
    redis_socket_timeout=6,
    redis_retry_on_timeout=True,
    task_publish_retry_policy={"max_retries": 30, "interval_max": 1},
    task_acks_late=True,
    worker_prefetch_multiplier=1,
    worker_enable_remote_control="subscribed" in sys.argv,
)


class Watchdog(bootsteps.StartStopStep):
    """Makes the worker reconnect between jobs if its node has failed: its BRPOP has no timeout."""

    requires = ("celery.worker.consumer.tasks:Tasks",)

    def start(self, consumer):
        connection = consumer.connection.channel().pool.get_connection("PING")

        def ping():
            if not state.reserved_requests:
                connection.send_command("PING")
                connection.read_response()

        consumer.timer.call_repeatedly(2, ping)
        # After an acknowledgement, kombu 5.2 asks for the next job only when a timer wakes it.
        consumer.timer.call_repeatedly(0.02, lambda: None)


app.steps["consumer"].add(Watchdog)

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
    alone = [] if "subscribed" in sys.argv else ["--without-gossip", "--without-mingle"]
    app.worker_main(["worker", "--concurrency=1", f"--hostname=worker-{os.getpid()}", *alone])


def submit():
    for number in map(int, sys.stdin):
        try:
            note.delay(number)
            say(f"accepted {number}")
        except (OperationalError, RedisError) as error:
            say(f"failed {number}: {error}")


def features():
    assert chain(square.s(3), square.s())().get(timeout=60) == 81
    assert (group(square.s(n) for n in (2, -7, 5)) | largest.s())().get(timeout=60) == 49
    assert attempts.delay().get(timeout=60) == 3
    assert len(app.control.ping(timeout=60, limit=1)) == 1


if __name__ == "__main__":
    {"work": work, "submit": submit, "features": features}[sys.argv[1]]()
