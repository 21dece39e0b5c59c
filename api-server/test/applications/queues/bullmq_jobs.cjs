// BullMQ, in database 2.
const assert = require('node:assert/strict');
const { createInterface } = require('node:readline');
const { FlowProducer, Queue, QueueEvents, Worker } = require('bullmq');

const sentinels = process.env.PORTS.split(',').map((port) => ({ host: '127.0.0.1', port: Number(port) }));
const connection = process.argv[3] === 'direct' ? { ...sentinels[0], db: 2 } : {
  name: 'mymaster', sentinels, db: 2,
  failoverDetector: true, sentinelCommandTimeout: 2000, connectTimeout: 2000,
  disconnectTimeout: 5000, socketTimeout: 15000,
  ...JSON.parse(process.env.CONNECTION ?? '{}'),
};
const jobOptions = process.env.KEPT_JOBS ? { removeOnComplete: Number(process.env.KEPT_JOBS) } : {};
const report = (error) => console.log(`error: ${error.message}`);

const handlers = {
  note: (job) => console.log(`done ${job.data}`),
  square: (job) => job.data * job.data,
  largest: async (job) => Math.max(...Object.values(await job.getChildrenValues())),
  attempts: (job) => {
    assert.equal(job.attemptsMade, 2);
    return job.attemptsMade + 1;
  },
};

async function work() {
  // With the defaults, a job whose worker never learned of it would wait for up to a minute.
  const recovery = { lockDuration: 10000, stalledInterval: 2000, maxStalledCount: 10 };
  const worker = new Worker('jobs', async (job) => handlers[job.name](job), { connection, ...recovery });
  await worker.on('error', report).waitUntilReady();
  console.log('ready');
}

async function submit() {
  const queue = new Queue('jobs', { connection }).on('error', report);
  for await (const number of createInterface({ input: process.stdin })) {
    await queue.add('note', number, jobOptions).then(
      () => console.log(`accepted ${number}`),
      (error) => console.log(`failed ${number}: ${error.message}`),
    );
  }
  process.exit();
}

async function features() {
  const queue = new Queue('jobs', { connection });
  const events = new QueueEvents('jobs', { connection });
  await events.waitUntilReady();
  const children = [2, -7, 5].map((data) => ({ name: 'square', queueName: 'jobs', data }));
  const flow = await new FlowProducer({ connection }).add({ name: 'largest', queueName: 'jobs', children });
  assert.equal(await flow.job.waitUntilFinished(events), 49);
  const retried = await queue.add('attempts', null, { attempts: 3, backoff: 100 });
  assert.equal(await retried.waitUntilFinished(events), 3);
  const urgent = await queue.add('square', 9, { priority: 1, delay: 100 });
  assert.equal(await urgent.waitUntilFinished(events), 81);
  assert.equal(await queue.getJobCountByTypes('waiting', 'delayed', 'failed'), 0);
  process.exit();
}

({ work, submit, features })[process.argv[2]]();
