import {readCatalog} from './catalog.js';
import {button, countText, h} from './dom.js';
import {openViewer} from './viewer.js';

/** The objects of the database, for the list at the side and for completion. */
export class Schema {
  tables = [];
  graphs = [];
  functions = [];
  keywords = [];
  #loading = Promise.resolve();
  #waiting = null;
  #connection;
  #onOpen;
  #list = h('div', {class: 'schema-list'});
  #filter = h('input', {
    type: 'search',
    placeholder: 'Find an object',
    'aria-label': 'Find an object',
    onInput: () => this.#applyFilter(),
  });

  /** @param onOpen called with a statement that shows a table or graph */
  constructor(connection, onOpen) {
    this.#connection = connection;
    this.#onOpen = onOpen;
    this.element = h('nav', {class: 'schema', 'aria-label': 'Objects'},
      h('div', {class: 'schema-head'}, this.#filter,
        button('↻', () => this.load(), {title: 'Read the objects again', 'aria-label': 'Reload'})),
      this.#list);
  }

  /** Reads the objects again. All calls during one reading share the next. */
  load() {
    this.#waiting ??= this.#loading = this.#loading.then(() => {
      this.#waiting = null;
      return this.#read();
    });
    return this.#waiting;
  }

  async #read() {
    let catalog;
    try {
      catalog = await readCatalog(this.#connection);
    } catch (e) {
      this.#list.replaceChildren(h('p', {class: 'hint'}, e.message));
      return;
    }
    this.tables = catalog.tables;
    this.graphs = catalog.graphs.map(graph => graph.name);
    this.functions = catalog.functions;
    this.keywords = catalog.keywords;
    const nameOf = object => object.dataset.name ?? object.className;
    const open = new Set([...this.#list.querySelectorAll('details[open]')].map(nameOf));
    this.#draw(catalog);
    this.#list.querySelectorAll('details').forEach(object => object.toggleAttribute('open', open.has(nameOf(object))));
    this.#applyFilter();
  }

  /** Whether nobody has made a table yet. */
  get isEmpty() {
    return this.tables.length > 0 && this.tables.every(table => table.isOfSystem);
  }

  #draw({tables, graphs, routines, sequences}) {
    const own = tables.filter(table => !table.isOfSystem);
    const listed = new Set(own.map(table => table.qualified));
    const byParent = Map.groupBy(own, table => listed.has(table.parent) ? table.parent : null);
    const defined = kind => object => entry(kind, object.label, () => showDefinition(object), 'Show the definition');
    this.#list.replaceChildren(
      own.length === 0 ? h('p', {class: 'hint'}, 'No tables yet: CREATE TABLE makes one.') : '',
      ...(byParent.get(null) ?? []).map(table => this.#table(table, byParent)),
      ...graphs.map(graph => this.#query('graph', graph.label,
        `SELECT * FROM GRAPH_TABLE (${graph.label} MATCH p = (a)-[e]->(b) COLUMNS (p)) LIMIT 300`,
        definitionButton(graph))),
      group('routine', 'Functions and procedures', routines.map(defined('routine'))),
      group('sequence', 'Sequences', sequences.map(defined('sequence'))),
      group('system', 'System tables', tables.filter(table => table.isOfSystem)
        .map(table => this.#query('system', table.label, `SELECT * FROM ${table.label} LIMIT 1000`))));
  }

  #query(kind, label, sql, beside = null) {
    return entry(kind, label, () => this.#onOpen(sql), sql, beside);
  }

  #table(table, byParent) {
    const open = event => {
      event.preventDefault();
      this.#onOpen(`SELECT * FROM ${table.label} LIMIT 1000`);
    };
    const action = `Show rows of ${table.label}`;
    return h('details', {class: `object ${table.type}`, 'data-name': table.label.toLowerCase()},
      h('summary', {},
        h('span', {class: 'name'}, table.label),
        table.rows === null ? null : h('small', {title: 'rows, about'}, countText(table.rows)),
        definitionButton(table),
        button('▸', open, {class: 'plain', title: action, 'aria-label': action})),
      h('ul', {},
        table.columns.map(column =>
          part(column.key ? 'key' : null, column.name, column.type + (column.required && !column.key ? ' not null' : ''))),
        table.keys.map(key => part('constraint', key.name, key.definition)),
        table.indexes.map(index =>
          part('index', index.index_name, index.index_kind.toLowerCase() + (index.is_unique === 'true' ? ', unique' : ''))),
        table.triggers.map(trigger => part('trigger', trigger.name, 'trigger'))),
      (byParent.get(table.qualified) ?? []).map(partition => this.#table(partition, byParent)));
  }

  /** Shows the objects whose names match, and opens what contains them. */
  #applyFilter() {
    const wanted = this.#filter.value.toLowerCase();
    const matches = object => object.dataset.name?.includes(wanted);
    for (const object of this.#list.querySelectorAll('.object, .group')) {
      const holdsMatch = [...object.querySelectorAll('.object')].some(matches);
      object.hidden = !matches(object) && !holdsMatch;
      if (wanted !== '' && holdsMatch) {
        object.open = true;
      }
    }
  }
}

function group(kind, title, entries) {
  return entries.length === 0 ? '' : h('details', {class: `group ${kind}`}, h('summary', {}, title), entries);
}

function entry(kind, label, onClick, title, beside = null) {
  return h('div', {class: `object entry ${kind}`, 'data-name': label.toLowerCase()},
    button(h('span', {class: 'name'}, label), onClick, {class: 'plain', title}), beside);
}

function part(kind, name, remark) {
  return h('li', {class: kind, title: `${name} ${remark}`}, h('span', {class: 'name'}, name), h('small', {}, remark));
}

function definitionButton(object) {
  const action = `Show the definition of ${object.label}`;
  return button('≡', event => {
    event.preventDefault();
    showDefinition(object);
  }, {class: 'plain', title: action, 'aria-label': action});
}

async function showDefinition(object) {
  try {
    const statements = await object.definition();
    openViewer(object.label, statements.map(sql => `${sql};`).join('\n\n'), 'sql');
  } catch (e) {
    openViewer(object.label, e.message, 'text');
  }
}
