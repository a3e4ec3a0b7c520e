import {quoted} from './catalog.js';
import {h} from './dom.js';
import {statementAt, tokens, words} from './lexer.js';

const MOST = 50;
const beforeTables = new Set(['FROM', 'JOIN', 'INTO', 'UPDATE', 'TABLE', 'REFERENCES', 'ON']);

/**
 * What may stand at a position of a text: `{start, items}`, items as `{text, kind, note}`, best
 * first. After `name.` these are the columns of that table or alias.
 *
 * @param schema `{tables: [{name, columns: [{name, type}]}], graphs: [name], functions: [name]}`
 */
export function suggestions(text, position, schema) {
  const before = text.slice(0, position);
  const word = before.match(/[\p{L}\p{N}_$]*$/u)[0];
  const start = position - word.length;
  const used = tablesOf(text, position, schema);
  const qualifier = before.slice(0, start).match(/([\p{L}\p{N}_$]+)\.$/u)?.[1].toLowerCase();
  const candidates = [];
  const add = (kind, names) => candidates.push(...names.map(item => ({kind, ...item})));
  const columns = tables => tables.flatMap(table =>
    table.columns.map(column => ({text: quoted(column.name), note: column.type})));
  if (qualifier) {
    const table = used.get(qualifier) ?? schema.tables.find(one => one.name === qualifier);
    add('column', table ? columns([table]) : []);
    add('table', schema.tables.filter(one => one.schema === qualifier)
      .map(one => ({text: quoted(one.name), note: one.type})));
  } else {
    const tables = schema.tables.map(table => ({
      text: (table.schema === 'main' ? '' : `${quoted(table.schema)}.`) + quoted(table.name),
      note: table.type,
    }));
    const previous = tokens(before.slice(0, start)).findLast(token => token.type !== 'space');
    if (previous && beforeTables.has(previous.text.toUpperCase())) {
      add('table', tables);
    }
    add('column', columns([...new Set(used.values())]));
    const upper = word === word.toUpperCase();
    add('keyword', words.map(name => ({text: upper ? name : name.toLowerCase()})));
    add('function', schema.functions.map(name => ({text: upper ? name : name.toLowerCase()})));
    add('table', tables);
    add('graph', schema.graphs.map(name => ({text: quoted(name)})));
  }
  return {start, items: matching(candidates, word)};
}

function matching(candidates, word) {
  const folded = word.toLowerCase();
  const seen = new Set();
  return candidates
    .filter(({text}) => {
      const fits = text.toLowerCase().startsWith(folded) && text !== word && !seen.has(text);
      seen.add(text);
      return fits;
    })
    .slice(0, MOST);
}

/** Tables that the statement names, by their names and aliases. */
function tablesOf(text, position, schema) {
  const statement = statementAt(text, position);
  const found = new Map();
  const parts = tokens(statement?.text ?? '').filter(({type}) => type !== 'space' && type !== 'comment');
  parts.forEach((token, i) => {
    const name = token.text.replace(/^"|"$/g, '').toLowerCase();
    const table = schema.tables.find(one => one.name.toLowerCase() === name);
    if (table && (token.type === 'word' || token.type === 'quoted')) {
      found.set(name, table);
      const alias = parts[i + 1]?.text.toUpperCase() === 'AS' ? parts[i + 2] : parts[i + 1];
      if (alias?.type === 'word') {
        found.set(alias.text.toLowerCase(), table);
      }
    }
  });
  return found;
}

/** The list that offers suggestions below the cursor of an editor. */
export class Completion {
  #editor;
  #schema;
  #list = h('ul', {class: 'completion', role: 'listbox', id: 'completion', hidden: true});
  #items = [];
  #start = 0;
  #chosen = 0;

  /** @param schema a function that returns what is known of the database now */
  constructor(editor, schema) {
    this.#editor = editor;
    this.#schema = schema;
    const area = editor.area;
    area.setAttribute('aria-autocomplete', 'list');
    area.setAttribute('aria-controls', 'completion');
    area.after(this.#list);
    area.addEventListener('input', event => this.#typed(event));
    area.addEventListener('keydown', event => this.#key(event));
    area.addEventListener('blur', () => this.close());
    area.addEventListener('click', () => this.close());
    area.addEventListener('scroll', () => this.close());
  }

  close() {
    this.#list.hidden = true;
    this.#editor.area.removeAttribute('aria-activedescendant');
  }

  #typed(event) {
    const {area, text} = this.#editor;
    const before = text.slice(0, area.selectionStart);
    if (event.inputType === 'insertText' && /[\p{L}_][\p{L}\p{N}_]+$|[\p{L}\p{N}_]\.$/u.test(before)) {
      this.#open();
    } else {
      this.close();
    }
  }

  #open() {
    const {area, text} = this.#editor;
    const token = tokens(text).find(
      ({start, end}) => start < area.selectionStart && area.selectionStart <= end);
    if (token?.type === 'string' || token?.type === 'comment') {
      this.close();
      return;
    }
    const {start, items} = suggestions(text, area.selectionStart, this.#schema());
    this.#start = start;
    this.#items = items;
    this.#list.replaceChildren(...items.map((item, i) =>
      h('li', {
        role: 'option',
        id: `completion-${i}`,
        onMousedown: event => {
          event.preventDefault();
          this.#accept(i);
        },
      }, h('span', {class: `kind ${item.kind}`}, item.kind[0]), item.text, h('small', {}, item.note ?? ''))));
    this.#list.hidden = items.length === 0;
    if (items.length > 0) {
      this.#place(text, start);
      this.#choose(0);
    }
  }

  /** Below the word; the text has one width for every character. */
  #place(text, start) {
    const area = this.#editor.area;
    const lines = text.slice(0, start).split('\n');
    const style = getComputedStyle(area);
    const pen = document.createElement('canvas').getContext('2d');
    pen.font = `${style.fontSize} ${style.fontFamily}`;
    const left = parseFloat(style.paddingLeft) + pen.measureText(lines.at(-1)).width - area.scrollLeft;
    const top = parseFloat(style.paddingTop) + lines.length * this.#editor.lineHeight - area.scrollTop;
    this.#list.style.left = `${Math.max(0, Math.min(left, area.clientWidth - 240))}px`;
    this.#list.style.top = `${top}px`;
  }

  #choose(index) {
    this.#list.children[this.#chosen]?.removeAttribute('aria-selected');
    this.#chosen = (index + this.#items.length) % this.#items.length;
    const item = this.#list.children[this.#chosen];
    item.setAttribute('aria-selected', 'true');
    item.scrollIntoView({block: 'nearest'});
    this.#editor.area.setAttribute('aria-activedescendant', item.id);
  }

  #accept(index) {
    const {area} = this.#editor;
    this.#editor.replace(this.#start, area.selectionStart, this.#items[index].text);
    this.close();
  }

  #key(event) {
    if (event.key === ' ' && event.ctrlKey) {
      event.preventDefault();
      this.#open();
      return;
    }
    if (this.#list.hidden || event.ctrlKey || event.metaKey) {
      return;
    }
    const actions = {
      ArrowDown: () => this.#choose(this.#chosen + 1),
      ArrowUp: () => this.#choose(this.#chosen - 1),
      Enter: () => this.#accept(this.#chosen),
      Tab: () => this.#accept(this.#chosen),
      Escape: () => this.close(),
    };
    if (actions[event.key]) {
      event.preventDefault();
      event.stopImmediatePropagation();
      actions[event.key]();
    }
  }
}
