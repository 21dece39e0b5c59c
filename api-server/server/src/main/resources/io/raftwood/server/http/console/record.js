import { ask, curl, mayChange, Refusal, session } from './api.js';
import { beginning, indented, ofArray, ofHex, ofText, shown, size, toArray, toHex, toText } from './bytes.js';
import { button, commands, el, failure, fill, mark } from './dom.js';
import { howToChange } from './screen.js';
import { expires } from './time.js';

/** The event at a record's element when it was made or deleted, so that lists can follow. */
export const NAMES_CHANGED = 'names-changed';

/**
 * A key, or a field of a hash.
 *
 * @typedef {object} Name
 * @property {string} key
 * @property {string} [tb] the hash
 */

/**
 * What is stored.
 *
 * @typedef {object} Found
 * @property {string | undefined} value undefined: it is hidden
 * @property {string} version `0`: there is none yet
 * @property {string} ttl seconds left; empty: it never expires
 */

/** @typedef {Record<string, string | boolean | undefined>} Options further parameters of a write */

/** Beyond this a value is shown in part, and replaced by files only. */
const EDITED_BYTES = 256 * 1024;

/** @type {Record<'text' | 'JSON' | 'hex', {show: (value: string) => string | undefined, read: (text: string) => string | undefined}>} */
const FORMS = {
  text: { show: toText, read: ofText },
  JSON: {
    show: (value) => (/^\s*[[{]/.test(value) ? indented(toText(value) ?? '') : undefined),
    read: (text) => (indented(text) === undefined ? undefined : ofText(text)),
  },
  hex: { show: toHex, read: ofHex },
};

/**
 * Shows a record and lets it be changed.
 *
 * @param {HTMLElement} root
 * @param {Name} name
 * @param {AbortSignal} signal
 * @param {boolean} [absent] whether it is to be made
 * @param {HTMLElement} [news] what has just happened to it
 */
export async function record(root, name, signal, absent = false, news) {
  const waiting = el('p', { class: 'quiet' }, 'Loading ...');
  fill(root, waiting);
  // The reader may have chosen another record meanwhile.
  const show = (/** @type {import('./dom.js').Child[]} */ ...parts) => waiting.isConnected && fill(root, ...parts);
  try {
    const found = absent ? { value: '', version: '0', ttl: '' } : await load(name, signal);
    show(...view(root, name, found, signal, news));
    // On a narrow screen it stands below the list.
    root.querySelector('textarea')?.scrollIntoView({ block: 'nearest' });
  } catch (error) {
    show(heading(name), news, failure(error));
  }
}

/**
 * @param {Name} name
 * @param {string} key
 * @param {string} field
 */
function path({ tb }, key, field) {
  return '/' + (tb === undefined ? key : field);
}

/**
 * @param {Name} name
 * @param {AbortSignal} signal
 * @returns {Promise<Found>}
 */
async function load(name, signal) {
  const read = session.hidden ? path(name, 'exist', 'hexist') : path(name, 'get', 'hget');
  const answer = await ask({ path: read, query: { ...name, consistency: 'lease' }, signal });
  return {
    value: session.hidden ? undefined : ofArray(new Uint8Array(await answer.arrayBuffer())),
    version: answer.headers.get('Version') ?? '0',
    ttl: answer.headers.get('Ttl') ?? '',
  };
}

/** @param {Name} name */
function heading({ key, tb }) {
  return el('h2', { class: 'name' }, tb === undefined ? '' : `${tb} › `, shown(key));
}

/**
 * @param {HTMLElement} root
 * @param {Name} name
 * @param {Found} found
 * @param {AbortSignal} signal
 * @param {HTMLElement} [news]
 */
function view(root, name, found, signal, news) {
  const { value, version, ttl } = found;
  const get = { path: path(name, 'get', 'hget'), query: { ...name } };
  const facts = [
    version === '0' ? 'new' : `version ${version}`,
    value !== undefined && size(value.length),
    expires(ttl ? Number(ttl) : undefined),
  ];
  const parts = [heading(name), el('p', { class: 'quiet' }, facts.filter(Boolean).join(', '))];
  if (value === undefined) {
    return [...parts, el('p', {}, 'Values are hidden.'), commands(curl(get))];
  }
  const message = el('div', { 'aria-live': 'polite' }, news);
  const editor = new Editor(value, mayChange('write'));
  parts.push(editor.root);
  if (!mayChange('write')) {
    return [...parts, el('p', {}, download(name, value)), howToChange('write', 'change or delete it'), commands(curl(get))];
  }
  const expiry = el('input', { name: 'ttl', value: ttl, inputmode: 'numeric', size: 8 });
  const typed = () => ({ 'expires-in': expiry.value.trim().replace(/^0+$/, '') || undefined });
  const chosen = () => (version !== '0' && expiry.value.trim() === ttl ? { 'keep-ttl': true } : typed());
  /** @param {Options} options */
  const put = (options) => ({
    method: 'PUT',
    path: path(name, 'put', 'hset'),
    query: { ...name, ver: version === '0' ? undefined : version, ...options },
  });
  const del = { method: 'POST', path: path(name, 'del', 'hdel'), query: { ...name, ver: version } };
  /**
   * @param {() => Promise<unknown>} change
   * @param {() => unknown} then
   */
  const make = async (change, then) => {
    try {
      await change();
    } catch (error) {
      fill(message, failure(error));
      return;
    }
    if (message.isConnected) {
      then();
    }
  };
  // A record that was made anew can have the same version. If it cannot be read, the change says why.
  const requireUnchanged = async () => {
    const now = await load(name, signal).catch(() => found);
    if (now.value !== undefined && now.value !== value) {
      throw new Refusal(409, 'version-conflict', true);
    }
  };
  const write = async () => {
    const body = await editor.value();
    if (body === '' && name.tb !== undefined) {
      throw new Error('A hash field cannot be empty.');
    }
    const empty = { 'allow-empty': body === '' || undefined };
    if (version === '0') {
      return create(name, body, { ...typed(), ...empty });
    }
    await requireUnchanged();
    return ask({ ...put({ ...chosen(), ...empty }), body: toArray(body) });
  };
  const saved = () => {
    void record(root, name, signal, false, mark('good', 'Saved'));
    if (version === '0') {
      root.dispatchEvent(new Event(NAMES_CHANGED));
    }
  };
  const save = () => make(write, saved);
  const deleted = () => {
    fill(root, heading(name), mark('good', 'Deleted'));
    root.dispatchEvent(new Event(NAMES_CHANGED));
  };
  const remove = () => confirm(`Delete ${shown(name.key)}?`) && make(() => requireUnchanged().then(() => ask(del)), deleted);
  return [
    ...parts,
    el(
      'div',
      { class: 'bar' },
      el('label', {}, 'TTL in seconds ', expiry),
      el('label', {}, 'Value from a file ', editor.file),
    ),
    el(
      'div',
      { class: 'bar' },
      button('Save', save, 'main'),
      version !== '0' && button('Delete', remove, 'danger'),
      download(name, value),
    ),
    message,
    commands(curl(get), curl(put(chosen()), '@value'), curl(del)),
  ];
}

/**
 * Stores a record that must not exist yet.
 *
 * @param {Name} name
 * @param {string} value
 * @param {Options} options
 */
async function create({ key, tb }, value, options) {
  const [exist, put] = tb === undefined ? ['exist', 'put'] : ['hexist', 'hset'];
  const named = { tb, key64: btoa(key) };
  const lines = [
    { 'if-not': exist, ...named },
    { then: put, ...named, body64: btoa(value), ...options },
    { else: exist, ...named },
  ];
  const body = lines.map((line) => JSON.stringify(line)).join('\n');
  const answer = await (await ask({ method: 'POST', path: '/txn', body })).text();
  const [{ branch }, { error }] = answer.split('\n', 2).map((line) => JSON.parse(line));
  if (branch !== 'then') {
    throw new Error(
      error === 'wrong-kind'
        ? 'A Redis object, such as a hash, has this name.'
        : 'It already exists. Open it to change it.',
    );
  }
}

/**
 * @param {Name} name
 * @param {string} value
 */
export function download({ key }, value) {
  const link = el('a', { href: '#', download: shown(key).replace(/[^\w.-]+/g, '_') || 'value' }, 'Download');
  link.addEventListener('click', () => {
    // With a type, no browser takes the value for a page and runs it.
    const url = URL.createObjectURL(new Blob([toArray(value)], { type: 'application/octet-stream' }));
    link.href = url;
    setTimeout(() => URL.revokeObjectURL(url), 10_000);
  });
  return link;
}

/** A value in one of its forms. A form is offered only if it shows every byte. */
export class Editor {
  /**
   * @param {string} value
   * @param {boolean} writable
   */
  constructor(value, writable) {
    const whole = value.length <= EDITED_BYTES;
    this.stored = value;
    this.part = beginning(value, EDITED_BYTES);
    this.area = el('textarea', {
      'aria-label': 'Value',
      rows: 9,
      spellcheck: 'false',
      readonly: !(writable && whole),
      input: () => (this.edited = true),
    });
    this.edited = false;
    this.file = el('input', { type: 'file' });
    const forms = /** @type {(keyof typeof FORMS)[]} */ (['JSON', 'text', 'hex']);
    const possible = forms.filter((form) => this.shows(form));
    this.form = possible[0] ?? 'hex';
    this.choice = el(
      'select',
      { 'aria-label': 'Format', change: () => this.turn() },
      possible.map((form) => el('option', { selected: form === this.form }, form)),
    );
    this.root = el(
      'div',
      { class: 'value' },
      el('div', { class: 'bar' }, el('label', {}, 'Format ', this.choice)),
      this.area,
      !whole && el('p', { class: 'quiet' }, `The first ${size(EDITED_BYTES)} of ${size(value.length)}.`),
    );
    this.shows(this.form);
  }

  /**
   * Shows the value in a form; false if the page would lose some of it, such as a CR or a NUL.
   *
   * @param {keyof typeof FORMS} form
   */
  shows(form) {
    const text = FORMS[form].show(this.part);
    this.area.value = text ?? '';
    return text !== undefined && this.area.value === text && !text.includes('\0');
  }

  /** Goes over to the chosen form, with what was typed. */
  turn() {
    const typed = this.edited ? FORMS[this.form].read(this.area.value) : this.part;
    const next = /** @type {keyof typeof FORMS} */ (this.choice.value);
    const before = this.area.value;
    this.part = typed ?? this.part;
    if (typed !== undefined && this.shows(next)) {
      this.form = next;
    } else {
      this.area.value = before;
      this.choice.value = this.form;
    }
  }

  /**
   * The bytes to store.
   *
   * @returns {Promise<string>}
   */
  async value() {
    const file = this.file.files?.[0];
    if (file) {
      return ofArray(new Uint8Array(await file.arrayBuffer()));
    }
    if (!this.edited) {
      return this.stored;
    }
    const bytes = FORMS[this.form].read(this.area.value);
    if (bytes === undefined) {
      throw new Error(`This is not valid ${this.form}.`);
    }
    return bytes;
  }
}
