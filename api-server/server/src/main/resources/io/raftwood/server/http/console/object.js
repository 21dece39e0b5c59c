import { mayChange } from './api.js';
import { clipped, ofText } from './bytes.js';
import { button, choice, el, failure, fill, loading, secret, table } from './dom.js';
import { download, Editor } from './editor.js';
import { elementFields, secondsLeft } from './element.js';
import { CONFLICT, TAKEN } from './errors.js';
import { equivalent, Expiry, Form } from './form.js';
import { groups } from './groups.js';
import { readPage } from './page.js';
import { NAMES_CHANGED } from './record.js';
import { describe, redis, running, sizeOf, TYPES } from './redis.js';
import { atRevision, expiring } from './revision.js';
import { howToChange, repeatedly } from './screen.js';
import { expires, timeLeft, withTime } from './time.js';
import { COMMANDS, PAGE } from './types.js';

/** @typedef {import('./form.js').Action} Action */
/** @typedef {import('./types.js').Item} Item */

/** The event at a key's element when it was read anew. Its detail is the key. */
export const KEY_READ = 'key-read';

/** A key that is read by Redis commands, a page at a time, and again whenever it changes. */
export class ObjectView {
  /**
   * @param {HTMLElement} root
   * @param {import('./redis.js').Key} found
   * @param {{db: string, signal: AbortSignal}} options
   */
  constructor(root, found, options) {
    this.root = root;
    this.found = found;
    this.options = options;
    this.type = /** @type {import('./types.js').Type} */ (COMMANDS[found.type]);
    this.order = this.type.orders[0];
    this.search = '';
    /** Of the pages up to the one that is shown. */
    this.cursors = [''];
    this.reading = 0;
    this.facts = el('p', { class: 'quiet facts' });
    this.page = el('div', { class: 'page' });
    this.groups = el('div');
    this.expiry = this.newExpiry();
    /** @type {Action[]} those of a stream's groups */
    this.further = [];
    this.form = new Form(() => [['Read', () => this.pageRequest()], ...this.further.map(equivalent)]);
  }

  /** @returns {Promise<Form>} */
  async show() {
    const { key, type } = this.found;
    const follow = el('input', { type: 'checkbox', checked: true });
    fill(this.page, loading());
    fill(
      this.root,
      el('h2', { class: 'name' }, clipped(key, 1000), ' ', el('span', { class: 'type ' + type }, TYPES[type]?.name)),
      this.facts,
      this.order.search && this.searchForm(follow),
      this.form.root,
      this.page,
      this.groups,
      howToChange('write', 'change or delete it'),
      this.form.commands.root,
    );
    this.close();
    await this.turn(['']);
    const screen = { root: this.root, params: {}, signal: this.options.signal };
    void repeatedly(screen, 1, this.facts, async () => (follow.checked ? this.refresh() : undefined));
    return this.form;
  }

  newExpiry() {
    return new Expiry('TTL of the key in seconds', 'ttl', this.found.ttl);
  }

  pageRequest() {
    return running([this.order.page(this.found.key, this.search, this.cursors.at(-1) ?? '', PAGE)], this.options);
  }

