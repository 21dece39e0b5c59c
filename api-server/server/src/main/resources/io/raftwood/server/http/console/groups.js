import { mayChange } from './api.js';
import { clipped, ofText } from './bytes.js';
import { button, el, failure, fill, table } from './dom.js';
import { pairs, redis } from './redis.js';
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
 * @param {string} news
 * @param {string[]} command
 */
function change(view, news, command) {
  return view.attempt(news, () => view.run(command).then(() => groups(view)));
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
  const rows = pending.map(([id, consumer, idle, deliveries]) => [
    withTime(id),
    text(consumer),
    inWords(idle),
    String(deliveries),
    mayChange('write') && button('Acknowledge', () => change(view, 'Acknowledged', ['XACK', key, name, id])),
  ]);
  const destroy = () => confirm(`Delete the group ${clipped(name, 200)}?`) && change(view, 'Deleted', ['XGROUP', 'DESTROY', key, name]);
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
      mayChange('write') && button('Delete group', destroy, 'danger'),
    ),
  );
}

/** @param {View} view */
function create(view) {
  const name = el('input', { name: 'group', required: true, autocomplete: 'off' });
  const start = el('select', {}, el('option', { value: '$' }, 'new entries'), el('option', { value: '0' }, 'all entries'));
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void change(view, 'Saved', ['XGROUP', 'CREATE', view.found.key, ofText(name.value), start.value]);
  };
  fill(
    view.form,
    el('form', { class: 'bar', submit }, el('label', {}, 'Group ', name), el('label', {}, 'Delivers ', start), el('button', { class: 'main' }, 'Save')),
  );
  name.focus();
}
