import { ask, json, mayChange } from './api.js';
import { size } from './bytes.js';
import { choice, el, failure, fill, labelled, renew, table } from './dom.js';
import { equivalent, Form } from './form.js';
import { databaseChoice, howToChange, repeatedly } from './screen.js';

/** @typedef {import('./form.js').Action} Action */
/** @typedef {{database: number, keys: number, bytes: number, limit?: number, policy?: string}} Database */

const LISTING = { path: '/admin/databases' };

const POLICIES = ['noeviction', 'allkeys-lru', 'volatile-lru'];

/**
 * The sizes of the databases, and their limits.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function databases(screen) {
  const changes = mayChange('admin');
  const live = el('div');
  const forcing = el('div');
  /** @type {Action[]} */
  let lifts = [];
  const form = new Form(() => [['List', LISTING], ...lifts.map(equivalent)]);
  /**
   * @param {string} label
   * @param {() => Record<string, string>} query
   * @returns {Action}
   */
  const limiting = (label, query) => ({
    label,
    request: () => ({ method: 'POST', path: '/admin/databases/limit', query: query() }),
    send: (request) => {
      fill(forcing);
      return ask(request).catch((error) => {
        const forced = { ...request.query, force: 'true' };
        fill(forcing, String(error).includes('--force') && form.button(limiting('Set it anyway', () => forced)));
        throw error;
      });
    },
    after: () => show().catch((error) => fill(live, failure(error))),
  });
  const lift = (/** @type {number} */ database) => limiting(`Lift the limit of ${database}`, () => ({ database: String(database), limit: 'none' }));
  const show = async () => {
    /** @type {{databases: Database[], unavailable: string[]}} */
    const listing = await json({ ...LISTING, signal: screen.signal });
    const rows = listing.databases.map(({ database, keys, bytes, limit, policy }) => [
      String(database),
      keys.toLocaleString('en'),
      size(bytes),
      limit ? `${size(limit)}, ${policy}` : 'none',
      ...(changes ? [limit ? form.button(lift(database)) : ''] : []),
    ]);
    lifts = listing.databases.filter(({ limit }) => changes && limit).map(({ database }) => lift(database));
    form.commands.update();
    renew(
      live,
      table(['Database', 'Keys', 'Size', 'Limit', ...(changes ? ['Actions'] : [])], rows),
      listing.unavailable.length > 0 && el('p', { class: 'warn' }, '! Without the keys of ' + listing.unavailable.join(', ')),
    );
  };
  if (changes) {
    const { fields, query } = limitFields();
    form.show(fields, [limiting('Set limit', query)]);
  }
  void repeatedly(screen, 10, live, show);
  return el('section', { 'aria-label': 'Databases' }, el('h2', {}, 'Databases'), live, form.root, forcing, howToChange('admin', 'limit a database'), form.commands.root);
}

function limitFields() {
  const database = databaseChoice('1');
  const mebibytes = el('input', { name: 'limit', type: 'number', min: 1, max: 2 ** 30, required: true });
  const policy = choice('policy', POLICIES.map((name) => [name]), 'noeviction');
  const query = () => {
    if (!mebibytes.validity.valid) {
      throw new Error('Enter the limit as a whole number of MiB.');
    }
    return { database: database.value, limit: String(mebibytes.valueAsNumber * 2 ** 20), policy: policy.value };
  };
  return { fields: [labelled('Database', database), labelled('MiB', mebibytes), labelled('Policy', policy)], query };
}
