import { json, mayChange, session } from './api.js';
import { ofText } from './bytes.js';
import { el, failure, fill, labelled, loading, mark, table } from './dom.js';
import { equivalent, Form } from './form.js';
import { howToChange } from './screen.js';
import { commands } from './shell.js';

/** @typedef {import('./form.js').Action} Action */

const USERS = { path: '/admin/users' };
const STATUS = { path: '/admin/status' };
const BACKUP = { path: '/admin/backup/status' };

const DAY_MILLIS = 86_400_000;

/**
 * Users, the certificate and backups.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function people({ root, signal }) {
  /** @type {(request: import('./api.js').Request, show: (answer: any) => HTMLElement) => HTMLElement} */
  const loaded = (request, show) => {
    const place = el('div', {}, loading());
    void json({ ...request, signal }).then(show).catch(failure).then((shown) => fill(place, shown));
    return place;
  };
  fill(
    root,
    el('h1', {}, 'Users, certificates, backups'),
    el('h2', {}, 'Users'),
    users(signal),
    el('h2', {}, 'Certificates'),
    loaded(STATUS, certificates),
    el('h2', {}, 'Backups'),
    loaded(BACKUP, schedule),
    el('p', {}, 'Take a backup at any time with ', el('code', {}, 'raftwood backup save'), '.'),
    commands(['Certificates', STATUS], ['Backups', BACKUP]),
  );
}

/** @param {{completed?: string, due?: string, overdue: boolean}} status */
function schedule({ completed, due, overdue }) {
  const shown = (/** @type {string} */ time) => `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`;
  const next = due ? mark(overdue ? 'bad' : 'good', `${overdue ? 'overdue since' : 'by'} ${shown(due)}`) : 'not expected';
  const rows = completed || due ? [[completed ? shown(completed) : 'never', next]] : [];
  return table(['Last complete backup', 'Next'], rows, 'No scheduled backup is recorded.');
}

/** @param {{cluster?: {nodes: {name: string, certificateExpires?: string}[]}}} status */
function certificates({ cluster }) {
  const nodes = cluster?.nodes ?? [];
  const rows = nodes.map(({ name, certificateExpires: end }) => [name, end ? expiry(end) : mark('quiet', 'unknown')]);
  const any = nodes.some((node) => node.certificateExpires);
  return table(['Node', 'Expires'], any ? rows : [], 'No certificate: traffic is not encrypted.');
}

/** @param {string} end */
function expiry(end) {
  const days = Math.floor((Date.parse(end) - Date.now()) / DAY_MILLIS);
  return mark(days > 30 ? 'good' : 'bad', `${end.slice(0, 10)}, ${days < 0 ? 'expired' : `in ${days} days`}`);
}

/** @param {AbortSignal} signal */
function users(signal) {
  const changes = mayChange('admin');
  const live = el('div', {}, loading());
  /** @type {Action[]} */
  let removals = [];
  const form = new Form(() => [['List', USERS], ...removals.map(equivalent)]);
  /** @type {(user: {name: string}) => Action} */
  const removal = ({ name }) => ({
    label: `Remove ${name}`,
    question: `Remove the user ${name}?`,
    news: 'Removed',
    request: () => ({ method: 'POST', path: '/admin/users/remove', query: { name } }),
    after: list,
  });
  const list = async () => {
    try {
      /** @type {{name: string, roles: string[], databases?: number[], channels?: string[], oldPassword?: object}[]} */
      const all = await json({ ...USERS, signal });
      removals = changes ? all.map(removal) : [];
      const rows = all.map(({ name, roles, databases, channels, oldPassword }) => [
        name,
        roles.join(', '),
        databases?.join(', ') ?? 'all',
        channels ? channels.join(', ') || 'none' : databases ? 'default' : 'all',
        oldPassword ? 'new and old' : 'one',
        ...(changes ? [form.button(removal({ name }))] : []),
      ]);
      fill(live, table(['Name', 'Roles', 'Databases', 'Channels', 'Passwords', ...(changes ? ['Actions'] : [])], rows, 'There are no users.'));
      form.commands.update();
    } catch (error) {
      fill(live, failure(error));
    }
  };
  if (changes) {
    offerAddition(form, list);
  }
  void list();
  const open = !session.user && el('p', { class: 'quiet' }, 'Authentication is off until auth.enabled is set on the nodes.');
  return [live, open, form.root, howToChange('admin', 'add or remove users'), form.commands.root];
}

/**
 * @param {Form} form
 * @param {() => Promise<void>} list
 */
function offerAddition(form, list) {
  const name = el('input', { name: 'name', required: true, autocomplete: 'off' });
  const password = el('input', { type: 'password', required: true, autocomplete: 'new-password' });
  const databases = el('input', { name: 'databases', size: 8, placeholder: 'all', title: 'For example 1,2', autocomplete: 'off' });
  const boxes = ['read', 'write', 'admin'].map((role) => el('input', { type: 'checkbox', value: role, checked: role !== 'admin' }));
  const request = () => {
    const roles = boxes.filter((box) => box.checked).map((box) => box.value).join(',');
    const query = { name: ofText(name.value), roles, databases: ofText(databases.value.trim().split(/[ ,]+/).join(',')) };
    return name.value ? { method: 'POST', path: '/admin/users/put', query, body: ofText(password.value), file: 'password' } : undefined;
  };
  const after = () => {
    form.root.reset();
    return list();
  };
  form.show(
    [labelled('New user', name), labelled('Password', password), ...boxes.map((box) => el('label', {}, box, ' ' + box.value)), labelled('Databases', databases)],
    [{ label: 'Add', news: 'Added', request, after }],
  );
}
