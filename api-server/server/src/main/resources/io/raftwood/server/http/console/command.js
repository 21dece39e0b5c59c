import { session } from './api.js';
import { beginning, ofText, size } from './bytes.js';
import { button, el, failure, fill, secret } from './dom.js';
import { inQuotes, redis, replies, running, Status } from './redis.js';
import { databaseChoice, databaseOf, howToChange } from './screen.js';
import { Commands } from './shell.js';

/** @typedef {import('./redis.js').Reply} Reply */

/** Of the output: commands, replies to one entry, lines of a reply, and bytes of a string. */
const SHOWN = { commands: 50, replies: 200, lines: 1000, bytes: 4096 };

/** What was entered. In memory only: it may hold passwords and values. */
const entered = /** @type {string[]} */ ([]);

/**
 * A box for Redis commands.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function command(screen) {
  const db = databaseChoice(databaseOf(screen));
  const input = el('textarea', { name: 'command', 'aria-label': 'Redis command', rows: 2, spellcheck: 'false', autocapitalize: 'off', placeholder: 'HGETALL user:1' });
  const hint = el('div', { class: 'hint quiet' });
  const output = el('div', { class: 'output', role: 'log' });
  /** @type {any[][]} */
  let table = [];
  let active = new AbortController();
  let last = '';
  const equivalent = new Commands(() => [['Run', () => (input.value.trim() || last ? request(input.value.trim() || last, db.value) : undefined)]]);
  let position = entered.length;
  screen.signal.addEventListener('abort', () => active.abort());
  const put = (/** @type {string} */ text) => {
    input.value = text;
    input.focus();
    equivalent.update();
    fill(hint, help(table, text, put));
  };
  const run = () => {
    const text = input.value.trim();
    if (!text || (session.changes && /^\s*flush/im.test(text) && !confirm('Delete all keys?'))) {
      return;
    }
    position = entered[entered.length - 1] === text ? entered.length : entered.push(text);
    last = text;
    active.abort();
    active = new AbortController();
    const result = el('div', {}, el('pre', { class: 'entered' }, `${db.value}> ${text}`));
    output.prepend(result);
    output.children[SHOWN.commands]?.remove();
    put('');
    void execute(text, db, result, active);
  };
  input.addEventListener('input', () => fill(hint, help(table, input.value, put)));
  [input, db].forEach((field) => field.addEventListener('input', () => equivalent.update()));
  input.addEventListener('keydown', (event) => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    const passed = step === -1 ? input.value.slice(0, input.selectionStart) : input.value.slice(input.selectionEnd);
    if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
      event.preventDefault();
      run();
    } else if (step && !passed.includes('\n') && position + step >= 0 && position + step <= entered.length) {
      event.preventDefault();
      position += step;
      put(entered[position] ?? '');
    }
  });
  fill(
    screen.root,
    el('h1', {}, 'Redis commands'),
    input,
    el('div', { class: 'bar' }, button('Run', run, 'main'), el('label', {}, 'Database ', db), button('Clear', () => fill(output))),
    hint,
    howToChange('write', 'run commands that write'),
    equivalent.root,
    output,
  );
  put('');
  redis([['COMMAND']], { db: db.value, signal: screen.signal }).then(
    ([all]) => fill(hint, help((table = all), input.value, put)),
    (error) => fill(hint, failure(error)),
  );
}

/**
 * @param {string} text
 * @param {string} db
 */
function request(text, db) {
  return { ...running(ofText(text), { db, changes: session.changes }), waits: true };
}

/**
 * Runs the lines of `text` on one connection, and shows the replies as they come.
 *
 * @param {string} text
 * @param {HTMLSelectElement} db
 * @param {HTMLElement} result
 * @param {AbortController} active
 */
