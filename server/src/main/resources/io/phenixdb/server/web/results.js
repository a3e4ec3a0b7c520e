import {drawChart, findChart, previewSeries} from './chart.js';
import {separated} from './clipboard.js';
import {errorBox} from './dialog.js';
import {bytesText, button, countText, h, timeText} from './dom.js';
import {download, exported} from './download.js';
import {Grid} from './grid.js';
import {drawNetwork, findEdges} from './network.js';
import {drawPlan} from './plan.js';
import {drawProfile} from './profile.js';
import {Progress} from './progress.js';
import {Rows} from './rows.js';
import {drawVectors} from './vectors.js';
import {openViewer, readable} from './viewer.js';

/** What a statement gave: its rows, and drawings where the columns allow them. */
export function resultView(answer, connection, statement, sql) {
  if (!answer.columns) {
    return h('div', {class: 'result'}, outcome(answer), warnings(answer));
  }
  const rows = new Rows(answer, connection, statement, sql);
  const progress = new Progress(connection);
  const plan = planOf(rows);
  const views = [];
  if (plan) {
    views.push(['Plan', () => drawPlan(plan)]);
  }
  const chart = findChart(rows);
  views.push(['Rows', () => rowsView(rows, progress, previewSeries(rows, chart))]);
  if (rows.rows.length > 1) {
    views.push(['Profile', () => drawProfile(rows)]);
  }
  if (rows.rows.length > 1 && rows.columns.some(column => column.kind === 'vector')) {
    views.push(['Vectors', () => drawVectors(rows)]);
  }
  if (chart) {
    views.push(['Chart', () => drawChart(rows, chart)]);
  }
  if (findEdges(rows)) {
    views.push(['Graph', () => drawNetwork(rows)]);
  }
  return h('div', {class: 'result'}, warnings(answer), failureOf(rows), tabs(views, rows, toolbar(rows, answer, progress)));
}

function planOf({columns, rows}) {
  if (columns.length !== 1 || rows.length !== 1 || !rows[0][0]?.startsWith('{\n  "operator"')) {
    return null;
  }
  return JSON.parse(rows[0][0]);
}

function outcome({tag, updateCount, micros}) {
  const rows = updateCount > 0 || /^(INSERT|UPDATE|DELETE|MERGE|COPY)$/.test(tag) ? `${countText(updateCount)} row${updateCount === 1 ? '' : 's'}` : 'Done';
  return h('p', {class: 'outcome'}, `${rows} in ${timeText(micros / 1000)}`);
}

function warnings(answer) {
  return answer.warnings.length === 0 ? null :
    h('ul', {class: 'warnings'}, answer.warnings.map(text => h('li', {}, text)));
}

/** Views of which one is shown. Each is made when it is chosen, unless it has the current rows. */
function tabs(views, rows, beside) {
  const panel = h('div', {class: 'tab-panel', role: 'tabpanel'});
  const made = new Map();
  const choose = chosen => {
    if (made.get(chosen)?.version !== rows.version) {
      made.set(chosen, {element: views[chosen][1](), version: rows.version});
    }
    panel.replaceChildren(made.get(chosen).element);
    buttons.forEach((one, i) => {
      one.setAttribute('aria-selected', String(i === chosen));
      one.tabIndex = i === chosen ? 0 : -1;
    });
  };
  const buttons = views.map(([name], i) => button(name, () => choose(i), {role: 'tab'}));
  const list = h('div', {
    class: 'tabs',
    role: 'tablist',
    onKeydown: event => {
      const step = {ArrowLeft: -1, ArrowRight: 1}[event.key];
      const focused = buttons.indexOf(document.activeElement);
      if (step && focused >= 0) {
        const next = (focused + step + views.length) % views.length;
        buttons[next].focus();
        choose(next);
      }
    },
  }, buttons);
  choose(0);
  return [h('div', {class: 'tab-bar'}, list, beside), panel];
}

/** Shows why the last request for rows has failed, until another succeeds. */
function failureOf(rows) {
  const element = h('div', {});
  rows.addEventListener('change', () => element.replaceChildren(rows.failure === null ? '' :
    errorBox({state: rows.failure.state, message: `The request for rows has failed. ${rows.failure.message}`},
      rows.failure.state === '08006' ? button('Try again', () => rows.next().catch(() => {})) : null)));
  return element;
}

/** Does some work on all rows, unless other work is running. The toolbar shows how it goes. */
async function onAllRows(label, progress, work) {
  if (!progress.isBusy) {
    progress.tell(await progress.during(label, work).catch(e => e.message) ?? '');
  }
}

function toolbar(rows, answer, progress) {
  const count = h('span', {class: 'count', role: 'status'});
  const show = () => {
    const loaded = countText(rows.rows.length);
    const size = !rows.more ? loaded : rows.total === null ? `${loaded}+` : `${loaded} of ${countText(rows.total)}`;
    count.textContent = `${size} row${size === '1' ? '' : 's'} · ${timeText(answer.micros / 1000)}`;
    countAll.hidden = rows.total !== null;
  };
  const readAll = () => progress.follow(rows.statement, rows.count());
  const countAll = button('Count', () => onAllRows('Counting', progress, readAll), {title: 'Count all rows of the result'});
  const save = format => onAllRows('Saving', progress, async cancelled => {
    await readAll().catch(() => Promise.reject(new Error('Nothing was saved.')));
    const blob = await exported(rows, format, progress, cancelled);
    download(blob, `result.${format}`);
    return `Saved all rows (${bytesText(blob.size)})`;
  });
  const copy = () => onAllRows('Copying', progress, async () => {
    await navigator.clipboard.writeText(separated([rows.columns.map(({name}) => name), ...rows.rows], ','));
    return `${countText(rows.rows.length)} rows copied as CSV`;
  });
  rows.addEventListener('change', show);
  show();
  return h('div', {class: 'toolbar'}, progress.status, progress.cancelButton, count, countAll,
    button('Copy', copy, {title: 'Copy the rows that are loaded as CSV'}),
    button('CSV', () => save('csv'), {title: 'Save all rows as CSV'}),
    button('JSON', () => save('json'), {title: 'Save all rows as JSON'}));
}

function rowsView(rows, progress, preview) {
  const value = h('pre', {class: 'value', tabIndex: 0, 'aria-label': 'Value of the current cell', hidden: true});
  let loading = false;
  const grid = new Grid(rows, {
    onNeedRows: async () => {
      if (rows.canLoad && !loading && !rows.failure) {
        loading = true;
        await rows.next().catch(() => {}); // It is shown above the rows.
        loading = false;
        grid.refresh();
      }
    },
    onSort: column => onAllRows('Sorting', progress, () => progress.follow(rows.statement, rows.sortBy(column))),
    onCell: (column, text) => {
      value.hidden = text === null || text === undefined || (text.length <= 40 && !text.includes('\n'));
      value.textContent = value.hidden ? '' : readable(text, column.kind);
    },
    onOpen: (column, text) => openViewer(column.name, text, column.kind),
  });
  rows.addEventListener('change', () => grid.refresh());
  return h('div', {class: 'rows'}, preview, grid.element, value);
}
