import { uniqueId } from './api.js';
import { indented, toText } from './bytes.js';
import { pairs } from './redis.js';

/** Elements of a page. */
export const PAGE = 100;

/**
 * An element of an object.
 *
 * @typedef {object} Item
 * @property {string} name a field, member, index or ID
 * @property {string} value
 * @property {number} [rank]
 * @property {number} [ttl] seconds that a hash's field has left; negative: it has no expiry
 * @property {string[]} [expiry] the options of `HSETEX` with which it is saved
 * @property {[string, string][]} [fields] of an entry
 */

/**
 * One way to page through an object.
 *
 * @typedef {object} Order
 * @property {string} [title] if the type has several
 * @property {string} [rank] the head of the column of ranks
 * @property {boolean} [scans] whether a search filters a scan
 * @property {string} search what the field above the table means; empty: there is no table
 * @property {(key: string, search: string, cursor: string, count: number) => string[]} page the command for a page
 * @property {(reply: any, command: string[], count: number) => {items: Item[], next: string}} items `next` is empty at the end
 */

/**
 * The commands for a type. Each function makes one command, unless it says otherwise.
 *
 * @typedef {object} Type
 * @property {string[]} heads of its table
 * @property {[Order, ...Order[]]} orders the first is the default
 * @property {(value: string) => string} [format] a value as it is shown and edited
 * @property {string} [named] what a new element is named by
 * @property {string} [valued] what its value is called
 * @property {(key: string, item: Item) => string[]} add
 * @property {(key: string, item: Item) => string[]} [has] replies 0 or nil unless the new element exists
 * @property {(key: string, item: Item) => string[]} [read] replies an element's value; absent: there is none that can change
 * @property {(key: string, item: Item) => string[]} [write]
 * @property {(key: string, item: Item, size: number) => string[]} [remove]
 */

const REMOVED = 'removed-' + uniqueId();

/** Lists are changed by value, so the element first gets one that no other has. */
const REMOVE_AT = [
  'local old = redis.call([[LINDEX]], KEYS[1], ARGV[1])',
  'redis.call([[LSET]], KEYS[1], ARGV[1], ARGV[2])',
  'local removed = redis.pcall([[LREM]], KEYS[1], ARGV[3], ARGV[2])',
  'if type(removed) == [[table]] then redis.call([[LSET]], KEYS[1], ARGV[1], old) end',
  'return removed',
].join(' ');

/**
 * @param {string} command
 * @returns {Order['page']}
 */
function scan(command) {
  return (key, search, cursor, count) => [command, key, cursor || '0', 'MATCH', search || '*', 'COUNT', String(search ? 10 * count : count)];
}

/**
 * @param {string} command
 * @param {...string} options
 * @returns {Order['page']}
 */
function range(command, ...options) {
  return (key, search, cursor, count) => {
    const first = Number(cursor || search);
    if (!Number.isSafeInteger(first) || first < 0) {
      throw new Error('Enter a whole number from 0.');
    }
    return [command, key, String(first), String(first + count - 1), ...options];
  };
}

/**
 * @param {Item[]} items
 * @param {string} cursor
 */
export function scanned(items, cursor) {
  return { items: items.sort((one, other) => (one.name < other.name ? -1 : 1)), next: cursor === '0' ? '' : cursor };
}

/**
 * @param {Item[]} items
 * @param {string[]} command
 * @param {number} count
 */
function ranged(items, command, count) {
  return { items, next: items.length < count ? '' : String(Number(command[3]) + 1) };
}

/** @param {string[]} flat names and values, one after the other */
function named(flat) {
  return pairs(flat).map(([name, value]) => ({ name, value }));
}

/**
 * @param {string} title
 * @param {string} rank
 * @param {string} command
 * @returns {Order}
 */
function byScore(title, rank, command) {
  return {
    title,
    rank,
    search: 'From rank',
    page: range(command, 'WITHSCORES'),
    items: (flat, sent, count) => ranged(named(flat).map((item, i) => ({ ...item, rank: Number(sent[2]) + i })), sent, count),
  };
}

/**
 * A plain name is looked up, so it is found at once in a set of any size.
 *
 * @type {Order}
 */
