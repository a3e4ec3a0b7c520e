/** Colours that are told apart on light and dark ground, also by most who see few colours. */
const palette = ['#4e79d8', '#e8743b', '#19a979', '#c84b9f', '#b59a1a', '#13a4b4', '#945ecf', '#8c6d46', '#d64550', '#6c8893'];

/** The colour of a drawing with a single one. */
export const single = palette[0];

/** The colour beside it. */
export const second = palette[1];

/** What stands for values that have no colour of their own. */
export const grey = '#8a8f98';

/**
 * Colours by a column: one a value, or a scale from blue to red for many numbers. The colours of
 * many other values repeat, and have no legend.
 * Returns `{colour(value), legend: [[text, colour]]}`.
 */
export function coloursOf(values, isNumber) {
  const distinct = [...new Set(values.filter(value => value !== null && value !== undefined))];
  if (distinct.length <= palette.length) {
    const known = new Map(distinct.sort().map((value, i) => [value, palette[i]]));
    return {colour: value => known.get(value) ?? grey, legend: [...known]};
  }
  if (!isNumber) {
    const repeating = new Map(distinct.map((value, i) => [value, palette[i % palette.length]]));
    return {colour: value => repeating.get(value) ?? grey, legend: []};
  }
  const numbers = distinct.map(Number).filter(Number.isFinite);
  const least = numbers.reduce((a, b) => Math.min(a, b), Infinity);
  const most = numbers.reduce((a, b) => Math.max(a, b), -Infinity);
  const colour = value =>
    value === null ? grey : `hsl(${220 - 210 * ((Number(value) - least) / (most - least || 1))} 70% 52%)`;
  return {colour, legend: [[String(least), colour(least)], [String(most), colour(most)]]};
}

/** The column that tells rows apart best: a text with few values, else none. */
export function groupingColumn({columns, rows}) {
  const counts = columns.map((column, i) =>
    column.kind === 'text' || column.kind === 'boolean' ? new Set(rows.map(row => row[i])).size : 0);
  return counts.findIndex(count => count > 1 && count <= palette.length);
}
