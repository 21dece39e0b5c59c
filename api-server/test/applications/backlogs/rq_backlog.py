"""RQ, in database 3."""

import os
import signal
import sys
import time
from contextlib import suppress
from multiprocessing import Pool, Process
from uuid import uuid4

from redis import Redis, ResponseError
from rq import Queue, Retry, SimpleWorker, get_current_job
from rq.job import Job, JobStatus
from steps import PAGE, PORT, pages, step

DAY = 86400
# A worker has one write in flight, so it takes many to share a sync of the log.
WORKERS = 16
# One builds its next page while the server stores that of the other.
PRODUCERS = 2
# Queue.empty() is one script, which has a limit.
EMPTIED_MAX = 100_000

connection = Redis(port=PORT, db=3)


class QueuedJob(Job):
    """Job.delete() asks for the status seven times, outside its pipeline."""

    def get_status(self, refresh=True):
        return JobStatus.QUEUED


def die_once():
    if get_current_job().retries_left:
        os.kill(os.getpid(), signal.SIGKILL)


def enqueue(name, page):
    jobs = [Queue.prepare_data(abs, (number,), result_ttl=DAY) for number in page]
    Queue(name, connection=connection).enqueue_many(jobs)


def start_worker(queue, jobs):
    def work():
        SimpleWorker([queue], connection=connection).work(burst=True, max_jobs=jobs, logging_level="WARNING")

    worker = Process(target=work)
    worker.start()
    return worker


def exit_code(worker):
    worker.join()
    return worker.exitcode


def recover_killed_job():
    """In a queue of its own, because a retry goes to the end of its queue."""
    urgent = Queue("urgent", connection=connection)
    job = urgent.enqueue("rq_backlog.die_once", retry=Retry(max=1))
    assert exit_code(start_worker(urgent, 1)) == -signal.SIGKILL
    assert job.is_started
    # What a worker's maintenance does once the job's timeout has passed.
    assert urgent.started_job_registry.cleanup(time.time() + DAY) == [job.id]
    assert exit_code(start_worker(urgent, 1)) == 0
    assert job.is_finished
    job.delete()
    urgent.delete()


def delete_finished(queue):
    while ids := queue.finished_job_registry.get_job_ids(0, PAGE - 1):
        with connection.pipeline() as pipeline:
            for job_id in ids:
                queue.finished_job_registry.remove(job_id, pipeline)
                QueuedJob(job_id, connection).delete(pipeline, remove_from_queue=False)
            pipeline.execute()


def delete_queued(queue, count):
    for page in pages(count):
        with connection.pipeline() as pipeline:
            for job_id in queue.get_job_ids(0, len(page)):
                queue.remove(job_id, pipeline)
                QueuedJob(job_id, connection).delete(pipeline, remove_from_queue=False)
            pipeline.execute()


def empty(queue):
    """A write that has timed out may still take effect, and calls behind it may fail."""
    try:
        queue.empty()
    except ResponseError as error:
        if "outcome unknown" not in str(error):
            raise
        print(f"error {error}", flush=True)
    while True:
        with suppress(ResponseError):
            if queue.is_empty():
                return
        time.sleep(0.02)


def backlog(jobs, worked):
    queue = Queue("backlog", connection=connection)
    with step(f"enqueue_many {jobs}"), Pool(PRODUCERS) as producers:
        producers.starmap(enqueue, [(queue.name, page) for page in pages(jobs)], chunksize=1)
    assert queue.count == jobs
    with step(f"work off {worked}"):
        workers = [start_worker(queue, len(range(first, worked, WORKERS))) for first in range(WORKERS)]
        assert [exit_code(worker) for worker in workers] == [0] * WORKERS
    assert (queue.finished_job_registry.count, queue.count) == (worked, jobs - worked)
    with step("recover a killed worker's job"):
        recover_killed_job()
    with step(f"delete {worked} finished"):
        delete_finished(queue)
    last = min(EMPTIED_MAX, (jobs - worked) // 2)
    with step(f"delete {jobs - worked - last} queued"):
        delete_queued(queue, jobs - worked - last)
    assert queue.count == last
    with step(f"empty {last}"):
        empty(queue)
        queue.delete()
    with step("scan what is left"):
        for key in connection.scan_iter("rq:*", PAGE):
            assert not key.startswith((b"rq:job:", b"rq:queue:", b"rq:finished:backlog")), key


def overdue(entries):
    queue = Queue("overdue", connection=connection)
    registry = queue.finished_job_registry
    now = int(time.time())
    with step(f"register {entries}"):
        for page in pages(entries):
            connection.zadd(registry.key, {str(uuid4()): now - DAY + number // 100 for number in page})
        connection.zadd(registry.key, {"current": now + DAY})
    job = queue.enqueue(abs, -1, result_ttl=2 * DAY)
    with step("start a worker and do a job"):
        assert exit_code(start_worker(queue, 1)) == 0
    assert job.is_finished
    # The registry's own methods would clean it first.
    assert connection.zrange(registry.key, 0, 2) == [b"current", job.id.encode()]
    job.delete()
    queue.delete()


if __name__ == "__main__":
    {"backlog": backlog, "overdue": overdue}[sys.argv[1]](*map(int, sys.argv[2:]))
