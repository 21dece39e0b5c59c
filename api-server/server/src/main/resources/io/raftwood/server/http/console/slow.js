import { ask, json, session } from './api.js';
import { el, fill, secret, table } from './dom.js';
import { repeatedly } from './screen.js';
import { commands } from './shell.js';

const METRICS = { path: '/metrics' };
const SLOW_LOG = { path: '/admin/slowlog' };

/**
 * What the node has counted of an operation.
 *
 * @typedef {object} Counted
 * @property {string} protocol
 * @property {number} count
 * @property {Map<number, number>} below requests that took at most so many seconds
 */

/**
 * Latencies and slow requests of this node.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function slow(screen) {
  const rates = el('div');
  const requests = el('div');
  const admin = session.roles.includes('admin');
  fill(
    screen.root,
    el('h1', {}, 'Requests on this node'),
    el('p', { class: 'quiet' }, 'Counts and latencies since the node started.'),
    rates,
    admin && el('h2', {}, 'Slow requests'),
    requests,
    commands(['Latencies', METRICS], ['Slow requests', SLOW_LOG]),
  );
  /** @type {Map<string, Counted>} */
  let before = new Map();
  let then = performance.now();
  void repeatedly(screen, 3, rates, async () => {
    const now = counted((await ask({ ...METRICS, signal: screen.signal })).body);
    const seconds = (performance.now() - then) / 1000;
    fill(rates, latencies(now, before, seconds));
    before = now;
    then = performance.now();
  });
  if (admin) {
    void repeatedly(screen, 5, requests, async () =>
      fill(requests, slowlog(await json({ ...SLOW_LOG, signal: screen.signal }))),
    );
  }
}

/**
 * Reads the latencies in Prometheus' text. Redis commands are in upper case, which no HTTP operation is.
 *
 * @param {string} metrics
 */
export function counted(metrics) {
  /** @type {Map<string, Counted>} */
  const found = new Map();
  for (const [, protocol, labels = '', value] of metrics.matchAll(
    /^raftwood_(http_request|redis_command)_duration_seconds_bucket\{([^}]*)\} (\S+)/gm,
  )) {
    const name = /(?:op|command)="([^"]*)"/.exec(labels)?.[1] ?? '';
    const redis = protocol === 'redis_command';
    const op = redis ? name.toUpperCase() : name;
    const limit = /le="([^"]*)"/.exec(labels)?.[1] ?? '';
    const of = found.get(op) ?? { protocol: redis ? 'Redis' : 'HTTP', count: 0, below: new Map() };
    const seconds = limit === '+Inf' ? Infinity : Number(limit);
    of.below.set(seconds, (of.below.get(seconds) ?? 0) + Number(value));
    of.count = of.below.get(Infinity) ?? 0;
    found.set(op, of);
  }
  return found;
}

/**
 * The smallest limit below which a share of the requests stayed.
 *
 * @param {Counted} of
 * @param {number} share
 */
function within({ count, below }, share) {
  const limits = [...below].sort(([one], [other]) => one - other);
  const [limit] = limits.find(([, requests]) => requests >= share * count) ?? [Infinity];
  return limit === Infinity ? `> ${limits.at(-2)?.[0]} s` : limit < 1 ? `≤ ${+(limit * 1000).toPrecision(3)} ms` : `≤ ${limit} s`;
}

/**
 * @param {Map<string, Counted>} now
 * @param {Map<string, Counted>} before
 * @param {number} seconds
 */
function latencies(now, before, seconds) {
  const rows = [...now]
    .filter(([op]) => op !== 'console')
    .sort(([, one], [, other]) => other.count - one.count)
    .map(([op, of]) => {
      const rate = before.size ? (of.count - (before.get(op)?.count ?? 0)) / seconds : 0;
      return [op, of.protocol, of.count.toLocaleString('en'), rate.toFixed(rate < 10 ? 1 : 0), within(of, 0.5), within(of, 0.99)];
    });
  return table(['Operation', 'Protocol', 'Requests', 'Per second', 'p50', 'p99'], rows, 'No requests yet.');
}

/**
 * @param {{thresholdMillis: number, requests: {began: string, operation: string, target: string, client: string, user?: string, database?: number, outcome: string, totalMillis: number}[]}} log
 */
function slowlog({ thresholdMillis, requests }) {
  const rows = requests.map(({ began, operation, target, client, user, database, outcome, totalMillis }) => [
    new Date(began).toLocaleString(),
    `${totalMillis} ms`,
    operation,
    el('span', { class: 'text' }, secret(target)),
    outcome,
    client,
    user,
    database,
  ]);
  return table(['Started', 'Duration', 'Operation', 'Request', 'Outcome', 'Client', 'User', 'Database'], rows, `None took ${thresholdMillis} ms or longer.`);
}
