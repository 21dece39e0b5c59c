import { json, mayChange } from './api.js';
import { clipped, ofText, shown, toText } from './bytes.js';
import { button, el, failure, fill, labelled, loading, mark, more, secret, table } from './dom.js';
import { Editor } from './editor.js';
import { Expiry, Form } from './form.js';
import { creation, KINDS, NAMES_CHANGED, record, VALUE_CHANGED } from './record.js';
import { address, databaseChoice, databaseOf, go, howToChange, Pane, remember } from './screen.js';

/** What tables and trees have in common: the screens of all of them, and of the records of one. */

/** @typedef {import('./api.js').Request} Request */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('./record.js').Place} Place */
/** @typedef {import('./screen.js').Screen} Screen */

/**
 * Something that is read, or deleted, in steps.
 *
 * @template T
 * @typedef {object} Steps
 * @property {(cursor: string) => Request} request
 * @property {(answer: any, cursor: string) => {found: T, next?: string | null | false}} read
 */

/** @typedef {{key: string, value?: string, before?: Child[], after?: Child[]}} Row */

/**
 * A table or a tree, as far as it has the prefix in the address.
 *
 * @typedef {object} Collection
 * @property {'tables' | 'trees'} screen
 * @property {Omit<Place, 'key'> & {tb: string}} place
 * @property {string} type what it is called
 * @property {string[]} heads
 * @property {Steps<Row[]>} page
 * @property {Steps<number>} count
 * @property {Steps<unknown>} deletion
 * @property {HTMLSelectElement} [order]
 * @property {Child} [tabs]
 */

export const PAGE = 100;

/**
 * A form whose fields are parameters of the address.
 *
 * @param {string} name of the screen
 * @param {Record<string, string | undefined>} params those that stay
 * @param {string} prefix
 * @param {string} label
 * @param {Record<string, HTMLSelectElement | undefined>} selects by their labels
 */
function searchForm(name, params, prefix, label, selects) {
  const text = el('input', { name: 'prefix', size: 14, value: toText(prefix) ?? '', autocomplete: 'off' });
  const offered = Object.entries(selects).flatMap(([title, select]) => (select ? [{ title, select }] : []));
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    go(name, { ...params, ...Object.fromEntries(offered.map(({ select }) => [select.name, select.value])), prefix: ofText(text.value) || undefined });
  };
  offered.forEach(({ select }) => select.addEventListener('change', submit));
  return el('form', { class: 'bar', role: 'search', submit }, labelled(label, text), el('button', {}, 'Show'), offered.map(({ title, select }) => labelled(title, select)));
}

/**
 * Shows one table that grows by a page for each press of "More".
 *
 * @param {HTMLElement} root
 * @param {string[]} heads
 * @param {string} empty
 * @param {(cursor: string) => Promise<{rows: Child[][], next?: string | null | false}>} read
 */
function pages(root, heads, empty, read) {
  const place = el('div', {}, loading());
  /** @type {Child[][]} */
  const all = [];
  const turn = async (/** @type {string} */ cursor) => {
    const { rows, next } = await read(cursor);
    const { scrollTop } = root;
    all.push(...rows);
    fill(place, table(heads, all, empty));
    more(place, next, () => turn(next || ''));
    root.scrollTop = scrollTop;
  };
  fill(root, place);
  return turn('').catch((error) => fill(place, failure(error)));
}

/**
 * The screen of all tables or all trees of a database.
 *
 * @param {Screen} screen
 * @param {object} of
 * @param {'Table' | 'Tree'} of.title
 * @param {string[]} of.heads
 * @param {Parameters<typeof pages>[3]} of.read
 * @param {() => Request[]} of.requests those that list them
 * @param {(form: Form) => void} of.create fills the form for a new one
 * @param {Child} [of.note]
 */
