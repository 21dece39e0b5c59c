import { isChange, session, target } from './api.js';
import { toText } from './bytes.js';
import { el, fill, secret } from './dom.js';

/** @typedef {import('./api.js').Request} Request */

/**
 * What a request does, and the request. A function makes it from a form's present input, and throws
 * if that is not valid.
 *
 * @typedef {[string, Request | (() => Request | undefined)]} Equivalent
 */

/** Four times as much is still below what Linux takes as one argument. */
const BODY_BYTES = 30_000;

/**
 * One word of a shell, whatever `text` has in it.
 *
 * @param {string} text
 */
function word(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/**
 * The command line that sends `request`.
 *
 * @param {Request} request
 */
export function curl(request) {
  const { method = 'GET', headers = {}, body = '', file } = request;
  if (body.length > BODY_BYTES) {
    throw new Error('The value is too long for a command line.');
  }
  const text = toText(body);
  // What cannot be seen would not survive a terminal, or could act in it.
  const piped = !file && (text === undefined || /[^\P{C}\n]/u.test(text));
  const octal = (/** @type {string} */ char) => '\\' + char.charCodeAt(0).toString(8).padStart(3, '0');
  return [
    piped && `printf '${body.replace(/^-|[^ -~]|['%\\]/g, octal)}' |`,
    'curl',
    request.waits && '-N',
    location.protocol === 'https:' && '--cacert ca.crt',
    session.user && (session.authorization ? `-u ${word(session.user)}` : '--cert user.crt --key user.key'),
    method !== (body || file ? 'POST' : 'GET') && `-X ${method}`,
    // curl gives a body the type of a form by itself.
    ...Object.entries(headers).map(([name, value]) => name !== 'Content-Type' && `-H ${word(`${name}: ${value}`)}`),
    file ? `--data-binary @${file}` : piped ? '--data-binary @-' : text && `--data-raw ${word(text)}`,
    word(location.origin + target(request)),
  ]
    .filter(Boolean)
    .join(' ');
}

/** @param {Request} request */
function mayRun(request) {
  const role = request.path.startsWith('/admin/') ? 'admin' : isChange(request) ? 'write' : 'read';
  return request.path === '/metrics' || session.roles.includes(role);
}

/** @param {Equivalent} equivalent */
function figure([label, made]) {
  const caption = el('figcaption', {}, label);
  try {
    const request = typeof made === 'function' ? made() : made;
    if (!request || !mayRun(request)) {
      return undefined;
    }
    const line = el('code', {}, curl(request));
    return el('figure', {}, caption, el('pre', {}, request.body && isChange(request) ? secret(line) : line));
  } catch (error) {
    return el('figure', {}, caption, el('p', { class: 'quiet' }, /** @type {Error} */ (error).message));
  }
}

/** The commands that send from a shell what a screen sends. */
export class Commands {
  /** @param {() => (Equivalent | false | undefined)[]} list */
  constructor(list) {
    this.list = list;
    this.figures = el('div');
    this.root = el('details', { class: 'commands', toggle: () => this.update() }, el('summary', {}, 'Equivalent commands'), this.figures);
  }

  /** Makes them anew. A selection in them stays, unless they have changed. */
  update() {
    const made = el('div', {}, this.root.open && this.list().map((one) => one && figure(one)));
    if (made.textContent !== this.figures.textContent || made.querySelector('.secret:not(:has(code))')) {
      fill(this.figures, [...made.childNodes]);
    }
  }
}

/**
 * The commands of a screen whose requests stay as they are.
 *
 * @param {...(Equivalent | false)} list
 */
export function commands(...list) {
  return new Commands(() => list).root;
}
