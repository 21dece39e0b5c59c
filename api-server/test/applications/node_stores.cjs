// Caches, sessions, rate limits and locks for Node.js.
const assert = require('node:assert/strict');
const { promisify } = require('node:util');
const { createKeyv } = require('@keyv/redis');
// It exports only to "import", which ignores NODE_PATH.
const { RedisStore } = require(`${process.env.NODE_PATH}/connect-redis/dist/connect-redis.js`);
const Redis = require('ioredis');
const { RateLimiterRedis } = require('rate-limiter-flexible');
const { createClient } = require('redis');
const Redlock = require('redlock');

const url = `redis://127.0.0.1:${process.env.PORTS.split(',')[0]}`;

async function keyv() {
  const cache = createKeyv(url, { namespace: 'prices' });
  await cache.set('tea', { cents: 250 }, 600_000);
  assert.deepEqual(await cache.getMany(['tea', 'cake']), [{ cents: 250 }, undefined]);
  await cache.clear();
  assert.equal(await cache.has('tea'), false);
}

async function connectRedis() {
  const store = new RedisStore({ client: await createClient({ url }).connect() });
  const call = (method, ...values) => promisify(store[method]).call(store, ...values);
  await call('set', 'visitor', { cookie: {}, basket: ['tea'] });
  assert.deepEqual((await call('get', 'visitor')).basket, ['tea']);
  await call('destroy', 'visitor');
  assert.equal(await call('length'), 0);
}

async function rateLimiter() {
  const limiter = new RateLimiterRedis({ storeClient: new Redis(url), points: 7, duration: 600 });
  const tries = await Promise.allSettled(Array.from({ length: 20 }, () => limiter.consume(process.pid)));
  assert.equal(tries.filter((one) => one.status === 'fulfilled').length, 7);
}

async function redlock() {
  const locks = new Redlock([new Redis(url)], { retryCount: 0 });
  const held = await locks.lock('till', 600_000);
  await assert.rejects(locks.lock('till', 600_000));
  await (await held.extend(600_000)).unlock();
  await (await locks.lock('till', 600_000)).unlock();
}

Promise.all([keyv(), connectRedis(), rateLimiter(), redlock()]).then(() => process.exit());
