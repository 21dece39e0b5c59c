import { json, treeQuery } from './api.js';
import { clipped, ofText } from './bytes.js';
import { el, failure, fill, loading, secret, table } from './dom.js';
import { address } from './screen.js';
import { Commands } from './shell.js';

/**
 * A tree node as `dt/node` has it. A bound is null if there is none.
 *
 * @typedef {{id: string, from: string | null, to: string | null}} Range
 * @typedef {Range & {leaf: boolean, entries?: number, children: Range[], properties: Record<string, string>, more: boolean}} TreeNode
 */

/**
 * A picture of a tree's nodes: a row for each level, from the root down to the chosen node.
 *
 * @param {import('./screen.js').Screen} screen
 * @param {string} db
 * @param {string} id of the tree
 * @param {string} path the IDs of the nodes below the root that lead to the chosen one, with commas
 */
export function structure({ signal }, db, id, path) {
  const below = path.split(',').filter(Boolean);
  const root = el('div', {}, loading());
  /** @type {import('./shell.js').Equivalent[]} */
  const sent = [];
  const commands = new Commands(() => sent);
  /** @type {(label: string, call: string, fields: import('./api.js').Request['query']) => Promise<any>} */
  const read = async (label, call, fields) => {
    const request = treeQuery(db, call, fields);
    sent.push([label, request]);
    return (await json({ ...request, signal })).data;
  };
  /** @type {(ranges: Range[], above: string[], chosen?: string) => HTMLElement[]} */
  const boxes = (ranges, above, chosen) =>
    ranges.map((range) =>
      el(
        'a',
        { href: address('trees', { db, id, nodes: [...above, range.id].slice(1).join(',') }), title: keysOf(range), 'aria-current': range.id === chosen && 'true' },
        el('small', {}, range.id),
        el('span', { class: 'text' }, range.from === null ? '(first)' : clipped(ofText(range.from), 24)),
      ),
    );
  const keysIn = async (/** @type {TreeNode} */ { from, entries }) => {
    // A range leaves out its lower bound, so it begins at the key before.
    const [previous = ''] = from === null ? [] : await read('Key before', 'seek', { tree_id: id, key: ofText(from) });
    /** @type {[string, string][]} */
    const found = entries ? await read('Keys', 'range', { tree_id: id, from: ofText(previous), limit: entries }) : [];
    const links = found.map(([key]) => el('a', { class: 'text', href: address('trees', { db, id, prefix: ofText(key), key: ofText(key) }) }, clipped(ofText(key), 60)));
    return [el('h3', {}, 'Keys'), el('p', { class: 'bar' }, links.length ? links : 'None.')];
  };
  const show = async () => {
    const info = await read('Figures', 'info', { tree_id: id });
    const ids = [info.root, ...below];
    /** @type {TreeNode[]} */
    const nodes = await Promise.all(ids.map((node) => read(`Node ${node}`, 'node', { node_id: node })));
    const chosen = /** @type {TreeNode} */ (nodes.at(-1));
    const levels = [nodes.slice(0, 1), ...nodes.map(({ children }) => children)].filter((ranges) => ranges.length > 0);
    const name = (/** @type {number} */ depth) => (depth === 0 ? 'Root' : depth === info.height - 1 ? 'Leaves' : `Level ${info.height - 1 - depth}`);
    const properties = Object.entries(chosen.properties).map(([key, value]) => [key, secret(clipped(ofText(value), 200))].map((cell) => el('span', { class: 'text' }, cell)));
    fill(
      root,
      el('p', { class: 'quiet' }, `${counted(info.entries, 'key')} in ${counted(info.nodes, 'node')} on ${counted(info.height, 'level')}. Each box has a node's ID and the start of its range.`),
      el('div', { class: 'levels' }, levels.map((ranges, depth) => el('div', { class: 'level' }, el('b', {}, name(depth)), el('div', {}, boxes(ranges, ids.slice(0, depth), ids[depth]))))),
      el('h2', {}, `${chosen.leaf ? 'Leaf' : 'Node'} ${chosen.id}`),
      el('p', {}, `${keysOf(chosen)}, ${chosen.leaf ? counted(chosen.entries ?? 0, 'key') : `in ${chosen.children.length} children`}.`),
      table(['Property', 'Value'], properties, 'No properties.'),
      chosen.more && el('p', { class: 'quiet' }, 'It has further properties.'),
      chosen.leaf && (await keysIn(chosen)),
    );
    root.querySelectorAll('.level [aria-current]').forEach((box) => box.scrollIntoView({ block: 'nearest', inline: 'center' }));
  };
  void show().catch((error) => fill(root, failure(error))).then(() => commands.update());
  return [root, commands.root];
}

/** @param {Range} range */
function keysOf({ from, to }) {
  const key = (/** @type {string} */ text) => `“${clipped(ofText(text), 200)}”`;
  return from === null && to === null ? 'All keys' : `From ${from === null ? 'the first key' : key(from)} to ${to === null ? 'the last key' : 'before ' + key(to)}`;
}

/**
 * @param {number} count
 * @param {string} noun
 */
function counted(count, noun) {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
}
