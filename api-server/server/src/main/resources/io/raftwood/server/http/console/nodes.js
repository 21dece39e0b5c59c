import { ask, json, mayChange, session } from './api.js';
import { databases } from './databases.js';
import { button, el, failure, fill, loading, mark, renew, table } from './dom.js';
import { Refusal } from './errors.js';
import { equivalent, Form } from './form.js';
import { planned, progress } from './growth.js';
import { HEALTH, health, nodeLink, state } from './overview.js';
import { howToChange, repeatedly } from './screen.js';

const GROUPS = { path: '/admin/groups' };
const GROWTH = { path: '/admin/growth' };

/**
 * A change of nodes or placement.
 *
 * @typedef {object} Change
 * @property {string} title
 * @property {string} call below `/admin/`
 * @property {Record<string, string>} query
 */

/**
 * Who votes where, and the changes of that.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function nodes(screen) {
  const live = el('div');
  const growing = el('div');
  const panel = el('section', { class: 'plan', 'aria-live': 'polite', tabindex: -1 });
  const choose = (/** @type {Change} */ change) => plan(panel, change);
  /** @type {import('./form.js').Action} */
  const stop = { label: 'Stop growing', news: 'Stopped', request: () => ({ method: 'POST', path: '/admin/grow/cancel' }) };
  let grows = false;
  const form = new Form(() => [['Health', HEALTH], ['Groups', GROUPS], ['Growth', GROWTH], grows && mayChange('admin') && equivalent(stop)]);
  fill(
    screen.root,
    el('h1', {}, 'Nodes and Raft groups'),
    howToChange('admin', 'drain a node or choose a leader'),
    panel,
    live,
    growing,
    form.root,
    form.commands.root,
    session.roles.includes('admin') && databases(screen),
  );
  void repeatedly(screen, 2, live, async () => {
    const { signal } = screen;
    const placed = session.roles.includes('admin') ? await json({ ...GROUPS, signal }) : [];
    renew(live, ...tables(await health(signal), placed, choose));
  });
  if (session.roles.includes('admin')) {
    void repeatedly(screen, 2, growing, async () => {
      const growth = await json({ ...GROWTH, signal: screen.signal });
      grows = growth.steps.length > 0;
      const action = grows ? form.button(stop) : button(GROW.title, () => choose(GROW));
      renew(growing, progress(growth), mayChange('admin') && el('p', { class: 'bar' }, action));
    });
  }
}

/**
 * A group in the answer of `/admin/groups`.
 *
 * @typedef {object} Placed
 * @property {string} name
 * @property {boolean} settled
 * @property {{voters: string[], learners: string[]}} wanted
 */

/**
 * @param {import('./overview.js').Health} health
 * @param {Placed[]} placed
 * @param {(change: Change) => unknown} choose
 */
function tables(health, placed, choose) {
  const changes = mayChange('admin');
  const offered = (/** @type {Change} */ change) => button(change.title, () => choose(change));
  const hasData = (/** @type {string} */ node) =>
    health.groups.some(({ name, voters }) => name.startsWith('data-') && voters.includes(node));
  const spare = health.nodes.filter((node) => node.standing === 'active' && node.state === 'up' && !hasData(node.name));
  const ofNode = (/** @type {import('./overview.js').HealthNode} */ { name, standing }) => [
    ...(standing === 'standby' ? [] : [standing === 'draining' ? undrain(name) : drain(name)]),
    ...(hasData(name) ? spare.map((heir) => replace(name, heir.name)) : []),
  ];
  return [
    el('h2', {}, 'Nodes'),
    table(
      ['Node', 'State', 'Address', 'Leader of', ...(changes ? ['Actions'] : [])],
      health.nodes.map((node) => [
        nodeLink(node, health),
        state(node),
        node.http,
        node.leads.join(', '),
        ...(changes ? [el('span', {}, ofNode(node).map(offered))] : []),
      ]),
    ),
    el('h2', {}, 'Groups'),
    table(
      ['Group', 'Leader', 'Voters', 'Failures tolerated', ...(placed.length ? ['Placement'] : []), ...(changes ? ['Actions'] : [])],
      health.groups.map((group) => {
        const found = placed.find(({ name }) => name === group.name);
        const others = group.voters.filter((name) => name !== group.leader && !group.lacking[name]);
        return [
          group.name,
          group.leader ?? mark('bad', 'none'),
          group.voters.join(', '),
          group.mayFail,
          ...(placed.length ? [found?.settled === false ? `moving to ${found.wanted.voters.join(', ')}` : 'settled'] : []),
          ...(changes ? [el('span', {}, others.map((name) => offered(lead(group.name, name))))] : []),
        ];
      }),
    ),
    changes &&
      el('p', { class: 'bar' }, offered(SPREAD), offered(BALANCE)),
  ];
}

