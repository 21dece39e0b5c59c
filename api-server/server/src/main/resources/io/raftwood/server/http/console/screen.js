import { session } from './api.js';
import { quoted, unquoted } from './bytes.js';
import { choice, el, failure, fill, loading } from './dom.js';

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
 * @param {Record<string, string | undefined>} [params] those that are undefined are left out
 */
export function address(name, params = {}) {
  const pairs = Object.entries(params).flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${quoted(value)}`]));
  return `#/${name}${pairs.length ? '?' + pairs.join('&') : ''}`;
}

/**
 * Makes what the screen shows now a step in the browser's history.
 *
 * @param {string} name
 * @param {Record<string, string | undefined>} params
 */
export function remember(name, params) {
  if (location.hash !== address(name, params)) {
    history.pushState(null, '', address(name, params));
  }
}

/**
 * Shows a screen anew, also if its address stays as it is: the data may have changed.
 *
 * @param {string} name
 * @param {Record<string, string | undefined>} params
 */
export function go(name, params) {
  remember(name, params);
  dispatchEvent(new HashChangeEvent('hashchange'));
}

/**
 * The database in a screen's address, or the reader's first.
 *
 * @param {Screen} screen
 */
export function databaseOf({ params }) {
  return params.db ?? session.databases[0] ?? '0';
}

/** @param {string} chosen */
export function databaseChoice(chosen) {
  return choice('db', session.databases.map((number) => [number]), chosen);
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
  if (!root.hasChildNodes()) {
    fill(root, loading());
  }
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

/** The place beside a list, which shows what was chosen last. */
export class Pane {
  /**
   * @param {Screen} screen
   * @param {string} hint
   */
  constructor(screen, hint) {
    this.root = el('section', { class: 'detail', 'aria-label': 'Record' }, el('p', { class: 'quiet' }, hint));
    this.chosen = new AbortController();
    screen.signal.addEventListener('abort', () => this.chosen.abort());
  }

  /** Ends the work for what it shows, and gives the signal for what follows. */
  next() {
    this.chosen.abort();
    this.chosen = new AbortController();
    return this.chosen.signal;
  }
}