export function catalogue(screen, { title, heads, read, requests, create, note }) {
  const noun = title.toLowerCase();
  const { prefix = '' } = screen.params;
  const list = el('div');
  const form = new Form(() => requests().map((request) => ['List', request]));
  const search = searchForm(noun + 's', {}, prefix, 'Prefix', { Database: databaseChoice(databaseOf(screen)) });
  const begin = () => {
    form.root.classList.add('element');
    create(form);
    form.root.querySelector('input')?.focus();
  };
  const top = el('div', { class: 'title' }, el('h1', {}, title + 's'), mayChange('write') && button(`New ${noun}`, begin));
  fill(screen.root, top, search, form.root, list, note, howToChange('write', `make a ${noun}`), form.commands.root);
  void pages(list, [title, ...heads], prefix ? `No ${noun} has this prefix.` : `This database has no ${noun}s.`, read).then(() => form.commands.update());
}

/**
 * The heading of one table or tree.
 *
 * @param {Pick<Collection, 'screen' | 'place' | 'type'>} of
 */
export function heading({ screen, place: { db, tb, kind }, type }) {
  const all = el('a', { href: address(screen, { db }) }, screen === 'tables' ? 'Tables' : 'Trees');
  return el('h1', {}, all, ' › ', el('span', { class: 'text' }, shown(tb)), ' ', el('span', { class: kind === 'tree' ? 'type' : 'type ' + kind }, type), ' ', el('small', { class: 'quiet' }, `in database ${db}`));
}

/**
 * Lets a form make a record.
 *
 * @param {Form} form
 * @param {Place['kind']} kind
 * @param {() => Omit<Place, 'key' | 'kind'>} within
 * @param {{name: HTMLInputElement, editor: Editor, expiry: Expiry}} inputs
 * @param {Child} first a field that precedes the record's
 * @param {(key: string) => unknown} made
 */
export function offerRecord(form, kind, within, { name, editor, expiry }, first, made) {
  const { named, valued } = KINDS[kind];
  const typed = () => ({ ...within(), kind, key: ofText(name.value) });
  form.show(
    [first, el('div', { class: 'bar' }, labelled(named, name)), valued !== '' && editor.field(valued), kind !== 'tree' && el('div', { class: 'bar' }, expiry.root)],
    [{ label: 'Save', ...creation(typed, editor, expiry), after: () => made(ofText(name.value)) }],
  );
}

/** @param {string} prefix */
export function recordInputs(prefix) {
  const name = el('input', { name: 'key', required: true, value: toText(prefix) ?? '', autocomplete: 'off' });
  return { name, editor: new Editor('', true), expiry: new Expiry('TTL in seconds', 'ttl') };
}

/**
 * The screen of a table's or tree's records, with one of them beside the list.
 *
 * @param {Screen} screen
 * @param {Collection} of
 */
