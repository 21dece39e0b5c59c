import { json } from './api.js';
import { ofText } from './bytes.js';
import { catalogue, collection, offerRecord, PAGE, recordInputs } from './collection.js';
import { choice, el, failure, fill, labelled } from './dom.js';
import { TAKEN } from './errors.js';
import { health } from './overview.js';
import { KINDS } from './record.js';
import { address, databaseOf, go } from './screen.js';
import { duration } from './time.js';

/** @typedef {import('./screen.js').Screen} Screen */

/** @type {Record<string, {kind: 'hash' | 'set' | 'zset', name: string}>} */
const TYPES = { H: { kind: 'hash', name: 'hash' }, S: { kind: 'set', name: 'set' }, Z: { kind: 'zset', name: 'sorted set' } };

/** The calls for the orders of a sorted set, but for that of its members. */
const RANKED = { lowest: '/zrangebyrank', highest: '/zrevrangebyrank' };

/**
 * All tables, or the records of one.
 *
 * @param {Screen} screen
 */
export function tables(screen) {
  const { tb, type } = screen.params;
  if (tb === undefined) {
    all(screen);
  } else if (type) {
    one(screen, tb, type);
  } else {
    list(databaseOf(screen), screen.signal).then(
      ({ found }) => one(screen, tb, found.find(({ table }) => table === tb)?.type ?? 'H'),
      (error) => screen.signal.aborted || fill(screen.root, failure(error)),
    );
  }
}

/**
 * The tables of a database, from nodes that together hold all groups.
 *
 * @param {string} db
 * @param {AbortSignal} signal
 */
async function list(db, signal) {
  const { nodes, groups } = await health(signal);
  const peers = groups
    .filter(({ name }) => name.startsWith('data-'))
    .map(({ name, leader }) => {
      const peer = nodes.findIndex((node) => node.name === leader);
      if (peer < 0) {
        throw new Error(`${name} has no leader now. Try again.`);
      }
      return peer;
    });
  const requests = [...new Set(peers)].map((peer) => ({ db, path: '/stat_all', query: { peer, consistency: 'lease' } }));
  /** @type {{table: string, type: string}[]} */
  const stats = (await Promise.all(requests.map((request) => json({ ...request, signal })))).flat();
  const found = [...new Map(stats.filter(({ table }) => table).map((stat) => [`${stat.table} ${stat.type}`, stat])).values()];
  return { requests, found: found.sort((one, other) => (one.table < other.table ? -1 : 1)) };
}

/** @param {Screen} screen */
function all(screen) {
  const db = databaseOf(screen);
  /** @type {Awaited<ReturnType<typeof list>>} */
  let known = { requests: [], found: [] };
  const read = async (/** @type {string} */ cursor) => {
    known = cursor ? known : await list(db, screen.signal);
    const matching = known.found.filter(({ table }) => table.startsWith(screen.params.prefix ?? ''));
    const end = Number(cursor) + PAGE;
    const rows = matching.slice(end - PAGE, end).map(({ table: tb, type }) => [
      el('a', { class: 'text', href: address('tables', { db, tb, type }) }, tb),
      el('span', { class: 'type ' + TYPES[type]?.kind }, TYPES[type]?.name),
    ]);
    return { rows, next: end < matching.length && String(end) };
  };
  const create = (/** @type {import('./form.js').Form} */ form) => {
    const name = el('input', { name: 'tb', required: true, autocomplete: 'off' });
    const type = choice('made', Object.entries(TYPES).map(([letter, { name }]) => [letter, name]), 'H');
    const inputs = recordInputs('');
    const within = () => {
      if (known.found.some(({ table }) => table === name.value)) {
        throw new Error(TAKEN);
      }
      return { db, tb: ofText(name.value) };
    };
    const made = (/** @type {string} */ key) => screen.signal.aborted || go('tables', { ...within(), type: type.value, key });
    const layOut = () => offerRecord(form, TYPES[type.value]?.kind ?? 'hash', within, inputs, el('div', { class: 'bar' }, labelled('New table', name), labelled('Type', type)), made);
    type.addEventListener('input', () => {
      layOut();
      type.focus();
    });
    layOut();
  };
  const note = el('p', { class: 'quiet' }, 'Redis hashes, sets and sorted sets are under ', el('a', { href: address('keys', { db }) }, 'Keys'), '.');
  catalogue(screen, { title: 'Table', heads: ['Type'], read, requests: () => known.requests, create, note });
}

/**
 * @param {Screen} screen
 * @param {string} tb
 * @param {string} type
 */
function one(screen, tb, type) {
  const { prefix = '', order: wanted = 'lowest' } = screen.params;
  const db = databaseOf(screen);
  const { kind = 'hash', name = 'hash' } = TYPES[type] ?? {};
  const { named, valued } = KINDS[kind];
  // Only the order of the members can be searched.
  const orders = [...(prefix ? [] : [['lowest', 'lowest first'], ['highest', 'highest first']]), ['member', 'by member']];
  const order = kind === 'zset' ? choice('order', orders, wanted) : undefined;
  const ranked = order && RANKED[/** @type {keyof typeof RANKED} */ (order.value)];
  /** @type {import('./collection.js').Collection['page']} */
  const byName = {
    request: (cursor) => ({ db, path: '/range', query: { tb, prefix, limit: PAGE, cursor } }),
    read: ({ records, cursor }) => ({
      found: records.map((/** @type {{key: string, val?: string, ttl?: number}} */ { key, val = '', ttl }) => ({
        key: atob(key),
        value: kind === 'set' ? undefined : kind === 'hash' ? atob(val) : val,
        after: [ttl ? duration(ttl) : ''],
      })),
      next: cursor,
    }),
  };
  /** @type {import('./collection.js').Collection['page']} */
  const byRank = {
    request: (cursor) => ({ db, path: ranked ?? '', query: { tb, offset: Number(cursor), size: PAGE, noval: false, consistency: 'lease' } }),
    read: (/** @type {{key: string, val: string}[]} */ members, cursor) => ({
      found: members.map(({ key, val }, i) => ({ before: [Number(cursor) + i], key: atob(key), value: val })),
      next: members.length === PAGE && String(Number(cursor) + PAGE),
    }),
  };
  collection(screen, {
    screen: 'tables',
    place: { db, kind, tb },
    type: name,
    heads: ranked ? [order.value === 'highest' ? 'Rank from top' : 'Rank', named, valued] : [named, valued, 'Expires in'].filter(Boolean),
    page: ranked ? byRank : byName,
    count: {
      request: (cursor) => ({ db, path: '/range', query: { tb, prefix, count: true, cursor } }),
      read: ({ count, cursor }) => ({ found: count, next: cursor }),
    },
    deletion: {
      request: (cursor) => ({ method: 'POST', db, path: '/delrange', query: { tb, prefix, cursor } }),
      read: ({ deleted, cursor }) => ({ found: deleted, next: cursor }),
    },
    order,
  });
}
