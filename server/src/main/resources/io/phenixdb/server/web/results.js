import {drawChart, findChart, previewSeries} from './chart.js';
import {bytesText, button, countText, h, timeText} from './dom.js';
import {download, exported} from './export.js';
import {Grid} from './grid.js';
import {drawNetwork, findEdges} from './network.js';
import {drawPlan} from './plan.js';
import {drawProfile} from './profile.js';
import {Rows} from './rows.js';
import {drawVectors} from './vectors.js';
import {openViewer, readable} from './viewer.js';

/** What a statement gave: its rows, and drawings where the columns allow them. */
export function resultView(answer, connection, statement, sql) {
  if (!answer.columns) {
    return h('div', {class: 'result'}, outcome(answer), warnings(answer));
  }
  const rows = new Rows(answer, connection, statement, sql);
  const plan = planOf(rows);
  const views = [];
  if (plan) {
    views.push(['Plan', () => drawPlan(plan)]);
  }
  const chart = findChart(rows);
  views.push(['Rows', () => rowsView(rows, previewSeries(rows, chart))]);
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
  return h('div', {class: 'result'}, warnings(answer), tabs(views, toolbar(rows, answer)));
}

function planOf({columns, rows}) {
  if (columns.length !== 1 || rows.length !== 1 || !rows[0][0]?.startsWith('{\n  "operator"')) {
    return null;
  }
  return JSON.parse(rows[0][0]);
}

function outcome({updateCount, micros}) {
  const rows = updateCount > 0 ? `${countText(updateCount)} row${updateCount === 1 ? '' : 's'}` : 'Done';
  return h('p', {class: 'outcome'}, `${rows} in ${timeText(micros / 1000)}`);
}

function warnings(answer) {
  return answer.warnings.length === 0 ? null :
    h('ul', {class: 'warnings'}, answer.warnings.map(text => h('li', {}, text)));
}

/** Views of which one is shown; each is made when it is first chosen. */
export function tabs(views, beside) {
  const panel = h('div', {class: 'tab-panel', role: 'tabpanel'});
  const made = new Map();
  const choose = chosen => {
    if (!made.has(chosen)) {
      made.set(chosen, views[chosen][1]());
    }
    panel.replaceChildren(made.get(chosen));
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

function toolbar(rows, answer) {
  const count = h('span', {class: 'count', role: 'status'});
  const show = () => {
    const kept = rows.rows.length < rows.read ? `, the first ${countText(rows.rows.length)} shown` : '';
    const total = rows.total === null ? '' : ` of ${countText(rows.total)}`;
    count.textContent = `${countText(rows.read)}${rows.more && total === '' ? '+' : ''}${total}` +
      ` row${rows.read === 1 ? '' : 's'}${kept} · ${timeText(answer.micros / 1000)}`;
    countAll.hidden = !rows.more || rows.total !== null || !rows.isQuery;
  };
  const countAll = button('Count', async () => {
    countAll.disabled = true;
    try {
      await rows.count();
      show();
    } catch (e) {
      count.textContent = e.message;
    }
  }, {title: 'Count all rows of the result', hidden: true});
  rows.onChange = show;
  show();
  const save = async format => {
    count.textContent = 'Reading all rows...';
    try {
      const blob = await exported(format, rows.columns, rows.all());
      download(blob, `result.${format}`);
      show();
      count.textContent += ` · ${bytesText(blob.size)} saved`;
    } catch (e) {
      count.textContent = e.message;
    }
  };
  const copy = async () => {
    const blob = await exported('csv', rows.columns, [rows.rows]);
    await navigator.clipboard.writeText(await blob.text());
    count.textContent = `${countText(rows.rows.length)} rows copied as CSV`;
  };
  return h('div', {class: 'toolbar'}, count, countAll,
    button('Copy', copy, {title: 'Copy the rows that are shown as CSV'}),
    button('CSV', () => save('csv'), {title: 'Save all rows as CSV'}),
    button('JSON', () => save('json'), {title: 'Save all rows as JSON'}));
}

function rowsView(rows, preview) {
  const value = h('pre', {class: 'value', tabIndex: 0, 'aria-label': 'Value of the current cell', hidden: true});
  const grid = new Grid(rows.columns, rows.rows, {
    onNeedRows: async () => {
      if (rows.more && !rows.isFull && !rows.reading && !rows.failure) {
        try {
          await rows.next();
        } catch (e) {
          value.hidden = false;
          value.textContent = e.message;
        }
        rows.onChange();
        grid.refresh();
      }
    },
    onSort: async column => {
      await rows.readRest();
      const order = rows.sortBy(column);
      rows.onChange();
      return order;
    },
    onCell: (column, text) => {
      value.hidden = text === null || text === undefined || (text.length <= 40 && !text.includes('\n'));
      value.textContent = value.hidden ? '' : readable(text, column.kind);
    },
    onOpen: (column, text) => openViewer(column.name, text, column.kind),
  });
  return h('div', {class: 'rows'}, preview, grid.element, value);
}
