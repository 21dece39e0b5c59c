import { ask, json, mayChange, results, transaction, treeQuery } from './api.js';
import { clipped, ofText, size } from './bytes.js';
import { el, failure, fill, loading } from './dom.js';
import { download, Editor } from './editor.js';
import { CONFLICT, Refusal, TAKEN } from './errors.js';
import { Expiry, Form } from './form.js';
import { howToChange } from './screen.js';
import { expires } from './time.js';

/** @typedef {import('./api.js').Request} Request */
/** @typedef {Pick<import('./form.js').Action, 'request' | 'send'>} Change */

/** The event at a record's element when it was made or deleted, so that lists can follow. */
export const NAMES_CHANGED = 'names-changed';

/** The same when it was saved. */
export const VALUE_CHANGED = 'value-changed';

/**
 * A key, a record of a table, or an entry of a tree.
 *
 * @typedef {object} Place
 * @property {string} db
 * @property {keyof typeof KINDS} kind
 * @property {string} [tb] the table or tree
 * @property {string} key
 */

/**
 * What is stored.
 *
 * @typedef {object} Found
 * @property {string} value
 * @property {string} version
 * @property {string} [tag] the revision as an ETag; a node in strict mode tells none
 * @property {number} [ttl]
 */

/** The calls for each kind of record, and what its name and its value are called. */
export const KINDS = {
  key: { named: 'Key', valued: 'Value', exist: 'exist', get: 'get', put: 'put', del: 'del' },
  hash: { named: 'Field', valued: 'Value', exist: 'hexist', get: 'hget', put: 'hset', del: 'hdel' },
  set: { named: 'Member', valued: '', exist: 'sismember', get: 'sismember', put: 'sadd', del: 'srem' },
  zset: { named: 'Member', valued: 'Score', exist: 'zismember', get: 'zscore', put: 'zadd', del: 'zrem' },
  tree: { named: 'Key', valued: 'Value', exist: 'dt/get', get: 'dt/get', put: 'dt/put', del: 'dt/delete' },
};

/** A longer member of a sorted set might not fit in the request line. */
const PARAMETER_BYTES = 4000;

/**
 * The parameters that name a record; `body` stands for the request's body.
 *
 * @param {Place} place
 */
function naming({ kind, tb, key }) {
  const inBody = kind === 'set' || (kind === 'zset' && key.length > PARAMETER_BYTES);
  return { [kind === 'tree' ? 'tree_id' : 'tb']: tb, [inBody ? 'body' : 'key']: key };
}

/**
 * The parameters that store what a form shows.
 *
 * @param {Place} place
 * @param {Editor} editor
 * @param {Expiry} expiry
 */
function storing({ kind }, editor, expiry) {
  const value = editor.value();
  if (kind === 'tree') {
    return { value };
  }
  if (kind === 'zset' && !/^-?\d{1,19}$/.test(value.trim())) {
    throw new Error('The score is a whole number.');
  }
  if (kind === 'hash' && value === '') {
    throw new Error('A hash field cannot be empty.');
  }
  const seconds = expiry.typed();
  const content = kind === 'zset' ? { score: value.trim() } : kind === 'set' ? {} : { body: value, 'allow-empty': value === '' || undefined };
  return { ...content, 'expires-in': seconds || undefined, 'keep-ttl': seconds === undefined || undefined };
}

/**
 * @param {Place} place
 * @param {string} name of the endpoint
 * @param {Request['query']} [parameters]
 * @returns {Request}
 */
function call(place, name, parameters) {
  /** @type {NonNullable<Request['query']>} */
  const { body, ...query } = { ...naming(place), ...parameters };
  return { method: 'POST', db: place.db, path: '/' + name, query, body: body === undefined ? body : String(body) };
}

/**
 * @param {Place} place
 * @returns {Request}
 */
function reading(place) {
  const request = call(place, KINDS[place.kind].get, { consistency: 'lease' });
  return place.kind === 'tree' ? treeQuery(place.db, 'get', naming(place)) : { ...request, method: request.body ? 'POST' : 'GET', reads: true };
}

/**
 * @param {Place} place
 * @param {AbortSignal} signal
 * @returns {Promise<Found>}
 */
async function load(place, signal) {
  const request = { ...reading(place), signal };
  if (place.kind === 'tree') {
    const { data, version } = await json(request);
    if (data === null) {
      throw new Refusal(404, 'not-found', false);
    }
    return { value: ofText(data), version: String(version) };
  }
  const { headers, body } = await ask(request);
  return { value: body, version: headers.get('Version') ?? '', tag: headers.get('ETag') ?? undefined, ttl: Number(headers.get('Ttl')) || undefined };
}

/**
 * Stores a record that must not exist yet.
 *
 * @param {() => Place} typed
 * @param {Editor} editor
 * @param {Expiry} expiry
 * @returns {Change}
 */
