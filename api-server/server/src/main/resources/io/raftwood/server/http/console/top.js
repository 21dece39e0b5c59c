import { json } from './api.js';
import { size } from './bytes.js';
import { choice, el, fill, renew, table } from './dom.js';
import { address, repeatedly } from './screen.js';
import { commands } from './shell.js';
import { link, nameOf, share } from './sizes.js';

/**
 * @typedef {import('./sizes.js').Subject & {kind: string, requests: number, bytesIn: number, bytesOut: number, micros: number}} Cost
 * @typedef {Record<'nodes' | 'apis' | 'databases' | 'users' | 'keys', Cost[]> & {seconds: number, missing: {node: string, reason: string}[]}} Top
 */

/** @type {Record<string, (cost: Cost) => number>} */
const MEASURES = {
  requests: (cost) => cost.requests,
  bytes: (cost) => cost.bytesIn + cost.bytesOut,
  time: (cost) => cost.micros,
};

/**
 * Who and what causes the cluster's requests.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function top(screen) {
  const seconds = choice('seconds', [['10', '10 seconds'], ['60', 'minute']], screen.params.seconds ?? '');
  const sort = choice('sort', Object.keys(MEASURES).map((name) => [name]), screen.params.sort ?? '');
  const request = { path: '/admin/top', query: { seconds: seconds.value, sort: sort.value }, signal: screen.signal };
  const change = () => void (location.hash = address('top', { seconds: seconds.value, sort: sort.value }));
  const rankings = el('div', { class: 'rankings' });
  fill(
    screen.root,
    el('h1', {}, 'Top'),
    el(
      'div',
      { class: 'bar', change },
      el('label', {}, 'Last ', seconds),
      el('label', {}, 'Rank by ', sort),
      el('span', { class: 'quiet' }, 'Per second, estimated from samples. Time is how long clients waited.'),
    ),
    rankings,
    commands(['Rank', request]),
  );
  const measure = /** @type {(cost: Cost) => number} */ (MEASURES[sort.value]);
  void repeatedly(screen, 2, rankings, async () => renew(rankings, tables(await json(request), measure)));
}

/**
 * @param {Top} top
 * @param {(cost: Cost) => number} measure
 */
function tables({ seconds, missing, nodes, apis, databases, users, keys }, measure) {
  const all = apis.reduce((sum, api) => sum + measure(api), 0);
  const rate = (/** @type {number} */ sum) => (sum / seconds).toLocaleString('en', { maximumFractionDigits: sum < 100 * seconds ? 2 : 0 });
  /**
   * @param {string} head
   * @param {Cost[]} costs
   * @param {(cost: Cost) => import('./dom.js').Child} subject
   */
  const ranking = (head, costs, subject) =>
    table(
      [head, 'Share', 'Requests', 'In', 'Out', 'Time'],
      costs.map((cost) => [
        subject(cost),
        share(measure(cost), all),
        rate(cost.requests),
        size(Math.round(cost.bytesIn / seconds)),
        size(Math.round(cost.bytesOut / seconds)),
        `${rate(cost.micros / 1000)} ms`,
      ]),
      `${head}s: no requests.`,
    );
  return [
    ...missing.map(({ node, reason }) => el('p', { class: 'warn' }, `Not counted: ${node} ${reason}.`)),
    ranking('Database', databases, (cost) => cost.database),
    ranking('User', users, (cost) => cost.name || '(none)'),
    ranking('Key', keys, hotKey),
    ranking('API', apis, nameOf),
    ranking('Node', nodes, nameOf),
  ];
}

/** @param {Cost} cost */
function hotKey(cost) {
  const plain = cost.kind === 'key';
  const name = plain ? link(cost) : cost.kind === 'table' || cost.kind === 'tree' ? link(cost, cost.kind) : el('span', { class: 'text' }, nameOf(cost));
  return el('span', {}, el('span', { class: 'type string' }, plain ? `db ${cost.database}` : cost.database ? `db ${cost.database} ${cost.kind}` : cost.kind), ' ', name);
}
