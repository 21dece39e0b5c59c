/**
 * Names and values are bytes. Here they are strings with one character for each byte, as `atob`
 * makes them, so that they can be compared and cut like text.
 */

const CHUNK = 8192;

/** @param {Uint8Array} array */
export function ofArray(array) {
  let text = '';
  for (let i = 0; i < array.length; i += CHUNK) {
    // Spreading would go through an iterator, byte by byte.
    text += Reflect.apply(String.fromCharCode, undefined, array.subarray(i, i + CHUNK));
  }
  return text;
}

/** @param {string} bytes */
export function toArray(bytes) {
  return new Uint8Array(bytes.length).map((_, i) => bytes.charCodeAt(i));
}

/**
 * The UTF-8 bytes of what somebody typed.
 *
 * @param {string} text
 */
export function ofText(text) {
  return ofArray(new TextEncoder().encode(text));
}

/**
 * The text of UTF-8 bytes; undefined if they are something else.
 *
 * @param {string} bytes
 */
export function toText(bytes) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(toArray(bytes));
  } catch {
    return undefined;
  }
}

/**
 * Something to read: bytes that are no text become `\xNN`.
 *
 * @param {string} bytes
 */
export function shown(bytes) {
  const text = toText(bytes);
  const escaped = (/** @type {string} */ char) =>
    '\\x' + char.charCodeAt(0).toString(16).padStart(2, '0');
  return text === undefined
    ? bytes.replace(/[^ -~]/g, escaped)
    : text.replace(/[\x00-\x1f\x7f]/g, escaped);
}

/**
 * Percent-encoded, for a request line or a shell's single quotes.
 *
 * @param {string} bytes
 */
export function quoted(bytes) {
  return bytes.replace(
    /[^A-Za-z0-9_.~:/,-]/g,
    (char) => '%' + char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0'),
  );
}

/** @param {string} text */
export function unquoted(text) {
  return text.replace(/%([0-9A-Fa-f]{2})/g, (_, hex) => String.fromCharCode(parseInt(hex, 16)));
}

/**
 * At most `length` bytes. A character that is cut in two would make text look like something else.
 *
 * @param {string} bytes
 * @param {number} length
 */
export function beginning(bytes, length) {
  return bytes.length <= length ? bytes : bytes.slice(0, length).replace(/[\xc0-\xff][\x80-\xbf]{0,3}$/, '');
}

/**
 * The beginning of something long, to read.
 *
 * @param {string} bytes
 * @param {number} length
 */
export function clipped(bytes, length) {
  return shown(beginning(bytes, length)) + (bytes.length > length ? ' ...' : '');
}

/**
 * Sixteen bytes a line.
 *
 * @param {string} bytes
 */
export function toHex(bytes) {
  let text = '';
  for (let i = 0; i < bytes.length; i++) {
    const end = i + 1 === bytes.length ? '' : i % 16 === 15 ? '\n' : ' ';
    text += bytes.charCodeAt(i).toString(16).padStart(2, '0') + end;
  }
  return text;
}

/**
 * The bytes of hexadecimal digits; undefined if something else is among them.
 *
 * @param {string} text
 */
export function ofHex(text) {
  const digits = text.replace(/\s+/g, '');
  return /^([0-9A-Fa-f]{2})*$/.test(digits)
    ? (digits.match(/../g) ?? []).map((pair) => String.fromCharCode(parseInt(pair, 16))).join('')
    : undefined;
}

/**
 * JSON with one member a line, its numbers and texts untouched; undefined if it is no JSON.
 *
 * @param {string} text
 */
export function indented(text) {
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  let depth = 0;
  let out = '';
  const line = () => '\n' + '  '.repeat(depth);
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|[[\]{},:]|[^\s"[\]{},:]+/g)) {
    if (token === '}' || token === ']') {
      depth--;
      out = /[[{]$/.test(out.trimEnd()) ? out.trimEnd() + token : out + line() + token;
    } else if (token === '{' || token === '[') {
      depth++;
      out += token + line();
    } else {
      out += token === ',' ? ',' + line() : token === ':' ? ': ' : token;
    }
  }
  return out;
}

/** @param {number} count */
export function size(count) {
  const units = [count === 1 ? 'byte' : 'bytes', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = count < 1024 ? 0 : Math.min(4, Math.floor(Math.log2(count) / 10));
  const number = count / 1024 ** power;
  return `${power === 0 || number >= 100 ? Math.round(number) : number.toFixed(1)} ${units[power]}`;
}
