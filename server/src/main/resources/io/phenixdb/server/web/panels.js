import {h} from './dom.js';

/** A titled box of the dashboard. */
export function panel(title, body) {
  return h('section', {class: 'panel'}, h('h2', {}, title), body);
}

/** A table with column names and rows of cells. */
export function table(names, rows) {
  return h('table', {}, h('thead', {}, h('tr', {}, names.map(name => h('th', {scope: 'col'}, name)))),
    h('tbody', {}, rows.map(row => h('tr', {}, row.map(cell => h('td', {}, cell))))));
}

/** The sum of a column. */
export function total(rows, name) {
  return rows.reduce((all, row) => all + Number(row[name]), 0);
}

/** A share from 0 to 1 as people read it. */
export function percentText(share) {
  return `${(100 * share).toFixed(1)} %`;
}

/** Shows in an element why its query has failed. */
export function showFailure(element, error) {
  element.replaceChildren(h('p', {class: 'hint'}, error.message));
}
