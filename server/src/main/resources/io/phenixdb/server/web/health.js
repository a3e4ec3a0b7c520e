import {bytesText, button, h} from './dom.js';
import {panel, percentText, showFailure, table} from './panels.js';

const queries = {
  tables: 'SELECT * FROM sys.table_health ORDER BY bytes DESC LIMIT 20',
  vectors: 'SELECT * FROM sys.vector_health',
  hardware: 'SELECT name, "value", effect FROM sys.hardware',
  memory: 'SELECT consumer, bytes, when_short FROM sys.memory',
};

/** The health of data, which is examined on request because that reads it, memory and hardware. */
export class HealthPanels {
  #tables = h('div', {class: 'panel-body'});
  #vectors = h('div', {class: 'panel-body'});
  #hardware = h('div', {class: 'panel-body'});
  #memory = h('div', {class: 'panel-body'});
  #due = [[this.#hardware, queries.hardware, hardware]];
  #examine = button('Examine', () => {
    this.#examine.disabled = true;
    this.#due.push([this.#tables, queries.tables, tables], [this.#vectors, queries.vectors, vectors]);
  });

  elements = [
    panel('Data health', h('div', {class: 'health'},
      h('p', {class: 'hint'}, this.#examine, ' samples the segments and vector columns of all tables.'),
      this.#tables, this.#vectors)),
    panel('Memory pool', this.#memory),
    panel('Hardware', this.#hardware),
  ];

  async refresh(connection) {
    this.#due.push([this.#memory, queries.memory, memory]);
    while (this.#due.length > 0) {
      const [element, query, draw] = this.#due.shift();
      try {
        const rows = await connection.rows(query);
        element.replaceChildren(rows.length === 0 ? '' : draw(rows));
      } catch (e) {
        showFailure(element, e);
      }
    }
    this.#examine.disabled = false;
  }
}

const nameOf = row => `${row.schema_name}.${row.table_name}`.replace(/^main\./, '');

function tables(rows) {
  return table(['Table', 'In segments', 'Compression', 'Unread for 90 days', 'Advice'], rows.map(row => [
    nameOf(row),
    bytesText(row.bytes),
    row.compression_ratio === null ? '' : `${Number(row.compression_ratio).toFixed(1)} : 1`,
    bytesText(row.unread_bytes),
    row.advice === null ? '' : h('span', {}, h('code', {}, row.advice),
      ` skips ${percentText(Number(row.expected_saving))} of the rows that scans read`),
  ]));
}

function vectors(rows) {
  return table(['Vector column', 'Drift', 'Recall', 'Near-duplicates', 'Warning'], rows.map(row => [
    `${nameOf(row)}.${row.column_name}`,
    Number(row.drift).toFixed(2),
    row.recall === null ? '' : percentText(Number(row.recall)),
    percentText(Number(row.near_duplicates)),
    row.warning ?? '',
  ]));
}

function hardware(rows) {
  return table(['Property', 'Value', 'Effect'], rows.map(row => [row.name, row.value ?? '-', row.effect ?? '']));
}

function memory(rows) {
  return table(['Consumer', 'Size', 'When memory is short'],
    rows.map(row => [row.consumer, bytesText(row.bytes), row.when_short ?? '']));
}
