import { session } from './api.js';
import { quoted, unquoted } from './bytes.js';
import { el, failure } from './dom.js';

/**
 * What a screen gets when it is shown.
 *
 * @typedef {object} Screen
 * @property {HTMLElement} root where it shows itself
 * @property {Record<string, string>} params of its address, as byte strings
 * @property {AbortSignal} signal aborted when the reader leaves it
 */

/**
 * The address of a screen.
 *
 * @param {string} name
 * @param {Record<string, string>} [params]
 */
export function address(name, params = {}) {
  const pairs = Object.entries(params).map(([key, value]) => `${key}=${quoted(value)}`);
  return `#/${name}${pairs.length ? '?' + pairs.join('&') : ''}`;
}

/**
 * The name and the parameters in an address.
 *
 * @param {string} hash
 */
export function place(hash) {
  const [name = '', query = ''] = hash.replace(/^#\/?/, '').split('?', 2);
  /** @type {Record<string, string>} */
  const params = {};
  for (const pair of query.split('&').filter(Boolean)) {
    const [key = '', value = ''] = pair.split('=', 2);
    params[key] = unquoted(value);
  }
  return { name, params };
}

/**
 * Tells who could make a change, but has not switched changes on, how to do so.
 *
 * @param {string} role
 * @param {string} what
 */
export function howToChange(role, what) {
  const could = !session.changes && session.roles.includes(role);
  return could && el('p', { class: 'quiet' }, `To ${what}, tick “Allow changes” at the top.`);
}

/**
 * Shows something now and again every `seconds`, as long as the screen is open and seen.
 *
 * @param {Screen} screen
 * @param {number} seconds
 * @param {HTMLElement} root where a failure is shown
 * @param {() => Promise<void>} show
 */
export async function repeatedly(screen, seconds, root, show) {
  while (!screen.signal.aborted) {
    if (!document.hidden) {
      try {
        await show();
      } catch (error) {
        if (!screen.signal.aborted) {
          root.replaceChildren(failure(error));
        }
      }
    }
    await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  }
}
