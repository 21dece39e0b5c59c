import { json } from './api.js';
import { clipped } from './bytes.js';
import { button, el, failure, fill, loading, more } from './dom.js';
import { describe, sizeOf, TYPES } from './redis.js';
import { duration } from './time.js';

/** Entries of a level that are shown at a time. */
const STEP = 100;

/**
 * One level of the tree of keys.
 *
 * @typedef {object} Level
 * @property {HTMLElement} parent
 * @property {string} db
 * @property {string} prefix
 * @property {number} cut how many bytes of the names are not shown, for they stand above
 * @property {string} by where names are cut; empty: nowhere
 * @property {boolean} ordered whether the strings of `/range` belong to it
 * @property {string[]} names the keys below it that a scan has found
 * @property {boolean} unfolded whether all folders are
 * @property {string} [key] the chosen one: what leads to it is unfolded
 * @property {(name: string) => unknown} open
 * @property {(prefix: string) => unknown} [measure] shows the sizes in a folder
 * @property {AbortSignal} signal
 */

/**
 * The one request for the next strings of a level.
 *
 * @param {string} prefix
 * @param {string} separator
 */
export function listing(prefix, separator, cursor = '') {
  return { path: '/range', query: { prefix, separator, limit: STEP, values: false, cursor } };
}

/**
 * Shows a level.
 *
 * @param {Level} at
 */
export function level(at) {
  /** @type {Map<string, boolean>} */
  const entries = new Map();
  for (const name of at.names) {
    const end = at.by ? name.indexOf(at.by, at.prefix.length) : -1;
    entries.set(end < 0 ? name : name.slice(0, end + at.by.length), end >= 0);
  }
  return page(at, entries, at.ordered ? '' : null, '');
}

/**
 * Shows the next entries of a level: those of the scan and of `/range`, merged.
 *
 * @param {Level} at
 * @param {Map<string, boolean>} waiting entries that are not shown yet, and whether each is a folder
 * @param {string | null} cursor of `/range`; null: it has no more
 * @param {string} known the last name that `/range` has given
 * @param {Map<string, HTMLElement>} made the entries so far
 */
async function page(at, waiting, cursor, known, made = new Map()) {
  const ready = () => [...waiting.keys()].filter((name) => cursor === null || name <= known).sort();
  const busy = made.size === 0 ? at.parent.appendChild(loading()) : undefined;
  try {
    if (cursor !== null && ready().length < STEP) {
      const strings = await json({ ...listing(at.prefix, at.by, cursor), signal: at.signal });
      for (const { key, folder = false } of strings.records) {
        known = atob(key);
        waiting.set(known, folder);
      }
      cursor = strings.cursor;
    }
  } catch (error) {
    at.parent.append(failure(error));
    return;
  } finally {
    busy?.remove();
  }
  const names = ready().slice(0, STEP);
  // The way to the chosen key stands first, until its own page is shown and it moves there.
  const ahead = [...waiting]
    .filter(([name, folder]) => (folder ? at.key?.startsWith(name) : name === at.key) && !names.includes(name) && !made.has(name))
    .map(([name]) => name);
  const fresh = [...ahead, ...names].filter((name) => !made.has(name));
  const facts = new Map(fresh.filter((name) => !waiting.get(name)).map((name) => [name, el('span', { class: 'facts quiet' })]));
  fresh.forEach((name) => made.set(name, entry(at, name, facts.get(name))));
  const none = names.length === 0 && cursor === null && !known;
  at.parent.append(
    ...ahead.map((name) => el('ul', { class: 'ahead' }, made.get(name))),
    el('ul', {}, names.map((name) => made.get(name)), none && el('li', { class: 'quiet' }, 'No keys.')),
  );
  names.forEach((name) => waiting.delete(name));
  more(at.parent, cursor !== null || waiting.size > 0, () => page(at, waiting, cursor, known, made));
  // The names are of use without this, as when there is no leader.
  const described = facts.size > 0 ? await describe([...facts.keys()], at).catch(() => []) : [];
  described.forEach((key) => label(/** @type {Element} */ (facts.get(key.key)), key));
  // Only now do the rows have their heights.
  if (at.key !== undefined && facts.has(at.key)) {
    reveal(made.get(at.key)?.querySelector('[aria-current]'));
  }
}

/**
 * Shows type, size and expiry.
 *
 * @param {Element} facts
 * @param {import('./redis.js').Key} key
 */
export function label(facts, key) {
  fill(
    facts,
    el('span', {}, sizeOf(key), key.ttl !== undefined && `, ${duration(key.ttl)} left`),
    el('span', { class: 'type ' + key.type }, TYPES[key.type]?.name),
  );
}

/**
 * Scrolls to the chosen key.
 *
 * @param {Element | null | undefined} leaf
 */
function reveal(leaf) {
  const tree = leaf?.closest('.tree');
  if (leaf && tree) {
    const bottom = leaf.getBoundingClientRect().bottom - tree.getBoundingClientRect().top;
    if (bottom > tree.clientHeight) {
      tree.scrollTop += bottom - tree.clientHeight / 2;
    }
    leaf.scrollIntoView({ block: 'nearest' });
  }
}

/**
 * @param {Level} at
 * @param {string} name
 * @param {HTMLElement} [facts] absent: it is a folder
 */
function entry(at, name, facts) {
  const text = clipped(name.slice(at.cut), 200) || '(the prefix itself)';
  if (facts) {
    const choose = () => {
      leaf.closest('.tree')?.querySelector('[aria-current]')?.removeAttribute('aria-current');
      leaf.setAttribute('aria-current', 'true');
      at.open(name);
    };
    const leaf = el('button', { class: 'name', 'aria-current': name === at.key && 'true', click: choose }, text);
    return el('li', { class: 'leaf' }, leaf, facts);
  }
  const below = el('div');
  const folder = el(
    'details',
    {
      open: at.unfolded || at.key?.startsWith(name),
      toggle: () => {
        if (folder.open && !below.hasChildNodes()) {
          void level({ ...at, parent: below, prefix: name, cut: name.length, names: at.names.filter((one) => one.startsWith(name)) });
        }
      },
    },
    el('summary', {}, text),
    below,
  );
  return el('li', { class: 'folder' }, folder, at.measure && button('Sizes', () => at.measure?.(name)));
}
