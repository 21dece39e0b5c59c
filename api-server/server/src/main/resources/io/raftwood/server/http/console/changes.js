import { open } from './api.js';
import { clipped, ofText, toText } from './bytes.js';
import { button, choice, el, failure, fill, labelled, secret } from './dom.js';
import { ofReply, Refusal } from './errors.js';
import { replies, running, TYPES } from './redis.js';
import { address, databaseChoice, databaseOf, go } from './screen.js';
import { Commands } from './shell.js';

/** Older changes leave the page. */
const SHOWN = 500;

const PREVIEW_BYTES = 200;

const MESSAGE_BYTES = 1000;

/**
 * A line of `/watch`.
 *
 * @typedef {object} Change
 * @property {'put' | 'del' | 'synced' | 'progress' | 'gone'} op
 * @property {string} [cursor]
 * @property {string} [kind]
 * @property {string} [tb]
 * @property {string} [key] base64; absent if a whole tree is meant
 * @property {string} [val] base64; of a sorted set's member the score as text
 * @property {number} [ver]
 * @property {string} [why]
 * @property {string} [type] of an object
 * @property {string} [event] what happened to an object
 * @property {boolean} [more] whether the next change belongs to the same transaction
 */

/**
 * What is followed.
 *
 * @typedef {{source: string, db: string, prefix: string, match: string, type: string, tb: string}} Subject
 */

/** @type {Record<string, {title: string, field: string, heads: string[], types?: string[][]}>} */
const SOURCES = {
  records: {
    title: 'Strings, tables, trees',
    field: 'Prefix',
    heads: ['Time', 'Event', 'Type', 'Key', 'Version', 'Value'],
    types: [['key', 'string'], ['hash'], ['set'], ['zset', 'sorted set'], ['tree']],
  },
  objects: {
    title: 'Keys of all types',
    field: 'Prefix or pattern',
    heads: ['Time', 'Event', 'Type', 'Key'],
    types: Object.entries(TYPES).map(([type, { name }]) => [type, name]),
  },
  channels: { title: 'Channels', field: 'Channel or pattern', heads: ['Time', 'Channel', 'Message'] },
};

