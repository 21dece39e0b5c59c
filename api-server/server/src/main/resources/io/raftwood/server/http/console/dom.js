/** @typedef {Node | string | number | false | undefined} Child */

/**
 * An element. What is stored reaches the page only as text nodes and attributes, never as markup.
 *
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, string | number | boolean | EventListener | undefined>} [attributes]
 * @param {...(Child | Child[])} children
 * @returns {HTMLElementTagNameMap[T]}
 */
export function el(tag, attributes = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      made.addEventListener(name, value);
    } else if (value !== undefined && value !== false) {
      made.setAttribute(name, value === true ? '' : String(value));
    }
  }
  fill(made, ...children);
  return made;
}

/**
 * Replaces what an element holds.
 *
 * @param {Element} element
 * @param {...(Child | Child[])} children
 */
export function fill(element, ...children) {
  const shown = children.flat().filter((child) => child !== undefined && child !== false);
  element.replaceChildren(...shown.map((child) => (child instanceof Node ? child : String(child))));
}

/**
 * As {@link fill}, unless it would show the same: then whatever has the focus keeps it.
 *
 * @param {Element} element
 * @param {...(Child | Child[])} children
 */
export function renew(element, ...children) {
  const next = el('div');
  fill(next, ...children);
  if (next.textContent !== element.textContent) {
    element.replaceChildren(...next.childNodes);
  }
}

/**
 * A table. On a phone, a row of more than four cells wraps, and each cell has its own label.
 *
 * @param {string[]} heads
 * @param {Child[][]} rows
 * @param {string} [empty] what to say without rows
 */
export function table(heads, rows, empty = 'Nothing.') {
  if (rows.length === 0) {
    return el('p', { class: 'quiet' }, empty);
  }
  return el(
    'div',
    { class: 'scroll' },
    el(
      'table',
      { class: heads.length > 4 && 'wide' },
      el('thead', {}, el('tr', {}, heads.map((head) => el('th', { scope: 'col' }, head)))),
      el('tbody', {}, rows.map((row) => el('tr', {}, row.map((cell, i) => el('td', { 'data-label': heads[i] }, cell))))),
    ),
  );
}

/**
 * A word with a sign, so that colour is never all there is.
 *
 * @param {'good' | 'bad' | 'quiet'} kind
 * @param {string} text
 */
export function mark(kind, text) {
  const sign = { good: '✓ ', bad: '✗ ', quiet: '' }[kind];
  return el('span', { class: kind }, sign + text);
}

/**
 * @param {string} label
 * @param {() => unknown} press
 * @param {string} [kind]
 */
export function button(label, press, kind) {
  return el('button', { type: 'button', class: kind, click: () => void press() }, label);
}

/**
 * @param {string} name
 * @param {string[][]} options each a value and, if that is something else, its label
 * @param {string} chosen
 */
export function choice(name, options, chosen) {
  return el('select', { name }, options.map(([value, label]) => el('option', { value, selected: value === chosen }, label ?? value)));
}

/**
 * @param {string} label
 * @param {HTMLElement} field
 */
export function labelled(label, field) {
  return el('label', {}, label + ' ', field);
}

export function loading() {
  return el('p', { class: 'quiet busy' }, 'Loading ...');
}

/**
 * Offers the next page, if there is one.
 *
 * @param {HTMLElement} pages
 * @param {unknown} next
 * @param {() => Promise<void>} show
 */
export function more(pages, next, show) {
  if (next) {
    const press = button('More', async () => {
      const waiting = loading();
      press.replaceWith(waiting);
      await show().catch((error) => pages.append(failure(error)));
      waiting.remove();
    });
    pages.append(press);
  }
}

/** Whether values are hidden, in front of an audience. */
let hidden = false;

/** @type {WeakMap<Element, () => void>} */
const secrets = new WeakMap();

/**
 * What leaves the page while values are hidden. It returns as it was, with all that was typed in it.
 *
 * @param {Child} content
 * @param {string} [mask]
 */
export function secret(content, mask = '•••') {
  const place = el('span', { class: 'secret' });
  const show = () => fill(place, hidden ? mask : content);
  secrets.set(place, show);
  show();
  return place;
}

/** @param {boolean} hide */
export function hideValues(hide) {
  hidden = hide;
  document.querySelectorAll('.secret').forEach((place) => secrets.get(place)?.());
}

/** @param {unknown} error */
export function failure(error) {
  const text = error instanceof Error ? error.message : String(error);
  return el('p', { class: 'bad', role: 'alert' }, '✗ ' + text);
}
