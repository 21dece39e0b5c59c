import { ask, curl, Refusal, session } from './api.js';
import { beginning, ofText, shown, toText } from './bytes.js';
import { button, commands, el, failure, fill } from './dom.js';
import { address } from './screen.js';

/** Older changes leave the page. */
const SHOWN = 500;

const PREVIEW_BYTES = 200;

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
 * @property {boolean} [more] whether the next change belongs to the same transaction
 * @property {string} [reason]
 */

/**
 * Changes as they happen.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function changes(screen) {
  const prefix = el('input', { name: 'prefix', value: toText(screen.params.prefix ?? ''), autocomplete: 'off' });
  const rows = el('tbody');
  const state = el('p', { class: 'quiet', 'aria-live': 'polite' }, 'Not watching.');
  let following = new AbortController();
  screen.signal.addEventListener('abort', () => following.abort());
  const shell = el('div', {}, fromShell(''));
  const stop = () => {
    following.abort();
    history.replaceState(null, '', address('changes'));
    fill(state, 'Stopped.');
  };
  const begin = (/** @type {string} */ names) => {
    following.abort();
    following = new AbortController();
    history.replaceState(null, '', address('changes', { prefix: names }));
    fill(rows);
    fill(shell, fromShell(names));
    const { signal } = following;
    follow(names, rows, state, signal).catch((error) => !signal.aborted && fill(state, failure(error)));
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
      el('label', {}, 'Prefix ', prefix),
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
        el('thead', {}, el('tr', {}, ['Time', 'Event', 'Type', 'Key', 'Version', 'Value'].map((head) => el('th', { scope: 'col' }, head)))),
        rows,
      ),
    ),
    shell,
  );
  if (screen.params.prefix !== undefined) {
    begin(screen.params.prefix);
  }
}

/** @param {string} prefix */
function fromShell(prefix) {
  return commands(curl({ path: '/watch', query: { prefix } }).replace('curl', 'curl -N'));
}

/**
 * Shows changes until `signal`. After an interruption it goes on where it was.
 *
 * @param {string} prefix
 * @param {HTMLElement} rows
 * @param {HTMLElement} state
 * @param {AbortSignal} signal
 */
async function follow(prefix, rows, state, signal) {
  let from = 'now';
  while (!signal.aborted) {
    const query = { prefix, from, values: session.hidden ? false : undefined };
    let why = 'The connection was closed.';
    try {
      const answer = await ask({ path: '/watch', query, signal });
      fill(state, 'Watching. Changes appear here, newest first.');
      for await (const change of lines(answer)) {
        if (change.op === 'gone') {
          throw new Gone(change.reason ?? '');
        }
        from = change.cursor ?? from;
        if (change.op === 'put' || change.op === 'del') {
          rows.prepend(row(change));
          rows.children[SHOWN]?.remove();
        }
      }
    } catch (error) {
      if (signal.aborted || error instanceof Gone || (error instanceof Refusal && error.status < 500)) {
        throw error;
      }
      why = error instanceof Refusal ? error.message : why;
    }
    fill(state, `${why} Reconnecting ...`);
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

/** The changes in between are not kept any more. */
class Gone extends Error {
  /** @param {string} reason */
  constructor(reason) {
    super(`Some changes were missed (${reason}). Start the watch again.`);
  }
}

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

/** @param {Change} change */
function row({ op, kind, tb, key, ver, val, why }) {
  const value = val === undefined ? '' : kind === 'zset' ? val : atob(val);
  const preview = value.length > PREVIEW_BYTES ? beginning(value, PREVIEW_BYTES) + ' ...' : value;
  const cells = [
    new Date().toLocaleTimeString(),
    op === 'put' ? `+ ${why ?? 'put'}` : `− ${why ?? 'deleted'}`,
    kind ?? '',
    el('span', { class: 'text' }, [tb, key && shown(atob(key))].filter(Boolean).join(' › ')),
    ver ?? '',
    el('span', { class: 'text' }, shown(preview)),
  ];
  return el('tr', {}, cells.map((cell) => el('td', {}, cell)));
}
