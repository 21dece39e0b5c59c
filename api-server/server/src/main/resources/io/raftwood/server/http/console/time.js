import { el } from './dom.js';

/** @type {[string, number][]} */
const UNITS = [['year', 365 * 86400], ['day', 86400], ['hour', 3600], ['minute', 60]];

/** Stream IDs outside these years are taken for an application's own numbers. */
const ID_YEARS = { from: 2000, to: 2100 };

/**
 * A duration in words, rounded to the largest unit of which it has two.
 *
 * @param {number} seconds
 */
export function duration(seconds) {
  const [unit, length] = UNITS.find(([, length]) => seconds >= 2 * length) ?? ['second', 1];
  const count = Math.round(seconds / length);
  return `${count.toLocaleString('en')} ${unit}${count === 1 ? '' : 's'}`;
}

/**
 * A TTL in words, and in seconds too if the words are rounded.
 *
 * @param {number} seconds
 */
export function timeLeft(seconds) {
  const words = duration(seconds);
  return words.includes('second') ? words : `${words} (${seconds.toLocaleString('en')} s)`;
}

/** @param {number} [ttl] in seconds */
export function expires(ttl) {
  return ttl === undefined ? 'never expires' : `expires in ${timeLeft(ttl)}`;
}

/**
 * A stream ID with its time, in the browser's time zone.
 *
 * @param {string} id
 * @param {Node | string} [label] what stands for the ID
 */
export function withTime(id, label = id) {
  const date = new Date(parseInt(id, 10));
  const isTime = date.getUTCFullYear() >= ID_YEARS.from && date.getUTCFullYear() < ID_YEARS.to;
  return el('span', { class: 'id' }, label, isTime && [' ', el('time', { datetime: date.toISOString() }, date.toLocaleString())]);
}
