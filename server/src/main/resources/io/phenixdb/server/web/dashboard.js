import {CostPanels} from './costs.js';
import {DecisionPanel} from './decisions.js';
import {button, bytesText, countText, h, shortText, timeText} from './dom.js';
import {HealthPanels} from './health.js';
import {panel, percentText, showFailure, table, total} from './panels.js';
import {SessionPanels} from './sessions.js';
import {ShardPanel} from './shards.js';

const PERIOD_MILLIS = 2000;
const SAMPLES = 90;
const HEAT_MINUTES = 15;

/** Access events are read as a whole, which takes long when there are many. */
const HEAT_PERIOD_MILLIS = 60_000;
const HEAT_TIMEOUT_MILLIS = 5000;

const queries = {
  nodes: `SELECT n.node_id, n.address, n.role, n.this_node, r.state, r.lag_entries, r.lag_millis
    FROM sys.nodes AS n LEFT JOIN sys.replication AS r ON r.node_id = n.node_id ORDER BY n.node_id`,
  metrics: 'SELECT name, tags, statistic, metric_value FROM sys.metrics',
  tiers: `SELECT schema_name, table_name, tier, row_count, bytes, segments FROM sys.tiers
    ORDER BY schema_name, table_name`,
  heat: `SELECT schema_name, table_name, heat, SUM(row_count) AS row_count, SUM(bytes) AS bytes,
      SUM(lookups) AS lookups, SUM(scans) AS scans
    FROM sys.heat_map_segment GROUP BY 1, 2, 3`,
  cache: `SELECT schema_name, table_name, blocks_hit, blocks_read FROM sys.cache_use
    WHERE blocks_hit + blocks_read > 0 ORDER BY schema_name, table_name`,
  moves: `SELECT moved_at, schema_name, table_name, from_tier, to_tier, row_count, reason,
      expected_saving, observed_saving
    FROM sys.tier_moves ORDER BY moved_at DESC LIMIT 20`,
  top: `SELECT role_name, query, calls, total_exec_time, cpu_time, p50_exec_time, p99_exec_time,
      hot_rows_read + warm_rows_read + cold_rows_read AS rows_read
    FROM pg_catalog.pg_stat_statements WHERE query NOT LIKE '%FROM sys.%'
      AND query NOT LIKE '%pg_stat_statements%' ORDER BY total_exec_time DESC LIMIT 10`,
  slow: `SELECT started_at, elapsed_micros, user_name, sql_state, message, statement_text, plan
    FROM sys.recent_statements ORDER BY started_at DESC LIMIT 50`,
  reads: `SELECT schema_name, table_name, TIMESTAMPDIFF(MINUTE, happened_at, LOCALTIMESTAMP) AS ago,
      SUM(hot_rows) AS hot, SUM(warm_rows) AS warm, SUM(cold_rows) AS cold
    FROM sys.access_events WHERE happened_at > LOCALTIMESTAMP - INTERVAL '${HEAT_MINUTES}' MINUTE
    GROUP BY 1, 2, 3`,
};

/** Figures at the top: a name, how it is computed of two samples, and how it is shown. */
const figures = [
  ['Statements a second', rate('phenix.statements', 'count'), value => value.toFixed(value < 10 ? 1 : 0)],
  ['Slowest 1 % of queries', value('phenix.statements.percentile', 'kind=query,phi=0.99', 1000), timeText],
  ['Commits a second', rate('phenix.commits', 'count'), value => value.toFixed(value < 10 ? 1 : 0)],
  ['Errors a second', rate('phenix.errors', 'count'), value => value.toFixed(1)],
  ['Sessions', value('phenix.sessions.active'), countText],
  ['Memory of new rows', value('phenix.hot.bytes'), bytesText],
  ['Memory of indexes', value('phenix.index.bytes'), bytesText],
  ['Log written a second', rate('phenix.wal.bytes', 'count'), bytesText],
];

function sum(sample, name, statistic) {
  return sample.rows
    .filter(row => row.name === name && (!statistic || row.statistic === statistic))
    .reduce((all, row) => all + Number(row.metric_value), 0);
}

function rate(name, statistic) {
  return (now, before) => (before
    ? Math.max(0, (sum(now, name, statistic) - sum(before, name, statistic)) / ((now.at - before.at) / 1000))
    : 0);
}

