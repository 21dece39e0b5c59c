import { curl, json, mayChange, session } from './api.js';
import { ofText, shown } from './bytes.js';
import { button, commands, el, failure, fill, table } from './dom.js';
import { health } from './overview.js';
import { NAMES_CHANGED, record } from './record.js';
import { address } from './screen.js';
import { duration } from './time.js';

const PAGE = 100;

/** @type {Record<string, string>} */
const KINDS = { H: 'hash', S: 'set', Z: 'sorted set' };

/**
 * All tables, or the records of one.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function tables(screen) {
  const { tb, type = 'H', key } = screen.params;
  const body = el('div');
  fill(screen.root, el('h1', {}, 'Tables'), body);
  const shows = tb === undefined ? list(body, screen.signal) : one(body, { tb, type }, screen.signal, key);
  shows.catch((error) => !screen.signal.aborted && fill(body, failure(error)));
}

/**
 * @param {HTMLElement} root
 * @param {AbortSignal} signal
 */
async function list(root, signal) {
  fill(root, el('p', { class: 'quiet' }, 'Loading ...'));
  /** @type {Map<string, string>} */
  const found = new Map();
  const peers = await hosts(signal);
  for (const peer of peers) {
    const query = { peer, consistency: 'lease' };
    for (const { table, type } of await json({ path: '/stat_all', query, signal })) {
      if (table) {
        found.set(table, type);
      }
    }
  }
  const rows = [...found]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([tb, type]) => [el('a', { href: address('tables', { tb, type }) }, tb), KINDS[type] ?? type]);
  fill(
    root,
    table(['Table', 'Type'], rows, 'There are no hashes, sets or sorted sets.'),
    el('p', { class: 'quiet' }, 'Redis hashes, sets and sorted sets are under ', el('a', { href: address('keys') }, 'Keys'), '.'),
    commands(curl({ path: '/stat_all', query: { peer: peers[0] ?? 0 } })),
  );
}

/**
 * Numbers of nodes that together hold all groups.
 *
 * @param {AbortSignal} signal
 */
async function hosts(signal) {
  const { nodes, groups } = await health(signal);
  const leaders = groups
    .filter(({ name }) => name.startsWith('data-'))
    .map(({ name, leader }) => {
      const peer = nodes.findIndex((node) => node.name === leader);
      if (peer < 0) {
        throw new Error(`${name} has no leader now. Try again.`);
      }
      return peer;
    });
  return [...new Set(leaders)];
}

/** @typedef {{tb: string, type: string}} Table */

/**
 * @param {HTMLElement} root
 * @param {Table} of
 * @param {AbortSignal} signal
 * @param {string} [key] the chosen field
 */
async function one(root, of, signal, key) {
  const detail = el('section', { class: 'detail', 'aria-label': 'Record' });
  const pages = el('div');
  const prefix = el('input', { name: 'prefix', autocomplete: 'off' });
  const show = () => {
    fill(pages);
    return of.type === 'Z' ? ranks(pages, of.tb, 0, signal) : names(pages, detail, of, ofText(prefix.value), '', signal);
  };
  const again = () => show().catch((error) => fill(pages, failure(error)));
  detail.addEventListener(NAMES_CHANGED, again);
  const search = el(
    'form',
    {
      class: 'bar',
      role: 'search',
      submit: (event) => {
        event.preventDefault();
        void again();
      },
    },
    el('label', {}, 'Prefix ', prefix),
    el('button', {}, 'Show'),
    of.type === 'H' && mayChange('write') && button('New field', () => create(detail, of.tb, signal)),
  );
  fill(
    root,
    el('p', {}, el('a', { href: address('tables') }, 'All tables'), ' › ', el('b', {}, of.tb), `, a ${KINDS[of.type] ?? 'table'}`),
    of.type !== 'Z' && search,
    el('div', { class: 'split' }, pages, detail),
    commands(curl(of.type === 'Z' ? ranked(of.tb, 0) : { path: '/range', query: { tb: of.tb } })),
  );
  if (key !== undefined) {
    void record(detail, { tb: of.tb, key }, signal);
  }
  await show();
}

/**
 * @param {HTMLElement} detail
 * @param {string} tb
 * @param {AbortSignal} signal
 */
function create(detail, tb, signal) {
  const name = el('input', { name: 'key', required: true });
  const go = (/** @type {Event} */ event) => {
    event.preventDefault();
    void record(detail, { tb, key: ofText(name.value) }, signal, true);
  };
  fill(
    detail,
    el('form', { class: 'bar', submit: go }, el('label', {}, 'Name of the new field ', name), el('button', {}, 'Continue')),
  );
  name.focus();
}

/**
 * Fields of a hash or members of a set, in the order of their names.
 *
 * @param {HTMLElement} pages
 * @param {HTMLElement} detail
 * @param {Table} of
 * @param {string} prefix
 * @param {string} cursor
 * @param {AbortSignal} signal
 */
async function names(pages, detail, of, prefix, cursor, signal) {
  const query = { tb: of.tb, prefix, cursor, limit: PAGE, values: false };
  const page = await json({ path: '/range', query, signal });
  const rows = page.records.map((/** @type {{key: string, ver: number, ttl?: number}} */ { key, ver, ttl }) => {
    const name = atob(key);
    const open = () => {
      history.replaceState(null, '', address('tables', { ...of, key: name }));
      return record(detail, { tb: of.tb, key: name }, signal);
    };
    return [of.type === 'H' ? button(shown(name), open, 'name') : el('span', { class: 'text' }, shown(name)), ver, ttl ? duration(ttl) : ''];
  });
  pages.append(table([of.type === 'H' ? 'Field' : 'Member', 'Version', 'Expires in'], rows, 'No records.'));
  more(pages, page.cursor, () => names(pages, detail, of, prefix, page.cursor, signal));
}

/**
 * @param {string} tb
 * @param {number} offset
 */
function ranked(tb, offset) {
  return { path: '/zrangebyrank', query: { tb, offset, size: PAGE, noval: false, consistency: 'lease' } };
}

/**
 * Members of a sorted set, the lowest score first.
 *
 * @param {HTMLElement} pages
 * @param {string} tb
 * @param {number} offset
 * @param {AbortSignal} signal
 */
async function ranks(pages, tb, offset, signal) {
  const page = await json({ ...ranked(tb, offset), signal });
  const rows = page.map((/** @type {{key: string, val: string, ver: number}} */ { key, val, ver }, /** @type {number} */ i) => [
    offset + i,
    session.hidden ? '•••' : val,
    el('span', { class: 'text' }, shown(atob(key))),
    ver,
  ]);
  pages.append(table(['Rank', 'Score', 'Member', 'Version'], rows, 'No more members.'));
  more(pages, page.length === PAGE, () => ranks(pages, tb, offset + PAGE, signal));
}

/**
 * Offers the next page, if there is one.
 *
 * @param {HTMLElement} pages
 * @param {unknown} next
 * @param {() => Promise<void>} show
 */
export function more(pages, next, show) {
  if (next) {
    const press = button('More', () => {
      press.remove();
      return show().catch((error) => pages.append(failure(error)));
    });
    pages.append(press);
  }
}
