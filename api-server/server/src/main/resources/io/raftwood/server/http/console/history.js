import { json } from './api.js';
import { size } from './bytes.js';
import { clock, known, lineChart } from './chart.js';
import { el, fill, table } from './dom.js';
import { address, repeatedly } from './screen.js';

/**
 * The response of `/metrics/history`.
 *
 * @typedef {(number | null)[]} Series
 *
 * @typedef {object} History
 * @property {number} start
 * @property {number} step
 * @property {Series} httpPerSecond
 * @property {Series} redisPerSecond
 * @property {Series} failedPerSecond
 * @property {Series} rejectedPerSecond
 * @property {Series} p50Millis
 * @property {Series} p99Millis
 * @property {Series} keys
 * @property {Series} httpConnections
 * @property {Series} redisConnections
 * @property {Record<string, Series>} lagEntries
 * @property {Record<string, Series>} dataBytes
 * @property {{time: number, group: string, term: number, leader: string}[]} elections
 */

const MINUTES = [5, 15, 60];
const ELECTIONS_LISTED = 5;
const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 }).format;
const whole = new Intl.NumberFormat('en').format;
const millis = (/** @type {number} */ value) => (value < 1000 ? `${compact(value)} ms` : `${compact(value / 1000)} s`);

/** @param {import('./screen.js').Screen} screen */
function minutesOf({ params }) {
  return MINUTES.find((choice) => String(choice) === params.minutes) ?? 60;
}

/** @param {import('./screen.js').Screen} screen */
export function historyRequest(screen) {
  return { path: '/metrics/history', query: { seconds: minutesOf(screen) * 60 }, signal: screen.signal };
}

/**
 * Keeps the cluster's figures and charts up to date in `charts`, and its elections in `elections`.
 *
 * @param {import('./screen.js').Screen} screen
 * @param {HTMLElement} charts
 * @param {HTMLElement} elections
 * @param {(node: string) => boolean} isMember
 */
export function followHistory(screen, charts, elections, isMember) {
  const minutes = minutesOf(screen);
  const choices = MINUTES.map((choice) =>
    el('a', { href: address('', { minutes: String(choice) }), 'aria-current': choice === minutes && 'true' }, choice < 60 ? `${choice} min` : '1 hour'),
  );
  const tiles = el('dl', { class: 'tiles' });
  const grid = el('div', { class: 'charts' });
  const key = el('span', { class: 'quiet' }, el('i', { class: 'outage' }), 'Node down', el('i', { class: 'election' }), 'Leader election');
  fill(charts, tiles, el('div', { class: 'bar range' }, el('nav', { 'aria-label': 'Time range' }, choices), key), grid);
  /** @type {ReturnType<typeof lineChart>[]} */
  let drawn = [];
  /** @type {number | undefined} */
  let pointed;
  const point = (/** @type {number | undefined} */ time) => {
    pointed = time;
    drawn.forEach(({ show }) => show(time));
  };
  void repeatedly(screen, 5, grid, async () => {
    /** @type {History} */
    const history = await json(historyRequest(screen)).catch((error) => {
      // Old figures must not pass for the present.
      fill(tiles);
      throw error;
    });
    if (history.keys.length === 0) {
      fill(grid, el('p', { class: 'quiet' }, 'The first samples arrive within ten seconds.'));
      return;
    }
    const shared = { ...axis(history), bands: outages(history, isMember) };
    drawn = chartsOf(history).map((chart) => lineChart(chart, shared, point));
    point(pointed);
    fill(tiles, figures(history).map(([name, value]) => el('div', {}, el('dt', {}, name), el('dd', {}, value))));
    fill(grid, drawn.map(({ element }) => element));
    fill(elections, el('h2', {}, 'Leader elections'), electionTable(history));
  });
}

/**
 * A young cluster fills the charts with what it has, rather than with an empty hour.
 *
 * @param {History} history
 */
function axis({ start, step, keys, elections }) {
  const end = start + (keys.length - 1) * step;
  const from = Math.min(start, end - 60);
  const marks = elections.map(({ time, group, leader }) => ({
    time: Math.min(end, Math.max(from, time)),
    text: `${clock(time, true)}: ${leader} became leader of ${group}`,
  }));
  return { from, start, step, end, marks };
}

/**
 * When nodes took no samples. One that has yet to join, or has been removed, is not down.
 *
 * @param {History} history
 * @param {(node: string) => boolean} isMember
 */
function outages({ start, step, lagEntries }, isMember) {
  return Object.entries(lagEntries).flatMap(([node, values]) => {
    const gaps = [...values.map((value) => (value === null ? '-' : 'x')).join('').matchAll(/x-+/g)];
    return gaps
      .map(({ 0: gap = '', index = 0 }) => ({ first: index, last: index + gap.length - 1 }))
      .filter(({ last }) => last < values.length - 1 || isMember(node))
      .map(({ first, last }) => ({ from: start + first * step, to: start + last * step, text: `${node} was down or unreachable` }));
  });
}

/**
 * @param {History} history
 * @returns {import('./chart.js').Chart[]}
 */
function chartsOf(history) {
  const lines = (/** @type {Record<string, Series>} */ named) => Object.entries(named).map(([name, values]) => ({ name, values }));
  const byProtocol = (/** @type {Series} */ redis, /** @type {Series} */ http) => lines({ Redis: redis, HTTP: http });
  return [
    { title: 'Requests per second', format: compact, least: 2, lines: byProtocol(history.redisPerSecond, history.httpPerSecond) },
    { title: 'Latency', format: millis, least: 1, lines: lines({ p50: history.p50Millis, p99: history.p99Millis }) },
    {
      title: 'Errors per second',
      format: compact,
      least: 1,
      lines: [
        { name: 'Server errors', values: history.failedPerSecond, kind: 'bad' },
        { name: 'Client errors', values: history.rejectedPerSecond, kind: 'warn' },
      ],
    },
    { title: 'Replication lag in log entries', format: compact, least: 10, lines: lines(history.lagEntries) },
    { title: 'Data size', format: size, least: 1 << 20, binary: true, lines: lines(history.dataBytes) },
    { title: 'Connections', format: compact, least: 10, lines: byProtocol(history.redisConnections, history.httpConnections) },
  ];
}

/**
 * @param {History} history
 * @returns {[string, string][]}
 */
function figures(history) {
  const sum = (/** @type {Series[]} */ ...all) => all.reduce((total, series) => total + (series.at(-1) ?? 0), 0);
  const largest = Math.max(...Object.values(history.dataBytes).map((series) => sum(series)));
  return [
    ['Keys', known(history.keys.at(-1), whole)],
    ['Data per node', size(largest)],
    ['Connections', whole(sum(history.redisConnections, history.httpConnections))],
    ['Requests/s', compact(sum(history.redisPerSecond, history.httpPerSecond))],
    ['Latency p99', known(history.p99Millis.at(-1), millis)],
    ['Server errors/s', compact(sum(history.failedPerSecond))],
  ];
}

/** @param {History} history */
function electionTable({ elections }) {
  const newest = elections.slice(-ELECTIONS_LISTED).reverse();
  const rows = newest.map(({ time, group, leader, term }) => [clock(time, true), group, leader, term]);
  return table(['Time', 'Group', 'New leader', 'Term'], rows, 'None in this time range.');
}
