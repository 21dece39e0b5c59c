import { json, session, uniqueId } from './api.js';
import { beginning, ofText, shown, size, toText } from './bytes.js';
import { button, choice, el, failure, fill, labelled, table } from './dom.js';
import { address, go } from './screen.js';
import { commands } from './shell.js';

/**
 * @typedef {{database?: number, name?: string, nameBase64?: string, cut?: boolean}} Subject
 * @typedef {Subject & {keys: number, bytes: number}} Size
 * @typedef {{done: boolean, keys: number, bytes: number, unmeasured: number, pruned: boolean, prefixes: Size[], largest: Size[], tables?: Containers, trees?: Containers}} Scan
 * @typedef {{bytes: number, largest: (Subject & {bytes: number, records: number, estimated: boolean})[]}} Containers
 * @typedef {{db: string, prefix: string, separator: string}} Scope
 */

/**
 * What takes the cluster's space.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function space({ root, params, signal }) {
  const db = choice('db', [['', 'all'], ...session.databases.map((number) => [number])], params.db ?? '');
  const prefix = el('input', { name: 'prefix', size: 11, value: toText(params.prefix ?? ''), autocomplete: 'off' });
  const by = choice('by', [[':'], ['/'], ['.'], ['-']], params.separator ?? ':');
  const result = el('div', {}, el('p', { class: 'quiet' }, 'A throttled scan finds the largest prefixes, keys, tables and trees.'));
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    go('sizes', { db: db.value, prefix: ofText(prefix.value), separator: by.value });
  };
  const fields = [labelled('Database', db), labelled('Prefix', prefix), labelled('Separator', by)];
  fill(root, el('h1', {}, 'Sizes'), el('form', { class: 'bar', submit }, fields, el('button', {}, 'Scan')), result);
  if (params.separator !== undefined) {
    void sizes(result, { db: db.value, prefix: params.prefix ?? '', separator: by.value }, signal, (scope) => go('sizes', scope));
  }
}

/**
 * Scans for the largest prefixes, keys, tables and trees, until something else is shown in `root`.
 *
 * @param {HTMLElement} root
 * @param {Scope} scope
 * @param {AbortSignal} signal
 * @param {(scope: Scope) => unknown} show a folder that the reader has chosen
 */
export async function sizes(root, scope, signal, show) {
  const job = uniqueId();
  const request = { method: 'POST', path: '/admin/sizes', query: { job, ...scope }, reads: true, signal };
  const state = el('span', {}, 'Scanning ...');
  const stop = button('Stop', () => stop.remove());
  const found = el('div', { class: 'columns' });
  const title = scope.prefix && el('strong', { class: 'text' }, shown(scope.prefix));
  const descend = (/** @type {Size} */ row) => show({ ...scope, db: String(row.database), prefix: bytesOf(row) });
  fill(root, el('p', { class: 'bar' }, title, state, stop), found, commands(['Scan, until it is done', request]));
  try {
    while (stop.isConnected) {
      /** @type {Scan} */
      const scan = await json(request);
      fill(state, summary(scan));
      fill(found, rankings(scan, scope.prefix, descend).filter((one) => one.textContent).map((one) => el('div', {}, one)));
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
function rankings({ bytes, prefixes, largest, tables, trees }, prefix, descend) {
  const folder = (/** @type {Size} */ row) => (bytesOf(row) === prefix ? '(no separator)' : button(nameOf(row), () => descend(row), 'name'));
  const folders = prefixes.map((row) => [folder(row), row.database, share(row.bytes, bytes), size(row.bytes), row.keys.toLocaleString('en')]);
  /** @type {(of: Containers | undefined, kind: 'table' | 'tree') => HTMLElement} */
  const containers = (of, kind) => {
    const rows = of?.largest.map((row) => [link(row, kind), row.database, (row.estimated ? '~' : '') + size(row.bytes), row.records.toLocaleString('en')]);
    return table([`Largest ${kind}s`, 'DB', 'Size', 'Records'], rows ?? [], '');
  };
  return [
    table(['Prefix', 'DB', 'Share', 'Size', 'Keys'], folders, ''),
    table(['Largest keys', 'DB', 'Size'], largest.map((row) => [link(row), row.database, size(row.bytes)]), ''),
    containers(tables, 'table'),
    containers(trees, 'tree'),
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
 * A name that is cut off leads to those that begin so.
 *
 * @param {Subject} subject
 * @param {'key' | 'table' | 'tree'} [kind]
 */
export function link(subject, kind = 'key') {
  const name = subject.cut ? 'prefix' : { key: 'key', table: 'tb', tree: 'id' }[kind];
  const place = address(kind + 's', { db: String(subject.database ?? 0), [name]: bytesOf(subject) });
  return el('a', { class: 'text', href: session.roles.includes('read') && place }, nameOf(subject));
}

/**
 * @param {number} part
 * @param {number} whole
 */
export function share(part, whole) {
  const value = part / (whole || 1);
  return el('span', { class: 'share' }, el('progress', { value, 'aria-hidden': 'true' }), `${(100 * value).toFixed(1)}%`);
}
