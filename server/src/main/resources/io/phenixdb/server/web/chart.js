import {svg, valueAxis} from './axes.js';
import {legendOf} from './canvas.js';
import {coloursOf, groupingColumn, single} from './colours.js';
import {h, select, shortText} from './dom.js';
import {restOf} from './rows.js';
import {companionsOf, isMoment, millisOf, timeline} from './timeline.js';

const MOST_BARS = 60;
const MOST_COLOURS = 10;
const LEAST_SERIES_ROWS = 8;
const MARGIN = {left: 64, right: 16, top: 12, bottom: 34};

const isKey = column => /(^|_)id$/i.test(column.name);

/**
 * Columns that make a chart: a moment or a category with a number; null when there are none. Keys
 * are numbers that measure nothing, and so is one that tells series apart.
 */
export function findChart(result) {
  const {columns, rows} = result;
  const moment = columns.findIndex(isMoment);
  const category = columns.findIndex((column, i) => column.kind === 'text' && !isMoment(column) &&
    rows.length <= MOST_BARS && new Set(rows.map(row => row[i])).size === rows.length);
  const x = moment >= 0 ? moment : category;
  const grouping = moment >= 0 ? seriesColumn(result, moment) : groupingColumn(result);
  const colour = grouping === x ? -1 : grouping;
  const {lower, upper, naive, score} = companionsOf(columns);
  const numbers = columns.flatMap((column, i) => (column.kind === 'number' && !isKey(column) && i !== colour ? [i] : []));
  const value = numbers.find(i => ![lower, upper, naive, score].includes(i)) ?? numbers[0] ?? -1;
  return rows.length > 1 && value >= 0 && x >= 0 ? {x, value, colour} : null;
}

/** The column that names series: a text, or a whole number before the last number; else -1. */
function seriesColumn({columns, rows}, moment) {
  const count = key => new Set(rows.map(key)).size;
  const times = count(row => row[moment]);
  const lastNumber = columns.findLastIndex(column => column.kind === 'number' && !isKey(column));
  return columns.findIndex((column, i) => {
    const whole = /^(\w*int|integer)$/.test(column.type) && (isKey(column) || i < lastNumber);
    const text = (column.kind === 'text' || column.kind === 'boolean') && !isMoment(column);
    const values = whole || text ? count(row => row[i]) : Infinity;
    const points = count(row => `${row[i]} ${row[moment]}`);
    if (values > MOST_COLOURS) {
      // So many are series only if each has several rows, at different times.
      return 2 * values <= rows.length && points === rows.length && points > times;
    }
    // Series share their times as a rule; a single one is named before its time.
    return points > times || (text ? values > 1 : i < moment);
  });
}

/** A small picture for above the rows, when they are series in the order of their times; else null. */
export function previewSeries(result, chosen) {
  if (!chosen || !isMoment(result.columns[chosen.x])) {
    return null;
  }
  const timed = result.rows.filter(row => row[chosen.x] !== null);
  const inOrder = line => {
    const times = line.map(row => millisOf(row[chosen.x]));
    const signs = new Set(times.slice(1).map((time, i) => Math.sign(time - times[i])));
    signs.delete(0);
    return signs.size <= 1 && 2 * new Set(times).size > times.length;
  };
  if (timed.length < LEAST_SERIES_ROWS || ![...Map.groupBy(timed, row => row[chosen.colour]).values()].every(inOrder)) {
    return null;
  }
  const {element, count} = timeline(result, chosen, coloursFor(result, chosen).colour);
  const rest = result.more ? `, the first ${count.toLocaleString('en')} rows` : '';
  return h('div', {class: 'preview'}, h('span', {class: 'hint'}, `${result.columns[chosen.value].name}${rest}`), element);
}

/** Rows of a result as lines over time, or as a bar for each category. */
export function drawChart(result, found) {
  const state = {...found};
  const panel = h('div', {class: 'drawing-panel'});
  const rebuild = () => panel.replaceChildren(...view(result, state, rebuild));
  rebuild();
  return panel;
}

function coloursFor({rows}, state) {
  return state.colour < 0 ? {colour: () => single, legend: []} : coloursOf(rows.map(row => row[state.colour]), false);
}

function view(result, state, rebuild) {
  const {columns} = result;
  const {colour, legend} = coloursFor(result, state);
  const {element, count, remark} = (isMoment(columns[state.x]) ? timeline : bars)(result, state, colour);
  const choose = key => value => {
    state[key] = Number(value);
    rebuild();
  };
  const options = wanted => columns.flatMap((column, i) => (wanted(column) ? [[i, column.name]] : []));
  return [
    h('div', {class: 'drawing-bar'},
      select('Value', options(column => column.kind === 'number'), state.value, choose('value')),
      select('Over', options(column => isMoment(column) || column.kind === 'text'), state.x, choose('x')),
      select('Colour', [[-1, 'none'], ...options(column => !isMoment(column) && column.kind !== 'vector')], state.colour, choose('colour')),
      ...restOf(result, count, rebuild), remark && h('span', {class: 'remark'}, remark)),
    element,
    legendOf(legend),
  ];
}

/** A bar for each of the first rows. Returns `{element, count}`. */
function bars({columns, rows}, state, colour) {
  const points = rows.slice(0, MOST_BARS)
    .map(row => ({
      y: row[state.value] === null ? NaN : Number(row[state.value]),
      name: row[state.x] ?? 'NULL',
      group: state.colour < 0 ? null : row[state.colour],
    }))
    .filter(point => Number.isFinite(point.y));
  const element = h('div', {class: 'chart'});
  new ResizeObserver(() => {
    const {clientWidth: width, clientHeight: height} = element;
    if (width > 0 && height > 0 && points.length > 0) {
      const label = `${columns[state.value].name} by ${columns[state.x].name}, ${points.length} values`;
      const box = {left: MARGIN.left, right: width - MARGIN.right, top: MARGIN.top, bottom: height - MARGIN.bottom};
      element.replaceChildren(svg('svg', {role: 'img', 'aria-label': label, width, height}, ...painted(points, colour, box)));
    }
  }).observe(element);
  return {element, count: points.length};
}

function painted(points, colour, box) {
  const heights = points.map(point => point.y);
  const {y, marks} = valueAxis(Math.min(0, ...heights), Math.max(0, ...heights), box);
  const step = (box.right - box.left) / points.length;
  const x = i => box.left + (i + 0.5) * step;
  const every = Math.ceil(90 / step);
  const names = points.flatMap((point, i) => (i % every === 0
    ? [svg('text', {x: x(i), y: box.bottom + 20, 'text-anchor': 'middle'}, shortText(point.name, Math.floor((step * every) / 7.5)))]
    : []));
  const title = point => svg('title', {}, `${point.name}: ${point.y.toLocaleString('en')}${point.group === null ? '' : ` (${point.group})`}`);
  return [...marks, ...names, ...points.map((point, i) => svg('rect', {
    x: x(i) - step * 0.4, width: step * 0.8, y: Math.min(y(point.y), y(0)),
    height: Math.max(1, Math.abs(y(point.y) - y(0))), fill: colour(point.group),
  }, title(point)))];
}