  /** @param {HTMLInputElement} follow */
  searchForm(follow) {
    const { orders } = this.type;
    const search = el('input', { name: 'search', size: 12, autocomplete: 'off' });
    const meaning = el('span', {}, this.order.search);
    const find = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.search = ofText(search.value);
      void this.turn(['']);
    };
    const order = choice('order', orders.map(({ title = '' }) => [title]), '');
    order.setAttribute('aria-label', 'Order');
    order.addEventListener('change', (event) => {
      this.order = orders[order.selectedIndex] ?? orders[0];
      search.value = '';
      fill(meaning, this.order.search);
      find(event);
    });
    return el(
      'form',
      { class: 'bar', submit: find },
      orders.length > 1 && order,
      el('label', {}, meaning, ' ', search),
      el('button', {}, 'Go'),
      el('label', {}, follow, ' Auto-refresh'),
      mayChange('write') && button(`Add ${TYPES[this.found.type]?.unit}`, () => this.edit()),
    );
  }

  /** Reads the page again if the key has changed. */
  async refresh() {
    const before = this.found;
    const [now] = await describe([before.key], this.options);
    if (now && now.type !== before.type) {
      fill(this.facts, `This key is a ${TYPES[now.type]?.name} now. Open it again.`);
      return;
    }
    this.found = now ?? { ...before, size: 0, revision: 0, ttl: undefined };
    fill(this.facts, now ? `${sizeOf(now)}, ${expires(now.ttl)}` : 'This key does not exist.');
    this.root.dispatchEvent(new CustomEvent(KEY_READ, { detail: this.found }));
    this.form.commands.update();
    // What was typed into a string's editor stays.
    if (this.found.revision !== before.revision && this.order.search) {
      await this.turn(this.cursors);
    }
  }

  /**
   * Shows the page at the last of `cursors`.
   *
   * @param {string[]} cursors
   */
  async turn(cursors) {
    const reading = ++this.reading;
    const seen = this.found;
    this.cursors = cursors;
    this.form.commands.update();
    this.page.ariaBusy = 'true';
    try {
      const { items, next } = await readPage(this.found, this.order, this.search, cursors[cursors.length - 1] ?? '', this.options);
      if (reading !== this.reading) {
        return;
      }
      if (!this.order.search) {
        fill(this.page);
        this.edit(items[0], seen);
        return;
      }
      const empty = `No ${TYPES[this.found.type]?.units}${next ? ' so far' : ''}.`;
      fill(
        this.page,
        this.table(items, empty),
        el(
          'div',
          { class: 'bar' },
          cursors.length > 1 && button('Previous', () => this.turn(cursors.slice(0, -1))),
          next && button('Next', () => this.turn([...cursors, next])),
        ),
      );
      if (this.found.type === 'stream') {
        await groups(this);
      }
    } catch (error) {
      if (reading === this.reading) {
        fill(this.page, failure(error));
      }
    } finally {
      if (reading === this.reading) {
        this.page.ariaBusy = null;
      }
    }
  }

  /**
   * @param {Item[]} items
   * @param {string} empty
   */
  table(items, empty) {
    const ranked = items.some(({ rank }) => rank !== undefined);
    const timed = items.some(secondsLeft);
    const heads = [ranked ? this.order.rank ?? '' : [], this.type.heads, timed ? 'Expires in' : []].flat();
    const rows = items.map((item) =>
      [ranked ? item.rank : [], this.row(item), timed ? secondsLeft(item) && timeLeft(Number(item.ttl)) : []].flat(),
    );
    return table(heads, rows, empty);
  }

  /** @param {Item} item */
  formatted({ value }) {
    return this.type.format?.(value) ?? value;
  }

  /** @param {Item} item */
  row(item) {
    const text = item.fields?.slice(0, 20).map(([name, value]) => `${clipped(name, 40)}: ${clipped(value, 100)}`).join(', ');
    const value = el('span', { class: 'text' }, secret(text ?? clipped(this.formatted(item), 200)));
    const name = button(clipped(item.name, 200) || '(empty)', () => this.edit(item), 'name');
    return [item.fields ? withTime(item.name, name) : name, value].slice(0, this.type.heads.length);
  }

  /** Leaves in the form only what concerns the whole key. */
  close() {
    const { key } = this.found;
    const verify = async () => {
      if ((await describe([key], this.options)).length === 0) {
        throw new Error('This key does not exist.');
      }
    };
    const save = this.action('Save', { seen: () => this.found, commands: () => expiring(key, this.expiry), verify, insist: () => true });
    const offered = mayChange('write') && this.order.search !== '';
    this.form.root.classList.remove('element');
    this.form.show(offered ? [this.expiry.root] : [], offered ? [save, this.deletion(() => this.found)] : []);
  }

  /**
   * Shows an element in full, or the form for a new one.
   *
   * @param {Item} [item]
   * @param {import('./redis.js').Key} [whole] the key when it was read, if `item` is all of it
   */
  edit(item, whole) {
    const { key, type } = this.found;
    const { add, has, read, write, remove } = this.type;
    const changes = mayChange('write');
    const editor = new Editor(item ? this.formatted(item) : '', changes && (!item || write !== undefined));
    const { nodes, typed } = elementFields(type, editor, item);
    const seen = () => whole ?? this.found;
    const ask = async (/** @type {string[]} */ command) => (await redis([command], this.options))[0];
    const verify = async () => {
      if (item ? read && (await ask(read(key, item))) !== item.value : has && (await ask(has(key, typed())))) {
        throw new Error(item ? CONFLICT : TAKEN);
      }
    };
    const store = item ? write : add;
    // The TTL alone can be set also on a counter that never rests.
    const onlyTtl = () => whole !== undefined && this.expiry.typed() !== undefined && editor.value() === item?.value;
    const commands = () => [...(store && !onlyTtl() ? [store(key, typed())] : []), ...expiring(key, this.expiry)];
    // To append needs no condition, so it works on the busiest queue.
    const save = this.action('Save', whole ? { seen, commands, insist: onlyTtl } : { seen, commands, verify, insist: () => !item && !has });
    const removal = item && remove && {
      ...this.action('Remove', { seen, commands: ({ size }) => [remove(key, item, size)], verify, insist: () => !read }),
      question: `Remove ${clipped(item.name, 200)}?`,
      news: 'Removed',
    };
    const title = !whole && el('h3', { class: 'name' }, item ? clipped(item.name, 1000) : `New ${TYPES[type]?.unit}`);
    this.form.say();
    this.form.root.classList.toggle('element', !whole);
    this.form.show(
      [title, ...nodes, changes && el('div', { class: 'bar' }, this.expiry.root)],
      changes ? [save, whole ? this.deletion(seen) : removal] : [],
      !whole && button('Close', () => this.close()),
      item && !item.fields && download(item.name || key, item.value),
    );
    this.form.root.scrollIntoView({ block: 'nearest' });
  }

  /**
   * @param {() => import('./redis.js').Key} seen
   * @returns {Action}
   */
  deletion(seen) {
    const { key } = this.found;
    const insist = () => confirm('This key was changed by someone else meanwhile. Delete it anyway?');
    return { ...this.action('Delete key', { seen, commands: () => [['DEL', key]], insist }), question: `Delete ${clipped(key, 200)}?`, news: 'Deleted' };
  }

  /**
   * @param {string} label
   * @param {import('./revision.js').Change} change
   * @returns {Action}
   */
  action(label, change) {
    return { label, ...atRevision(this.options.db, change), after: () => this.reload() };
  }

  /** Shows what a change has made of the key. */
  async reload() {
    const existed = this.found.revision > 0;
    await this.refresh().catch((error) => fill(this.facts, failure(error)));
    this.expiry = this.newExpiry();
    this.close();
    if (this.order.search || this.found.revision > 0) {
      await this.turn(this.cursors);
    }
    if (existed !== this.found.revision > 0) {
      this.root.dispatchEvent(new Event(NAMES_CHANGED));
    }
  }
}
