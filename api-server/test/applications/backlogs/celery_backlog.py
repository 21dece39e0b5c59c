"""Celery, with its broker in database 1."""

import json
import os
import signal
import subprocess
import sys
from base64 import b64encode
from uuid import uuid4

from celery import Celery, bootsteps
from redis import Redis
from steps import PAGE, PORT, pages, step

PREFETCH = 16

app = Celery("backlog", broker=f"redis://127.0.0.1:{PORT}/1")
app.conf.update(task_acks_late=True, worker_prefetch_multiplier=PREFETCH, worker_enable_remote_control=False)
connection = Redis(port=PORT, db=1)


class Waker(bootsteps.StartStopStep):
    """After an acknowledgement, kombu 5.2 asks for the next job only when a timer wakes it."""

    def start(self, consumer):
        consumer.timer.call_repeatedly(0.02, lambda: None)


app.steps["consumer"].add(Waker)


@app.task(name="note")
def note(number):
    os.write(1, f"done {number}\n".encode())
    if number == app.conf.last_job:
        os.kill(os.getpid(), app.conf.last_signal)


def work(last_job, last_signal, visibility_timeout):
    app.conf.update(
        last_job=last_job,
        last_signal=last_signal,
        broker_transport_options={"visibility_timeout": visibility_timeout},
    )
    app.worker_main(["--quiet", "worker", "--pool=solo", "--concurrency=1", "--without-gossip", "--without-mingle"])


def run_worker(*arguments):
    """Its exit code, and the jobs that it has begun."""
    command = [sys.executable, __file__, "work", *(str(int(argument)) for argument in arguments)]
    worker = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    return worker.returncode, [int(line[5:]) for line in worker.stdout.splitlines() if line.startswith("done ")]


def load(jobs):
    """Celery has no bulk call, so this copies a message that it has sent."""
    note.delay(0)
    message = json.loads(connection.rpop("celery"))

    def copy(number):
        task = str(uuid4())
        message["body"] = b64encode(json.dumps([[number], {}, {}]).encode()).decode()
        message["headers"].update(id=task, root_id=task, argsrepr=f"({number},)")
        message["properties"].update(correlation_id=task, delivery_tag=str(uuid4()))
        return json.dumps(message)

    for page in pages(jobs):
        connection.lpush("celery", *map(copy, page))


def backlog(jobs, worked):
    with step(f"push {jobs}"):
        load(jobs)
    assert connection.llen("celery") == jobs
    with step(f"work off {worked}"):
        code, begun = run_worker(worked, signal.SIGKILL, 3600)
    assert (code, begun) == (-signal.SIGKILL, list(range(worked + 1))), (code, begun[-10:])
    assert connection.hlen("unacked") > 0
    with step("recover a killed worker's job"):
        # A worker looks for overdue jobs when it starts, and to this one all are overdue.
        code, again = run_worker(worked, signal.SIGTERM, 0)
    assert code == 0 and worked in again, (code, again)
    left = jobs - len({*begun, *again})
    with step("purge"):
        purged = app.control.purge()
    # A job that was done but not yet acknowledged is queued again.
    assert left <= purged <= left + PREFETCH, (left, purged)
    keys = set(connection.scan_iter(count=PAGE))
    assert keys <= {b"_kombu.binding.celery"}, keys


if __name__ == "__main__":
    {"backlog": backlog, "work": work}[sys.argv[1]](*map(int, sys.argv[2:]))
