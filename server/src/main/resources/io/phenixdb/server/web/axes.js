const TICKS = 5;
const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];
const MONTH = 30.4375 * DAY;
/** Weeks begin on a Monday, and 1970 began on a Thursday. */
const FIRST_MONDAY = 4 * DAY;

const TIME_STEPS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[SECOND, MINUTE].flatMap(unit => [1, 2, 5, 10, 15, 30].map(count => count * unit)),
  ...[1, 2, 3, 6, 12].map(count => count * HOUR),
  ...[1, 2, 7, 14].map(count => count * DAY),
];

/** Makes an SVG element. */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...children);
  return element;
}

/** The next of 1, 2, 5, 10, 20, ... */
function roundStep(least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].find(one => one * power >= least) * power;
}

/**
 * An axis of round numbers around two values, for a box `{left, right, top, bottom}` of pixels.
 * Returns `{y(value), marks}`.
 */
export function valueAxis(lowest, highest, box) {
  const ticks = Math.max(2, Math.min(TICKS, Math.floor((box.bottom - box.top) / 30)));
  const spread = Math.max(highest / ticks - lowest / ticks, Math.abs(highest) * 1e-9);
  const unit = roundStep(highest > lowest ? spread : Math.abs(highest) / ticks || 1);
  const least = Math.floor(lowest / unit);
  const steps = Math.max(1, Math.ceil(highest / unit) - least);
  const y = value => box.bottom - ((value / unit - least) / steps) * (box.bottom - box.top);
  const marks = [];
  for (let tick = 0; tick <= steps; tick++) {
    const value = (least + tick) * unit;
    const long = Math.abs(value) >= 1e7 || (value !== 0 && Math.abs(value) < 1e-4);
    const text = value.toLocaleString('en', {maximumSignificantDigits: long ? 4 : 8, notation: long ? 'scientific' : 'standard'});
    marks.push(
      svg('line', {class: 'grid-line', x1: box.left, x2: box.right, y1: y(value), y2: y(value)}),
      svg('text', {x: box.left - 8, y: y(value) + 4, 'text-anchor': 'end'}, text));
  }
  return {y, marks};
}

/**
 * At most about so many round times from one to another, as `[milliseconds, text]`. Times are those
 * of a clock, counted as if it showed UTC; `dated` is false for times of day.
 */
export function timeTicks(first, last, most, dated) {
  const least = (last - first) / most;
  const step = TIME_STEPS.find(one => one >= least);
  const times = step ? evenTimes(first, last, step) : monthTimes(first, last, least / MONTH);
  return times.map((time, i) => {
    const [day, clock] = new Date(time).toISOString().split('T');
    if (!step || (dated && step >= DAY)) {
      return [time, step ? day : day.slice(0, least > 6 * MONTH ? -6 : -3)];
    }
    const text = clock.slice(0, step >= MINUTE ? 5 : step >= SECOND ? 8 : 12);
    const newDay = i === 0 || Math.floor(time / DAY) !== Math.floor(times[i - 1] / DAY);
    return [time, dated && newDay ? `${day.slice(-5)} ${text}` : text];
  });
}

function evenTimes(first, last, step) {
  const origin = step >= 7 * DAY ? FIRST_MONDAY : 0;
  const times = [];
  for (let time = origin + Math.ceil((first - origin) / step) * step; time <= last; time += step) {
    times.push(time);
  }
  return times;
}

function monthTimes(first, last, leastMonths) {
  const step = [1, 2, 3, 6, 12].find(one => one >= leastMonths) ?? 12 * roundStep(leastMonths / 12);
  const timeOf = month => new Date(0).setUTCFullYear(Math.floor(month / 12), month % 12);
  const times = [];
  for (let month = Math.floor((new Date(first).getUTCFullYear() * 12) / step) * step; timeOf(month) <= last; month += step) {
    if (timeOf(month) >= first) {
      times.push(timeOf(month));
    }
  }
  return times;
}
