import { curl, json, mayChange, session } from './api.js';
import { ofText, toText } from './bytes.js';
import { button, choice, commands, el, failure, fill } from './dom.js';
import { label, level, listing } from './hierarchy.js';
import { KEY_READ, ObjectView } from './object.js';
import { NAMES_CHANGED, record } from './record.js';
import { describe, redis, TYPES } from './redis.js';
import { address, place } from './screen.js';
import { sizes } from './sizes.js';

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
  const { prefix = '', match = '', type = '', db = session.databases[0] ?? '0', by = ':', key } = screen.params;
  const filter = { db, prefix, match, type };
  const detail = el('section', { class: 'detail', 'aria-label': 'Record' });
  const tree = el('div', { class: 'tree' });
  let chosen = new AbortController();
  screen.signal.addEventListener('abort', () => chosen.abort());
  const leave = () => {
    chosen.abort();
    chosen = new AbortController();
    return chosen.signal;
  };
  /**
   * @param {string} name
   * @param {string} [made] its type, if it is to be made
   */
  const open = (name, made) => {
    history.replaceState(null, '', address('keys', { ...screen.params, key: name }));
    return show(detail, name, { db, signal: leave() }, made);
  };
  const deselect = () => {
    tree.querySelector('[aria-current]')?.removeAttribute('aria-current');
    return leave();
  };
  const showSizes = (/** @type {string} */ folder) => {
    // A link to the key that was open must change the address.
    history.replaceState(null, '', address('keys', { ...filter, by }));
    return sizes(detail, { db, prefix: folder, separator: by }, deselect());
  };
  const measure = session.roles.includes('admin') ? showSizes : undefined;
  const form = searchForm(filter, by, screen.signal);
  const list = () => {
    const parent = el('div');
    fill(tree, parent);
    void search(parent, filter, { by, open, measure, signal: screen.signal });
    void countDatabases(form, { db, signal: screen.signal });
  };
  if (mayChange('write')) {
    const begin = () => {
      deselect();
      create(detail, prefix, open);
    };
    form.append(button('New key', begin));
  }
  fill(screen.root, el('h1', {}, 'Keys'), form, el('div', { class: 'split' }, tree, detail));
  list();
  detail.addEventListener(NAMES_CHANGED, list);
  detail.addEventListener(KEY_READ, (event) => {
    const facts = tree.querySelector('[aria-current] + .facts');
    return facts && label(facts, /** @type {CustomEvent} */ (event).detail);
  });
  fill(
    detail,
    el('p', { class: 'quiet' }, 'Choose a key to see its value.'),
    commands(curl({ path: '/redis/keys', query: { db, match: pattern(filter), type } }), curl(listing(prefix, by))),
  );
  if (key !== undefined) {
    void open(key);
  }
}

/**
 * @param {Filter} filter
 * @param {string} by
 * @param {AbortSignal} signal
 */
function searchForm(filter, by, signal) {
  const text = el('input', { name: 'prefix', size: 11, value: toText(filter.match || filter.prefix) ?? '', placeholder: 'user: or *:cart', autocomplete: 'off' });
  const db = choice('db', session.databases.map((number) => [number]), filter.db);
  const type = choice('type', [['', 'all'], ...TYPE_NAMES], filter.type);
  const cut = choice('by', [[':'], ['/'], ['.'], ['-'], ['', 'none']], by);
  const total = el('output');
  const typed = () => {
    const bytes = ofText(text.value);
    const glob = /[*?[]/.test(bytes) && bytes !== filter.prefix;
    return { db: db.value, prefix: glob ? '' : bytes, match: glob ? bytes : '', type: type.value };
  };
  const go = (/** @type {Event} */ event) => {
    event.preventDefault();
    // Also if the address stays as it is: the keys may have changed.
    history.pushState(null, '', address('keys', { ...typed(), by: cut.value }));
    dispatchEvent(new HashChangeEvent('hashchange'));
  };
  [db, type, cut].forEach((select) => select.addEventListener('change', go));
  return el(
    'form',
    { class: 'bar', role: 'search', submit: go },
    el('label', {}, 'Prefix or pattern ', text),
    el('button', {}, 'Show'),
    el('label', {}, 'Database ', db),
    el('label', {}, 'Type ', type),
    el('label', {}, 'Separator ', cut),
    button('Count', () => count(typed(), total, signal)),
    total,
    button('Watch changes', () => {
      const { prefix } = typed();
      location.hash = address('changes', isOrdered(typed()) ? { prefix } : { source: 'objects', db: db.value, prefix });
    }),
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
 * @param {import('./redis.js').Options} options
 * @param {string} [made] its type, if it is to be made
 */
async function show(detail, key, options, made) {
  const { db, signal } = options;
  fill(detail, el('p', { class: 'quiet' }, 'Loading ...'));
  // Without a leader, a string of database 0 can still be read.
  const [found] = made
    ? [{ key, type: made, size: 0, revision: 0 }]
    : await describe([key], options).catch((error) => (db === '0' ? [] : [error]));
  if (signal.aborted) {
    return;
  }
  if (db === '0' && (!found || found.type === 'string')) {
    await record(detail, { key }, signal, made !== undefined);
  } else if (!found || found instanceof Error) {
    fill(detail, failure(found ?? 'There is no such key.'));
  } else {
    await new ObjectView(detail, found, options).show();
    detail.querySelector('h2')?.scrollIntoView({ block: 'nearest' });
  }
}

/**
 * @param {HTMLElement} detail
 * @param {string} prefix
 * @param {(name: string, type: string) => unknown} open
 */
function create(detail, prefix, open) {
  const name = el('input', { name: 'key', required: true, value: toText(prefix) ?? '' });
  const type = choice('made', TYPE_NAMES, 'string');
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void open(ofText(name.value), type.value);
  };
  fill(
    detail,
    el('form', { class: 'bar', submit }, el('label', {}, 'Name of the new key ', name), el('label', {}, 'Type ', type), el('button', {}, 'Continue')),
  );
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
 * One step of a scan for those keys that cannot be listed in order.
 *
 * @param {Filter} filter
 * @param {string} cursor
 * @param {AbortSignal} signal
 * @returns {Promise<{keys: {key: string}[], cursor: string | null}>}
 */
async function scan(filter, cursor, signal) {
  if (isOrdered(filter) && filter.type) {
    return { keys: [], cursor: null };
  }
  const type = isOrdered(filter) ? 'object' : filter.type;
  return json({ path: '/redis/keys', query: { db: filter.db, match: pattern(filter), type, count: FOUND, details: false, cursor }, signal });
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
  const state = el('p', { class: 'quiet', 'aria-live': 'polite' }, 'Scanning ...');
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
