// ioredis, node-redis and BullMQ with their default settings. A lost connection counts as an error too.
const { setTimeout: pause } = require('node:timers/promises');
const { Queue, Worker } = require('bullmq');
const Redis = require('ioredis');
const { createClient } = require('redis');

const login = { username: 'shop', password: process.argv[2] };
const host = '127.0.0.1';

async function repeat(request, failed, millis) {
  for (;;) {
    await request().catch(failed);
    await pause(millis);
  }
}

async function run(port) {
  const ok = (library) => () => console.log(`ok ${library}@${port}`);
  const failed = (library) => (error) => console.log(`error ${library}@${port} ${error?.message ?? 'closed'}`);
  const connection = { host, port, db: 1, ...login };

  const io = new Redis(connection).on('error', failed('ioredis')).on('close', failed('ioredis'));
  repeat(() => io.incr('ioredis').then(ok('ioredis')), failed('ioredis'), 20);

  const client = createClient({ socket: { host, port }, database: 1, ...login }).on('error', failed('node-redis'));
  await client.connect();
  repeat(() => client.incr('node-redis').then(ok('node-redis')), failed('node-redis'), 20);

  const name = `jobs-${port}-${process.pid}`;
  new Worker(name, async () => {}, { connection }).on('completed', ok('bullmq')).on('error', failed('bullmq'));
  const queue = new Queue(name, { connection }).on('error', failed('producer'));
  repeat(() => queue.add('job', null, { removeOnComplete: true }), failed('producer'), 100);
}

process.env.PORTS.split(',').map(Number).forEach(run);
