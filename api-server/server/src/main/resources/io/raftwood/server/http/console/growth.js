import { size } from './bytes.js';
import { el, mark, table } from './dom.js';

/** @typedef {{firstSlot: number, endSlot: number, voters: string[], bytes: number, databases: number[]}} Range */
/** @typedef {{node: string, state: string, sweptRows: number, copy?: {doneBytes: number, leftBytes: number}}} Replica */

/**
 * The answer of `/admin/growth` and of `/admin/plan/grow`.
 *
 * @typedef {object} Growth
 * @property {boolean} blocked
 * @property {string} [waitingFor]
 * @property {string[]} steps
 * @property {string[]} [warnings]
 * @property {Range[]} [goal]
 * @property {(Range & {name: string, replicas: Replica[]})[]} groups
 */

/**
 * The data groups as they are, and what growth is doing.
 *
 * @param {Growth} growth
 */
export function progress(growth) {
  const rows = growth.groups.map((group) => [
    group.name,
    slots(group),
    group.replicas.length ? size(group.bytes) : 'unknown',
    group.databases.join(', '),
    group.replicas.map(activity).join(', '),
  ]);
  return [
    el('h2', {}, 'Data groups'),
    table(['Group', 'Slots', 'Size', 'Pinned databases', 'Replicas'], rows),
    growth.waitingFor && el('p', { role: 'status' }, growth.blocked ? mark('bad', 'Blocked: ' + growth.waitingFor) : 'Now: ' + growth.waitingFor),
    ...(growth.steps.length ? [el('h2', {}, 'Growth plan'), ...planned(growth)] : []),
  ];
}

/**
 * The groups that growth leads to, and the steps that are left.
 *
 * @param {Growth} growth
 */
export function planned({ goal = [], steps, warnings = [] }) {
  const rows = goal.map((range) => [slots(range), size(range.bytes), range.databases.join(', '), range.voters.join(', ')]);
  return [
    table(['Slots', 'Estimated size', 'Pinned databases', 'Voters (preferred leader first)'], rows, 'No replica moves.'),
    el('ol', {}, steps.map((step) => el('li', {}, step))),
    ...warnings.map((warning) => el('p', { class: 'warn' }, '! Warning: ' + warning)),
  ];
}

/** @param {Range} range */
function slots({ firstSlot, endSlot }) {
  return `${firstSlot}..${endSlot}`;
}

/** @param {Replica} replica */
function activity({ node, state, sweptRows, copy }) {
  if (copy) {
    return `${node} (copied ${size(copy.doneBytes)} of ${size(copy.doneBytes + copy.leftBytes)})`;
  }
  return state === 'settled' ? node : `${node} (${state}${sweptRows ? `, ${sweptRows} rows examined` : ''})`;
}
