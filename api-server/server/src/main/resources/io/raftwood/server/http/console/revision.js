import { CONFLICT, ofReply, TAKEN, Unknown } from './errors.js';
import { describe, redis, running } from './redis.js';

/**
 * Changes of a key by Redis commands. These take no idempotency key, so each change is a transaction
 * that runs only at one revision of its key. Repeated with that revision, it cannot run twice.
 */

/** @typedef {import('./redis.js').Key} Key */

/**
 * @typedef {object} Change
 * @property {() => Key} seen the key as the reader knows it; the revision 0 if it is to be made
 * @property {(key: Key) => string[][]} commands
 * @property {() => Promise<void>} [verify] throws unless the change is still meant. With it, other
 *     elements of the key may have changed
 * @property {() => boolean} [insist] whether to go without a condition, once that has failed
 */

/** How often a change of one element is tried while other elements of its key change. */
const ATTEMPTS = 10;

/**
 * @param {Key} key
 * @param {string[][]} commands
 */
function watched({ key }, commands) {
  return [['WATCH', key], ['MULTI'], ...commands, ['EXEC']];
}

/**
 * How an action of a form makes `change`.
 *
 * @param {string} db
 * @param {Change} change
 * @returns {Pick<import('./form.js').Action, 'request' | 'send'>}
 */
export function atRevision(db, { seen, commands, verify, insist }) {
  const options = { db, changes: true };
  /** @type {Key | undefined} the key as it was before an attempt whose outcome is unknown */
  let doubt;
  const attempt = async (/** @type {Key} */ key) => {
    try {
      return (await redis(watched(key, commands(key)), { ...options, revision: key.revision })).pop() !== null;
    } catch (error) {
      doubt = error instanceof Unknown ? key : doubt;
      throw error;
    }
  };
  const present = async () => {
    const [now = { ...seen(), size: 0, revision: 0 }] = await describe([seen().key], { db });
    if (now.type !== seen().type) {
      throw ofReply('WRONGTYPE');
    }
    await verify?.();
    return now;
  };
  const send = async () => {
    if (doubt) {
      const done = await attempt(doubt);
      doubt = undefined;
      if (!done) {
        throw new Error('The key has changed since your last attempt, perhaps by it. Nothing more was changed. Check the key.');
      }
      return;
    }
    for (let left = verify ? ATTEMPTS : 1; left > 0; left--) {
      if (await attempt(verify ? await present() : seen())) {
        return;
      }
    }
    if (!insist?.()) {
      throw new Error(verify ? 'Other clients keep changing this key. Nothing was changed. Try again.' : seen().revision ? CONFLICT : TAKEN);
    }
    const [reply] = (await redis([['MULTI'], ...commands(seen()), ['EXEC']], options)).pop();
    if (reply === 0n && commands(seen())[0]?.[0] === 'EXPIRE') {
      throw new Error('This key does not exist.');
    }
  };
  const request = () => {
    const key = seen();
    return commands(key).length > 0 ? running(watched(key, commands(key)), { ...options, revision: key.revision }) : undefined;
  };
  return { request, send };
}

/**
 * The commands that give a key the TTL of its form.
 *
 * @param {string} key
 * @param {import('./form.js').Expiry} expiry
 */
export function expiring(key, expiry) {
  const typed = expiry.typed();
  return typed === undefined ? [] : [typed ? ['EXPIRE', key, typed] : ['PERSIST', key]];
}
