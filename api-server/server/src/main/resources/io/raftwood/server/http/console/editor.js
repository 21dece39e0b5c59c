import { beginning, indented, ofArray, ofHex, ofText, shown, size, toArray, toHex, toText } from './bytes.js';
import { el, fill, labelled } from './dom.js';

/** Beyond this a value is shown in part, and replaced by files only. */
const EDITED_BYTES = 256 * 1024;

/** The largest body that a node takes. */
const FILE_BYTES = 32 * 1024 * 1024;

/**
 * Indented JSON is only read: to store it would change bytes that nobody has edited.
 *
 * @type {Record<string, {show: (value: string) => string | undefined, read?: (text: string) => string | undefined}>}
 */
const FORMATS = {
  text: { show: toText, read: ofText },
  hex: { show: toHex, read: ofHex },
  JSON: { show: (value) => (/^\s*[[{]/.test(value) ? indented(toText(value) ?? '') : undefined) },
};

/** A value in one of its formats. A format is offered only if it shows every byte. */
export class Editor {
  /**
   * @param {string} value
   * @param {boolean} writable
   */
  constructor(value, writable) {
    this.writable = writable;
    this.bytes = value;
    this.format = '';
    /** What the area had before anything was typed. */
    this.text = '';
    this.area = el('textarea', { spellcheck: 'false', autocapitalize: 'off' });
    this.choice = el('select', { name: 'format', change: () => this.turn() });
    this.file = el('input', { type: 'file', change: () => void this.readFile() });
    /** @type {string | undefined} why the chosen file is not the value */
    this.unread = undefined;
    this.note = el('p', { class: 'quiet note' });
    this.load(value);
  }

  /**
   * The area with its controls. A score has none.
   *
   * @param {string} label
   * @param {number} [rows]
   */
  field(label, rows = 8) {
    const plain = label === 'Score';
    this.area.rows = plain ? 1 : rows;
    const controls = el('div', { class: 'bar' }, labelled('Format', this.choice), this.writable && labelled('From a file', this.file));
    return el('div', { class: 'value' }, labelled(label, this.area), this.note, !plain && controls);
  }

  /**
   * @param {string} bytes
   * @param {string} [wanted] the format, if it is possible
   */
  load(bytes, wanted = this.writable ? 'text' : 'JSON') {
    const part = beginning(bytes, EDITED_BYTES);
    const texts = Object.entries(FORMATS).flatMap(([format, { show }]) => {
      const text = show(part);
      // An area would lose these two.
      return text === undefined || /[\r\0]/.test(text) ? [] : [{ format, text }];
    });
    const { format = 'hex', text = '' } = texts.find((one) => one.format === wanted) ?? texts[0] ?? {};
    Object.assign(this, { bytes, format, text });
    fill(this.choice, texts.map((one) => el('option', { selected: one.format === format }, one.format)));
    this.area.value = text;
    this.area.readOnly = !this.writable || part !== bytes || !FORMATS[format]?.read;
    const cut = part !== bytes && `The first ${size(EDITED_BYTES)} of ${size(bytes.length)}.`;
    fill(this.note, cut || (this.writable && this.area.readOnly && 'Indented for reading. Choose the format “text” to edit it.'));
  }

  /** Goes over to the chosen format, with what was typed. */
  turn() {
    try {
      this.load(this.value(), this.choice.value);
    } catch (error) {
      this.choice.value = this.format;
      fill(this.note, /** @type {Error} */ (error).message);
    }
  }

  async readFile() {
    const file = this.file.files?.[0];
    this.unread = file && (file.size > FILE_BYTES ? `The file has more than ${size(FILE_BYTES)}.` : 'The file has not been read.');
    if (file && file.size <= FILE_BYTES) {
      this.load(ofArray(new Uint8Array(await file.arrayBuffer())));
      this.unread = undefined;
      this.area.dispatchEvent(new Event('input'));
    }
  }

  /** The bytes to store. */
  value() {
    const bytes = this.area.value === this.text ? this.bytes : FORMATS[this.format]?.read?.(this.area.value);
    if (this.unread || bytes === undefined) {
      throw new Error(this.unread ?? `This is not valid ${this.format}.`);
    }
    return bytes;
  }
}

/**
 * @param {string} name
 * @param {string} value
 */
export function download(name, value) {
  const link = el('a', { href: '#', download: shown(name).replace(/[^\w.-]+/g, '_') || 'value' }, 'Download');
  link.addEventListener('click', () => {
    // With a type, no browser takes the value for a page and runs it.
    const url = URL.createObjectURL(new Blob([toArray(value)], { type: 'application/octet-stream' }));
    link.href = url;
    setTimeout(() => URL.revokeObjectURL(url), 10_000);
  });
  return link;
}
