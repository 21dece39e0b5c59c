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
 * The commands for a type. Each function makes one command, unless it says otherwise.
 *
 * @typedef {object} Type
 * @property {string[]} heads of its table
 * @property {string} search what the field above the table means
 * @property {(key: string, search: string, cursor: string, count: number) => string[]} page
 * @property {(reply: any, command: string[], count: number) => {items: Item[], next: string}} items `next` is empty at the end
 * @property {string} [named] what a new element is named by
 * @property {string} [valued] what its value is called
 * @property {(key: string, item: Item) => string[]} add replies 0 or nil if it exists
 * @property {(key: string, item: Item) => string[]} [read] replies the value; absent: there is none that can change
 * @property {(key: string, item: Item) => string[]} [write]
 * @property {(key: string, item: Item, size: number) => string[]} [remove]
 */

/** Lists are changed by value, so the element first gets one that no other has. */
const REMOVE_AT = `local old = redis.call('LINDEX', KEYS[1], ARGV[1])
redis.call('LSET', KEYS[1], ARGV[1], ARGV[2])
local removed = redis.pcall('LREM', KEYS[1], ARGV[3], ARGV[2])
if type(removed) == 'table' then redis.call('LSET', KEYS[1], ARGV[1], old) end
return removed`;

/**
 * @param {string} command
 * @returns {Type['page']}
 */
function scan(command) {
  return (key, search, cursor, count) => [command, key, cursor || '0', 'MATCH', search || '*', 'COUNT', String(search ? 10 * count : count)];
}

/**
 * @param {string} command
 * @param {...string} options
 * @returns {Type['page']}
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
function scanned(items, cursor) {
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

/** @type {Record<string, Type>} */
export const COMMANDS = {
  string: {
    heads: [],
    search: '',
    page: (key) => ['GET', key],
    items: (value) => ({ items: value === null ? [] : [{ name: '', value }], next: '' }),
    valued: 'Value',
    add: (key, { value }) => ['SET', key, value, 'NX'],
    read: (key) => ['GET', key],
    write: (key, { value }) => ['SET', key, value, 'KEEPTTL'],
  },
  hash: {
    heads: ['Field', 'Value'],
    search: 'Field pattern',
    page: scan('HSCAN'),
    items: ([cursor, flat]) => scanned(pairs(flat).map(([name, value]) => ({ name, value })), cursor),
    named: 'Field',
    valued: 'Value',
    add: (key, { name, value, expiry }) =>
      expiry ? ['HSETEX', key, 'FNX', ...expiry, 'FIELDS', '1', name, value] : ['HSETNX', key, name, value],
    read: (key, { name }) => ['HGET', key, name],
    write: (key, { name, value, expiry }) =>
      expiry ? ['HSETEX', key, ...expiry, 'FIELDS', '1', name, value] : ['HSET', key, name, value],
    remove: (key, { name }) => ['HDEL', key, name],
  },
  set: {
    heads: ['Member'],
    search: 'Member pattern',
    page: scan('SSCAN'),
    items: ([cursor, members]) => scanned(members.map((/** @type {string} */ name) => ({ name, value: name })), cursor),
    valued: 'Member',
    add: (key, { value }) => ['SADD', key, value],
    remove: (key, { name }) => ['SREM', key, name],
  },
  zset: {
    heads: ['Rank', 'Member', 'Score'],
    search: 'From rank',
    page: range('ZRANGE', 'WITHSCORES'),
    items: (flat, command, count) =>
      ranged(pairs(flat).map(([name, value], i) => ({ name, value, rank: Number(command[2]) + i })), command, count),
    named: 'Member',
    valued: 'Score',
    add: (key, { name, value }) => ['ZADD', key, 'NX', value.trim(), name],
    read: (key, { name }) => ['ZSCORE', key, name],
    write: (key, { name, value }) => ['ZADD', key, 'XX', value.trim(), name],
    remove: (key, { name }) => ['ZREM', key, name],
  },
  list: {
    heads: ['Index', 'Value'],
    search: 'From index',
    page: range('LRANGE'),
    items: (/** @type {string[]} */ values, command, count) =>
      ranged(values.map((value, i) => ({ name: String(Number(command[2]) + i), value })), command, count),
    valued: 'Value',
    add: (key, { value }) => ['RPUSH', key, value],
    read: (key, { name }) => ['LINDEX', key, name],
    write: (key, { name, value }) => ['LSET', key, name, value],
    remove: (key, { name }, size) => {
      const mark = 'removed-' + crypto.getRandomValues(new Uint32Array(4)).join('-');
      return ['EVAL', REMOVE_AT, '1', key, name, mark, Number(name) < size / 2 ? '1' : '-1'];
    },
  },
  stream: {
    heads: ['ID, newest first', 'Fields'],
    search: 'Up to ID',
    page: (key, search, cursor, count) => ['XREVRANGE', key, cursor || search || '+', '-', 'COUNT', String(count)],
    items: (/** @type {[string, string[]][]} */ entries, _, count) => ({
      items: entries.map(([name, flat]) => ({ name, value: '', fields: pairs(flat) })),
      next: entries.length < count ? '' : '(' + entries[entries.length - 1]?.[0],
    }),
    named: 'Field',
    valued: 'Value',
    add: (key, { name, value }) => ['XADD', key, '*', name, value],
    remove: (key, { name }) => ['XDEL', key, name],
  },
};
