import { ofArray, ofText, quoted, toArray, toText } from './bytes.js';
import { Refusal, Unknown } from './errors.js';

/**
 * A request to the node that served this page. The same value is sent, and shown as a command.
 *
 * @typedef {object} Request
 * @property {string} [method] absent: GET
 * @property {string} [db] the database in its path
 * @property {string} path
 * @property {Record<string, string | number | boolean | undefined>} [query] values are byte strings
 * @property {Record<string, string>} [headers]
 * @property {string} [body] a byte string
 * @property {string} [file] what stands for the body in a command, because it is a password
 * @property {boolean} [reads] a POST that changes nothing
 * @property {boolean} [unkeyed] a change whose endpoint takes no idempotency key
 * @property {string} [id] the idempotency key; absent: a new one
 * @property {number} [patience] the seconds for which the node may be silent
 * @property {boolean} [waits] whether silence is no fault, as long as the node lives
 * @property {AbortSignal} [signal]
 */

/** A node responds within `http.request-timeout`, which is 10 s by default. */
const PATIENCE = 15;

/** A body gets the time to be sent at this rate. */
const BYTES_PER_SECOND = 100_000;

export const ALL_DATABASES = Array.from({ length: 16 }, (_, db) => String(db));

/** Who reads this page, and what it may do. */
export const session = {
  /** The header of the user's name and password. Kept here only, so a reload forgets it. */
  authorization: '',
  /** Whether the node has refused that password. It is not sent again, or the user would be delayed. */
  refused: false,
  user: '',
  /** @type {string[]} */
  roles: [],
  databases: ALL_DATABASES,
  /** Whether the reader has switched changes on. */
  changes: false,
};

/** The event at the window when the node has refused the password. */
export const LOGIN_NEEDED = 'login-needed';

/**
 * Whether changes are offered that need `role`.
 *
 * @param {string} role
 */
export function mayChange(role) {
  return session.changes && session.roles.includes(role);
}

/** @param {Request} request */
export function isChange({ method = 'GET', reads }) {
  return method !== 'GET' && !reads;
}

export function uniqueId() {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

/** @param {Request['query']} fields */
function encoded(fields = {}) {
  return Object.entries(fields)
    .flatMap(([name, value]) => (value === undefined || value === '' ? [] : [`${name}=${quoted(String(value))}`]))
    .join('&');
}

/**
 * Path and query.
 *
 * @param {Request} request
 */
export function target({ db = '0', path, query }) {
  return (db === '0' ? '' : `/db/${quoted(db)}`) + [path, encoded(query)].filter(Boolean).join('?');
}

/**
 * A call of trees that reads.
 *
 * @param {string} db
 * @param {string} call
 * @param {Request['query']} fields
 * @returns {Request}
 */
export function treeQuery(db, call, fields) {
  return { ...treeChange(db, call, fields), reads: true };
}

/**
 * @param {string} db
 * @param {string} call
 * @param {Request['query']} fields
 * @returns {Request}
 */
export function treeChange(db, call, fields) {
  return { method: 'POST', db, path: '/dt/' + call, body: encoded(fields), headers: { 'Content-Type': 'application/x-www-form-urlencoded' } };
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
 * The error of a request that got no whole response.
 *
 * @param {Request} request
 * @param {string} why
 */
export function unanswered(request, why) {
  return isChange(request) ? new Unknown(why) : new Error(why);
}

/**
 * Waits for a step of a request, and gives the request up if the node stays silent.
 *
 * @template T
 * @param {Promise<T>} step
 * @param {Request} request
 * @param {AbortController} silence
 */
async function patiently(step, request, silence) {
  const millis = 1000 * ((request.patience ?? PATIENCE) + (request.body?.length ?? 0) / BYTES_PER_SECOND);
  const giveUp = () => silence.abort();
  const timer = setInterval(request.waits ? () => ask({ path: '/livez', patience: 5 }).catch(giveUp) : giveUp, millis);
  try {
    return await step;
  } catch (error) {
    throw request.signal?.aborted ? error : unanswered(request, 'The node is not responding.');
  } finally {
    clearInterval(timer);
  }
}

/**
 * Sends a request, and throws unless it succeeds. `next` gives the bytes of the response as they
 * arrive, and nothing at its end.
 *
 * @param {Request} request
 */
export async function open(request) {
  if (session.refused) {
    throw new Refusal(401, 'unauthorized', false);
  }
  const { method, body, id = uniqueId() } = request;
  const { authorization } = session;
  const headers = {
    ...request.headers,
    'X-Request-Id': id,
    ...(authorization && { Authorization: authorization }),
    ...(isChange(request) && !request.unkeyed && { 'Idempotency-Key': id }),
  };
  const silence = new AbortController();
  const signal = /** @type {any} */ (AbortSignal).any([silence.signal, request.signal ?? silence.signal]);
  // Without credentials the browser adds none by itself, and never asks for a password.
  const sent = fetch(target(request), { method, headers, body: body && toArray(body), signal, credentials: 'omit', cache: 'no-store' });
  const answer = await patiently(sent, request, silence);
  if (!isFromNode(answer, id)) {
    throw unanswered(request, `A response with status ${answer.status} came, but not from a node.`);
  }
  if (answer.status === 401 && authorization === session.authorization && !session.refused) {
    session.refused = true;
    dispatchEvent(new Event(LOGIN_NEEDED));
  }
  // Trees fail with the status 200.
  const error = answer.headers.get('Error');
  if (error !== null) {
    throw isChange(request) && /^(outcome-unknown|internal-fault)/.test(error) ? new Unknown() : new Refusal(answer.status, error, isChange(request));
  }
  const reader = answer.body?.getReader();
  const next = async () => {
    const part = reader && (await patiently(reader.read(), request, silence)).value;
    return part && ofArray(part);
  };
  return { headers: answer.headers, next };
}

/**
 * As {@link open}, with the whole body as a byte string.
 *
 * @param {Request} request
 */
export async function ask(request) {
  const { headers, next } = await open(request);
  let body = '';
  for (let part; (part = await next()) !== undefined; ) {
    body += part;
  }
  return { headers, body };
}

/**
 * @param {Request} request
 * @returns {Promise<any>}
 */
export async function json(request) {
  return JSON.parse(toText((await ask(request)).body) ?? '');
}

/**
 * A transaction with a line of JSON for each call.
 *
 * @param {string} db
 * @param {Request['query'][]} calls texts are byte strings
 * @returns {Request}
 */
export function transaction(db, calls) {
  const field = (/** @type {[string, unknown]} */ [name, value]) => {
    const text = typeof value === 'string' ? toText(value) : value;
    return typeof value === 'string' && text === undefined ? [name + '64', btoa(value)] : [name, text];
  };
  const body = calls.map((call = {}) => JSON.stringify(Object.fromEntries(Object.entries(call).map(field)))).join('\n');
  return { method: 'POST', db, path: '/txn', body: ofText(body) };
}

/**
 * The results of a {@link transaction}.
 *
 * @param {Request} request
 * @returns {Promise<any[]>}
 */
export async function results(request) {
  return (toText((await ask(request)).body) ?? '').trim().split('\n').map((line) => JSON.parse(line));
}