/**
 * @param {string} node
 * @returns {Change}
 */
function drain(node) {
  return { title: `Drain ${node}`, call: 'nodes/drain', query: { node } };
}

/**
 * @param {string} node
 * @returns {Change}
 */
function undrain(node) {
  return { title: `Undrain ${node}`, call: 'nodes/undrain', query: { node } };
}

/**
 * @param {string} node
 * @param {string} by
 * @returns {Change}
 */
function replace(node, by) {
  return { title: `Replace ${node} with ${by}`, call: 'nodes/replace', query: { node, by } };
}

/**
 * @param {string} group
 * @param {string} node
 * @returns {Change}
 */
function lead(group, node) {
  return { title: `Make ${node} leader`, call: 'leader/transfer', query: { group, node } };
}

/** @type {Change} */
const SPREAD = { title: 'Rebalance replicas', call: 'groups/spread', query: {} };

/** @type {Change} */
const GROW = { title: 'Grow', call: 'grow', query: {} };

const IRREVERSIBLE = '! A split cannot be undone, and transactions cannot span groups.';

/** @type {Change} */
const BALANCE = { title: 'Rebalance leaders', call: 'leader/balance', query: {} };

/**
 * Shows what a change would do, and carries it out on request.
 *
 * @param {HTMLElement} panel
 * @param {Change} change
 */
async function plan(panel, change) {
  const post = { method: 'POST', path: '/admin/' + change.call, query: change.query };
  const close = button('Cancel', () => fill(panel));
  const preview = { path: '/admin/plan/' + change.call, query: change.query };
  const form = new Form(() => [['Plan', preview]]);
  /** @type {import('./form.js').Action} */
  const apply = {
    label: 'Apply',
    news: `${change.title}: accepted. The tables below show the progress.`,
    request: () => post,
    send: async (request) => (change.query.force ? demandSettled().then(() => ask(request)) : ask(request)),
    after: () => title.isConnected && fill(panel, form.message),
  };
  const title = el('h2', {}, change.title);
  // The reader may have chosen another change meanwhile.
  const show = (/** @type {Node[]} */ ...parts) => title.isConnected && fill(panel, title, parts);
  fill(panel, title, loading());
  panel.focus();
  try {
    const answer = await json(preview);
    const parts = change === GROW ? [...planned(answer), el('p', { class: 'warn' }, IRREVERSIBLE)] : [await moves(answer.groups)];
    if (change.query.force) {
      parts.unshift(el('p', { class: 'warn' }, '! Fewer voters tolerate fewer failures. Two voters tolerate none.'));
    }
    form.show([], [apply], close);
    show(...parts, form.root, form.commands.root);
  } catch (error) {
    const noHeir = error instanceof Refusal && /no other node can take.*--force/.test(error.error);
    const forced = { ...change, query: { ...change.query, force: 'true' } };
    show(
      noHeir ? el('p', {}, 'No other node can take its replicas. Add a node first, or continue with fewer voters.') : failure(error),
      el('p', { class: 'bar' }, noHeir && button('Plan with fewer voters', () => plan(panel, forced)), close),
    );
  }
}

/** @param {{name: string, voters: string[]}[]} groups */
async function moves(groups) {
  /** @type {Placed[]} */
  const now = await json(GROUPS);
  const rows = groups.map(({ name, voters }) => {
    const before = now.find((group) => group.name === name);
    return [name, before?.wanted.voters.join(', ') ?? '', voters.join(', ')];
  });
  return table(['Group', 'Current voters', 'New voters (preferred leader first)'], rows, 'No replica moves.');
}

/** Force would also override a change that is under way, which the reader has not asked for. */
async function demandSettled() {
  /** @type {Placed[]} */
  const placed = await json(GROUPS);
  if (placed.some(({ settled }) => !settled)) {
    throw new Error('Replicas are still moving. Nothing was changed. Try again later.');
  }
}
