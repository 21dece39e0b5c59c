// BullMQ, in database 2.
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const { writeSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');
const { FlowProducer, Queue, Worker } = require('bullmq');
const Redis = require('ioredis');

const PAGE = 1000;
const KEPT = 1000;
const DEFAULT_LOCK_MILLIS = 30000;
const connection = { host: '127.0.0.1', port: Number(process.env.PORTS.split(',')[0]), db: 2 };
const redis = new Redis(connection);
const note = (data) => ({ name: 'note', data });
const range = (length, first = 0) => Array.from({ length }, (_, i) => first + i);

async function step(name, action) {
  const start = performance.now();
  await action();
  console.log(`step ${name}: ${((performance.now() - start) / 1000).toFixed(2)}`);
}

async function inPages(count, action) {
  for (let first = 0; first < count; first += PAGE) {
    await action(range(Math.min(PAGE, count - first), first));
  }
}

const report = (error) => console.log(`error ${error.message}`);

// A write that has timed out may still take effect.
function allowTimeout(error) {
  assert.match(error.message, /outcome unknown/);
  report(error);
}

// Calls behind a long write may fail.
async function until(condition) {
  while (!(await condition().catch(report))) {
    await sleep(20);
  }
}

function load(queue, jobs) {
  return step(`addBulk ${jobs}`, () => inPages(jobs, (page) => queue.addBulk(page.map(note))));
}

async function assertKeys(queue, pattern, expected) {
  const keys = await redis.scanStream({ match: queue.toKey(pattern), count: PAGE }).toArray();
  assert.equal(new Set(keys.flat()).size, expected, `keys like ${pattern}, such as ${keys.flat().slice(0, 5)}`);
}

async function obliterate(queue) {
  await step('obliterate', () => queue.obliterate());
  await assertKeys(queue, '*', 0);
}

// Completes at least so many jobs, and returns their data.
async function work(queue, jobs, options) {
  const done = [];
  let enough;
  const handle = async (job) => done.push(job.data) === jobs && enough();
  const worker = new Worker(queue.name, handle, { connection, ...options }).on('error', report);
  await new Promise((resolve) => { enough = resolve; });
  await worker.close();
  return done;
}

function die() {
  const handle = (job) => {
    writeSync(1, job.id);
    process.kill(process.pid, 'SIGKILL');
  };
  const options = { connection, autorun: false, lockDuration: 1000, skipStalledCheck: true };
  return new Worker('backlog', handle, options).run();
}

async function recoverKilledJob(queue) {
  const doomed = spawn(process.execPath, [__filename, 'die'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [, signal]] = await Promise.all([doomed.stdout.toArray(), once(doomed, 'exit')]);
  assert.equal(signal, 'SIGKILL');
  const job = await queue.getJob(output.join(''));
  assert.equal(await job.getState(), 'active');
  // It takes no jobs, or a small backlog would be gone before the lock has expired.
  const checker = new Worker(queue.name, async () => {}, { connection, autorun: false, stalledInterval: 200 });
  const stalled = once(checker, 'stalled');
  await checker.startStalledCheckTimer();
  assert.equal((await stalled)[0], job.id);
  await checker.close();
  const done = await work(queue, 1);
  assert.equal(done[0], job.data);
  assert.equal(await job.getState(), 'completed');
  return done;
}

async function backlog(jobs, worked) {
  const queue = new Queue('backlog', { connection });
  const done = [];
  await load(queue, jobs);
  // A check for stalled jobs would keep the next one off for 30 seconds.
  const options = { concurrency: 16, skipStalledCheck: true };
  await step(`work off ${worked}`, async () => done.push(...await work(queue, worked, options)));
  await step("recover a killed worker's job", async () => done.push(...await recoverKilledJob(queue)));
  assert.equal(new Set(done).size, done.length, 'no job is done twice');
  const counts = await queue.getJobCounts('completed', 'wait', 'active');
  assert.deepEqual(counts, { completed: done.length, wait: jobs - done.length, active: 0 });
  await step('clean the completed', async () => assert.equal((await queue.clean(0, 0)).length, done.length));
  await step(`clean ${worked} waiting`, async () => {
    await queue.clean(0, worked, 'wait').catch(allowTimeout);
    await until(async () => await queue.getWaitingCount() === counts.wait - worked);
  });
  await obliterate(queue);
}

async function trim(jobs) {
  const queue = new Queue('trim', { connection });
  const { id } = await queue.add('note', 'model');
  await work(queue, 1);
  const model = await redis.hgetall(queue.toKey(id));
  await step(`copy a completed job ${jobs} times`, () => inPages(jobs, async (page) => {
    const copies = redis.multi(page.map((n) => ['hset', queue.toKey(`old-${n}`), model]));
    copies.zadd(queue.toKey('completed'), page.flatMap((n) => [model.finishedOn - jobs + n, `old-${n}`]));
    (await copies.exec()).forEach(([error]) => assert.ifError(error));
  }));
  const [, second] = await queue.addBulk(['first', 'second'].map(note));
  await step(`end two jobs and keep ${KEPT}`, async () => {
    const options = { removeOnComplete: { count: KEPT } };
    assert.deepEqual(await work(queue, 2, options), ['first', 'second']);
    // The script that trims also locks the next job. If it outlasts that lock, the job stalls and needs a worker.
    if (Date.now() - second.timestamp > DEFAULT_LOCK_MILLIS && !(await second.isCompleted())) {
      assert.deepEqual(await work(queue, 1, options), ['second']);
    }
    await until(async () => await queue.getActiveCount() === 0);
  });
  assert.equal(await queue.getCompletedCount(), KEPT);
  await assertKeys(queue, 'old-*', KEPT - 3);
  await obliterate(queue);
}

async function drain(jobs) {
  const queue = new Queue('drain', { connection });
  await load(queue, jobs);
  await step('drain', async () => {
    await queue.drain().catch(allowTimeout);
    await until(async () => await queue.getWaitingCount() === 0);
  });
  await assertKeys(queue, '[0-9]*', 0);
  await obliterate(queue);
}

async function flow(jobs) {
  const queue = new Queue('flow', { connection });
  const children = range(jobs).map((data) => ({ name: 'child', queueName: queue.name, data }));
  const parent = { name: 'parent', queueName: queue.name, data: 'parent', children };
  await step(`add a flow of ${jobs}`, async () => {
    await new FlowProducer({ connection }).add(parent).catch(allowTimeout);
    await until(async () => await queue.getWaitingCount() === jobs);
  });
  await step('work it off', async () => {
    assert.equal((await work(queue, jobs + 1, { concurrency: 16 })).indexOf('parent'), jobs);
  });
  await obliterate(queue);
}

({ backlog, die, trim, drain, flow })[process.argv[2]](...process.argv.slice(3).map(Number)).then(
  () => process.exit(),
  (error) => {
    // Not the whole error, which has the script's text.
    console.log(error.stack);
    process.exit(1);
  },
);
