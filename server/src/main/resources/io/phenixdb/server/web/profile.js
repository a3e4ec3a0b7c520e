import {countText, h} from './dom.js';
import {restOf} from './rows.js';
import {isMoment, millisOf} from './timeline.js';

const BINS = 16;
const COMMON_VALUES = 5;
const SHOWN_CHARACTERS = 60;

/** Statistics of each column over the rows that are loaded, with its distribution. */
export function drawProfile(result) {
  const panel = h('div', {class: 'drawing-panel'});
  const draw = () => panel.replaceChildren(
    h('div', {class: 'drawing-bar'}, restOf(result, result.rows.length, draw)),
    h('div', {class: 'profile'}, h('table', {},
      h('thead', {}, h('tr', {}, ['Column', 'NULL', 'Distinct', 'Minimum', 'Maximum', 'Mean', 'Distribution']
        .map(title => h('th', {scope: 'col'}, title)))),
      h('tbody', {}, result.columns.map((column, i) => profileOf(column, result.rows.map(row => row[i])))))));
  draw();
  return panel;
}

function profileOf(column, all) {
  const values = all.filter(value => value !== null);
  const counts = new Map();
  values.forEach(value => counts.set(value, (counts.get(value) ?? 0) + 1));
  const position = scaleOf(column);
  const points = position === null ? [] : values
    .map(text => ({text, at: position(text)}))
    .filter(point => !Number.isNaN(point.at))
    .sort((a, b) => a.at - b.at || a.text.localeCompare(b.text, 'en', {numeric: true}) * Math.sign(a.at));
  const finite = points.filter(point => Number.isFinite(point.at));
  const mean = column.kind === 'number' && values.length > 0
    ? values.reduce((sum, text) => sum + Number(text) / values.length, 0) : null;
  const nulls = all.length - values.length;
  return h('tr', {},
    h('th', {scope: 'row'}, h('b', {}, column.name), ' ', h('small', {}, column.type)),
    [
      nulls === 0 ? '0' : `${countText(nulls)} (${(100 * nulls / all.length).toFixed(1)} %)`,
      countText(counts.size),
      points[0]?.text ?? '',
      points.at(-1)?.text ?? '',
      mean === null ? '' : String(Math.abs(mean) < 1e6 ? Number(mean.toPrecision(6)) : Number(mean.toFixed(1))),
      counts.size > COMMON_VALUES && finite.at(-1)?.at > finite[0]?.at ? histogram(finite) : commonValues(counts, all.length),
    ].map(content => h('td', {}, content)));
}

/** The position of a value on an axis; null for types that have none. */
function scaleOf(column) {
  if (column.kind === 'number') {
    return Number;
  }
  return isMoment(column) ? text => ({'infinity': Infinity, '-infinity': -Infinity})[text] ?? millisOf(text) : null;
}

function histogram(points) {
  const least = points[0].at;
  const width = points.at(-1).at / BINS - least / BINS;
  const bins = Map.groupBy(points, point => Math.min(BINS - 1, Math.floor((point.at - least) / width)));
  const most = Math.max(...[...bins.values()].map(bin => bin.length));
  return h('div', {class: 'histogram'}, Array.from({length: BINS}, (_, i) => {
    const bin = bins.get(i) ?? [];
    const bar = h('span', {title: bin.length === 0 ? null : `${bin[0].text} to ${bin.at(-1).text}: ${countText(bin.length)}`});
    bar.style.height = bin.length === 0 ? '0' : `max(1px, ${100 * bin.length / most}%)`;
    return bar;
  }));
}

function commonValues(counts, rows) {
  const common = [...counts].sort((a, b) => b[1] - a[1]).slice(0, COMMON_VALUES);
  return h('ul', {class: 'common'}, common.map(([value, count]) => {
    const item = h('li', {}, h('span', {}, value.slice(0, SHOWN_CHARACTERS)), h('small', {}, countText(count)));
    item.style.backgroundSize = `${100 * count / rows}% 100%`;
    return item;
  }));
}
