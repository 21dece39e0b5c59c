import { ask, curl, Refusal, session } from './api.js';
import { clipped, ofText, shown, toText } from './bytes.js';
import { button, choice, commands, el, failure, fill } from './dom.js';
import { inQuotes, replies } from './redis.js';
import { address } from './screen.js';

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
 * @property {string} [reason]
 */

/**
 * What is followed.
 *
 * @typedef {{source: string, db: string, prefix: string}} Subject
 */

/** @type {Record<string, {title: string, field: string, heads: string[]}>} */
const SOURCES = {
  records: { title: 'Records', field: 'Prefix', heads: ['Time', 'Event', 'Type', 'Key', 'Version', 'Value'] },
  objects: { title: 'Redis objects', field: 'Prefix', heads: ['Time', 'Event', 'Type', 'Key'] },
  channels: { title: 'Channels', field: 'Channel or pattern', heads: ['Time', 'Channel', 'Message'] },
};

/**
 * Changes and messages as they happen.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function changes(screen) {
  const prefix = el('input', { name: 'prefix', value: toText(screen.params.prefix ?? ''), autocomplete: 'off' });
  const offered = Object.entries(SOURCES).filter(([name]) => name !== 'records' || session.databases.includes('0'));
  const source = choice('source', offered.map(([name, { title }]) => [name, title]), screen.params.source ?? '');
  const db = choice('db', session.databases.map((number) => [number]), screen.params.db ?? '0');
  source.addEventListener('change', () => (location.hash = address('changes', { source: source.value })));
  const { field, heads } = SOURCES[source.value] ?? { field: '', heads: [] };
  const subject = (/** @type {string} */ names) => ({ source: source.value, db: db.value, prefix: names });
  const rows = el('tbody');
  const state = el('p', { class: 'quiet', 'aria-live': 'polite' }, 'Not watching.');
  let following = new AbortController();
  screen.signal.addEventListener('abort', () => following.abort());
  const shell = el('div', {}, fromShell(subject('')));
  const stop = () => {
    following.abort();
    history.replaceState(null, '', address('changes', { source: source.value }));
    fill(state, 'Stopped.');
  };
  const begin = (/** @type {string} */ names) => {
    following.abort();
    following = new AbortController();
    history.replaceState(null, '', address('changes', subject(names)));
    fill(rows);
    fill(shell, fromShell(subject(names)));
    const { signal } = following;
    follow(subject(names), rows, state, signal).catch((error) => !signal.aborted && fill(state, failure(error)));
  };
  const start = (/** @type {Event} */ event) => {
    event.preventDefault();
    begin(ofText(prefix.value));
  };
  fill(
    screen.root,
    el('h1', {}, 'Watch'),
    el(
      'form',
      { class: 'bar', submit: start },
      el('label', {}, 'Follow ', source),
      source.value === 'objects' && el('label', {}, 'Database ', db),
      el('label', {}, field + ' ', prefix),
      el('button', { class: 'main' }, 'Start'),
      button('Stop', stop),
    ),
    state,
    el(
      'div',
      { class: 'scroll' },
      el(
        'table',
        {},
        el('thead', {}, el('tr', {}, heads.map((head) => el('th', { scope: 'col' }, head)))),
        rows,
      ),
    ),
    shell,
  );
  if (screen.params.prefix !== undefined) {
    begin(screen.params.prefix);
  }
}

/** @param {Subject} subject */
function watching({ source, db, prefix }) {
  return source === 'objects' ? { kind: 'object', db, prefix } : { prefix };
}

/** @param {Subject} subject */
function subscription({ prefix }) {
  return [/[*?[]|^$/.test(prefix) ? 'PSUBSCRIBE' : 'SUBSCRIBE', prefix || '*'];
}

/** @param {Subject} subject */
function fromShell(subject) {
  const [command, name = ''] = subscription(subject);
  const line =
    subject.source === 'channels'
      ? curl({ method: 'POST', path: '/redis' }, `'${command} ${inQuotes(name).replaceAll("'", '\\x27')}'`)
      : curl({ path: '/watch', query: watching(subject) });
  return commands(line.replace('curl', 'curl -N'));
}

/**
 * @param {HTMLElement} rows
 * @param {import('./dom.js').Child[]} cells
 */
function add(rows, cells) {
  rows.prepend(el('tr', {}, [new Date().toLocaleTimeString(), ...cells].map((cell) => el('td', {}, cell))));
  rows.children[SHOWN]?.remove();
}

/** @param {string} text */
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
  for await (const reply of replies([subscription(subject)], { db: '0', signal })) {
    if (!Array.isArray(reply)) {
      const passing = reply instanceof Error && /^(TRYAGAIN|CLUSTERDOWN|ERR outcome)/.test(reply.message);
      throw passing ? reply : new Ended(reply instanceof Error ? reply.message : '');
    }
    const [channel, message] = reply.slice(-2);
    if (typeof channel === 'string' && typeof message === 'string') {
      add(rows, [cell(clipped(channel, PREVIEW_BYTES)), cell(session.hidden ? '•••' : clipped(message, MESSAGE_BYTES))]);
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
    const query = { ...watching(subject), from, values: session.hidden ? false : undefined };
    let why = 'The connection was closed.';
    try {
      if (subject.source === 'channels') {
        await listen(subject, rows, state, signal);
      } else {
        const answer = await ask({ path: '/watch', query, signal });
        fill(state, 'Watching. Changes appear here, newest first.');
        for await (const change of lines(answer)) {
          if (change.op === 'gone') {
            throw new Ended(`Some changes were missed (${change.reason}). Start the watch again.`);
          }
          from = change.cursor ?? from;
          if (change.op === 'put' || change.op === 'del') {
            add(rows, cells(change, subject.db));
          }
        }
      }
    } catch (error) {
      if (signal.aborted || error instanceof Ended || (error instanceof Refusal && error.status < 500)) {
        throw error;
      }
      why = error instanceof Refusal ? error.message : why;
    }
    fill(state, `${why} Reconnecting ...`);
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

/** To reconnect would not help. */
class Ended extends Error {}

/**
 * @param {Response} answer
 * @returns {AsyncGenerator<Change>}
 */
async function* lines(answer) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (answer.body).getReader();
  const decoder = new TextDecoder();
  let text = '';
  while (true) {
    const { done, value } = await reader.read();
    if (done) {
      return;
    }
    // A line can have many MiB: only what is new is searched.
    const parts = decoder.decode(value, { stream: true }).split('\n');
    parts[0] = text + parts[0];
    text = parts.pop() ?? '';
    for (const line of parts.filter(Boolean)) {
      yield JSON.parse(line);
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
    return [`${sign} ${event}`, type, el('a', { class: 'text', href: address('keys', { db, key: name }) }, clipped(name, PREVIEW_BYTES))];
  }
  const value = val === undefined ? '' : kind === 'zset' ? val : atob(val);
  return [
    `${sign} ${why ?? (op === 'put' ? 'put' : 'deleted')}`,
    kind ?? '',
    cell([tb, key && shown(atob(key))].filter(Boolean).join(' › ')),
    ver ?? '',
    cell(clipped(value, PREVIEW_BYTES)),
  ];
}