const GLOB = /[*?[]/;

/**
 * Changes and messages as they happen.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function changes(screen) {
  const { params } = screen;
  const source = choice('source', Object.entries(SOURCES).map(([name, { title }]) => [name, title]), params.source ?? '');
  const { field, heads, types } = SOURCES[source.value] ?? { field: '', heads: [] };
  const names = el('input', { name: 'prefix', size: 9, value: toText(params.match || (params.prefix ?? '')), autocomplete: 'off' });
  const db = databaseChoice(databaseOf(screen));
  const type = choice('type', [['', 'all'], ...(types ?? [])], params.type ?? '');
  const tb = el('input', { name: 'tb', size: 6, value: toText(params.tb ?? ''), placeholder: 'all', autocomplete: 'off' });
  source.addEventListener('change', () => go('changes', { source: source.value, db: db.value }));
  const typed = () => {
    const bytes = ofText(names.value);
    const glob = source.value === 'objects' && GLOB.test(bytes) && bytes !== params.prefix;
    return { source: source.value, db: db.value, prefix: glob ? '' : bytes, match: glob ? bytes : '', type: type.value, tb: ofText(tb.value) };
  };
  const rows = el('tbody');
  const state = el('p', { class: 'quiet', 'aria-live': 'polite' }, 'Not watching.');
  const following = new AbortController();
  screen.signal.addEventListener('abort', () => following.abort());
  const commands = new Commands(() => [['Follow', request(typed(), 'now')]]);
  const stop = () => {
    following.abort();
    fill(state, 'Stopped.');
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    go('changes', typed());
  };
  const form = el(
    'form',
    { class: 'bar', submit, input: () => commands.update() },
    labelled('Follow', source),
    types && [labelled('Database', db), labelled('Type', type)],
    source.value === 'records' && labelled('Table or tree', tb),
    labelled(field, names),
    el('div', { class: 'bar' }, el('button', { class: 'main' }, 'Start'), button('Stop', stop)),
  );
  const head = el('thead', {}, el('tr', {}, heads.map((title) => el('th', { scope: 'col' }, title))));
  fill(screen.root, el('h1', {}, 'Watch'), form, state, el('div', { class: 'scroll' }, el('table', { class: heads.length > 4 && 'wide' }, head, rows)), commands.root);
  if (params.prefix !== undefined) {
    const { signal } = following;
    fill(state, 'Connecting ...');
    // The field cannot hold a prefix that is no text.
    const subject = { ...typed(), prefix: params.prefix };
    follow(subject, rows, state, signal).catch((error) => !signal.aborted && fill(state, failure(error)));
  }
}

/**
 * @param {Subject} subject
 * @param {string} from
 * @returns {import('./api.js').Request}
 */
function request({ source, db, prefix, match, type, tb }, from) {
  const stream = { waits: true, patience: 5 };
  if (source === 'channels') {
    return { ...running([[GLOB.test(prefix) || !prefix ? 'PSUBSCRIBE' : 'SUBSCRIBE', prefix || '*']], { db: '0' }), ...stream };
  }
  // The node selects keys by the part before a pattern's first wildcard, and this page by the rest.
  const objects = { path: '/watch', query: { kind: 'object', db, prefix: prefix || match.replace(/[*?[\\][^]*/, ''), from } };
  return { ...(source === 'objects' ? objects : { db, path: '/watch', query: { kind: type, tb, prefix, from } }), ...stream };
}

/**
 * Whether a name has a pattern of Redis. It returns only to the last star, so no pattern takes long.
 *
 * @param {string} glob
 * @param {string} name
 */
function matches(glob, name) {
  const parts = glob.match(/\\[^]|\[(?:\\[^]|[^\]])*\]?|[^]/g) ?? [];
  const takes = (/** @type {string} */ part, /** @type {string} */ char) => {
    const [, not, set] = /^\[(\^?)([^]*?)\]?$/.exec(part) ?? [];
    const among = [...(set ?? '').matchAll(/\\([^])|([^])-([^])|([^])/g)].some(([, escaped, low = '', high = '', one]) => char === (escaped ?? one) || (char >= low && char <= high) || (char >= high && char <= low));
    return set === undefined ? part === '?' || part.at(-1) === char : among !== Boolean(not);
  };
  let [part, at, star, resume] = [0, 0, -1, 0];
  while (at < name.length) {
    if (parts[part] === '*') {
      [star, resume] = [part++, at];
    } else if (part < parts.length && takes(parts[part] ?? '', name.charAt(at))) {
      [part, at] = [part + 1, at + 1];
    } else if (star >= 0) {
      [part, at] = [star + 1, ++resume];
    } else {
      return false;
    }
  }
  return parts.slice(part).every((rest) => rest === '*');
}

/**
 * @param {Subject} subject
 * @param {Change} change
 */
function isWanted({ source, match, type }, change) {
  return source !== 'objects' || ((!type || type === change.type) && (!match || matches(match, atob(change.key ?? ''))));
}

/**
 * @param {HTMLElement} rows
 * @param {import('./dom.js').Child[]} cells
 */
function add(rows, cells) {
  const heads = rows.previousElementSibling?.querySelectorAll('th');
  rows.prepend(el('tr', {}, [new Date().toLocaleTimeString(), ...cells].map((cell, i) => el('td', { 'data-label': heads?.[i]?.textContent ?? '' }, cell))));
  rows.children[SHOWN]?.remove();
}

/** @param {import('./dom.js').Child} text */
function cell(text) {
  return el('span', { class: 'text' }, text);
}

/**
 * Shows messages until the connection ends.
 *
 * @param {Subject} subject
 * @param {HTMLElement} rows
 * @param {HTMLElement} state
 * @param {AbortSignal} signal
 */
async function listen(subject, rows, state, signal) {
  for await (const reply of replies({ ...request(subject, ''), signal })) {
    if (!Array.isArray(reply)) {
      const passing = reply instanceof Error && /^(TRYAGAIN|CLUSTERDOWN|ERR outcome)/.test(reply.message);
      throw passing ? reply : new Ended(reply instanceof Error ? ofReply(reply.message).message : '');
    }
    const [channel, message] = reply.slice(-2);
    if (typeof channel === 'string' && typeof message === 'string') {
      add(rows, [cell(clipped(channel, PREVIEW_BYTES)), cell(secret(clipped(message, MESSAGE_BYTES)))]);
    } else {
      if (rows.hasChildNodes()) {
        add(rows, ['', 'Reconnected. Messages in between were missed.']);
      }
      fill(state, 'Watching. Messages appear here, newest first.');
    }
  }
}

/**
 * Shows changes until `signal`. After an interruption it goes on where it was.
 *
 * @param {Subject} subject
 * @param {HTMLElement} rows
 * @param {HTMLElement} state
 * @param {AbortSignal} signal
 */
async function follow(subject, rows, state, signal) {
  let from = 'now';
  while (!signal.aborted) {
    let why = 'The connection was closed.';
    try {
      if (subject.source === 'channels') {
        await listen(subject, rows, state, signal);
      } else {
        const { next } = await open({ ...request(subject, from), signal });
        fill(state, 'Watching. Changes appear here, newest first.');
        for await (const change of lines(next)) {
          if (change.op === 'gone') {
            throw new Ended('Some changes were missed. Start the watch again.');
          }
          from = change.cursor ?? from;
          if ((change.op === 'put' || change.op === 'del') && isWanted(subject, change)) {
            add(rows, cells(change, subject.db));
          }
        }
      }
    } catch (error) {
      if (signal.aborted || error instanceof Ended || (error instanceof Refusal && error.status < 500)) {
        throw error;
      }
      why = error instanceof Refusal || /not responding/.test(String(error)) ? /** @type {Error} */ (error).message : why;
    }
    fill(state, `${why} Reconnecting ...`);
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

/** To reconnect would not help. */
class Ended extends Error {}

/**
 * @param {() => Promise<string | undefined>} next
 * @returns {AsyncGenerator<Change>}
 */
async function* lines(next) {
  let text = '';
  for (let bytes; (bytes = await next()) !== undefined; ) {
    // A line can have many MiB: only what is new is searched.
    const parts = bytes.split('\n');
    parts[0] = text + parts[0];
    text = parts.pop() ?? '';
    for (const line of parts.filter(Boolean)) {
      yield JSON.parse(toText(line) ?? '');
    }
  }
}

/**
 * @param {Change} change
 * @param {string} db
 */
function cells({ op, kind, tb, key, ver, val, why, type, event }, db) {
  const sign = op === 'put' ? '+' : '−';
  if (kind === 'object') {
    const name = atob(key ?? '');
    return [`${sign} ${event}`, TYPES[type ?? '']?.name, el('a', { class: 'text', href: address('keys', { db, key: name }) }, clipped(name, PREVIEW_BYTES))];
  }
  const value = val === undefined ? '' : kind === 'zset' ? val : atob(val);
  return [
    `${sign} ${why ?? (op === 'put' ? 'put' : 'deleted')}`,
    kind ?? '',
    cell([tb, key && clipped(atob(key), PREVIEW_BYTES)].filter(Boolean).join(' › ')),
    ver ?? '',
    value && cell(secret(clipped(value, PREVIEW_BYTES))),
  ];
}
