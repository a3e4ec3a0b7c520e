import {h, select} from './dom.js';

const SHOWN_CHARACTERS = 80;
const formats = [['csv', 'CSV'], ['json', 'JSON'], ['parquet', 'Parquet']];
const commonTypes = ['text', 'bigint', 'integer', 'numeric', 'double precision', 'boolean', 'date', 'timestamp', 'timestamptz', 'jsonb', 'uuid'];
const yesOrNo = [['true', 'yes'], ['false', 'no']];

/** The options of the readers that a user can set: `[name, formats, choices]`. Without choices it is a text. */
const options = [
  ['header', 'csv', yesOrNo],
  ['delimiter', 'csv', [[',', 'comma'], [';', 'semicolon'], ['\t', 'tab'], ['|', 'bar'], [' ', 'space']]],
  ['encoding', 'csv json', ['utf-8', 'utf-16', 'windows-1252', 'windows-1250', 'windows-1251', 'shift_jis', 'gb18030'].map(name => [name, name])],
  ['decimal_separator', 'csv', [['.', 'point'], [',', 'comma']]],
  ['dateformat', 'csv', [['DMY', 'day first'], ['MDY', 'month first'], ['YMD', 'year first']]],
  ['skip', 'csv'],
  ['null', 'csv'],
  ['skip_empty_rows', 'csv', yesOrNo],
  ['null_padding', 'csv', yesOrNo],
  ['escape_formulas', 'csv', yesOrNo],
  ['sample_size', 'csv json', [['-1', 'all rows']]],
];

/** The form that says how a file is read and where each of its columns goes, above its first rows. */
export class Mapping {
  #format;
  #tables;
  #onChange;
  /** The table that exists already, or undefined for a new one. */
  #target;
  #name;
  /** The console's own CSV files have apostrophes before formulas. */
  #options = {escape_formulas: 'true'};
  /** The columns of the file: `{name, type}`. */
  #fields = [];
  /** For each of them its column in the table: `{name, type}`, with an empty name to leave it out. */
  #columns = [];
  #settings = h('div', {class: 'drawing-bar'});
  #head = h('thead', {});
  #rows = h('tbody', {});

  /** @param onChange called after a change, with whether it may give the file other columns */
  constructor(fileName, format, tables, onChange) {
    this.#format = format;
    this.#tables = tables.filter(table => !table.isOfSystem && table.type === 'table');
    this.#onChange = onChange;
    this.#name = h('input', {value: tableNameFor(fileName), 'aria-label': 'Name of the new table', spellcheck: false});
    const into = select('Into', [[-1, 'a new table'], ...this.#tables.map((table, i) => [i, table.label])], -1, index => {
      this.#target = this.#tables[index];
      this.#name.hidden = Boolean(this.#target);
      this.setFields(this.#fields);
      onChange(false);
    });
    this.element = h('div', {class: 'mapping'},
      h('div', {class: 'drawing-bar'}, into, this.#name), this.#settings,
      h('div', {class: 'sample'}, h('table', {}, this.#head, this.#rows)),
      h('datalist', {id: 'types'}, commonTypes.map(value => h('option', {value}))));
    this.#drawSettings();
  }

  get #ownOptions() {
    return options.filter(([, ofFormats]) => ofFormats.split(' ').includes(this.#format));
  }

  /** What the server needs to preview or load the file. */
  get request() {
    return {
      format: this.#format,
      options: Object.fromEntries(this.#ownOptions.map(([name]) => [name, this.#options[name] || undefined])),
      create: !this.#target,
      schema: this.#target?.schema ?? '',
      table: this.#target?.name ?? this.#name.value.trim(),
      columns: this.#columns.map((column, field) => ({field, ...column})).filter(({name}) => name !== ''),
    };
  }

  get isComplete() {
    return this.request.columns.length > 0;
  }

  #drawSettings() {
    const set = name => value => {
      this.#options[name] = value;
      this.#onChange(true);
    };
    const setFormat = format => {
      this.#format = format;
      this.#drawSettings();
      this.#onChange(true);
    };
    this.#settings.replaceChildren(
      select('format', new Map([[this.#format, this.#format], ...formats]).entries().toArray(), this.#format, setFormat),
      ...this.#ownOptions.map(([name, , choices]) => (choices
        ? select(name, [['', 'default'], ...choices], this.#options[name] ?? '', set(name))
        : h('label', {class: 'choice'}, name, textField(name, this.#options[name] ?? '', set(name))))));
  }

  /** Takes the columns of the file. They go to the table's columns of their names, or else by position. */
  setFields(fields) {
    const known = this.#target?.columns ?? [];
    const named = fields.map(({name}) => known.find(column => column.name.toLowerCase() === name));
    const places = named.some(Boolean) ? named : known;
    this.#fields = fields;
    this.#columns = fields.map(({name, type}, i) => (this.#target ? {name: places[i]?.name ?? ''} : {name, type}));
    this.#drawHead();
  }

  #drawHead() {
    const row = (title, cell) => h('tr', {}, h('th', {scope: 'row'}, title), this.#fields.map((field, i) => h('th', {}, cell(field, i))));
    const set = (i, key) => value => {
      this.#columns[i][key] = value.trim();
      this.#onChange(false);
    };
    const choices = [['', 'leave out'], ...(this.#target?.columns ?? []).map(({name, type}) => [name, `${name} (${type})`])];
    const column = ({name}, i) => (this.#target
      ? select(`Column for ${name}`, choices, this.#columns[i].name, set(i, 'name')).lastChild
      : textField(`Column for ${name}`, this.#columns[i].name, set(i, 'name'), {placeholder: 'leave out'}));
    const type = ({name}, i) => {
      const field = textField(`Type of ${name}`, this.#columns[i].type, set(i, 'type'));
      field.setAttribute('list', 'types');
      return field;
    };
    this.#head.replaceChildren(...this.#fields.length === 0 ? [] :
      [row('In the file', ({name}) => name), row('Column', column), this.#target ? '' : row('Type', type)]);
  }

  /** Shows rows that have a value for each column that is loaded. */
  showRows(rows) {
    const loaded = this.request.columns.map(({field}) => field);
    const cell = value => h('td', {class: value === null ? 'null' : null}, value === null ? 'NULL' : value?.slice(0, SHOWN_CHARACTERS));
    this.#rows.replaceChildren(...rows.map((row, i) =>
      h('tr', {}, h('th', {scope: 'row'}, i + 1), this.#fields.map((_, field) => cell(row[loaded.indexOf(field)])))));
  }
}

function textField(label, value, onChange, more = {}) {
  const field = h('input', {value, 'aria-label': label, spellcheck: false, onChange: () => onChange(field.value), ...more});
  return field;
}

/** A name that needs no quotes, from that of a file. */
function tableNameFor(fileName) {
  const name = fileName.replace(/\..*/, '').toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '_').replace(/^_|_$/g, '');
  return /^\p{L}/u.test(name) ? name : `t_${name}`;
}
