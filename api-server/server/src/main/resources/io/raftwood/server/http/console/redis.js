import { json, open, unanswered } from './api.js';
import { ofText, shown, size } from './bytes.js';
import { ofReply } from './errors.js';

/** @typedef {import('./api.js').Request} Request */

/**
 * A reply in RESP2. Strings are byte strings.
 *
 * @typedef {string | bigint | null | Status | Error | Replies} Reply
 * @typedef {Array<Reply>} Replies
 */

/**
 * A key as `/redis/describe` has it.
 *
 * @typedef {object} Key
 * @property {string} key
 * @property {string} type
 * @property {number} size
 * @property {number} revision
 * @property {number} [ttl]
 */

/**
 * @typedef {object} Options
 * @property {string} db
 * @property {AbortSignal} [signal]
 * @property {boolean} [changes] absent: the node refuses whatever would change something
 * @property {number} [revision]
 */

/** @type {Record<string, {name: string, unit: string, units: string}>} */
export const TYPES = {
  string: { name: 'string', unit: 'byte', units: 'bytes' },
  hash: { name: 'hash', unit: 'field', units: 'fields' },
  list: { name: 'list', unit: 'element', units: 'elements' },
  set: { name: 'set', unit: 'member', units: 'members' },
  zset: { name: 'sorted set', unit: 'member', units: 'members' },
  stream: { name: 'stream', unit: 'entry', units: 'entries' },
  'ReJSON-RL': { name: 'JSON document', unit: 'document', units: 'documents' },
  'MBbloom--': { name: 'Bloom filter', unit: 'item', units: 'items' },
};

/** Well below what one request may describe. */
const DESCRIBED_BYTES = 512 * 1024;

/** Below this, commands are sent as lines that people can read. A node takes 64 KiB in a line. */
const INLINE_BYTES = 15_000;

/** A reply such as `OK`. */
export class Status {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
  }
}

/** The bytes of a response as they arrive. */
class Input {
  /**
   * @param {Request} request
   * @param {() => Promise<string | undefined>} next
   */
  constructor(request, next) {
    this.request = request;
    this.next = next;
    this.bytes = '';
  }

  async more() {
    const part = await this.next();
    this.bytes += part ?? '';
    return part !== undefined;
  }

  /**
   * The next bytes, without the line end behind them.
   *
   * @param {number} [count] absent: up to the line end
   */
  async take(count) {
    while (count === undefined ? !this.bytes.includes('\r\n') : this.bytes.length < count + 2) {
      if (!(await this.more())) {
        throw unanswered(this.request, 'The connection was closed.');
      }
    }
    const taken = this.bytes.slice(0, count ?? this.bytes.indexOf('\r\n'));
    this.bytes = this.bytes.slice(taken.length + 2);
    return taken;
  }

  /** @returns {Promise<Reply>} */
  async reply() {
    const line = await this.take();
    const rest = line.slice(1);
    switch (line[0]) {
      case '-':
        return new Error(shown(rest));
      case ':':
        return BigInt(rest);
      case '$':
        return rest === '-1' ? null : this.take(Number(rest));
      case '*': {
        const parts = [];
        while (parts.length < Number(rest)) {
          parts.push(await this.reply());
        }
        return rest === '-1' ? null : parts;
      }
      default:
        return new Status(rest);
    }
  }
}

/**
 * The request that runs `commands`.
 *
 * @param {string | string[][]} commands lines as somebody typed them, or the arguments of each
 * @param {Options} options
 * @returns {Request}
 */
export function running(commands, { db, signal, changes, revision }) {
  const body = typeof commands === 'string' ? commands : encoded(commands);
  return { method: 'POST', path: '/redis', query: { db, readonly: !changes || undefined, revision }, body, signal, reads: !changes, unkeyed: true };
}

/** @param {string[][]} commands */
function encoded(commands) {
  if (commands.flat().reduce((sum, word) => sum + word.length + 1, 0) < INLINE_BYTES) {
    return commands.map((words) => words.map((word) => (/^[\w:*+.$-]+$/.test(word) ? word : ofText(inQuotes(word)))).join(' ')).join('\n');
  }
  return commands.map((words) => `*${words.length}\r\n` + words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')).join('');
}

/**
 * The replies to a request as they arrive.
 *
 * @param {Request} request
 * @returns {AsyncGenerator<Reply>}
 */
export async function* replies(request) {
  const input = new Input(request, (await open(request)).next);
  while (input.bytes || (await input.more())) {
    yield await input.reply();
  }
}

/**
 * The replies to `commands`. The first error among them is thrown.
 *
 * @param {string[][]} commands
 * @param {Options} options
 * @returns {Promise<any[]>}
 */
export async function redis(commands, options) {
  const request = running(commands, options);
  const all = [];
  for await (const reply of replies(request)) {
    all.push(reply);
  }
  const error = all.flat().find((reply) => reply instanceof Error);
  if (error instanceof Error || all.length < commands.length) {
    throw error instanceof Error ? ofReply(error.message) : unanswered(request, 'The connection was closed.');
  }
  return all;
}

/**
 * Those of `names` that exist.
 *
 * @param {string[]} names
 * @param {Options} options
 * @returns {Promise<Key[]>}
 */
export async function describe(names, options) {
  if (names.length > 1 && names.join('').length > DESCRIBED_BYTES) {
    const half = names.length >> 1;
    return [...(await describe(names.slice(0, half), options)), ...(await describe(names.slice(half), options))];
  }
  const { db, signal } = options;
  const body = names.map((name) => btoa(name)).join('\n');
  const { keys } = await json({ method: 'POST', path: '/redis/describe', query: { db }, body, signal, reads: true });
  return keys.map((/** @type {Key} */ found) => ({ ...found, key: atob(found.key) }));
}

/** @param {Key} key */
export function sizeOf({ type, size: count }) {
  const unit = count === 1 ? TYPES[type]?.unit : TYPES[type]?.units;
  return type === 'string' ? size(count) : `${count.toLocaleString('en')} ${unit}`;
}

/**
 * Names and values, one after the other, as pairs.
 *
 * @param {any[]} flat
 * @returns {[string, any][]}
 */
export function pairs(flat) {
  return flat.flatMap((name, i) => (i % 2 === 0 ? [/** @type {[string, any]} */ ([name, flat[i + 1]])] : []));
}

/**
 * A string as a command line has it.
 *
 * @param {string} bytes
 */
export function inQuotes(bytes) {
  return `"${shown(bytes.replace(/["\\]/g, '\\$&'))}"`;
}