function value(name, tags = '', factor = 1) {
  return now => factor * Number(
    now.rows.find(row => row.name === name && row.tags === tags)?.metric_value ?? 0);
}

/** What the server does now, read every two seconds while it is looked at. */
export class Dashboard {
  #connection;
  #superuser;
  #onOpen;
  #before = null;
  #timer = 0;
  #turn = 0;
  #series = figures.map(() => []);
  #cards = h('div', {class: 'cards'});
  #nodes = h('div', {class: 'panel-body'});
  #nodesPanel = panel('Nodes', this.#nodes);
  #tiers = h('div', {class: 'panel-body'});
  #heatMap = h('div', {class: 'panel-body'});
  #moves = h('div', {class: 'panel-body'});
  #top = h('div', {class: 'panel-body'});
  #slow = h('div', {class: 'panel-body'});
  #sessions = new SessionPanels();
  #shards = new ShardPanel();
  #decisions = new DecisionPanel();
  #costs = new CostPanels();
  #health = new HealthPanels();
  #slowKey = '';
  #heat = new Map();
  #heatAt = -Infinity;

  /** Others than superusers get the panels that they may read, and cause no failed statements. */
  constructor(connection, superuser, onOpen) {
    this.#connection = connection;
    this.#superuser = superuser;
    this.#onOpen = onOpen;
    this.element = h('div', {class: 'dashboard'}, this.#cards,
      this.#nodesPanel,
      superuser ? this.#shards.element : null,
      panel('Tables and tiers', this.#tiers),
      ...!superuser ? [h('p', {class: 'hint'}, 'Only superusers see sessions, statements, heat, costs and health.')] : [
        panel('Heat', this.#heatMap),
        panel('Rows that have moved', this.#moves),
        this.#sessions.elements,
        panel('Slow and failed statements', this.#slow),
        panel('Statements by total time', this.#top),
        this.#decisions.element,
        this.#costs.elements,
        this.#health.elements,
      ]);
    document.addEventListener('visibilitychange', () => this.element.isConnected && this.start());
  }

  /** Reads until the element leaves the page or the page is hidden. */
  async start() {
    clearTimeout(this.#timer);
    const turn = ++this.#turn;
    if (!this.element.isConnected || document.hidden) {
      return;
    }
    const parts = [
      [this.#nodes, 'nodes', rows => this.#drawNodes(rows)],
      [this.#cards, 'metrics', rows => this.#drawCards(rows)],
      [this.#tiers, 'tiers', rows => this.#drawTiers(rows)],
      [this.#heatMap, 'heat', rows => this.#drawHeatMap(rows)],
      [this.#moves, 'moves', rows => this.#drawMoves(rows)],
      [this.#slow, 'slow', rows => this.#drawSlow(rows)],
      [this.#top, 'top', rows => this.#drawTop(rows)],
    ];
    for (const [element, query, draw] of parts.filter(([shown]) => shown.isConnected)) {
      try {
        await draw(await this.#connection.rows(queries[query]));
      } catch (e) {
        showFailure(element, e);
      }
    }
    for (const panels of this.#superuser ? [this.#sessions, this.#shards, this.#decisions, this.#costs, this.#health] : []) {
      await panels.refresh(this.#connection);
    }
    if (turn === this.#turn) { // Else a later call goes on.
      this.#timer = setTimeout(() => this.start(), PERIOD_MILLIS);
    }
  }

  /** Nothing is shown of a database that one machine keeps. */
  #drawNodes(rows) {
    this.#nodesPanel.hidden = rows.length === 0;
    const followed = rows.some(row => row.state !== null);
    this.#nodes.replaceChildren(table(['Node', 'Address', 'Role', 'Behind'], rows.map(row => [
      row.this_node === 'true' ? h('b', {}, `${row.node_id} (this one)`) : row.node_id,
      row.address,
      row.role,
      nodeLag(row, followed),
    ])));
  }

  #drawCards(rows) {
    const now = {at: performance.now(), rows};
    this.#cards.replaceChildren(...figures.map(([name, compute, text], i) => {
      const current = compute(now, this.#before);
      const series = this.#series[i];
      series.push(current);
      series.splice(0, series.length - SAMPLES);
      return h('div', {class: 'card'}, h('h3', {}, name), h('strong', {}, text(current)), sparkline(series));
    }));
    this.#before = now;
  }

  async #drawTiers(rows) {
    await this.#readHeat();
    const tables = Map.groupBy(rows, row => `${row.schema_name}.${row.table_name}`);
    const most = Math.max(1, ...[...tables.values()].map(tiers => total(tiers, 'bytes')));
    this.#tiers.replaceChildren(tables.size === 0
      ? h('p', {class: 'hint'}, this.#superuser ? 'No tables yet.' : 'No tables whose rows you may count.')
      : table(['Table', 'Rows', 'Size', 'Where it lies', this.#superuser ? `Rows read in ${HEAT_MINUTES} min` : ''],
        [...tables].map(([name, tiers]) => [
          name.replace(/^main\./, ''),
          countText(total(tiers, 'row_count')),
          bytesText(total(tiers, 'bytes')),
          tierBar(tiers, most),
          this.#superuser ? heatStrip(this.#heat.get(name) ?? []) : '',
        ])));
    if (this.#superuser && this.#heat.size === 0) {
      this.#tiers.append(h('p', {class: 'hint'},
        'Reads are counted once ALTER SYSTEM SET access_events = on has run and the database was opened again.'));
    }
  }

  /** Rows read a minute, by table; what takes too long is not asked for again. */
  async #readHeat() {
    if (!this.#superuser || performance.now() - this.#heatAt < HEAT_PERIOD_MILLIS) {
      return;
    }
    this.#heatAt = performance.now();
    try {
      await this.#connection.execute(`SET statement_timeout = ${HEAT_TIMEOUT_MILLIS}`);
      const rows = await this.#connection.rows(queries.reads).finally(() => this.#connection.execute('RESET statement_timeout'));
      this.#heat = Map.groupBy(rows, row => `${row.schema_name}.${row.table_name}`);
    } catch (e) {
      this.#heatAt = e.state === '57014' ? Infinity : this.#heatAt;
    }
  }

  async #drawHeatMap(rows) {
    const segments = Map.groupBy(rows, row => `${row.schema_name}.${row.table_name}`);
    const tables = await this.#connection.rows(queries.cache);
    this.#heatMap.replaceChildren(tables.length === 0
      ? h('p', {class: 'hint'}, 'No table was read from files yet.')
      : table(['Table', 'Reads that found their block in memory', 'Rows by how often they are read'],
        tables.map(row => [
          `${row.schema_name}.${row.table_name}`.replace(/^main\./, ''),
          percentText(Number(row.blocks_hit) / (Number(row.blocks_hit) + Number(row.blocks_read))),
          heatBar(segments.get(`${row.schema_name}.${row.table_name}`) ?? []),
        ])));
  }

  #drawMoves(rows) {
    this.#moves.replaceChildren(rows.length === 0
      ? h('p', {class: 'hint'}, 'None since the database was opened.')
      : table(['When', 'Table', 'Rows', 'From, to', 'Why', 'Misses to save, saved'], rows.map(row => [
        row.moved_at.slice(0, 19).replace('T', ' '),
        `${row.schema_name}.${row.table_name}`.replace(/^main\./, ''),
        countText(row.row_count),
        row.from_tier === row.to_tier ? row.to_tier : `${row.from_tier}, ${row.to_tier}`,
        row.reason,
        row.expected_saving === null ? '' : `${percentText(Number(row.expected_saving))}, ${
          row.observed_saving === null ? 'not known yet' : percentText(Number(row.observed_saving))}`,
      ])));
  }

