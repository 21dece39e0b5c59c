import { curl, json, session } from './api.js';
import { beginning, ofText, shown, size } from './bytes.js';
import { button, choice, commands, el, failure, fill, table } from './dom.js';
import { address } from './screen.js';

/**
 * @typedef {{database?: number, name?: string, nameBase64?: string, cut?: boolean}} Subject
 * @typedef {Subject & {keys: number, bytes: number}} Size
 * @typedef {{done: boolean, keys: number, bytes: number, unmeasured: number, pruned: boolean, prefixes: Size[], largest: Size[], tables?: {bytes: number}, trees?: {bytes: number}}} Scan
 * @typedef {{db: string, prefix: string, separator: string}} Scope
 */

/**
 * What takes the cluster's space.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function space({ root, signal }) {
  const db = choice('db', [['', 'all'], ...session.databases.map((number) => [number])], '');
  const prefix = el('input', { name: 'prefix', size: 11, autocomplete: 'off' });
  const by = choice('by', [[':'], ['/'], ['.'], ['-']], ':');
  const result = el('div', {}, el('p', { class: 'quiet' }, 'A throttled scan finds the largest prefixes and keys.'));
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void sizes(result, { db: db.value, prefix: ofText(prefix.value), separator: by.value }, signal);
  };
  const fields = [el('label', {}, 'Database ', db), el('label', {}, 'Prefix ', prefix), el('label', {}, 'Separator ', by)];
  fill(root, el('h1', {}, 'Sizes'), el('form', { class: 'bar', submit }, fields, el('button', {}, 'Scan')), result);
}

/**
 * Scans for the largest prefixes and keys, until something else is shown in `root`.
 *
 * @param {HTMLElement} root
 * @param {Scope} scope
 * @param {AbortSignal} signal
 */
export async function sizes(root, scope, signal) {
  const job = crypto.getRandomValues(new Uint32Array(2)).join('-');
  const request = { method: 'POST', path: '/admin/sizes', query: { job, ...scope }, reads: true, signal };
  const state = el('span', {}, 'Scanning ...');
  const stop = button('Stop', () => stop.remove());
  const found = el('div', { class: 'columns' });
  const title = scope.prefix && el('strong', { class: 'text' }, shown(scope.prefix));
  const descend = (/** @type {Size} */ row) => sizes(root, { ...scope, db: String(row.database), prefix: bytesOf(row) }, signal);
  fill(root, el('p', { class: 'bar' }, title, state, stop), found, commands(curl(request)));
  try {
    while (stop.isConnected) {
      /** @type {Scan} */
      const scan = await json(request);
      fill(state, summary(scan));
      fill(found, tables(scan, scope.prefix, descend).map((one) => el('div', {}, one)));
      if (scan.done) {
        break;
      }
    }
  } catch (error) {
    found.before(failure(error));
  }
  stop.remove();
}

/** @param {Scan} scan */
function summary({ done, keys, bytes, unmeasured, pruned, tables, trees }) {
  const others = (tables?.bytes ?? 0) + (trees?.bytes ?? 0);
  return [
    `${size(bytes - others)} in ${keys.toLocaleString('en')} ${keys === 1 ? 'key' : 'keys'}${done ? '' : ' so far'}.`,
    others > 0 && ` ${size(others)} in tables and trees.`,
    unmeasured > 0 && ` Too large to measure: ${unmeasured}.`,
    pruned && ' The figures of prefixes are lower bounds.',
  ];
}

/**
 * @param {Scan} scan
 * @param {string} prefix
 * @param {(row: Size) => unknown} descend
 */
function tables({ bytes, prefixes, largest }, prefix, descend) {
  const folder = (/** @type {Size} */ row) => (bytesOf(row) === prefix ? '(no separator)' : button(nameOf(row), () => descend(row), 'name'));
  const folders = prefixes.map((row) => [folder(row), row.database, share(row.bytes, bytes), size(row.bytes), row.keys.toLocaleString('en')]);
  return [
    table(['Prefix', 'DB', 'Share', 'Size', 'Keys'], folders, ''),
    table(['Largest keys', 'DB', 'Size'], largest.map((row) => [keyLink(row), row.database, size(row.bytes)]), ''),
  ];
}

/** @param {Subject} subject */
function bytesOf({ name, nameBase64 = '' }) {
  return name === undefined ? atob(nameBase64) : ofText(name);
}

/** @param {Subject} subject */
export function nameOf(subject) {
  const bytes = bytesOf(subject);
  return subject.cut ? shown(beginning(bytes, bytes.length - 1)) + ' ...' : shown(bytes);
}

/**
 * A name that is cut off leads to the keys that begin so.
 *
 * @param {Subject} key
 */
export function keyLink(key) {
  const place = address('keys', { db: String(key.database), [key.cut ? 'prefix' : 'key']: bytesOf(key) });
  return el('a', { class: 'text', href: session.roles.includes('read') && place }, nameOf(key));
}

/**
 * @param {number} part
 * @param {number} whole
 */
export function share(part, whole) {
  const value = part / (whole || 1);
  return el('span', { class: 'share' }, el('progress', { value, 'aria-hidden': 'true' }), `${(100 * value).toFixed(1)}%`);
}
