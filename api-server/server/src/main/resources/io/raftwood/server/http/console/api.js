import { ofText, quoted } from './bytes.js';

/**
 * A request to the node that served this page.
 *
 * @typedef {object} Request
 * @property {string} [method] absent: GET
 * @property {string} path
 * @property {Record<string, string | number | boolean | undefined>} [query] values are byte strings
 * @property {Uint8Array | string} [body]
 * @property {string} [type] of the body, if the call needs a certain one
 * @property {boolean} [reads] a POST that changes nothing
 * @property {boolean} [unkeyed] a change whose endpoint takes no idempotency key
 * @property {AbortSignal} [signal]
 */

/** Who reads this page, and what it may do. */
export const session = {
  /** The header of the user's name and password. Kept here only, so a reload forgets it. */
  authorization: '',
  user: '',
  /** @type {string[]} */
  roles: [],
  /** The Redis databases that the user has. Records, tables and trees count as database 0. */
  databases: Array.from({ length: 16 }, (_, db) => String(db)),
  /** Whether the reader has switched changes on. */
  changes: false,
  /** Whether values are hidden, in front of an audience. */
  hidden: false,
};

/**
 * Whether changes are offered that need `role`.
 *
 * @param {string} role
 */
export function mayChange(role) {
  return session.changes && session.roles.includes(role);
}

/** An answer that is no success. */
export class Refusal extends Error {
  /**
   * @param {number} status
   * @param {string} error the header `Error`
   * @param {boolean} changes whether the request was to change something
   */
  constructor(status, error, changes) {
    super(explained(error) + (changes && UNCHANGED.has(error) ? ' Nothing was changed.' : ''));
    this.status = status;
    this.error = error;
  }
}

/** @type {Record<string, string>} */
const REASONS = {
  'not-found': 'There is no such record.',
  'wrong-kind': 'A Redis object, or a table of another type, has this name.',
  'version-conflict': 'The record was changed by someone else. Reload it.',
  gone: 'Some changes were missed. Start the watch again.',
  'outcome-unknown': 'The outcome is unknown. Check whether the change took effect before you retry.',
  'no-quorum': 'No leader is available.',
  overloaded: 'The node is overloaded.',
  'disk-full': 'The disks are full.',
  'database-full': 'The database is at its limit.',
  'too-many-watchers': 'This node has too many watchers. Try another node.',
  'not-ready': 'The node is not ready yet.',
  'confined-admin': 'An admin must have all databases and channels.',
  unauthorized: 'Wrong user name or password.',
  'unknown-path': 'This node does not support the request. It may run an older build.',
};

/** Refusals after which a change is known not to take effect. */
const UNCHANGED = new Set(['no-quorum', 'overloaded', 'disk-full', 'database-full', 'not-ready']);

/** @param {string} error */
function explained(error) {
  const [word = '', ...rest] = error.split(':');
  const detail = rest.join(':');
  if (word === 'unknown-host') {
    return `The host name ${detail} is not allowed. Add it to http.names in the node's configuration.`;
  }
  if (word === 'change-refused' || word === 'change-under-way') {
    return `Not possible now: ${detail}.`;
  }
  if (word === 'forbidden') {
    return detail.startsWith('database') ? `You have no access to ${detail}.` : `You need the role ${detail}.`;
  }
  if (word === 'password-delayed') {
    return `Too many wrong passwords. Wait ${detail}.`;
  }
  return REASONS[word] ?? `Request rejected: ${error}`;
}

/**
 * Path and query.
 *
 * @param {Request} request
 */
export function target({ path, query = {} }) {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined || value === '' ? [] : [`${name}=${quoted(String(value))}`],
  );
  return path + (pairs.length ? '?' + pairs.join('&') : '');
}

/** The types of streamed responses. A node of release 1.3.0 sends them without the echo. */
const STREAMS = new Set(['application/x-ndjson', 'application/octet-stream']);

/**
 * Whether a node has sent `answer` to the request with `id`, and not a proxy or a sign-in page.
 *
 * @param {Response} answer
 * @param {string} id
 */
function isFromNode({ ok, headers }, id) {
  if (!ok) {
    return headers.has('Error');
  }
  const echo = headers.get('X-Request-Id');
  return echo === null ? STREAMS.has(headers.get('Content-Type') ?? '') : echo === id;
}

/**
 * Sends a request; anything but success is a {@link Refusal}.
 *
 * @param {Request} request
 */
export async function ask(request) {
  /** @type {Record<string, string>} */
  const headers = session.authorization ? { Authorization: session.authorization } : {};
  const { method = 'GET', body, type, signal } = request;
  const changes = method !== 'GET' && !request.reads;
  if (type) {
    headers['Content-Type'] = type;
  }
  const id = Array.from(crypto.getRandomValues(new Uint32Array(4))).join('-');
  headers['X-Request-Id'] = id;
  if (changes && !request.unkeyed) {
    headers['Idempotency-Key'] = id;
  }
  const unknown = changes ? ' ' + REASONS['outcome-unknown'] : '';
  /** @type {Response} */
  let answer;
  try {
    // Without credentials the browser adds none by itself, and never asks for a password.
    answer = await fetch(target(request), { method, headers, body, signal, credentials: 'omit' });
  } catch (error) {
    throw signal?.aborted ? error : new Error('The node is not responding.' + unknown);
  }
  if (!isFromNode(answer, id)) {
    throw new Error(`A response with status ${answer.status} came, but not from a node.` + unknown);
  }
  if (!answer.ok) {
    throw new Refusal(answer.status, answer.headers.get('Error') ?? '', changes);
  }
  return answer;
}

/**
 * @param {Request} request
 * @returns {Promise<any>}
 */
export async function json(request) {
  return (await ask(request)).json();
}

/**
 * A call of trees that reads.
 *
 * @param {string} call
 * @param {Record<string, string>} fields
 * @returns {Promise<any>}
 */
export async function tree(call, fields) {
  const type = 'application/x-www-form-urlencoded';
  const answer = await json({ method: 'POST', path: '/dt/' + call, body: form(fields), type, reads: true });
  if (answer.status !== 'success') {
    throw new Error(`Request rejected: ${answer.data}`);
  }
  return answer;
}

/** @param {Record<string, string>} fields */
export function form(fields) {
  return Object.entries(fields)
    .map(([name, value]) => `${name}=${quoted(ofText(value))}`)
    .join('&');
}

/**
 * The command line that sends `request`.
 *
 * @param {Request} request
 * @param {string} [body] its body there
 */
export function curl(request, body) {
  const { method = 'GET' } = request;
  return [
    'curl',
    location.protocol === 'https:' ? '--cacert ca.crt' : '',
    session.user ? `-u ${session.user}` : '',
    method === 'GET' || (body && method === 'POST') ? '' : `-X ${method}`,
    body ? `--data-binary ${body}` : '',
    `'${location.origin}${target(request)}'`,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * The `raftwood` command for this node.
 *
 * @param {string} words
 */
export function command(words) {
  const secure = location.protocol === 'https:' ? ' --ca ca.crt' : '';
  const user = session.user ? ` --user ${session.user}` : '';
  return `raftwood ${words} -e ${secure ? 'https://' : ''}${location.host}${secure}${user}`;
}