  #drawTop(rows) {
    const times = ['total_exec_time', 'cpu_time', 'p50_exec_time', 'p99_exec_time'];
    this.#top.replaceChildren(rows.length === 0
      ? h('p', {class: 'hint'}, 'No statement was counted yet.')
      : table(['Role', 'Calls', 'Total', 'CPU', 'Median', 'p99', 'Rows read', 'Statement'], rows.map(row => [
        row.role_name,
        countText(row.calls),
        ...times.map(name => timeText(Number(row[name]))),
        countText(row.rows_read),
        h('code', {title: row.query}, shortText(row.query, 200)),
      ])));
  }

  #drawSlow(rows) {
    const key = rows.map(row => row.started_at + row.statement_text).join();
    if (key === this.#slowKey && this.#slow.hasChildNodes()) {
      return; // Plans that were opened stay open.
    }
    this.#slowKey = key;
    this.#slow.replaceChildren(rows.length === 0
      ? h('p', {class: 'hint'}, 'None that failed or took longer than log_min_duration_statement.')
      : table(['When', 'Took', 'Statement', ''], rows.map(row => [
        row.started_at.slice(11, 19),
        timeText(Number(row.elapsed_micros) / 1000),
        h('details', {},
          h('summary', {}, row.sql_state ? h('b', {class: 'failed'}, row.sql_state) : null,
            h('code', {}, shortText(row.statement_text, 200))),
          row.message ? h('p', {}, row.message) : null,
          row.plan ? h('pre', {}, row.plan) : null),
        button('Open', () => this.#onOpen(row.statement_text), {title: 'Put it into the editor'}),
      ])));
  }
}

