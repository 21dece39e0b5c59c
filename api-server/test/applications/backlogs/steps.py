"""What the Python programs here share."""

import os
import time
from contextlib import contextmanager

PORT = int(os.environ["PORTS"].split(",")[0])
PAGE = 1000


@contextmanager
def step(name):
    start = time.monotonic()
    yield
    print(f"step {name}: {time.monotonic() - start:.2f}", flush=True)


def pages(count):
    return (range(first, min(first + PAGE, count)) for first in range(0, count, PAGE))
