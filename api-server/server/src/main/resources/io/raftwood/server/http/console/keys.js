import { json, mayChange, session } from './api.js';
import { ofText, toText } from './bytes.js';
import { button, choice, el, failure, fill, labelled, loading, mark } from './dom.js';
import { Editor } from './editor.js';
import { elementFields } from './element.js';
import { Expiry, Form } from './form.js';
import { label, level, listing } from './hierarchy.js';
import { KEY_READ, ObjectView } from './object.js';
import { creation, NAMES_CHANGED, record } from './record.js';
import { describe, redis, TYPES } from './redis.js';
import { atRevision, expiring } from './revision.js';
import { databaseChoice, databaseOf, go, Pane, place, remember } from './screen.js';
import { commands } from './shell.js';
import { sizes } from './sizes.js';
import { COMMANDS } from './types.js';

/** A scan pauses after it has found so many names, and looks at as many in one step. */
const FOUND = 10_000;

/** And after so many steps. */
const STEPS = 100;

/** So few results of a search are shown unfolded. */
const FEW = 100;

const TYPE_NAMES = Object.entries(TYPES).map(([type, { name }]) => [type, name]);

/**
 * Which keys are meant.
 *
 * @typedef {{db: string, prefix: string, match: string, type: string}} Filter
 */

/**
 * Keys as a tree, and one of them beside it.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function keys(screen) {
  const { prefix = '', match = '', type = '', by = ':', key, sizes: folder } = screen.params;
  const db = databaseOf(screen);
  const filter = { db, prefix, match, type };
  const here = { ...screen.params, key: undefined, sizes: undefined };
  const pane = new Pane(screen, 'Choose a key to see its value.');
  const detail = pane.root;
  const tree = el('div', { class: 'tree' });
  const open = (/** @type {string} */ name) => {
    remember('keys', { ...here, key: name });
    return show(detail, name, { db, signal: pane.next() });
  };
  const deselect = () => {
    tree.querySelector('[aria-current]')?.removeAttribute('aria-current');
    return pane.next();
  };
  /** @type {(name: string) => unknown} */
  const showSizes = (name) => {
    remember('keys', { ...here, sizes: name });
    return sizes(detail, { db, prefix: name, separator: by }, deselect(), (scope) => showSizes(scope.prefix));
  };
  const measure = session.roles.includes('admin') ? showSizes : undefined;
  const form = searchForm(filter, by, screen.signal);
  const list = () => {
    const parent = el('div');
    fill(tree, parent);
    void search(parent, filter, { by, open, measure, signal: screen.signal });
    void countDatabases(form, { db, signal: screen.signal });
  };
  const title = el('div', { class: 'title' }, el('h1', {}, 'Keys'));
  if (mayChange('write')) {
    const made = async (/** @type {string} */ name) => {
      const opened = open(name);
      list();
      (await opened)?.say(el('p', {}, mark('good', 'Saved')));
    };
    const begin = () => {
      const signal = deselect();
      remember('keys', here);
      create(detail, filter, (name) => signal.aborted || made(name));
    };
    title.append(button('New key', begin));
  }
  const scanned = scanning(filter, '');
  const equivalents = commands(isOrdered(filter) && ['List strings', listing(prefix, by)], scanned !== undefined && ['List', scanned]);
  fill(screen.root, title, form, el('div', { class: 'split' }, el('div', {}, tree, equivalents), detail));
  list();
  detail.addEventListener(NAMES_CHANGED, list);
  detail.addEventListener(KEY_READ, (event) => {
    const facts = tree.querySelector('[aria-current] + .facts');
    return facts && label(facts, /** @type {CustomEvent} */ (event).detail);
  });
  if (key !== undefined) {
    void show(detail, key, { db, signal: pane.next() });
  } else if (folder !== undefined) {
    void measure?.(folder);
  }
}

/**
 * @param {Filter} filter
 * @param {string} by
 * @param {AbortSignal} signal
 */
