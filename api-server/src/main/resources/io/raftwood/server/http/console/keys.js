import { curl, json, mayChange, Refusal } from './api.js';
import { ofText, shown, toText } from './bytes.js';
import { button, commands, el, failure, fill } from './dom.js';
import { NAMES_CHANGED, record } from './record.js';
import { address, place } from './screen.js';
import { more } from './tables.js';

/** Entries of a level that are shown at a time. */
const STEP = 100;

/**
 * Keys as a tree, and one record beside it.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function keys(screen) {
  const { prefix = '', by = ':', key } = screen.params;
  const detail = el('section', { class: 'detail', 'aria-label': 'Record' });
  const tree = el('div', { class: 'tree' });
  const list = (/** @type {string | undefined} */ chosen) => {
    const parent = el('div');
    fill(tree, parent);
    void level({ parent, prefix, cut: 0, by, key: chosen, open, signal: screen.signal });
  };
  /**
   * @param {string} name
   * @param {boolean} [absent]
   */
  const open = (name, absent) => {
    history.replaceState(null, '', address('keys', { prefix, by, key: name }));
    return record(detail, { key: name }, screen.signal, absent);
  };
  const search = el('input', { name: 'prefix', value: toText(prefix) ?? '', autocomplete: 'off' });
  const cut = el(
    'select',
    { name: 'by' },
    [':', '/', '.', '-'].map((sign) => el('option', { selected: sign === by }, sign)),
    el('option', { value: '', selected: by === '' }, 'none'),
  );
  const total = el('output');
  const form = el(
    'form',
    {
      class: 'bar',
      role: 'search',
      submit: (event) => {
        event.preventDefault();
        location.hash = address('keys', { prefix: ofText(search.value), by: cut.value });
      },
    },
    el('label', {}, 'Prefix ', search),
    el('label', {}, 'Separator ', cut),
    el('button', {}, 'Show'),
    button('Count', () => count(ofText(search.value), total, screen.signal)),
    total,
    button('Watch changes', () => (location.hash = address('changes', { prefix: ofText(search.value) }))),
    mayChange('write') && button('New key', () => create(detail, prefix, open)),
  );
  fill(screen.root, el('h1', {}, 'Keys'), form, el('div', { class: 'split' }, tree, detail));
  list(key);
  detail.addEventListener(NAMES_CHANGED, () => list(place(location.hash).params.key));
  fill(
    detail,
    el('p', { class: 'quiet' }, 'Choose a key to see its value.'),
    commands(curl(listing(prefix, by))),
  );
  if (key !== undefined) {
    void open(key);
  }
}

/**
 * @param {HTMLElement} detail
 * @param {string} prefix
 * @param {(name: string, absent: boolean) => unknown} open
 */
function create(detail, prefix, open) {
  const name = el('input', { name: 'key', required: true, value: toText(prefix) ?? '' });
  fill(
    detail,
    el(
      'form',
      {
        class: 'bar',
        submit: (event) => {
          event.preventDefault();
          void open(ofText(name.value), true);
        },
      },
      el('label', {}, 'Name of the new key ', name),
      el('button', {}, 'Continue'),
    ),
  );
  name.focus();
}

/**
 * One level of the tree.
 *
 * @typedef {object} Level
 * @property {HTMLElement} parent
 * @property {string} prefix
 * @property {number} cut how many bytes of the names are not shown, for they stand above
 * @property {string} by where names are cut; empty: nowhere
 * @property {string} [key] the chosen one: what leads to it is unfolded
 * @property {(name: string) => unknown} open
 * @property {AbortSignal} signal
 */

/**
 * The one request for the next entries of a level.
 *
 * @param {string} prefix
 * @param {string} separator
 */
function listing(prefix, separator, cursor = '') {
  return { path: '/range', query: { prefix, separator, limit: STEP, values: false, cursor } };
}

/**
 * Shows the next entries of a level.
 *
 * @param {Level} at
 */
async function level(at, cursor = '') {
  const list = el('ul');
  at.parent.append(list);
  try {
    /** @type {{records: {key: string, folder?: boolean}[], cursor: string | null}} */
    const page = await json({ ...listing(at.prefix, at.by, cursor), signal: at.signal });
    const entries = page.records.map(({ key, folder = false }) => entry(at, atob(key), folder));
    fill(list, entries, !cursor && entries.length === 0 && el('li', { class: 'quiet' }, 'No keys.'));
    more(at.parent, page.cursor, () => level(at, page.cursor ?? ''));
  } catch (error) {
    const early = at.by && error instanceof Refusal && error.error.startsWith('level-too-low');
    at.parent.append(early ? el('p', { class: 'quiet' }, 'Keys are not grouped until the feature level is raised.') : failure(error));
    if (early) {
      await level({ ...at, by: '' });
    }
  }
}

/**
 * @param {Level} at
 * @param {string} name
 * @param {boolean} inner whether names go on behind it
 */
function entry(at, name, inner) {
  const label = shown(name.slice(at.cut)) || '(the prefix itself)';
  if (!inner) {
    const choose = () => {
      leaf.closest('.tree')?.querySelector('[aria-current]')?.removeAttribute('aria-current');
      leaf.setAttribute('aria-current', 'true');
      at.open(name);
    };
    const leaf = el('button', { class: 'name', 'aria-current': name === at.key && 'true', click: choose }, label);
    return el('li', {}, leaf);
  }
  const below = el('div');
  const folder = el(
    'details',
    {
      open: at.key?.startsWith(name),
      toggle: () => {
        if (folder.open && !below.hasChildNodes()) {
          void level({ ...at, parent: below, prefix: name, cut: name.length });
        }
      },
    },
    el('summary', {}, label),
    below,
  );
  return el('li', {}, folder);
}

/**
 * Says how many keys begin with a prefix.
 *
 * @param {string} prefix
 * @param {HTMLElement} output
 * @param {AbortSignal} signal
 */
async function count(prefix, output, signal) {
  let total = 0;
  let cursor = '';
  try {
    do {
      const page = await json({ path: '/range', query: { prefix, count: true, cursor }, signal });
      total += page.count;
      cursor = page.cursor ?? '';
      fill(output, `${total.toLocaleString('en')} ${total === 1 ? 'key' : 'keys'}${cursor ? ' ...' : ''}`);
    } while (cursor);
  } catch (error) {
    fill(output, failure(error));
  }
}
