// Socket.IO's adapters, plain and sharded: two servers at different nodes share their rooms.
const assert = require('node:assert/strict');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { createAdapter, createShardedAdapter } = require('@socket.io/redis-adapter');
const { createClient } = require('redis');
const { Server } = require('socket.io');
const { io } = require('socket.io-client');

const ports = process.env.PORTS.split(',');

async function serverAt(port, adapterOf) {
  const publisher = await createClient({ socket: { host: '127.0.0.1', port: Number(port) } }).connect();
  const subscriber = await publisher.duplicate().connect();
  const server = new Server(createServer(), { adapter: adapterOf(publisher, subscriber) });
  await once(server.httpServer.listen(0, '127.0.0.1'), 'listening');
  // Replies come in order, so the adapter's subscriptions have been confirmed by then.
  const subscribed = () => subscriber.ping();
  await subscribed();
  return { server, subscribed };
}

async function shareRooms(adapterOf) {
  const near = await serverAt(ports[0], adapterOf);
  const far = await serverAt(ports[1], adapterOf);
  const connected = once(near.server, 'connection');
  const browser = io(`http://127.0.0.1:${near.server.httpServer.address().port}`);
  const [socket] = await connected;
  socket.join('kitchen');
  await near.subscribed();

  const order = new Promise((resolve) => browser.on('order', resolve));
  far.server.to('cellar').emit('order', 'wine');
  far.server.to('kitchen').emit('order', 'soup');
  assert.equal(await order, 'soup');
  assert.deepEqual((await far.server.in('kitchen').fetchSockets()).map((remote) => remote.id), [socket.id]);
}

shareRooms(createAdapter).then(() => shareRooms(createShardedAdapter)).then(() => process.exit());
