import { json } from './api.js';
import { size } from './bytes.js';
import { el, failure, fill, mark, renew, table } from './dom.js';
import { followHistory, historyRequest } from './history.js';
import { repeatedly } from './screen.js';
import { commands } from './shell.js';

/**
 * The answer of `/health`.
 *
 * @typedef {object} Health
 * @property {string} summary
 * @property {number} mayFail
 * @property {string} [zones] whether a zone may fail
 * @property {string} cluster
 * @property {string} node the one that answers
 * @property {HealthNode[]} nodes
 * @property {HealthGroup[]} groups
 * @property {{name: string, detail: string}[]} alarms
 *
 * @typedef {object} HealthNode
 * @property {string} name
 * @property {string} http
 * @property {string} [zone]
 * @property {string} standing
 * @property {string} state
 * @property {string[]} leads
 * @property {string} [version]
 * @property {number} [diskFreeBytes]
 * @property {number} [diskTotalBytes]
 * @property {string} [diskRoom]
 * @property {number} [lagSeconds]
 *
 * @typedef {object} HealthGroup
 * @property {string} name
 * @property {string} [leader]
 * @property {string[]} voters
 * @property {number} mayFail
 * @property {Record<string, string>} lacking
 */

/** A node that lives responds at once, also if it hears from no other. */
export const HEALTH = { path: '/health', patience: 5 };

/**
 * @param {AbortSignal} signal
 * @returns {Promise<Health>}
 */
export function health(signal) {
  return json({ ...HEALTH, signal });
}

/**
 * The cluster's health in one sentence, its last hour in charts, and its nodes.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function overview(screen) {
  const live = el('div');
  const charts = el('section', { 'aria-label': 'Metrics' });
  const nodes = el('section');
  const elections = el('section');
  const known = el('div', {}, charts, el('div', { class: 'columns' }, nodes, elections));
  fill(screen.root, live, known, commands(['Health', HEALTH], ['Charts', historyRequest(screen)]));
  /** @type {string[]} */
  let members = [];
  followHistory(screen, charts, elections, (node) => members.length === 0 || members.includes(node));
  /** @type {HTMLElement[]} */
  let others = [];
  void repeatedly(screen, 2, live, async () => {
    try {
      const now = await health(screen.signal);
      members = now.nodes.map(({ name }) => name);
      others = now.nodes.filter(({ name }) => name !== now.node).map((node) => nodeLink(node, now));
      renew(live, ...summary(now));
      renew(nodes, ...nodeTable(now));
      known.hidden = false;
    } catch (error) {
      known.hidden = true;
      const links = others.map((link) => link.cloneNode(true));
      renew(live, el('h1', { class: 'verdict quiet' }, 'State unknown'), failure(error), links.length > 0 && el('p', { class: 'bar' }, 'Open the console of another node:', links));
    }
  });
}

/**
 * The colour and the text of the headline.
 *
 * @param {Health} health
 * @returns {[string, string]}
 */
export function headline({ summary, mayFail, nodes, groups }) {
  // The cache is volatile by design, and does not count in `mayFail` either.
  const durable = groups.filter(({ name }) => !name.startsWith('cache-'));
  const sentence = summary.replace(/^No node may fail: |\.$/g, '');
  if (durable.length === 0 || durable.some(({ leader }) => !leader)) {
    return ['bad', `Unavailable: ${sentence}`];
  }
  const down = nodes.filter((node) => node.state === 'down').map(({ name }) => `${name} is down`);
  const lacking = durable.flatMap((group) => Object.entries(group.lacking).map((entry) => entry.join(' ')));
  const faults = [...new Set([...down, ...lacking])].join(', ');
  const tolerance = `tolerates the loss of ${mayFail} ${mayFail === 1 ? 'node' : 'nodes'}`;
  if (faults) {
    return ['warn', `Degraded: ${faults}; ${mayFail > 0 ? 'still ' + tolerance : 'cannot lose another node'}`];
  }
  return mayFail > 0 ? ['good', `Healthy: ${tolerance}`] : ['warn', `No redundancy: ${sentence}`];
}

/** @param {Health} health */
function summary(health) {
  const [kind, text] = headline(health);
  const leaders = [...new Set(health.groups.flatMap(({ name, leader }) => (name.startsWith('data-') && leader) || []))].sort();
  const led = leaders.length > 0 && `. ${leaders.length === 1 ? 'Leader' : 'Leaders'}: ${leaders.join(', ')}`;
  return [
    el('h1', { class: 'verdict ' + kind, 'aria-live': 'polite' }, text, led),
    health.zones !== undefined && el('p', {}, health.zones),
    health.alarms.length > 0 &&
      el(
        'ul',
        { class: 'alarms', 'aria-label': 'Alarms' },
        health.alarms.map(({ name, detail }) => el('li', {}, el('b', {}, '! ' + name), ' ' + detail)),
      ),
  ];
}

/** @param {Health} health */
function nodeTable(health) {
  const zoned = health.zones !== undefined;
  const nodes = [...health.nodes].sort((one, other) => (one.zone ?? '').localeCompare(other.zone ?? ''));
  return [
    el('h2', {}, 'Nodes'),
    table(
      [...(zoned ? ['Zone'] : []), 'Node', 'State', ...health.groups.map((group) => group.name), 'Disk free', 'Version'],
      nodes.map((node) => [
        ...(zoned ? [node.zone ?? ''] : []),
        nodeLink(node, health),
        state(node),
        ...health.groups.map((group) => part(node, group)),
        disk(node),
        node.version ?? '',
      ]),
    ),
    el('p', { class: 'quiet note' }, 'Each Raft group has its own leader. “data” stores your records, and “meta” the nodes and users.'),
    el('p', { class: 'quiet note' }, `Cluster ${health.cluster}, as seen by ${health.node}.`),
  ];
}

/**
 * Each node serves its own console.
 *
 * @param {HealthNode} node
 * @param {Health} health
 */
export function nodeLink(node, health) {
  if (node.name === health.node) {
    return el('b', {}, node.name);
  }
  // Nodes tell their plain ports only; for HTTPS they usually have the same one.
  const secure = location.protocol === 'https:';
  const host = secure ? node.http.replace(/:\d+$/, location.port && ':' + location.port) : node.http;
  return el('a', { href: `${location.protocol}//${host}/console` }, node.name);
}

/** @param {HealthNode} node */
export function state(node) {
  const standing = node.standing === 'active' ? '' : `, ${node.standing}`;
  return mark(node.state === 'up' ? 'good' : 'bad', node.state + standing + lag(node));
}

/** @param {HealthNode} node */
function lag({ standing, lagSeconds }) {
  if (standing !== 'standby') {
    return '';
  }
  return lagSeconds === undefined ? ', lag unknown' : `, ${lagSeconds.toFixed(1)} s behind`;
}

/**
 * What a node does in a group.
 *
 * @param {HealthNode} node
 * @param {HealthGroup} group
 */
function part(node, group) {
  const lack = group.lacking[node.name];
  if (lack) {
    return mark('bad', lack.replace(/^(is|has) /, ''));
  }
  return group.leader === node.name
    ? el('b', {}, 'leader')
    : group.voters.includes(node.name)
      ? 'follower'
      : mark('quiet', '–');
}

/** @param {HealthNode} node */
function disk({ diskFreeBytes: free, diskTotalBytes: total, diskRoom: room }) {
  if (free === undefined || !total) {
    return '';
  }
  const text = `${size(free)} (${Math.floor((100 * free) / total)} %)`;
  return room === 'ample' ? text : mark('bad', `${text}, ${room}`);
}
