import {svg, timeTicks, valueAxis} from './axes.js';
import {second} from './colours.js';
import {h} from './dom.js';

const MARGIN = {left: 64, right: 16, top: 12, bottom: 28};
const TICK_PIXELS = 130;
const MOST_DOTS = 200;
const MOST_ALARMS = 500;
/** The score of ANOMALY_SCORE from which a row is marked. */
const ALARM = 0.5;

/** Whether a column has dates, times or timestamps. */
export function isMoment({kind, type}) {
  return kind === 'text' && /^(date|time(stamp)?(tz)?)\b/.test(type);
}

/** Milliseconds of a date, time or timestamp as the server writes it. */
export function millisOf(text) {
  const moment = /^\d+:/.test(text) ? `1970-01-01T${text}` : text.replace(' ', 'T');
  const zone = /[+-]\d\d$/.test(moment) && moment.includes('T') ? `${moment}:00` : moment;
  return Date.parse(/T.*([+-]\d\d:\d\d|Z)$/.test(zone) || !zone.includes('T') ? zone : `${zone}Z`);
}

/** What is drawn around a value, by the names of columns: the parts of a forecast, and a score. */
export function companionsOf(columns) {
  const named = pattern => columns.findIndex(column => column.kind === 'number' && pattern.test(column.name));
  return {
    forecast: named(/^forecast$/i),
    lower: named(/^lower_bound$/i),
    upper: named(/^upper_bound$/i),
    naive: named(/^naive$/i),
    score: named(/anomaly/i),
  };
}

/**
 * Rows as lines over time, a line a group. `chosen` has the columns `x`, `value` and `colour`;
 * `colour(group)` is that of a line. Pointing shows the nearest row. Returns `{element, count,
 * remark}`, where the remark warns of a line that joins several series.
 */
export function timeline({columns, rows}, chosen, colour) {
  const parts = {value: chosen.value, ...companionsOf(columns)};
  const drawn = Object.keys(parts).filter(part => parts[part] >= 0 && (part === 'value' || parts[part] !== chosen.value));
  const points = rows
    .map(row => ({
      row,
      time: millisOf(row[chosen.x] ?? ''),
      group: chosen.colour < 0 ? null : row[chosen.colour],
      ...Object.fromEntries(drawn.map(part => [part, row[parts[part]] === null ? NaN : Number(row[parts[part]])])),
    }))
    .filter(point => Number.isFinite(point.time))
    .sort((a, b) => a.time - b.time);
  const note = h('div', {class: 'drawing-note', role: 'status', hidden: true});
  const element = h('div', {class: 'chart'});
  const about = ({row}) => [chosen.x, chosen.colour, ...drawn.map(part => parts[part])]
    .filter(column => column >= 0 && (row[column] !== null || column === chosen.colour))
    .map(column => `${columns[column].name}: ${row[column] ?? 'NULL'}`).join('\n');
  new ResizeObserver(() => {
    const {clientWidth: width, clientHeight: height} = element;
    const box = {left: MARGIN.left, right: width - MARGIN.right, top: MARGIN.top, bottom: height - MARGIN.bottom};
    const scales = box.right > box.left && box.bottom > box.top && scalesOf(points, points[0]?.row[chosen.x], box);
    if (scales) {
      const label = `${columns[chosen.value].name} by ${columns[chosen.x].name}, ${points.length} values`;
      const picture = svg('svg', {role: 'img', 'aria-label': label, width, height}, ...scales.marks,
        ...[...Map.groupBy(points, point => point.group)].flatMap(([group, line]) => painted(line, colour(group), scales)));
      note.hidden = true;
      follow(picture, note, points, scales, about);
      element.replaceChildren(picture, note);
    }
  }).observe(element);
  const repeated = new Set(points.map(({group, time}) => `${time} ${group}`)).size < points.length;
  const remark = repeated ? 'Several rows of a line have the same time. Choose the column that tells them apart as Colour.' : null;
  return {element, count: points.length, remark};
}

const heightsOf = point => [point.value, point.forecast, point.lower, point.upper, point.naive].filter(Number.isFinite);