export function creation(typed, editor, expiry) {
  const request = () => {
    const place = typed();
    const { exist, put } = KINDS[place.kind];
    const named = naming(place);
    const why = place.kind === 'key' ? [{ else: exist, ...named }] : [];
    return transaction(place.db, [{ 'if-not': exist, ...named }, { then: put, ...named, ...storing(place, editor, expiry), 'keep-ttl': undefined }, ...why]);
  };
  const send = async (/** @type {Request} */ made) => {
    const [{ branch }, why] = await results(made);
    if (branch !== 'then') {
      throw new Error(why?.error === 'wrong-kind' ? 'A Redis object, such as a hash, has this name.' : TAKEN);
    }
  };
  return { request, send };
}

/**
 * A write that takes effect only if the record is as it was found.
 *
 * @param {Place} place
 * @param {Found} found
 * @param {string} name of the endpoint
 * @param {() => Request['query']} parameters
 * @param {AbortSignal} signal
 * @returns {Change}
 */
function unlessChanged(place, found, name, parameters, signal) {
  if (place.kind === 'tree') {
    const named = naming(place);
    return {
      request: () => transaction(place.db, [{ if: 'dt/get', ...named, ver: found.version }, { then: name, ...named, ...parameters() }]),
      send: async (request) => (await results(request))[0].branch === 'then' || Promise.reject(new Error(CONFLICT)),
    };
  }
  // A node of release 1.3.0 behind the same proxy would ignore the header, but not the version.
  const request = () => ({ ...call(place, name, { ...parameters(), ver: found.version }), ...(found.tag && { headers: { 'If-Match': found.tag } }) });
  /** @type {(made: Request) => Promise<unknown>} */
  const send = async (made) => {
    // A record that was made anew can have the same version. If it cannot be read, the write says why.
    if (!found.tag && (await load(place, signal).catch(() => found)).value !== found.value) {
      throw new Error(CONFLICT);
    }
    return ask(made).catch((error) => {
      if (!found.tag || !(error instanceof Refusal && error.error.startsWith('level-too-low'))) {
        throw error;
      }
      // Until an upgrade is finished, only versions can guard a write.
      found.tag = undefined;
      return send({ ...request(), id: made.id });
    });
  };
  return { request, send };
}

/**
 * A member's place in its sorted set, if the cluster can tell.
 *
 * @param {Place} place
 * @param {AbortSignal} signal
 */
async function rank(place, signal) {
  const answer = place.kind === 'zset' && (await ask({ ...call(place, 'zrank'), reads: true, signal }).catch(() => undefined));
  return answer && `rank ${Number(answer.body).toLocaleString('en')} from the lowest`;
}

/**
 * Shows a record and lets it be changed.
 *
 * @param {HTMLElement} root
 * @param {Place} place
 * @param {AbortSignal} signal aborted when the reader chooses something else
 */
export async function record(root, place, signal) {
  const { valued, put, del } = KINDS[place.kind];
  const changes = mayChange('write');
  const facts = el('div', { class: 'quiet facts' }, loading());
  const form = new Form(() => [['Read', reading(place)]]);
  const show = async () => {
    const [found, ranked] = await Promise.all([load(place, signal), rank(place, signal)]);
    const editor = new Editor(found.value, changes);
    const expiry = new Expiry('TTL in seconds', 'ttl', found.ttl);
    const expiring = place.kind !== 'tree';
    const known = [`version ${found.version}`, valued === 'Value' && size(found.value.length), ranked, expiring && expires(found.ttl)];
    fill(facts, el('p', {}, known.filter(Boolean).join(', ')));
    const save = { label: 'Save', ...unlessChanged(place, found, put, () => storing(place, editor, expiry), signal), after: saved };
    const question = `Delete ${clipped(place.key, 200)}?`;
    const remove = { label: 'Delete', question, news: 'Deleted', ...unlessChanged(place, found, del, () => ({}), signal), after: deleted };
    form.show(
      [valued !== '' && editor.field(valued), changes && expiring && el('div', { class: 'bar' }, expiry.root)],
      changes ? [save, remove] : [],
      valued !== 'Score' && download(place.key, valued ? found.value : place.key),
    );
  };
  const failed = (/** @type {unknown} */ error) => {
    fill(facts, failure(error));
    form.show([], []);
  };
  const saved = () => {
    root.dispatchEvent(new Event(VALUE_CHANGED));
    return show().catch(failed);
  };
  const deleted = () => {
    fill(facts);
    form.show([], []);
    root.dispatchEvent(new Event(NAMES_CHANGED));
  };
  fill(root, el('h2', { class: 'name' }, clipped(place.key, 1000)), facts, form.root, howToChange('write', 'change or delete it'), form.commands.root);
  await show().catch(failed);
  // On a narrow screen it stands below the list.
  form.root.scrollIntoView({ block: 'nearest' });
  return form;
}