function searchForm(filter, by, signal) {
  const text = el('input', { name: 'prefix', size: 11, value: toText(filter.match || filter.prefix) ?? '', placeholder: 'user: or *:cart', autocomplete: 'off' });
  const db = databaseChoice(filter.db);
  const type = choice('type', [['', 'all'], ...TYPE_NAMES], filter.type);
  const cut = choice('by', [[':'], ['/'], ['.'], ['-'], ['', 'none']], by);
  const total = el('output');
  const typed = () => {
    const bytes = ofText(text.value);
    const glob = /[*?[]/.test(bytes) && bytes !== filter.prefix;
    return { db: db.value, prefix: glob ? '' : bytes, match: glob ? bytes : '', type: type.value };
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    go('keys', { ...typed(), by: cut.value });
  };
  [db, type, cut].forEach((select) => select.addEventListener('change', submit));
  return el(
    'form',
    { class: 'bar', role: 'search', submit },
    el('label', {}, 'Prefix or pattern ', text),
    el('button', {}, 'Show'),
    el('label', {}, 'Database ', db),
    el('label', {}, 'Type ', type),
    el('label', {}, 'Separator ', cut),
    button('Count', () => count(typed(), total, signal)),
    total,
    button('Watch changes', () => go('changes', { source: 'objects', ...typed() })),
  );
}

/**
 * Shows the number of keys beside each database that has any, if the cluster can tell.
 *
 * @param {HTMLFormElement} form
 * @param {import('./redis.js').Options} options
 */
async function countDatabases(form, options) {
  const [info] = await redis([['INFO', 'keyspace']], options).catch(() => ['']);
  const counts = new Map([...info.matchAll(/^db(\d+):keys=(\d+)/gm)].map(([, db, keys]) => [db, Number(keys)]));
  for (const option of /** @type {HTMLSelectElement} */ (form.elements.namedItem('db')).options) {
    const keys = counts.get(option.value);
    fill(option, option.value, keys && ` (${keys.toLocaleString('en')} ${keys === 1 ? 'key' : 'keys'})`);
  }
}

/**
 * @param {HTMLElement} detail
 * @param {string} key
 * @param {{db: string, signal: AbortSignal}} options
 */
async function show(detail, key, options) {
  const { db, signal } = options;
  fill(detail, loading());
  // Without a leader, a string of database 0 can still be read.
  const [found] = await describe([key], options).catch((error) => (db === '0' ? [] : [error]));
  if (signal.aborted) {
    return undefined;
  }
  if (db === '0' && (!found || found.type === 'string')) {
    return record(detail, { db, kind: 'key', key }, signal);
  }
  if (!found || found instanceof Error) {
    fill(detail, failure(found ?? 'There is no such key.'));
    return undefined;
  }
  const form = await new ObjectView(detail, found, options).show();
  detail.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
  return form;
}

/**
 * The form for a new key of any type.
 *
 * @param {HTMLElement} detail
 * @param {Filter} filter
 * @param {(name: string) => unknown} made
 */
function create(detail, { db, prefix, type: listed }, made) {
  const name = el('input', { name: 'key', required: true, value: toText(prefix) ?? '', autocomplete: 'off' });
  const type = choice('made', TYPE_NAMES, listed || 'string');
  const editor = new Editor('', true);
  const expiry = new Expiry('TTL of the key in seconds', 'ttl');
  const form = new Form();
  const key = () => ofText(name.value);
  const layOut = () => {
    const { nodes, typed } = elementFields(type.value, editor);
    const { add } = /** @type {import('./types.js').Type} */ (COMMANDS[type.value]);
    const seen = () => ({ key: key(), type: type.value, size: 0, revision: 0 });
    const how =
      db === '0' && type.value === 'string'
        ? creation(() => ({ db, kind: 'key', key: key() }), editor, expiry)
        : atRevision(db, { seen, commands: () => [add(key(), typed()), ...expiring(key(), expiry)] });
    const fields = [el('div', { class: 'bar' }, labelled('Name', name), labelled('Type', type)), ...nodes, el('div', { class: 'bar' }, expiry.root)];
    form.show(fields, [{ label: 'Save', ...how, after: () => made(key()) }]);
  };
  type.addEventListener('input', () => {
    layOut();
    type.focus();
  });
  layOut();
  fill(detail, el('h2', {}, 'New key'), form.root, form.commands.root);
  name.focus();
}

/**
 * Whether the strings among these keys can be listed in order, so that only objects are scanned.
 *
 * @param {Filter} filter
 */
function isOrdered({ db, match, type }) {
  return db === '0' && !match && (!type || type === 'string');
}

/** @param {Filter} filter */
function pattern({ prefix, match }) {
  return match || prefix.replace(/[*?[\]\\]/g, '\\$&') + '*';
}

/**
 * The request for a step of a scan for those keys that cannot be listed in order, if there are any.
 *
 * @param {Filter} filter
 * @param {string} cursor
 */
function scanning(filter, cursor) {
  const type = isOrdered(filter) ? 'object' : filter.type;
  const query = { db: filter.db, match: pattern(filter), type, count: FOUND, details: false, cursor };
  return isOrdered(filter) && filter.type ? undefined : { path: '/redis/keys', query };
}

/**
 * @param {Filter} filter
 * @param {string} cursor
 * @param {AbortSignal} signal
 * @returns {Promise<{keys: {key: string}[], cursor: string | null}>}
 */
async function scan(filter, cursor, signal) {
  const request = scanning(filter, cursor);
  return request ? json({ ...request, signal }) : { keys: [], cursor: null };
}

/**
 * Scans for keys, and shows the tree.
 *
 * @param {HTMLElement} root
 * @param {Filter} filter
 * @param {{by: string, open: (name: string) => unknown, measure?: (prefix: string) => unknown, signal: AbortSignal}} how
 * @param {string[]} names those that were found before `cursor`
 */
async function search(root, filter, how, names = [], cursor = '') {
  const state = el('p', { class: 'quiet busy', 'aria-live': 'polite' }, 'Scanning ...');
  const enough = names.length + FOUND;
  const { key } = place(location.hash).params;
  // Neither the scan nor the first page of strings has to reach the chosen key.
  const lookup = key?.startsWith(filter.prefix) ? describe([key], { db: filter.db, signal: how.signal }).catch(() => []) : [];
  fill(root, state);
  try {
    for (let step = 0; step === 0 || (cursor && step < STEPS && names.length < enough && root.isConnected); step++) {
      const page = await scan(filter, cursor, how.signal);
      page.keys.forEach(({ key }) => names.push(atob(key)));
      cursor = page.cursor ?? '';
    }
    const what = isOrdered(filter) ? 'Redis objects' : 'keys';
    const more = button('Scan more', () => search(root, filter, how, names, cursor));
    fill(root, cursor && el('p', { class: 'quiet' }, `${names.length.toLocaleString('en')} ${what} so far. `, more));
  } catch (error) {
    fill(root, failure(error));
  }
  const unfolded = !isOrdered(filter) && Boolean(filter.match || filter.prefix) && names.length <= FEW;
  const chosen = await lookup;
  const all = [...names, ...chosen.map((found) => found.key)];
  await level({ ...how, parent: root, db: filter.db, prefix: filter.prefix, cut: 0, ordered: isOrdered(filter), names: all, unfolded, key });
}

/**
 * Says how many keys there are.
 *
 * @param {Filter} filter
 * @param {HTMLElement} output
 * @param {AbortSignal} signal
 */
async function count(filter, output, signal) {
  const strings = (/** @type {string} */ cursor) => json({ path: '/range', query: { prefix: filter.prefix, count: true, cursor }, signal });
  const others = (/** @type {string} */ cursor) => scan(filter, cursor, signal);
  let total = 0;
  const say = (/** @type {string} */ end) => fill(output, `${total.toLocaleString('en')} ${end}`);
  say('...');
  try {
    for (const step of isOrdered(filter) ? [strings, others] : [others]) {
      let cursor = '';
      do {
        const page = await step(cursor);
        total += page.count ?? page.keys.length;
        cursor = page.cursor ?? '';
        say('...');
      } while (cursor);
    }
    say(total === 1 ? 'key' : 'keys');
  } catch (error) {
    fill(output, failure(error));
  }
}
