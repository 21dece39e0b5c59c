import { clipped, ofText } from './bytes.js';
import { el, labelled } from './dom.js';
import { download, Editor } from './editor.js';
import { Expiry } from './form.js';
import { COMMANDS, PAGE } from './types.js';

/** @typedef {import('./types.js').Item} Item */

/** @param {Item} [item] */
export function secondsLeft(item) {
  return item?.ttl !== undefined && item.ttl > 0 ? item.ttl : undefined;
}

/**
 * The fields for an element of a Redis key, or for the whole of a key that has no elements.
 *
 * @param {string} type
 * @param {Editor} editor
 * @param {Item} [item] absent: a new one
 */
export function elementFields(type, editor, item) {
  const { named, valued = 'Value', orders } = /** @type {import('./types.js').Type} */ (COMMANDS[type]);
  const name = el('input', { name: 'element', autocomplete: 'off' });
  const expiry = new Expiry('TTL of the field in seconds', 'field-ttl', secondsLeft(item));
  const entry = item?.fields?.slice(0, PAGE).flatMap(([field, value]) => [new Editor(value, false).field(clipped(field, 200), 2), download(field, value)]);
  const nodes = entry ?? [
    !item && named && el('div', { class: 'bar' }, labelled(named, name)),
    editor.field(item && valued === 'Item' ? 'Figures' : valued, orders[0].search ? 4 : 8),
    editor.writable && type === 'hash' && el('div', { class: 'bar' }, expiry.root),
  ];
  /** @returns {Item} */
  const typed = () => {
    const seconds = expiry.typed();
    const options = seconds === undefined && item ? ['KEEPTTL'] : seconds ? ['EX', seconds] : undefined;
    return { name: item?.name ?? ofText(name.value), value: editor.value(), expiry: options };
  };
  return { nodes, typed };
}