/** `{x(time), y(value), marks}`, or null when there is no number. Times are named as the first one is. */
function scalesOf(points, firstText, box) {
  const heights = points.flatMap(heightsOf);
  if (heights.length === 0) {
    return null;
  }
  const {y, marks} = valueAxis(heights.reduce((a, b) => Math.min(a, b)), heights.reduce((a, b) => Math.max(a, b)), box);
  const [first, last] = [points[0].time, points.at(-1).time];
  const x = time => box.left + ((time - first) / (last - first || 1)) * (box.right - box.left);
  const offset = millisOf(firstText.replace(/(?<=:\d\d(\.\d+)?)[+-][\d:]+$/, '')) - first;
  const most = Math.max(1, (box.right - box.left) / TICK_PIXELS);
  for (const [clock, text] of timeTicks(first + offset, last + offset, most, !/^\d+:/.test(firstText))) {
    const at = x(clock - offset);
    marks.push(
      svg('line', {class: 'grid-line', x1: at, x2: at, y1: box.top, y2: box.bottom + 4}),
      svg('text', {class: 'time', x: at, y: box.bottom + 18, 'text-anchor': at > box.right - 30 ? 'end' : 'middle'}, text));
  }
  return {x, y, marks};
}

/** The stretches of a line in which some parts are all numbers: a NULL is a gap. */
function stretches(line, ...parts) {
  const all = [[]];
  for (const point of line) {
    if (parts.every(part => Number.isFinite(point[part]))) {
      all.at(-1).push(point);
    } else if (all.at(-1).length > 0) {
      all.push([]);
    }
  }
  return all.filter(stretch => stretch.length > 0);
}

/** The pixels of a part: of each column of them the lowest and the highest, so that no spike is lost. */
export function thinned(stretch, part, {x, y}) {
  return [...Map.groupBy(stretch, point => Math.round(x(point.time))).values()].flatMap(column => {
    const low = column.reduce((a, b) => (b[part] < a[part] ? b : a));
    const high = column.reduce((a, b) => (b[part] > a[part] ? b : a));
    return column.filter(point => point === low || point === high)
      .map(point => `${x(point.time).toFixed(1)},${y(point[part]).toFixed(1)}`);
  });
}

function painted(line, colour, scales) {
  const band = stretches(line, 'lower', 'upper')
    .map(stretch => `M${[...thinned(stretch, 'upper', scales), ...thinned(stretch, 'lower', scales).reverse()].join(' ')}Z`);
  // A stretch of one row is a dot, by the round end of a line without length.
  const path = part => stretches(line, part).map(stretch => `M${thinned(stretch, part, scales).join(' ')}h0`).join('');
  const dot = (point, attributes) => svg('circle', {cx: scales.x(point.time), cy: scales.y(point.value), ...attributes});
  // Behind the measurements of a single series, what is foretold has a colour of its own.
  const foretold = 'forecast' in line[0] && line[0].group === null ? second : colour;
  const known = line.filter(point => Number.isFinite(point.value));
  return [
    ...(band.length > 0 ? [svg('path', {class: 'band', d: band.join(''), fill: foretold})] : []),
    ...['naive', 'forecast', 'value'].filter(part => part in line[0])
      .map(part => svg('path', {class: `line of-${part}`, d: path(part), stroke: part === 'value' ? colour : foretold})),
    ...(line.length > MOST_DOTS ? [] : known.map(point => dot(point, {r: 2.5, fill: colour}))),
    ...known.filter(point => point.score >= ALARM).slice(0, MOST_ALARMS).map(point => dot(point, {class: 'alarm', r: 6})),
  ];
}

/** Shows beside the mouse the row that is nearest to it. */
function follow(picture, note, points, {x, y}, about) {
  picture.addEventListener('mouseleave', () => {
    note.hidden = true;
  });
  picture.addEventListener('mousemove', event => {
    const {left, top, width, height} = picture.getBoundingClientRect();
    const [mouseX, mouseY] = [event.clientX - left, event.clientY - top];
    let [nearest, least] = [null, Infinity];
    for (const point of points) {
      const across = 4 * Math.abs(x(point.time) - mouseX);
      const distance = across < least ? across + Math.abs(y(heightsOf(point)[0]) - mouseY) : Infinity;
      if (distance < least) {
        [nearest, least] = [point, distance];
      }
    }
    note.hidden = false;
    note.textContent = about(nearest);
    note.style.left = `${mouseX + 14 + note.offsetWidth > width ? mouseX - 14 - note.offsetWidth : mouseX + 14}px`;
    note.style.top = `${Math.max(0, Math.min(mouseY + 14, height - note.offsetHeight))}px`;
  });
}