const BY_MEMBER = {
  title: 'by member',
  rank: 'Rank from top',
  search: 'Name or pattern',
  scans: true,
  page: (key, search, ...rest) => (/^[^*?[\\]+$/.test(search) ? ['ZSCORE', key, search] : scan('ZSCAN')(key, search, ...rest)),
  items: (reply, [command, , name = '']) =>
    command === 'ZSCAN' ? scanned(named(reply[1]), reply[0]) : { items: reply === null ? [] : [{ name, value: reply }], next: '' },
};

/** @type {Order} */
const FROM_LEFT = {
  title: 'from the left',
  search: 'From index',
  page: range('LRANGE'),
  items: (/** @type {string[]} */ values, command, count) =>
    ranged(values.map((value, i) => ({ name: String(Number(command[2]) + i), value })), command, count),
};

/**
 * Negative indexes stay valid while clients push and pop at the left end.
 *
 * @type {Order}
 */
const FROM_RIGHT = {
  title: 'from the right',
  search: 'From index',
  page: (key, search, cursor, count) => {
    const last = Number(cursor || search || -1);
    if (!Number.isSafeInteger(last) || last >= 0) {
      throw new Error('Enter a negative index: -1 is the right end.');
    }
    return ['LRANGE', key, String(last - count + 1), String(last)];
  },
  items: (/** @type {string[]} */ values, command, count) => ({
    items: values.reverse().map((value, i) => ({ name: String(Number(command[3]) - i), value })),
    next: values.length < count ? '' : String(Number(command[2]) - 1),
  }),
};

/** @type {Order} */
const NEWEST_FIRST = {
  search: 'Up to ID',
  page: (key, search, cursor, count) => ['XREVRANGE', key, cursor || search || '+', '-', 'COUNT', String(count)],
  items: (/** @type {[string, string[]][]} */ entries, _, count) => ({
    items: entries.map(([name, flat]) => ({ name, value: '', fields: pairs(flat) })),
    next: entries.length < count ? '' : '(' + entries[entries.length - 1]?.[0],
  }),
};

/**
 * The order of a type that is shown as one text.
 *
 * @param {(key: string) => string[]} page
 * @param {(reply: any) => string} [text]
 * @returns {Order}
 */
function whole(page, text = (reply) => reply) {
  return { search: '', page, items: (reply) => ({ items: reply === null ? [] : [{ name: '', value: text(reply) }], next: '' }) };
}

/**
 * The node indents, since JavaScript would round long integers.
 *
 * @param {string} key
 */
function readDocument(key) {
  return ['JSON.GET', key, 'INDENT', '  ', 'NEWLINE', '\n', 'SPACE', ' '];
}

/**
 * Checked here, because a command that fails does not stop the one that sets the TTL.
 *
 * @param {string} typed
 */
function score(typed) {
  const text = typed.trim();
  if (!/^[+-]?inf$/.test(text) && !(/^[\d.e+-]+$/i.test(text) && Number.isFinite(Number(text)))) {
    throw new Error('The score is a number, such as 12.5 or -inf.');
  }
  return text;
}

/** @param {string} typed */
function validJson(typed) {
  if (indented(toText(typed) ?? '') === undefined) {
    throw new Error('This is not valid JSON.');
  }
  return typed;
}

/**
 * @param {string} key
 * @param {Item} item
 */
function setField(key, { name, value, expiry }) {
  return expiry ? ['HSETEX', key, ...expiry, 'FIELDS', '1', name, value] : ['HSET', key, name, value];
}

/** @param {any[]} info the reply to `BF.INFO` */
function figures(info) {
  return pairs(info.map((part) => String(part?.text ?? part ?? 'none'))).map((pair) => pair.join(': ')).join('\n');
}

/** @type {Record<string, Type>} */
export const COMMANDS = {
  string: {
    heads: [],
    orders: [whole((key) => ['GET', key])],
    valued: 'Value',
    add: (key, { value }) => ['SET', key, value],
    write: (key, { value }) => ['SET', key, value, 'KEEPTTL'],
  },
  hash: {
    heads: ['Field', 'Value'],
    orders: [{ search: 'Field pattern', scans: true, page: scan('HSCAN'), items: ([cursor, flat]) => scanned(named(flat), cursor) }],
    named: 'Field',
    valued: 'Value',
    add: setField,
    has: (key, { name }) => ['HEXISTS', key, name],
    read: (key, { name }) => ['HGET', key, name],
    write: setField,
    remove: (key, { name }) => ['HDEL', key, name],
  },
  set: {
    heads: ['Member'],
    orders: [
      {
        search: 'Member pattern',
        scans: true,
        page: scan('SSCAN'),
        items: ([cursor, members]) => scanned(members.map((/** @type {string} */ name) => ({ name, value: name })), cursor),
      },
    ],
    valued: 'Member',
    add: (key, { value }) => ['SADD', key, value],
    has: (key, { value }) => ['SISMEMBER', key, value],
    remove: (key, { name }) => ['SREM', key, name],
  },
  zset: {
    heads: ['Member', 'Score'],
    orders: [byScore('highest first', 'Rank from top', 'ZREVRANGE'), byScore('lowest first', 'Rank', 'ZRANGE'), BY_MEMBER],
    // Replies have 17 digits. JavaScript prints the fewest that give the same double.
    format: (text) => (text.endsWith('inf') ? text : String(Number(text))),
    named: 'Member',
    valued: 'Score',
    add: (key, { name, value }) => ['ZADD', key, score(value), name],
    has: (key, { name }) => ['ZSCORE', key, name],
    read: (key, { name }) => ['ZSCORE', key, name],
    write: (key, { name, value }) => ['ZADD', key, 'XX', score(value), name],
    remove: (key, { name }) => ['ZREM', key, name],
  },
  list: {
    heads: ['Index', 'Value'],
    orders: [FROM_LEFT, FROM_RIGHT],
    valued: 'Value',
    add: (key, { value }) => ['RPUSH', key, value],
    read: (key, { name }) => ['LINDEX', key, name],
    write: (key, { name, value }) => ['LSET', key, name, value],
    remove: (key, { name }, size) => {
      const fromLeft = (Number(name) + size) % size;
      return ['EVAL', REMOVE_AT, '1', key, name, REMOVED, fromLeft < size / 2 ? '1' : '-1'];
    },
  },
  stream: {
    heads: ['ID, newest first', 'Fields'],
    orders: [NEWEST_FIRST],
    named: 'Field',
    valued: 'Value',
    add: (key, { name, value }) => ['XADD', key, '*', name, value],
    remove: (key, { name }) => ['XDEL', key, name],
  },
  'ReJSON-RL': {
    heads: [],
    orders: [whole(readDocument)],
    valued: 'Value',
    add: (key, { value }) => ['JSON.SET', key, '$', validJson(value)],
    write: (key, { value }) => ['JSON.SET', key, '$', validJson(value)],
  },
  'MBbloom--': {
    heads: [],
    orders: [whole((key) => ['BF.INFO', key], figures)],
    valued: 'Item',
    add: (key, { value }) => ['BF.ADD', key, value],
  },
};
