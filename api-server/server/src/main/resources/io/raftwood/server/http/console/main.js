import { json, Refusal, session } from './api.js';
import { ofText } from './bytes.js';
import { button, el, failure, fill } from './dom.js';
import { nodes } from './nodes.js';
import { overview } from './overview.js';
import { people } from './people.js';
import { address, place } from './screen.js';
import { slow } from './slow.js';
import { tables } from './tables.js';
import { trees } from './trees.js';

/** @typedef {{name: string, title: string, role: string, db?: string, show: (screen: import('./screen.js').Screen) => void}} Entry */

/** @type {Entry[]} */
const SCREENS = [
  { name: '', title: 'Overview', role: 'read', show: overview },
  { name: 'nodes', title: 'Nodes', role: 'read', show: nodes },
  { name: 'keys', title: 'Keys', role: 'read', show: onDemand(async () => (await import('./keys.js')).keys) },
  { name: 'tables', title: 'Tables', role: 'read', db: '0', show: tables },
  { name: 'trees', title: 'Trees', role: 'read', db: '0', show: trees },
  { name: 'command', title: 'Commands', role: 'read', show: onDemand(async () => (await import('./command.js')).command) },
  { name: 'changes', title: 'Watch', role: 'read', show: onDemand(async () => (await import('./changes.js')).changes) },
  { name: 'requests', title: 'Requests', role: '', show: slow },
  { name: 'top', title: 'Top', role: 'admin', show: onDemand(async () => (await import('./top.js')).top) },
  { name: 'sizes', title: 'Sizes', role: 'admin', show: onDemand(async () => (await import('./sizes.js')).space) },
  { name: 'users', title: 'Users', role: 'admin', show: people },
];

const root = /** @type {HTMLElement} */ (document.getElementById('screen'));
const menu = /** @type {HTMLElement} */ (document.getElementById('screens'));
const corner = /** @type {HTMLElement} */ (document.getElementById('session'));

let open = new AbortController();

/**
 * A screen whose code is no part of the first page.
 *
 * @param {() => Promise<Entry['show']>} load
 * @returns {Entry['show']}
 */
function onDemand(load) {
  return (screen) =>
    load().then(
      (show) => screen.signal.aborted || show(screen),
      () => screen.signal.aborted || fill(screen.root, failure('The node is not responding. Reload the page.')),
    );
}

/** Shows the screen in the address. */
function show() {
  open.abort();
  open = new AbortController();
  const { name, params } = place(location.hash);
  const offered = SCREENS.filter(
    ({ role, db }) => (!role || session.roles.includes(role)) && (!db || session.databases.includes(db)),
  );
  const chosen = offered.find((screen) => screen.name === name) ?? offered[0];
  fill(
    menu,
    offered.map((screen) =>
      el('a', { href: address(screen.name), 'aria-current': screen === chosen && 'page' }, screen.title),
    ),
  );
  if (chosen) {
    document.title = `${chosen.title} · Raftwood`;
    fill(root);
    chosen.show({ root, params, signal: open.signal });
  }
}

/**
 * A box that changes how all screens look.
 *
 * @param {'changes' | 'hidden'} name
 * @param {string} label
 */
function option(name, label) {
  const box = el('input', {
    type: 'checkbox',
    checked: session[name],
    change: () => {
      session[name] = box.checked;
      show();
    },
  });
  return el('label', {}, box, ' ' + label);
}

/**
 * Finds out who reads this page, and asks for a name and a password if the node wants them.
 *
 * @param {boolean} [again]
 */
async function enter(again) {
  try {
    const me = await json({ path: '/whoami' });
    session.user = me.user ?? '';
    session.roles = me.roles;
    session.databases = me.databases?.map(String) ?? session.databases;
    fill(
      corner,
      session.user && el('span', { class: 'quiet' }, session.user),
      offersChanges(me.roles) && option('changes', 'Allow changes'),
      option('hidden', 'Hide values'),
    );
    show();
    addEventListener('hashchange', show);
  } catch (error) {
    const status = error instanceof Refusal ? error.status : 0;
    const asked = status === 401 || status === 429;
    fill(root, (again || !asked) && failure(error), asked ? login() : button('Try again', () => enter()));
  }
}

/**
 * Whether a screen offers changes; those of records are of use only to who sees records.
 *
 * @param {string[]} roles
 */
function offersChanges(roles) {
  return roles.includes('admin') || (roles.includes('write') && roles.includes('read'));
}

function login() {
  const name = el('input', { name: 'user', required: true, autocomplete: 'username' });
  const password = el('input', { name: 'password', type: 'password', required: true, autocomplete: 'current-password' });
  const go = (/** @type {Event} */ event) => {
    event.preventDefault();
    session.authorization = 'Basic ' + btoa(ofText(`${name.value}:${password.value}`));
    void enter(true);
  };
  return el(
    'form',
    { class: 'login', submit: go },
    el('h1', {}, 'Log in'),
    el('label', {}, 'Name ', name),
    el('label', {}, 'Password ', password),
    el('button', { class: 'main' }, 'Log in'),
    el('p', { class: 'quiet' }, 'This page keeps the password until you close or reload it.'),
  );
}

void enter();
