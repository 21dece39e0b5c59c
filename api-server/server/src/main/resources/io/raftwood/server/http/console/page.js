import { redis } from './redis.js';
import { PAGE, scanned } from './types.js';

/** @typedef {import('./types.js').Item} Item */
/** @typedef {import('./redis.js').Options} Options */

/** How many steps of a scan may find nothing before the reader has to ask for more. */
const EMPTY_STEPS = 100;

/** A search goes on for so many steps to fill its page, unless it has found so many bytes. */
const FILL = { steps: 10, bytes: 1024 * 1024 };

/**
 * A page of an object; a shorter one if its values are too long for one reply.
 *
 * @param {import('./redis.js').Key} found
 * @param {import('./types.js').Order} order
 * @param {string} search
 * @param {string} start the page's cursor
 * @param {Options} options
 */
export async function readPage({ key, type }, order, search, start, options) {
  /** @type {(cursor: string, count: number, steps: number) => Promise<{items: Item[], next: string}>} */
  const read = async (cursor, count, steps) => {
    const command = order.page(key, search, cursor, count);
    try {
      const page = order.items((await redis([command], options))[0], command, count);
      return page.items.length === 0 && page.next && steps > 0 ? read(page.next, count, steps - 1) : page;
    } catch (error) {
      if (count > 1 && error instanceof Error && /too |more than/i.test(error.message)) {
        return read(cursor, Math.ceil(count / 10), steps);
      }
      throw error;
    }
  };
  let page = await read(start, PAGE, EMPTY_STEPS);
  for (let step = 1; search && order.scans && page.next && step < FILL.steps && hasRoom(page.items); step++) {
    const { items, next } = await read(page.next, PAGE, 0);
    page = scanned([...page.items, ...items], next);
  }
  const any = page.items.length > 0;
  if (any && type === 'hash') {
    await readTtls(key, page.items, options);
  } else if (any && order.rank && order.scans && search) {
    await readRanks(key, page.items.slice(0, PAGE), options);
  }
  return page;
}

/** @param {Item[]} items */
function hasRoom(items) {
  return items.length < PAGE && items.reduce((sum, { name, value }) => sum + name.length + value.length, 0) < FILL.bytes;
}

/**
 * Gives the fields of a hash their TTLs.
 *
 * @param {string} key
 * @param {Item[]} items
 * @param {Options} options
 */
async function readTtls(key, items, options) {
  const names = items.map((item) => item.name);
  const [ttls] = await redis([['HTTL', key, 'FIELDS', String(names.length), ...names]], options);
  items.forEach((item, i) => (item.ttl = Number(ttls[i])));
}

/**
 * Gives the members that a search has found their ranks from the top, at one command each.
 *
 * @param {string} key
 * @param {Item[]} items
 * @param {Options} options
 */
async function readRanks(key, items, options) {
  const ranks = await redis(items.map(({ name }) => ['ZREVRANK', key, name]), options);
  items.forEach((item, i) => (item.rank = ranks[i] === null ? undefined : Number(ranks[i])));
}
