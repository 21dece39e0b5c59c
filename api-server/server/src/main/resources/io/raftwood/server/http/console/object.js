import { curl, mayChange, session } from './api.js';
import { clipped, ofText, shown } from './bytes.js';
import { button, choice, commands, el, failure, fill, mark, table } from './dom.js';
import { groups } from './groups.js';
import { readPage } from './page.js';
import { download, Editor, NAMES_CHANGED } from './record.js';
import { describe, inQuotes, redis, sizeOf, TYPES, unlessChanged } from './redis.js';
import { howToChange, repeatedly } from './screen.js';
import { expires, timeLeft, withTime } from './time.js';
import { COMMANDS, PAGE } from './types.js';

/** @typedef {import('./types.js').Item} Item */

/** The event at a key's element when it was read anew. Its detail is the key. */
export const KEY_READ = 'key-read';

/** How often a change of one element is tried while other elements of its key change. */
const ATTEMPTS = 10;

const HIDDEN = '•••';

/**
 * The seconds in a TTL field; empty for none.
 *
 * @param {HTMLInputElement} input
 */
function typedSeconds(input) {
  const typed = input.value.trim().replace(/^0+/, '');
  if (!/^\d*$/.test(typed)) {
    throw new Error('The TTL is a whole number of seconds, or empty for none.');
  }
  return typed;
}

/** @param {Item} [item] */
function secondsLeft(item) {
  return item?.ttl !== undefined && item.ttl > 0 ? String(item.ttl) : '';
}

/**
 * The options of `HSETEX` for a field's form; none if a plain write will do.
 *
 * @param {HTMLInputElement} input
 * @param {Item} [item]
 */
function expiryOptions(input, item) {
  const typed = typedSeconds(input);
  if (item?.ttl !== undefined && typed === secondsLeft(item)) {
    return ['KEEPTTL'];
  }
  return typed ? ['EX', typed] : undefined;
}

/** A key that is read by Redis commands, a page at a time, and again whenever it changes. */
export class ObjectView {
  /**
   * @param {HTMLElement} root
   * @param {import('./redis.js').Key} found with the revision 0 if it is to be made
   * @param {import('./redis.js').Options} options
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
    this.equivalent = el('div');
    this.form = el('div', { class: 'element' });
    this.message = el('div', { 'aria-live': 'polite' });
  }

  async show() {
    const { key, type, revision } = this.found;
    const follow = el('input', { type: 'checkbox', checked: true });
    fill(
      this.root,
      el('h2', { class: 'name' }, clipped(key, 1000), ' ', el('span', { class: 'type ' + type }, TYPES[type]?.name)),
      this.facts,
      this.order.search && this.searchForm(follow),
      this.form,
      this.message,
      this.page,
      this.groups,
      mayChange('write') ? this.keyActions() : howToChange('write', 'change or delete it'),
      this.equivalent,
    );
    this.showCommand();
    if (revision === 0) {
      this.edit();
    }
    await this.turn(['']);
    const screen = { root: this.root, params: {}, signal: this.options.signal };
    void repeatedly(screen, 1, this.facts, async () => (follow.checked ? this.refresh() : undefined));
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
      this.showCommand();
      find(event);
    });
    return el(
      'form',
      { class: 'bar', submit: find },
      orders.length > 1 && order,
      el('label', {}, meaning, ' ', search),
      el('button', {}, 'Go'),
      el('label', {}, follow, ' Auto-refresh'),
      this.writable() && button(`Add ${TYPES[this.found.type]?.unit}`, () => this.edit()),
    );
  }

  showCommand() {
    const words = this.order.page(this.found.key, '', '', PAGE).map((word) => (/^[\w:*+.-]+$/.test(word) ? word : inQuotes(word)));
    const body = `'${words.join(' ').replaceAll("'", '\\x27')}'`;
    fill(this.equivalent, commands(curl({ method: 'POST', path: '/redis', query: { db: this.options.db } }, body)));
  }

  writable() {
    return mayChange('write') && !session.hidden;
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
    this.cursors = cursors;
    try {
      const { items, next } = await readPage(this.found, this.order, this.search, cursors[cursors.length - 1] ?? '', this.options);
      if (reading !== this.reading) {
        return;
      }
      if (!this.order.search) {
        this.edit(items[0]);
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
    const value = el('span', { class: 'text' }, session.hidden ? HIDDEN : text ?? clipped(this.formatted(item), 200));
    const name = button(clipped(item.name, 200) || '(empty)', () => this.edit(item), 'name');
    return [item.fields ? withTime(item.name, name) : name, value].slice(0, this.type.heads.length);
  }

  /**
   * Shows an element in full, or the form for a new one.
   *
   * @param {Item} [item]
   */
  edit(item) {
    fill(this.message);
    if (session.hidden) {
      fill(this.form, el('p', {}, 'Values are hidden.'));
      return;
    }
    const { named, valued, write, remove } = this.type;
    const { search } = this.order;
    const writable = this.writable() && (!item || write !== undefined);
    const editor = new Editor(item ? this.formatted(item) : '', writable);
    editor.area.rows = valued === 'Score' ? 1 : search ? 5 : 9;
    const name = el('input', { name: 'element', autocomplete: 'off' });
    const ttl = el('input', { name: 'field-ttl', value: secondsLeft(item), inputmode: 'numeric', size: 8 });
    const save = async () => {
      const value = await editor.value();
      const expiry = expiryOptions(ttl, item);
      await (item && write
        ? this.change(item, () => write(this.found.key, { ...item, value, expiry }))
        : this.add({ name: ofText(name.value), value, expiry }));
    };
    const drop = () => item && remove && confirm(`Remove ${clipped(item.name, 200)}?`) &&
      this.attempt('Removed', () => this.change(item, (size) => remove(this.found.key, item, size)));
    const fields = item?.fields?.slice(0, PAGE).flatMap(([field, value]) => [
      el('h3', { class: 'name' }, clipped(field, 200), ' ', download({ key: field }, value)),
      new Editor(value, false).root,
    ]);
    fill(
      this.form,
      search && el('h3', { class: 'name' }, item ? clipped(item.name, 1000) : `New ${TYPES[this.found.type]?.unit}`),
      !item && named && el('label', {}, named + ' ', name),
      fields ?? editor.root,
      writable && this.found.type === 'hash' && el('div', { class: 'bar' }, el('label', {}, 'TTL of the field in seconds ', ttl)),
      writable && valued === 'Value' && el('div', { class: 'bar' }, el('label', {}, 'Value from a file ', editor.file)),
      el(
        'div',
        { class: 'bar' },
        writable && button('Save', () => this.attempt('Saved', save), 'main'),
        this.writable() && item && remove && button('Remove', drop, 'danger'),
        search && button('Close', () => fill(this.form)),
        item && !fields && download({ key: item.name || this.found.key }, item.value),
      ),
    );
    this.form.scrollIntoView({ block: 'nearest' });
  }

