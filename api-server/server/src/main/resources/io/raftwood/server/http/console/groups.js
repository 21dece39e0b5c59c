import { mayChange } from './api.js';
import { clipped, ofText } from './bytes.js';
import { button, el, failure, fill, labelled, table } from './dom.js';
import { pairs, redis, running } from './redis.js';
import { duration, withTime } from './time.js';
import { PAGE } from './types.js';

/** @typedef {import('./object.js').ObjectView} View */

/**
 * The group whose consumers are shown, and where its page of pending entries begins.
 *
 * @type {WeakMap<View, {name: string, from: string}>}
 */
const opened = new WeakMap();

/**
 * Shows the consumer groups of a stream.
 *
 * @param {View} view
 */
export async function groups(view) {
  const { key, revision } = view.found;
  const all = revision === 0 ? [] : await info(view, ['XINFO', 'GROUPS', key]);
  const chosen = opened.get(view);
  view.further = [];
  const rows = all.map((group) => [
    button(clipped(group.name, 200), () => open(view, group.name, '-'), 'name'),
    String(group.consumers),
    String(group.pending),
    String(group.lag ?? 'unknown'),
    withTime(group['last-delivered-id']),
  ]);
  fill(
    view.groups,
    el('h3', {}, 'Consumer groups'),
    table(['Group', 'Consumers', 'Pending', 'Lag', 'Last delivered'], rows, 'No groups.'),
    chosen && all.some(({ name }) => name === chosen.name) && (await group(view, chosen.name, chosen.from)),
    mayChange('write') && revision > 0 && el('div', { class: 'bar' }, button('Add group', () => create(view))),
  );
  view.form.commands.update();
}

/**
 * @param {View} view
 * @param {string} name
 * @param {string} from
 */
function open(view, name, from) {
  opened.set(view, { name, from });
  return groups(view).catch((error) => fill(view.groups, failure(error)));
}

/**
 * @param {View} view
 * @param {string[]} command
 * @returns {Promise<Record<string, any>[]>}
 */
async function info(view, command) {
  const [all] = await redis([command], view.options);
  return all.map((/** @type {any[]} */ flat) => Object.fromEntries(pairs(flat)));
}

/**
 * @param {View} view
 * @param {string} label
 * @param {() => string[]} command
 * @returns {import('./form.js').Action}
 */
function change(view, label, command) {
  const options = { db: view.options.db, changes: true };
  return { label, request: () => running([command()], options), send: () => redis([command()], options), after: () => view.turn(view.cursors) };
}

/**
 * @param {View} view
 * @param {string} name
 * @param {string} from
 */
async function group(view, name, from) {
  const { key } = view.found;
  const consumers = await info(view, ['XINFO', 'CONSUMERS', key, name]);
  /** @type {[string, string, bigint, bigint][][]} */
  const [pending = []] = await redis([['XPENDING', key, name, from, '+', String(PAGE)]], view.options);
  const text = (/** @type {string} */ bytes) => el('span', { class: 'text' }, clipped(bytes, 200));
  const inWords = (/** @type {bigint} */ millis) => duration(Number(millis / 1000n));
  const acknowledge = (/** @type {string} */ id) => ({ ...change(view, 'Acknowledge', () => ['XACK', key, name, id]), news: 'Acknowledged' });
  const rows = pending.map(([id, consumer, idle, deliveries]) => [
    withTime(id),
    text(consumer),
    inWords(idle),
    String(deliveries),
    mayChange('write') && view.form.button(acknowledge(id)),
  ]);
  const destroy = { ...change(view, 'Delete group', () => ['XGROUP', 'DESTROY', key, name]), question: `Delete the group ${clipped(name, 200)}?`, news: 'Deleted' };
  view.further = mayChange('write') ? [...pending.slice(0, 1).map(([id]) => acknowledge(id)), destroy] : [];
  return el(
    'div',
    { class: 'element' },
    el('h3', { class: 'name' }, clipped(name, 200)),
    table(['Consumer', 'Pending', 'Idle'], consumers.map((one) => [text(one.name), String(one.pending), inWords(one.idle)]), 'No consumers.'),
    table(['Pending entry', 'Consumer', 'Idle', 'Deliveries', ''], rows, 'No pending entries.'),
    el(
      'div',
      { class: 'bar' },
      pending.length === PAGE && button('Next pending', () => open(view, name, '(' + pending[PAGE - 1]?.[0])),
      mayChange('write') && view.form.button(destroy),
    ),
  );
}

/** @param {View} view */
function create(view) {
  const name = el('input', { name: 'group', required: true, autocomplete: 'off' });
  const start = el('select', {}, el('option', { value: '$' }, 'new entries'), el('option', { value: '0' }, 'all entries'));
  const save = change(view, 'Save', () => ['XGROUP', 'CREATE', view.found.key, ofText(name.value), start.value]);
  view.form.show([labelled('Group', name), labelled('Delivers', start)], [{ ...save, after: () => view.reload() }], button('Close', () => view.close()));
  name.focus();
}
