"""django-redis, in database 5: a cache, a counter and a lock."""

import os
from concurrent.futures import ThreadPoolExecutor

from django.conf import settings
from django.core.cache import caches

url = f"redis://127.0.0.1:{os.environ['PORTS'].split(',')[0]}"
settings.configure(CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": f"{url}/5"}})
cache = caches["default"]

cache.set_many({"price:tea": 250, "price:cake": 400, "visits": 0})
with ThreadPoolExecutor(4) as threads:
    assert sorted(threads.map(lambda _: cache.incr("visits"), range(40))) == list(range(1, 41))
assert cache.delete_pattern("price:*") == 2
with cache.lock("till", timeout=600):
    assert not cache.lock("till").acquire(blocking=False)
cache.clear()
assert cache.get("visits") is None
