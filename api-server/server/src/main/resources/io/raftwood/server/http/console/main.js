import { ALL_DATABASES, json, LOGIN_NEEDED, session } from './api.js';
import { ofText } from './bytes.js';
import { button, el, failure, fill, hideValues, labelled, loading } from './dom.js';
import { nodes } from './nodes.js';
import { overview } from './overview.js';
import { people } from './people.js';
import { address, place } from './screen.js';
import { slow } from './slow.js';

/** @typedef {{name: string, title: string, role: string, data?: boolean, show: (screen: import('./screen.js').Screen) => void}} Entry */

/** @type {Entry[]} */
const SCREENS = [
  { name: '', title: 'Overview', role: 'read', show: overview },
  { name: 'nodes', title: 'Nodes', role: 'read', show: nodes },
  { name: 'keys', title: 'Keys', role: 'read', data: true, show: onDemand(async () => (await import('./keys.js')).keys) },
  { name: 'tables', title: 'Tables', role: 'read', data: true, show: onDemand(async () => (await import('./tables.js')).tables) },
  { name: 'trees', title: 'Trees', role: 'read', data: true, show: onDemand(async () => (await import('./trees.js')).trees) },
  { name: 'command', title: 'Commands', role: 'read', data: true, show: onDemand(async () => (await import('./command.js')).command) },
  { name: 'changes', title: 'Watch', role: 'read', data: true, show: onDemand(async () => (await import('./changes.js')).changes) },
  { name: 'requests', title: 'Requests', role: '', show: slow },
  { name: 'top', title: 'Top', role: 'admin', show: onDemand(async () => (await import('./top.js')).top) },
  { name: 'sizes', title: 'Sizes', role: 'admin', show: onDemand(async () => (await import('./sizes.js')).space) },
  { name: 'users', title: 'Users', role: 'admin', show: people },
];

const root = /** @type {HTMLElement} */ (document.getElementById('screen'));
const door = /** @type {HTMLElement} */ (document.getElementById('login'));
const menu = /** @type {HTMLElement} */ (document.getElementById('screens'));
const corner = /** @type {HTMLElement} */ (document.getElementById('session'));

let open = new AbortController();

/** What `/whoami` said of the reader for whom the screens are shown. */
let reader = '';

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
  const offered = SCREENS.filter(({ role }) => !role || session.roles.includes(role));
  const chosen = offered.find((screen) => screen.name === name) ?? offered[0];
  // The database goes along from one kind of data to the next.
  const link = (/** @type {Entry} */ screen) => address(screen.name, screen.data && params.db ? { db: params.db } : {});
  fill(menu, offered.map((screen) => el('a', { href: link(screen), 'aria-current': screen === chosen && 'page' }, screen.title)));
  if (chosen) {
    document.title = `${chosen.title} · Raftwood`;
    fill(root, loading());
    chosen.show({ root, params, signal: open.signal });
  }
}

/**
 * A box that changes how all screens look.
 *
 * @param {string} label
 * @param {(ticked: boolean) => void} change
 */
function option(label, change) {
  const box = el('input', { type: 'checkbox' });
  box.addEventListener('change', () => change(box.checked));
  return el('label', {}, box, ' ' + label);
}

/** @param {boolean} allowed */
function allowChanges(allowed) {
  session.changes = allowed;
  show();
}

/** Finds out who reads this page. The same reader as before finds the screen as it was left. */
async function enter() {
  const me = await json({ path: '/whoami' });
  if (reader && reader !== JSON.stringify(me)) {
    hideValues(false);
    session.changes = false;
    reader = '';
  }
  if (!reader) {
    reader = JSON.stringify(me);
    session.user = me.user ?? '';
    session.roles = me.roles;
    session.databases = me.databases?.map(String) ?? ALL_DATABASES;
    fill(
      corner,
      offersChanges(me.roles) && option('Allow changes', allowChanges),
      option('Hide values', hideValues),
      session.user && el('span', { class: 'quiet' }, session.user),
      // A reload forgets the password, and all that was read with it.
      session.authorization && button('Log out', () => location.reload()),
    );
    show();
    addEventListener('hashchange', show);
  }
  fill(door);
}

/**
 * Whether a screen offers changes; those of records are of use only to who sees records.
 *
 * @param {string[]} roles
 */
function offersChanges(roles) {
  return roles.includes('admin') || (roles.includes('write') && roles.includes('read'));
}

/** Asks for a name and a password. The screen is out of sight meanwhile, and keeps its input. */
function login() {
  const name = el('input', { name: 'user', value: session.user, required: true, autocomplete: 'username' });
  const password = el('input', { name: 'password', type: 'password', required: true, autocomplete: 'current-password' });
  const message = el('div', { 'aria-live': 'polite' }, reader && el('p', { class: 'warn' }, 'Your password is no longer accepted.'));
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    session.authorization = 'Basic ' + btoa(ofText(`${name.value}:${password.value}`));
    session.refused = false;
    fill(message, loading());
    enter().catch((error) => {
      session.refused = true;
      fill(message, failure(error));
    });
  };
  const note = el('p', { class: 'quiet' }, 'This page keeps the password until you log out, or close or reload it.');
  fill(door, el('form', { class: 'login', submit }, el('h1', {}, 'Log in'), labelled('Name', name), labelled('Password', password), el('button', { class: 'main' }, 'Log in'), message, note));
  (session.user ? password : name).focus();
}

function start() {
  fill(root, loading());
  enter().catch((error) => fill(root, !session.refused && [failure(error), button('Try again', start)]));
}

addEventListener(LOGIN_NEEDED, () => door.hasChildNodes() || login());
start();
