// ioredis and node-redis. WritingClients says how this is called.
const { setTimeout: pause } = require('node:timers/promises');

const nodes = (ports = process.env.SENTINELS) =>
  ports.split(',').map((port) => ({ host: '127.0.0.1', port: Number(port) }));
const [username, password] = ['app', 'secret'];

function ioredis() {
  const Redis = require('ioredis');
  return new Redis({
    name: 'mymaster', sentinels: nodes(), username, password,
    failoverDetector: true, sentinelCommandTimeout: 1000, connectTimeout: 2000,
  }).on('error', console.error);
}

function nodeRedis({ createSentinel }) {
  return createSentinel({
    name: 'mymaster', sentinelRootNodes: nodes(), scanInterval: 10000,
    nodeClientOptions: { username, password, socket: { reconnectStrategy: false } },
    sentinelClientOptions: {
      disableClientInfo: true, pingInterval: 1000, socket: { connectTimeout: 2000, socketTimeout: 2000 },
    },
  }).on('error', console.error).connect();
}

function ioredisCluster() {
  const { Cluster } = require('ioredis');
  return new Cluster(nodes(process.env.CLUSTER), {
    slotsRefreshInterval: 5000,
    redisOptions: { username, password, connectTimeout: 2000, commandTimeout: 5000 },
  }).on('error', console.error);
}

function nodeRedisCluster() {
  const { createCluster } = require('redis');
  return createCluster({
    rootNodes: nodes(process.env.CLUSTER).map((socket) => ({ socket })),
    topologyRefreshOnReconnectionAttemptStrategy: 1000,
    defaults: {
      username, password, pingInterval: 1000,
      socket: { connectTimeout: 2000, socketTimeout: 5000, reconnectStrategy: () => 500 },
    },
  }).on('error', console.error).connect();
}

const clients = {
  ioredis,
  'node-redis': () => nodeRedis(require('redis')),
  'node-redis-5': () => nodeRedis(require('redis-5')),
  'ioredis-cluster': ioredisCluster,
  'node-redis-cluster': nodeRedisCluster,
};

process.argv.slice(2).forEach(async (name) => {
  const client = await clients[name]();
  for (;;) {
    const begun = Date.now();
    const add = client.sAdd ?? client.sadd;
    const write = name.endsWith('-cluster') ? add.call(client, name, `${begun}`) : client.incr(name);
    const outcome = await write.then(() => 'ok', String);
    console.log(`${name} ${begun} ${Date.now()} ${outcome}`);
    await pause(100);
  }
});