export function collection(screen, of) {
  const { params, signal } = screen;
  const { prefix = '' } = params;
  const { db, tb, kind } = of.place;
  const here = { ...params, key: undefined };
  const noun = KINDS[kind].named.toLowerCase();
  const pane = new Pane(screen, `Choose a ${noun} to see it in full.`);
  const list = el('div', { class: 'records' });
  const total = el('output', { class: 'quiet' });
  let chosen = params.key;
  /** @type {Map<string, HTMLElement>} */
  const names = new Map();
  const choose = (/** @type {string | undefined} */ key) => {
    chosen = key;
    names.forEach((name, its) => (name.ariaCurrent = its === key ? 'true' : null));
    remember(of.screen, { ...here, key });
    return pane.next();
  };
  const open = (/** @type {string} */ key) => record(pane.root, { ...of.place, key }, choose(key));
  const cells = (/** @type {Row} */ { key, value, before = [], after = [] }) => {
    const name = el('button', { class: 'name', 'aria-current': key === chosen && 'true', click: () => void open(key) }, clipped(key, 200));
    names.set(key, name);
    return [...before, name, ...(value === undefined ? [] : [el('span', { class: 'text' }, secret(clipped(value, 60)))]), ...after];
  };
  let listed = 0;
  /** The list is read as far as it was before. */
  const read = async (/** @type {string} */ cursor) => {
    /** @type {Row[]} */
    const rows = [];
    const wanted = cursor ? 0 : listed;
    /** @type {string | null | false | undefined} */
    let next;
    do {
      const page = await step(of.page, next || cursor, signal);
      rows.push(...page.found);
      next = page.next;
    } while (next && rows.length < wanted);
    listed = (cursor ? listed : 0) + rows.length;
    return { rows: rows.map(cells), next };
  };
  const refresh = async () => {
    const { scrollTop } = list;
    fill(total);
    await pages(list, of.heads, prefix ? `No ${noun} has this prefix.` : `No ${noun}s.`, read);
    list.scrollTop = scrollTop;
  };
  const begin = () => {
    const form = new Form();
    const inputs = recordInputs(prefix);
    const left = choose(undefined);
    const made = async (/** @type {string} */ key) => {
      const opened = !left.aborted && open(key);
      void refresh();
      (await opened || form).say(el('p', {}, mark('good', 'Saved')));
    };
    offerRecord(form, kind, () => of.place, inputs, false, made);
    fill(pane.root, el('h2', {}, `New ${noun}`), form.root, form.commands.root);
    inputs.name.focus();
  };
  const form = new Form(() => [['List', of.page.request('')], ['Count', of.count.request('')]]);
  const removal = deletion(of, prefix, () => signal.aborted || (prefix ? refresh() : go(of.screen, { db })));
  form.show([], [mayChange('write') && removal]);
  const search = searchForm(of.screen, here, prefix, `${KINDS[kind].named} or prefix`, { Order: of.order });
  search.append(
    button('Count', () => count(of.count, noun, total, signal)),
    total,
    button('Watch changes', () => go('changes', { source: 'records', db, type: kind, tb, prefix })),
  );
  const top = el('div', { class: 'title' }, heading(of), mayChange('write') && button(`New ${noun}`, begin));
  fill(screen.root, top, of.tabs, search, el('div', { class: 'split even' }, el('div', {}, list, form.root, form.commands.root), pane.root));
  [NAMES_CHANGED, VALUE_CHANGED].forEach((event) => pane.root.addEventListener(event, refresh));
  void refresh();
  if (chosen !== undefined) {
    void record(pane.root, { ...of.place, key: chosen }, pane.next());
  }
}

/**
 * @template T
 * @param {Steps<T>} steps
 * @param {string} cursor
 * @param {AbortSignal} signal
 */
async function step(steps, cursor, signal) {
  // A sorted set without members is not found.
  const answer = await json({ ...steps.request(cursor), signal }).catch((error) => (error.error === 'not-found' ? [] : Promise.reject(error)));
  return steps.read(answer, cursor);
}

/**
 * @param {Steps<number>} steps
 * @param {string} noun
 * @param {HTMLElement} output
 * @param {AbortSignal} signal
 */
async function count(steps, noun, output, signal) {
  let [total, cursor] = [0, ''];
  try {
    do {
      fill(output, `${total.toLocaleString('en')} ...`);
      const { found, next } = await step(steps, cursor, signal);
      [total, cursor] = [total + found, next || ''];
    } while (cursor);
    fill(output, `${total.toLocaleString('en')} ${noun}${total === 1 ? '' : 's'}`);
  } catch (error) {
    fill(output, failure(error));
  }
}

/**
 * Deletes all that the list shows: with a prefix those records, and without one the whole.
 *
 * @param {Collection} of
 * @param {string} prefix
 * @param {() => unknown} after
 * @returns {import('./form.js').Action}
 */
function deletion({ screen, place, deletion: steps }, prefix, after) {
  const whole = `${screen.slice(0, -1)} ${shown(place.tb)}`;
  const records = `${KINDS[place.kind].named.toLowerCase()}s`;
  const send = async (/** @type {Request} */ first) => {
    let { next } = steps.read(await json(first), '');
    while (next) {
      const answer = await json(steps.request(next)).catch((error) => Promise.reject(new Error(`Only a part is deleted. ${error.message.replace(' Nothing was changed.', '')}`)));
      next = steps.read(answer, next).next;
    }
  };
  return {
    label: prefix ? `Delete these ${records}` : `Delete ${screen.slice(0, -1)}`,
    question: prefix ? `Delete all ${records} that begin with ${shown(prefix)} from the ${whole}?` : `Delete the ${whole} with all its ${records}?`,
    news: 'Deleted',
    request: () => steps.request(''),
    send,
    after,
  };
}