const tierNames = ['hot', 'warm', 'cold'];

/** Only who leads knows how far the others are. */
function nodeLag(row, followed) {
  if (!followed || row.role === 'leader') {
    return '';
  }
  return row.state === 'silent'
    ? h('b', {class: 'failed'}, 'does not answer')
    : Number(row.lag_entries) === 0 ? 'up to date'
      : `${countText(row.lag_entries)} entries, ${timeText(Number(row.lag_millis))}`;
}

function tierBar(tiers, most) {
  const bar = h('div', {class: 'tier-bar'}, tiers.filter(one => Number(one.row_count) > 0).map(one => {
    const text = `${one.tier}: ${countText(one.row_count)} rows, ${bytesText(one.bytes)}, ${one.segments} segments`;
    const part = h('span', {class: `tier ${one.tier.toLowerCase()}`, title: text, 'aria-label': text, role: 'img'},
      one.tier);
    part.style.flexGrow = Math.max(1, Number(one.bytes));
    return part;
  }));
  bar.style.width = `${Math.max(25, 100 * Math.sqrt(total(tiers, 'bytes') / most))}%`;
  return bar;
}

const heatNames = ['BUSY', 'REGULAR', 'OCCASIONAL', 'IDLE'];

/** A part for each class of heat of a table's segments, the busiest first. */
function heatBar(classes) {
  const present = heatNames.map(name => classes.find(row => row.heat === name)).filter(Boolean);
  return h('div', {class: 'tier-bar'}, present.map(row => {
    const text = `${row.heat}: ${countText(row.row_count)} rows, ${bytesText(row.bytes)}, `
      + `${countText(row.lookups)} lookups, ${countText(row.scans)} scans`;
    const part = h('span', {class: `tier heat-${row.heat.toLowerCase()}`, title: text, 'aria-label': text, role: 'img'},
      row.heat);
    part.style.flexGrow = Math.max(1, Math.sqrt(Number(row.row_count)));
    return part;
  }));
}

/** A cell a minute, the latest at the right, the hotter the more rows were read; then the sums. */
function heatStrip(minutes) {
  const sumOf = row => Number(row.hot) + Number(row.warm) + Number(row.cold);
  const text = row => tierNames.map(tier => `${countText(row[tier])} ${tier}`).join(', ');
  const most = Math.max(2, ...minutes.map(sumOf));
  const cells = Array.from({length: HEAT_MINUTES}, (_, i) => {
    const ago = HEAT_MINUTES - 1 - i;
    const row = minutes.find(one => Number(one.ago) === ago);
    const cell = h('i', {title: row ? `${ago} min ago: ${text(row)} rows` : null});
    cell.style.setProperty('--heat', row ? Math.log(1 + sumOf(row)) / Math.log(1 + most) : 0);
    return cell;
  });
  const sums = tierNames.map(tier => [tier, total(minutes, tier)]).filter(([, rows]) => rows > 0);
  return h('div', {class: 'reads'}, h('span', {class: 'heat'}, cells),
    sums.map(([tier, rows]) => h('span', {class: `tier ${tier}`, title: `${tier} rows`}, countText(rows))));
}

const svg = 'http://www.w3.org/2000/svg';

function sparkline(values) {
  const most = Math.max(...values, 1e-9);
  const left = SAMPLES - values.length;
  const points = values.map(
    (value, i) => `${(100 * (left + i)) / (SAMPLES - 1)},${30 - (28 * value) / most}`);
  const picture = document.createElementNS(svg, 'svg');
  picture.setAttribute('viewBox', '0 0 100 31');
  picture.setAttribute('preserveAspectRatio', 'none');
  picture.setAttribute('aria-hidden', 'true');
  const line = document.createElementNS(svg, 'polyline');
  line.setAttribute('points', points.join(' '));
  picture.append(line);
  return picture;
}
