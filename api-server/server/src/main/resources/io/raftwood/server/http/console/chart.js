import { el, fill } from './dom.js';

/**
 * Values at equal distances in time; null where none is known.
 *
 * @typedef {{name: string, values: (number | null)[], kind?: 'bad' | 'warn'}} Line
 */

/**
 * What the charts of a page share. Times are seconds since 1970.
 *
 * @typedef {object} Axis
 * @property {number} from the left edge
 * @property {number} start of the first value
 * @property {number} step
 * @property {number} end of the last value, and the right edge
 * @property {{time: number, text: string}[]} marks
 * @property {{from: number, to: number, text: string}[]} bands
 */

/**
 * @typedef {object} Chart
 * @property {string} title
 * @property {(value: number) => string} format
 * @property {number} least the top of the scale while all values are below it
 * @property {boolean} [binary] whether round numbers are powers of 1024
 * @property {Line[]} lines
 */

const WIDTH = 1000;
const HEIGHT = 100;
const COLOURS = 5;

/**
 * A line chart that takes the width of its place. Its legend has the values at one time.
 *
 * @param {Chart} chart
 * @param {Axis} axis
 * @param {(time?: number) => void} point called with the time under the pointer
 */
export function lineChart(chart, axis, point) {
  const top = ceiling(Math.max(chart.least, ...chart.lines.map(({ values }) => 1.05 * Math.max(...values.map(Number)))), chart.binary);
  const x = (/** @type {number} */ time) => +((WIDTH * (time - axis.from)) / (axis.end - axis.from)).toFixed(1);
  const y = (/** @type {number} */ value) => +(HEIGHT * (1 - value / top)).toFixed(1);
  const colour = (/** @type {Line} */ line, /** @type {number} */ i) => line.kind ?? `series-${i % COLOURS}`;
  const cursor = svg('path', { class: 'cursor' });
  const plot = svg(
    'svg',
    { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': chart.title },
    svg('path', { class: 'grid', d: [0, top / 2, top].map((value) => `M0 ${y(value)}H${WIDTH}`).join('') }),
    ...axis.bands.map(({ from, to, text }) => svg('path', { class: 'outage', d: `M${x(from)} 0H${x(to)}V${HEIGHT}H${x(from)}z` }, svg('title', {}, text))),
    ...axis.marks.map(({ time, text }) => svg('path', { class: 'election', d: `M${x(time)} 0V${HEIGHT}` }, svg('title', {}, text))),
    ...chart.lines.flatMap((line, i) =>
      runs(line.values, (value, index) => [x(axis.start + index * axis.step), y(value)]).flatMap((run) => [
        svg('path', { class: 'area ' + colour(line, i), d: `M${run[0]?.[0]} ${HEIGHT}L${run.join(' ')}V${HEIGHT}` }),
        svg('path', { class: 'line ' + colour(line, i), d: `M${run.join(' ')}h0` }),
      ]),
    ),
    cursor,
  );
  plot.addEventListener('pointerleave', () => point());
  plot.addEventListener('pointermove', ({ clientX }) => {
    const { left, width } = plot.getBoundingClientRect();
    point(axis.from + ((clientX - left) / width) * (axis.end - axis.from));
  });
  const when = el('span', { class: 'quiet' });
  const legend = el('ul', { class: 'legend' });
  /** @param {number} [time] absent: the newest */
  const show = (time) => {
    const index = Math.round(((time ?? axis.end) - axis.start) / axis.step);
    const shown = axis.start + index * axis.step;
    cursor.setAttribute('d', time ? `M${x(shown)} 0V${HEIGHT}` : '');
    fill(when, time && clock(shown, true));
    fill(
      legend,
      chart.lines.map((line, i) =>
        el('li', {}, el('i', { class: colour(line, i) }), line.name + ' ', el('b', {}, known(line.values[index], chart.format))),
      ),
    );
  };
  const element = el(
    'figure',
    { class: 'chart' },
    el('figcaption', {}, el('b', {}, chart.title), when),
    el('div', { class: 'values', 'aria-hidden': 'true' }, [top, top / 2, 0].map((value) => el('span', {}, chart.format(value)))),
    plot,
    el('div', { class: 'times', 'aria-hidden': 'true' }, [axis.from, (axis.from + axis.end) / 2, axis.end].map((time) => el('span', {}, clock(time, axis.end - axis.from < 600)))),
    legend,
  );
  return { element, show };
}

/**
 * @param {number | null | undefined} value
 * @param {(value: number) => string} format
 */
export function known(value, format) {
  return typeof value === 'number' ? format(value) : '–';
}

/**
 * @param {number} time
 * @param {boolean} seconds
 */
export function clock(time, seconds) {
  return new Date(time * 1000).toTimeString().slice(0, seconds ? 8 : 5);
}

/**
 * The points of each stretch without a gap.
 *
 * @param {(number | null)[]} values
 * @param {(value: number, index: number) => [number, number]} place
 */
function runs(values, place) {
  /** @type {[number, number][][]} */
  const found = [[]];
  values.forEach((value, index) => (value === null ? found.push([]) : found.at(-1)?.push(place(value, index))));
  return found.filter((run) => run.length > 0);
}

/**
 * The next round number whose half is round too.
 *
 * @param {number} value
 * @param {boolean} [binary]
 */
function ceiling(value, binary) {
  const unit = binary ? 1024 ** Math.floor(Math.log2(value) / 10) : 1;
  const power = unit * 10 ** Math.floor(Math.log10(value / unit));
  return power * ([1, 2, 3, 4, 6, 8].find((factor) => factor * power >= value) ?? 10);
}

/**
 * @template {keyof SVGElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 */
function svg(tag, attributes, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, value));
  made.append(...children);
  return made;
}
