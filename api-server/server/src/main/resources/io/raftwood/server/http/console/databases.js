import { ask, command, json, mayChange, session } from './api.js';
import { size } from './bytes.js';
import { button, choice, commands, el, failure, fill, renew, table } from './dom.js';
import { howToChange, repeatedly } from './screen.js';

/** @typedef {{database: number, keys: number, bytes: number, limit?: number, policy?: string}} Database */

const POLICIES = ['noeviction', 'allkeys-lru', 'volatile-lru'];

/**
 * The sizes of the Redis databases, and their limits.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function databases(screen) {
  const changes = mayChange('admin');
  const live = el('div');
  const outcome = el('div', { 'aria-live': 'polite' });
  const show = async () => {
    /** @type {{databases: Database[], unavailable: string[]}} */
    const listing = await json({ path: '/admin/databases', signal: screen.signal });
    const rows = listing.databases.map(({ database, keys, bytes, limit, policy }) => [
      String(database),
      String(keys),
      size(bytes),
      limit ? `${size(limit)}, ${policy}` : 'none',
      ...(changes ? [limit ? button(`Lift the limit of ${database}`, () => set({ database: String(database), limit: 'none' })) : ''] : []),
    ]);
    renew(
      live,
      table(['Database', 'Keys', 'Size', 'Limit', ...(changes ? ['Actions'] : [])], rows),
      listing.unavailable.length > 0 && el('p', { class: 'warn' }, '! Without the keys of ' + listing.unavailable.join(', ')),
    );
  };
  /**
   * @param {Record<string, string>} query
   * @returns {Promise<void>}
   */
  const set = async (query) => {
    try {
      await ask({ method: 'POST', path: '/admin/databases/limit', query });
      fill(outcome);
      await show();
    } catch (error) {
      const forcible = String(error).includes('--force');
      fill(outcome, failure(error), forcible && button('Set it anyway', () => set({ ...query, force: 'true' }), 'danger'));
    }
  };
  void repeatedly(screen, 10, live, show);
  return [
    el('h2', {}, 'Redis databases'),
    live,
    changes && limitForm(set),
    outcome,
    howToChange('admin', 'limit a database'),
    commands(command('admin databases'), command('admin databases limit 2 1GiB --policy allkeys-lru')),
  ];
}

/** @param {(query: Record<string, string>) => unknown} set */
function limitForm(set) {
  const database = choice('database', session.databases.map((number) => [number]), '1');
  const mebibytes = el('input', { name: 'limit', type: 'number', min: 1, max: 2 ** 30, required: true });
  const policy = choice('policy', POLICIES.map((name) => [name]), 'noeviction');
  return el(
    'form',
    {
      class: 'bar',
      submit: (event) => {
        event.preventDefault();
        set({ database: database.value, limit: String(mebibytes.valueAsNumber * 2 ** 20), policy: policy.value });
      },
    },
    el('label', {}, 'Database ', database),
    el('label', {}, 'MiB ', mebibytes),
    el('label', {}, 'Policy ', policy),
    el('button', { class: 'main' }, 'Set limit'),
  );
}
