// ioredis and node-redis, at a node that stays and by Sentinel. RedisClientPrograms says how this is called.
const { deepEqual: same, match, ok } = require('node:assert/strict');
const { once } = require('node:events');
const { setTimeout: pause } = require('node:timers/promises');
const Redis = require('ioredis');
const { createClient, createSentinel } = require('redis');

const RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";

async function keysOf(pages) {
  const keys = [];
  for await (const page of pages) keys.push(...page);
  return keys.sort();
}

async function useIoredis(client, p) {
  await client.set(p + 'cache', 'v', 'EX', 600);
  ok((await client.ttl(p + 'cache')) > 0);
  await client.hset(p + 'session', { user: 'ann' });
  same(await client.hgetall(p + 'session'), { user: 'ann' });
  await client.watch(p + 'rate');
  same(await client.multi().incr(p + 'rate').expire(p + 'rate', 600).exec(), [[null, 1], [null, 1]]);
  await client.zadd(p + 'board', 2.5, 'ann', 2, 'bob');
  same(await client.zrevrange(p + 'board', 0, 0, 'WITHSCORES'), ['ann', '2.5']);
  same(await client.set(p + 'lock', 'mine', 'PX', 600000, 'NX'), 'OK');
  same(await client.set(p + 'lock', 'other', 'PX', 600000, 'NX'), null);
  same(await client.release(p + 'lock', 'mine'), 1);
  const replies = await client.pipeline().set(p + 'item:1', 'a').set(p + 'item:2', 'b').get(p + 'item:1').exec();
  same(replies, [[null, 'OK'], [null, 'OK'], [null, 'a']]);
  same(await keysOf(client.scanStream({ match: p + 'item:*' })), [p + 'item:1', p + 'item:2']);
}

async function useNodeRedis(client, p) {
  await client.set(p + 'cache', 'v', { EX: 600 });
  ok((await client.ttl(p + 'cache')) > 0);
  await client.hSet(p + 'session', { user: 'ann' });
  same({ ...(await client.hGetAll(p + 'session')) }, { user: 'ann' });
  const count = async (own) => {
    await own.watch(p + 'rate');
    return own.multi().incr(p + 'rate').expire(p + 'rate', 600).exec();
  };
  // By Sentinel a client has to be borrowed for WATCH.
  same(await (client.use ? client.use(count) : count(client)), [1, 1]);
  await client.zAdd(p + 'board', [{ score: 2.5, value: 'ann' }, { score: 2, value: 'bob' }]);
  same(await client.zRangeWithScores(p + 'board', 0, 0, { REV: true }), [{ score: 2.5, value: 'ann' }]);
  same(await client.set(p + 'lock', 'mine', { PX: 600000, NX: true }), 'OK');
  same(await client.set(p + 'lock', 'other', { PX: 600000, NX: true }), null);
  same(await client.eval(RELEASE, { keys: [p + 'lock'], arguments: ['mine'] }), 1);
  const replies = [client.set(p + 'item:1', 'a'), client.set(p + 'item:2', 'b'), client.get(p + 'item:1')];
  same(await Promise.all(replies), ['OK', 'OK', 'a']);
  same(await keysOf(client.scanIterator({ MATCH: p + 'item:*' })), [p + 'item:1', p + 'item:2']);
}

async function main() {
  const nodes = process.argv.slice(2).map((port) => ({ host: '127.0.0.1', port: Number(port) }));
  const clients = [
    ['ioredis', useIoredis, new Redis(nodes[1])],
    ['ioredis-sentinel', useIoredis, new Redis({ name: 'mymaster', sentinels: [...nodes] })],
    ['node-redis', useNodeRedis, createClient({ socket: nodes[1] })],
    ['node-redis-sentinel', useNodeRedis, createSentinel({ name: 'mymaster', sentinelRootNodes: nodes })],
  ];
  for (const [name, use, client] of clients) {
    client.on('error', (error) => console.log(`${name}: ${error}`));
    if (client instanceof Redis) client.defineCommand('release', { numberOfKeys: 1, lua: RELEASE });
    else await client.connect();
    await use(client, name + ':before:');
    match(await client.info(), new RegExp('tcp_port:' + nodes[name.endsWith('sentinel') ? 0 : 1].port));
  }
  console.log('ready');
  await once(process.stdin, 'data');
  await Promise.all(
    clients.map(async ([name, use, client]) => {
      while (!(await client.set('node:led', 'yes').catch((error) => console.log(`${name}: ${error}`)))) {
        await pause(200);
      }
      same(await client.get(name + ':before:cache'), 'v');
      await use(client, name + ':after:');
    }),
  );
  process.exit(0);
}

main();
