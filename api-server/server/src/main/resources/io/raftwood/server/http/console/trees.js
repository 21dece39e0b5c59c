import { json, treeChange, treeQuery } from './api.js';
import { ofText, toText } from './bytes.js';
import { catalogue, collection, heading, PAGE } from './collection.js';
import { el, fill, labelled } from './dom.js';
import { TAKEN } from './errors.js';
import { address, databaseOf, go } from './screen.js';
import { structure } from './structure.js';

/** @typedef {import('./screen.js').Screen} Screen */

/**
 * All trees, or the entries or the nodes of one.
 *
 * @param {Screen} screen
 */
export function trees(screen) {
  const { id, prefix = '', nodes } = screen.params;
  const db = databaseOf(screen);
  if (id === undefined) {
    all(screen, db, prefix);
    return;
  }
  const tab = (/** @type {string} */ title, /** @type {string | undefined} */ path) =>
    el('a', { href: address('trees', { db, id, nodes: path }), 'aria-current': (path === undefined) === (nodes === undefined) && 'true' }, title);
  const tabs = el('nav', { class: 'tabs', 'aria-label': 'View' }, tab('Entries', undefined), tab('Structure', ''));
  const of = /** @type {const} */ ({ screen: 'trees', place: { db, kind: 'tree', tb: id }, type: 'tree' });
  if (nodes !== undefined) {
    fill(screen.root, heading(of), tabs, structure(screen, db, id, nodes));
    return;
  }
  const range = { tree_id: id, prefix };
  collection(screen, {
    ...of,
    tabs,
    heads: ['Key', 'Value'],
    page: {
      request: (from) => treeQuery(db, 'range', { ...range, from, limit: PAGE }),
      read: (/** @type {{data: [string, string][], more: boolean}} */ { data, more }) => {
        const found = data.map(([key, value]) => ({ key: ofText(key), value: ofText(value) }));
        return { found, next: more && found.at(-1)?.key };
      },
    },
    count: {
      request: (from) => treeQuery(db, 'count', { ...range, from }),
      read: ({ data, more, last }) => ({ found: data, next: more && ofText(last) }),
    },
    deletion: {
      request: () => treeChange(db, prefix ? 'delrange' : 'drop', range),
      read: ({ data, more }) => ({ found: data, next: more && 'the rest' }),
    },
  });
}

/**
 * A name just before those that begin with `prefix`, since a listing leaves out its `from`.
 *
 * @param {string} prefix
 */
function before(prefix) {
  const chars = [...(toText(prefix) ?? '')];
  const last = chars.pop()?.codePointAt(0);
  return ofText(chars.join('') + (last ? String.fromCodePoint(last - 1, 0x10ffff) : ''));
}

/**
 * @param {Screen} screen
 * @param {string} db
 * @param {string} prefix
 */
function all(screen, db, prefix) {
  const listing = (from = '') => treeQuery(db, 'list', { from: from || before(prefix), limit: PAGE });
  const read = async (/** @type {string} */ from) => {
    /** @type {{data: string[], more: boolean}} */
    const { data, more } = await json({ ...listing(from), signal: screen.signal });
    const matching = data.filter((name) => ofText(name).startsWith(prefix));
    const last = ofText(data.at(-1) ?? '');
    return { rows: matching.map((name) => [el('a', { class: 'text', href: address('trees', { db, id: ofText(name) }) }, name)]), next: more && last.startsWith(prefix) && last };
  };
  const create = (/** @type {import('./form.js').Form} */ form) => {
    const name = el('input', { name: 'tree', required: true, autocomplete: 'off' });
    /** @type {import('./form.js').Action} */
    const save = {
      label: 'Save',
      request: () => treeChange(db, 'create', { tree_id: ofText(name.value) }),
      send: async (request) => (await json(request)).existed && Promise.reject(new Error(TAKEN)),
      after: () => screen.signal.aborted || go('trees', { db, id: ofText(name.value) }),
    };
    form.show([labelled('New tree', name)], [save]);
  };
  catalogue(screen, { title: 'Tree', heads: [], read, requests: () => [listing()], create });
}