  /** @param {Item} item */
  async add(item) {
    const { key, revision } = this.found;
    const command = this.type.add(key, item);
    const done = await (revision === 0 ? unlessChanged(key, 0, [command], this.options) : this.run(command));
    if (!done?.[0]) {
      throw new Error('It already exists. Open it to change it.');
    }
  }

  /** @param {string[]} command */
  run(command) {
    return redis([command], { ...this.options, changes: true });
  }

  /**
   * Changes an element that still is as the reader saw it. The key's revision guards the time
   * between that check and the change.
   *
   * @param {Item} item
   * @param {(size: number) => string[]} command
   */
  async change(item, command) {
    const { key } = this.found;
    if (!this.type.read) {
      await this.run(command(0));
      return;
    }
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const [now] = await describe([key], this.options);
      const [value] = await redis([this.type.read(key, item)], this.options);
      if (!now || value !== item.value) {
        throw new Error('This was changed by someone else. Nothing was overwritten. Open it again.');
      }
      if (await unlessChanged(key, now.revision, [command(now.size)], this.options)) {
        return;
      }
    }
    throw new Error('Other clients keep changing this key. Nothing was changed. Try again.');
  }

  /**
   * Makes a change and says how it ended.
   *
   * @param {string} news
   * @param {() => Promise<unknown>} change
   */
  async attempt(news, change) {
    const existed = this.found.revision > 0;
    try {
      await change();
    } catch (error) {
      fill(this.message, failure(error));
      this.message.scrollIntoView({ block: 'nearest' });
      return;
    }
    fill(this.form);
    await this.refresh().catch((error) => fill(this.facts, failure(error)));
    if (this.order.search || this.found.revision > 0) {
      await this.turn(this.cursors);
    }
    fill(this.message, mark('good', news));
    if (existed !== this.found.revision > 0) {
      this.root.dispatchEvent(new Event(NAMES_CHANGED));
    }
  }

  keyActions() {
    const { key } = this.found;
    const seconds = el('input', { name: 'ttl', value: this.found.ttl, inputmode: 'numeric', size: 8 });
    /**
     * @param {string[]} command
     * @param {number} revision that the reader saw
     */
    const guarded = async (command, revision) => {
      if (!(await unlessChanged(key, revision, [command], this.options))) {
        if (!confirm('This key was changed by someone else meanwhile. Continue anyway?')) {
          throw new Error('This key was changed by someone else. Nothing was changed.');
        }
        await this.run(command);
      }
    };
    const expire = async () => {
      const typed = typedSeconds(seconds);
      await guarded(typed ? ['EXPIRE', key, typed] : ['PERSIST', key], this.found.revision);
    };
    const drop = () => {
      const { revision } = this.found;
      return confirm(`Delete ${shown(key)}?`) && this.attempt('Deleted', () => guarded(['DEL', key], revision));
    };
    return el(
      'div',
      { class: 'bar' },
      el('label', {}, 'TTL in seconds ', seconds),
      button('Set TTL', () => this.attempt('Saved', expire)),
      button('Delete key', drop, 'danger'),
    );
  }
}
