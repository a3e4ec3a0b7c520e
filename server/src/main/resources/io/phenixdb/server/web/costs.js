import {svg, timeTicks, valueAxis} from './axes.js';
import {bytesText, countText, h, timeText} from './dom.js';
import {panel, showFailure, table, total} from './panels.js';

const PERIOD_MILLIS = 60_000;
const CHART = {width: 420, height: 170};
const BOX = {left: 70, right: CHART.width - 24, top: 10, bottom: CHART.height - 28};

const queries = {
  costs: 'SELECT * FROM sys.costs ORDER BY hourly_cost DESC, disk_bytes + memory_bytes DESC',
  forecast: `SELECT as_of, kind, memory_bytes + disk_bytes + object_store_bytes AS bytes,
    disk_free_bytes, hourly_cost FROM sys.cost_forecast ORDER BY as_of`,
  placement: 'SELECT * FROM sys.placement',
};

const goalNames = {current: 'As it is', cost: 'Least cost', latency: 'Least latency'};

/** Costs and energy, their forecast, and the placements by cost; read once a minute. */
export class CostPanels {
  #costs = h('div', {class: 'panel-body costs'});
  #forecast = h('div', {class: 'panel-body'});
  #placement = h('div', {class: 'panel-body'});
  #readAt = -Infinity;

  elements = [
    panel('Costs and energy', this.#costs),
    panel('Forecast', this.#forecast),
    panel('Placement by cost', this.#placement),
  ];

  async refresh(connection) {
    if (performance.now() - this.#readAt < PERIOD_MILLIS) {
      return;
    }
    this.#readAt = performance.now();
    const parts = [
      [this.#costs, queries.costs, costs],
      [this.#forecast, queries.forecast, forecast],
      [this.#placement, queries.placement, placement],
    ];
    for (const [element, query, draw] of parts) {
      try {
        element.replaceChildren(...draw(await connection.rows(query)));
      } catch (e) {
        showFailure(element, e);
      }
    }
  }
}

function amountText(amount) {
  return Number(amount).toLocaleString('en', {maximumSignificantDigits: 3});
}

function costs(rows) {
  const cells = some => [
    ...['memory_bytes', 'disk_bytes', 'object_store_bytes'].map(name => bytesText(total(some, name))),
    total(some, 'cpu_cores').toFixed(3),
    `${total(some, 'watts').toFixed(2)}\u00a0W`,
    amountText(total(some, 'hourly_cost')),
    some.some(row => row.forecast_hourly_cost !== null) ? amountText(total(some, 'forecast_hourly_cost')) : '',
  ];
  const power = rows[0]?.energy_source === 'rapl' ? 'Power (RAPL)' : 'Power (estimate)';
  const full = rows[0]?.disk_full_at;
  return [
    table(['Schema', 'Role', 'Memory', 'Disk', 'Object store', 'Cores', power, 'Cost an hour', 'In 30 days'], [
      ...rows.map(row => [row.schema_name, row.role_name, ...cells([row])]),
      ['Total', '', ...cells(rows)].map(text => h('b', {}, text)),
    ]),
    full ? h('p', {class: 'hint'}, `At the current rate, the disk is full on ${full.slice(0, 10)}.`) : '',
    total(rows, 'hourly_cost') > 0 ? '' : h('p', {class: 'hint'},
      "Set prices with ALTER SYSTEM, for example SET disk_price_per_gib = '0.08'."),
  ];
}

function forecast(rows) {
  if (!rows.some(row => row.kind === 'forecast')) {
    return [h('p', {class: 'hint'}, 'A forecast needs three hourly samples of the sizes.')];
  }
  return [h('div', {class: 'trends'},
    bytesChart('Size', rows, 'bytes'),
    trendChart('Cost an hour', rows, row => Number(row.hourly_cost)),
    rows[0].disk_free_bytes === null ? null : bytesChart('Free disk', rows, 'disk_free_bytes'))];
}

function bytesChart(title, rows, name) {
  const most = Math.max(...rows.map(row => Number(row[name])));
  const [unit, bytes] = most >= 2 ** 30 ? ['GB', 2 ** 30] : ['MB', 2 ** 20];
  return trendChart(`${title}, ${unit}`, rows, row => Number(row[name]) / bytes);
}

/** The measured values as a line, which the forecast continues with dashes. */
function trendChart(title, rows, valueOf) {
  const timeOf = row => Date.parse(`${row.as_of.slice(0, 19).replace(' ', 'T')}Z`);
  const [first, last] = [timeOf(rows[0]), timeOf(rows.at(-1))];
  const x = time => BOX.left + ((time - first) / (last - first)) * (BOX.right - BOX.left);
  const {y, marks} = valueAxis(0, Math.max(...rows.map(valueOf)), BOX);
  const line = (kind, some) => svg('polyline', {
    class: kind, points: some.map(row => `${x(timeOf(row))},${y(valueOf(row))}`).join(' '),
  });
  const now = rows.findLastIndex(row => row.kind === 'measured');
  const days = timeTicks(first, last, 5, true).map(([time, text]) =>
    svg('text', {x: x(time), y: BOX.bottom + 18, 'text-anchor': 'middle'}, text.slice(5)));
  return h('figure', {}, h('figcaption', {}, title),
    svg('svg', {role: 'img', 'aria-label': title, viewBox: `0 0 ${CHART.width} ${CHART.height}`},
      ...marks, ...days, line('measured', rows.slice(0, now + 1)), line('forecast', rows.slice(now))));
}

function placement(rows) {
  return [table(['Goal', 'Cost an hour', 'Uncached read', 'Limit', 'Moves'],
    [...Map.groupBy(rows, row => row.goal)].map(([goal, moves]) => [
      goalNames[goal],
      amountText(moves[0].hourly_cost),
      timeText(Number(moves[0].read_millis)),
      goal === 'current' ? '' : moves[0].feasible === 'true' ? 'met' : h('b', {class: 'failed'}, 'not met'),
      h('div', {}, moves.filter(move => move.table_name !== null).map(move => h('div', {},
        `${move.table_name.replace(/^main\./, '')}: ${countText(move.row_count)} rows from ${move.tier} to ${move.target}`))),
    ]))];
}