async function execute(text, db, result, active) {
  const stop = button('Stop', () => active.abort());
  const shown = el('div');
  result.append(stop, shown);
  try {
    // Else the commands that follow would run at once, each on a connection of its own.
    if (/^\s*(multi|watch)\b/im.test(text) && !/^\s*(exec|discard)\s*$/im.test(text)) {
      throw new Error('Enter a transaction as a whole, up to EXEC. Shift+Enter starts a new line.');
    }
    if (/^\s*hello\s+3/im.test(text)) {
      throw new Error('This box speaks RESP2.');
    }
    for await (const reply of replies({ ...request(text, db.value), signal: active.signal })) {
      const all = lines(reply);
      const rest = all.length > SHOWN.lines ? ['... (more is not shown)'] : [];
      const refused = reply instanceof Error && reply.message.startsWith('NOPERM');
      const said = [...all.slice(0, SHOWN.lines), ...rest].join('\n');
      const hasValues = typeof reply === 'string' || Array.isArray(reply);
      shown.append(el('div', {}, el('pre', { class: reply instanceof Error && 'bad' }, hasValues ? secret(said) : said), refused && howToChange('write', 'run it')));
      shown.children[SHOWN.replies] && shown.firstChild?.remove();
      const selected = /^select\s+(\d+)$/i.exec(text)?.[1];
      db.value = selected && reply instanceof Status ? selected : db.value;
    }
  } catch (error) {
    shown.append(active.signal.aborted ? el('p', { class: 'quiet' }, 'Stopped. A write may still have taken effect.') : failure(error));
  }
  stop.remove();
}

/**
 * A reply as people know it from `redis-cli`.
 *
 * @param {Reply} reply
 * @returns {string[]}
 */
function lines(reply) {
  if (Array.isArray(reply)) {
    const width = String(reply.length).length + 2;
    const numbered = (/** @type {Reply} */ part, /** @type {number} */ i) =>
      lines(part).map((line, j) => (j === 0 ? `${i + 1}) ` : '').padStart(width) + line);
    return reply.length === 0 ? ['(empty array)'] : reply.slice(0, SHOWN.lines + 1).flatMap(numbered);
  }
  if (typeof reply === 'string') {
    const part = beginning(reply, SHOWN.bytes);
    // INFO and its like are texts for people.
    const text = /^(# |id=)[ -~\r\n]*$/.test(part) ? part.trimEnd().split(/\r?\n/) : [inQuotes(part)];
    return part === reply ? text : [...text, `... (${size(reply.length)} in all)`];
  }
  if (reply instanceof Error) {
    return ['(error) ' + reply.message];
  }
  return [reply instanceof Status ? reply.text : reply === null ? '(nil)' : `(integer) ${reply}`];
}

/**
 * What the node's command table says of the command in the last line, or the commands that begin so.
 *
 * @param {any[][]} table the reply to `COMMAND`
 * @param {string} text
 * @param {(text: string) => void} put
 */
function help(table, text, put) {
  const before = text.slice(0, text.lastIndexOf('\n') + 1);
  const [word = '', next] = text.slice(before.length).trimStart().toLowerCase().split(/\s/);
  const offer = (/** @type {any[]} */ [name]) => button(name.toUpperCase(), () => put(`${before}${name.toUpperCase()} `), 'name');
  if (!word) {
    const all = el('details', {}, el('summary', {}, `All ${table.length} commands`), table.map(offer));
    return [el('p', {}, 'Enter runs, Shift+Enter starts a new line, ↑ and ↓ recall earlier commands.'), table.length > 0 && all];
  }
  const exact = table.find(([name]) => name === word);
  const others = next === undefined ? table.filter(([name]) => name.startsWith(word) && name !== word) : [];
  return [exact && usage(exact), ...others.map(offer)];
}

/** @param {any[]} entry */
function usage([name, arity, flags, first, last, step]) {
  const count = Math.abs(Number(arity));
  const isKey = (/** @type {number} */ at) =>
    first > 0 && at >= first && (last < 0 || at <= last) && (at - Number(first)) % Number(step) === 0;
  const words = Array.from({ length: count }, (_, at) => (at === 0 ? name.toUpperCase() : isKey(at) ? 'key' : 'argument'));
  const more = arity < 0 ? [isKey(count) ? '[key ...]' : '[argument ...]'] : [];
  const has = (/** @type {string} */ flag) => flags.some((/** @type {Status} */ one) => one.text === flag);
  return el('p', {}, el('code', {}, [...words, ...more].join(' ')), has('write') ? ' writes' : has('readonly') && ' only reads');
}
