import { ask, command, curl, json, mayChange, session } from './api.js';
import { ofText } from './bytes.js';
import { button, commands, el, failure, fill, mark, table } from './dom.js';
import { howToChange } from './screen.js';

const DAY_MILLIS = 86_400_000;

/**
 * Users, the certificate and backups.
 *
 * @param {import('./screen.js').Screen} screen
 */
export function people(screen) {
  const users = el('div');
  const certificate = el('div');
  const backup = el('div');
  fill(
    screen.root,
    el('h1', {}, 'Users, certificates, backups'),
    el('h2', {}, 'Users'),
    users,
    commands(
      command('user list'),
      command('user add NAME --role read,write'),
      command('user confine NAME --databases 1,2'),
      curl({ method: 'POST', path: '/admin/users/put', query: { name: 'NAME', roles: 'read,write' } }, '@password'),
    ),
    el('h2', {}, 'Certificates'),
    certificate,
    commands('raftwood cluster show DIRECTORY', 'raftwood cluster renew DIRECTORY'),
    el('h2', {}, 'Backups'),
    backup,
    el('p', {}, 'Use the command line to take and restore backups. A backup can run at any time.'),
    el('pre', {}, command('backup save today.backup')),
    el('pre', {}, 'raftwood backup inspect today.backup'),
  );
  void list(users);
  json({ path: '/admin/status', signal: screen.signal })
    .then((status) => fill(certificate, certificates(status)))
    .catch((error) => fill(certificate, failure(error)));
  json({ path: '/admin/backup/status', signal: screen.signal })
    .then((status) => fill(backup, schedule(status)))
    .catch((error) => fill(backup, failure(error)));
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

/**
 * @param {HTMLElement} root
 * @param {unknown} [refusal] of the last change
 */
async function list(root, refusal) {
  const changes = mayChange('admin');
  /** @param {import('./api.js').Request} request */
  const make = (request) =>
    ask(request).then(
      () => list(root),
      (error) => list(root, error),
    );
  const remove = (/** @type {string} */ name) =>
    confirm(`Remove the user ${name}?`) &&
    make({ method: 'POST', path: '/admin/users/remove', query: { name } });
  try {
    /** @type {{name: string, roles: string[], databases?: number[], channels?: string[], oldPassword?: object}[]} */
    const users = await json({ path: '/admin/users' });
    const rows = users.map(({ name, roles, databases, channels, oldPassword }) => [
      name,
      roles.join(', '),
      databases?.join(', ') ?? 'all',
      channels ? channels.join(', ') || 'none' : databases ? 'default' : 'all',
      oldPassword ? 'new and old' : 'one',
      ...(changes ? [button(`Remove ${name}`, () => remove(name), 'danger')] : []),
    ]);
    fill(
      root,
      refusal !== undefined && failure(refusal),
      table(['Name', 'Roles', 'Databases', 'Channels', 'Passwords', ...(changes ? ['Actions'] : [])], rows, 'There are no users.'),
      !session.user && el('p', { class: 'quiet' }, 'Authentication is off until auth.enabled is set on the nodes.'),
      changes && addition(make),
      howToChange('admin', 'add or remove users'),
    );
  } catch (error) {
    fill(root, failure(error));
  }
}

/**
 * @param {(request: import('./api.js').Request) => unknown} make
 */
function addition(make) {
  const name = el('input', { name: 'name', required: true, autocomplete: 'off' });
  const password = el('input', { type: 'password', required: true, autocomplete: 'new-password' });
  const databases = el('input', { name: 'databases', placeholder: 'all', title: 'For example 1,2', autocomplete: 'off' });
  const roles = ['read', 'write', 'admin'].map((role) => ({
    role,
    box: el('input', { type: 'checkbox', checked: role !== 'admin' }),
  }));
  const chosen = () => roles.filter(({ box }) => box.checked).map(({ role }) => role);
  return el(
    'form',
    {
      class: 'bar',
      submit: (event) => {
        event.preventDefault();
        const query = { name: ofText(name.value), roles: chosen().join(','), databases: ofText(databases.value.trim().split(/[ ,]+/).join(',')) };
        make({ method: 'POST', path: '/admin/users/put', query, body: password.value });
      },
    },
    el('label', {}, 'New user ', name),
    el('label', {}, 'Password ', password),
    roles.map(({ role, box }) => el('label', {}, box, ' ' + role)),
    el('label', {}, 'Databases ', databases),
    el('button', { class: 'main' }, 'Add'),
  );
}
