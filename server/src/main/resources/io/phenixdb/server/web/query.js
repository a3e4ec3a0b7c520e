import {call} from './api.js';
import {completerOf} from './completion.js';
import {errorBox} from './dialog.js';
import {button, h} from './dom.js';
import {Editor} from './editor.js';
import {History} from './history.js';
import {Progress} from './progress.js';
import {resultView} from './results.js';
import {Sheets} from './sheets.js';

const FIRST_ROWS = 500;

const welcome = `-- Ctrl-Enter runs the statement at the cursor or what is selected, Ctrl-Shift-Enter all.
SELECT table_name, estimated_rows FROM sys.tables WHERE schema_name = 'main';
`;

const example = `CREATE TABLE city (id INT PRIMARY KEY, name VARCHAR, country VARCHAR, people INT, place VECTOR(2));
INSERT INTO city VALUES (1, 'Lagos', 'Nigeria', 15388000, '[3.4, 6.5]'), (2, 'Lima', 'Peru', 10882000, '[-77, -12]'),
  (3, 'Osaka', 'Japan', 2752000, '[135.5, 34.7]'), (4, 'Tokyo', 'Japan', 13960000, '[139.7, 35.7]');
-- the two cities nearest to Osaka
SELECT name, people FROM city WHERE id <> 3 ORDER BY place <-> (SELECT place FROM city WHERE id = 3) LIMIT 2`;

/** The editor with its results. */
export class Query {
  #connection;
  #editor;
  #history;
  #progress;
  /** The requests whose results the server keeps. */
  #kept = [];
  #results = h('section', {class: 'results', 'aria-label': 'Results'},
    h('p', {class: 'hint empty'}, 'Results appear here.'));

  /**
   * @param store has the user's tabs and history
   * @param fileButton lets the user choose a file to load
   */
  constructor(connection, schema, store, fileButton) {
    this.#connection = connection;
    this.#editor = new Editor(completerOf(schema));
    this.#history = new History(store, sql => this.insert(sql, false));
    this.#progress = new Progress(connection);
    const divider = h('div', {
      class: 'divider',
      role: 'separator',
      tabIndex: 0,
      'aria-orientation': 'horizontal',
      'aria-label': 'Height of the editor',
      onPointerdown: event => divider.setPointerCapture(event.pointerId),
      onPointermove: event => event.buttons === 1 && this.#resize(event.movementY),
      onKeydown: event => this.#resize({ArrowUp: -24, ArrowDown: 24}[event.key] ?? 0),
    });
    this.element = h('div', {class: 'query'},
      h('div', {class: 'toolbar'},
        button('▶ Run', () => this.#runCurrent(), {class: 'primary', title: 'Ctrl-Enter'}),
        button('Run all', () => this.#runAll(), {title: 'Ctrl-Shift-Enter'}),
        button('Explain', () => this.#explain(), {title: 'Show the plan of the statement at the cursor without running it'}),
        this.#progress.cancelButton,
        button('History', () => this.#history.open(), {title: 'Ctrl-H'}),
        fileButton, this.#progress.status),
      new Sheets(this.#editor, store, welcome).element, this.#editor.element, divider, this.#results);
    // These keys are taken before the editor, which has its own use for them.
    this.element.addEventListener('keydown', event => this.#key(event), {capture: true});
  }

  /** Called when the view is shown. */
  start() {
    this.#editor.focus();
  }

  /** Offers an example to a user who finds no table. */
  welcomeNewcomer() {
    if (this.#results.querySelector(':scope > .empty')) {
      this.#results.replaceChildren(h('div', {class: 'hint empty newcomer'},
        h('p', {}, 'This database has no tables yet. Drop a CSV, JSON or Parquet file here, or begin with an example.'),
        button('Make an example', () => this.insert(example, true),
          {class: 'primary', title: 'Four cities, and which are near one another'})));
    }
  }

  #resize(pixels) {
    const {element} = this.#editor;
    element.style.flexBasis = `${Math.max(60, element.offsetHeight + pixels)}px`;
  }

  #key(event) {
    const action = (event.ctrlKey || event.metaKey) && {
      Enter: () => (event.shiftKey ? this.#runAll() : this.#runCurrent()),
      h: () => this.#history.open(),
    }[event.key];
    if (action) {
      event.preventDefault();
      event.stopPropagation();
      this.#editor.closeSuggestions();
      action();
    } else if (event.key === 'Escape') {
      this.#progress.cancel();
    }
  }

  /** Puts statements behind the others, goes there, and runs them when asked to. */
  async insert(sql, run) {
    const editor = this.#editor;
    const last = (await this.#split(0, editor.text.length).catch(() => [])).at(-1);
    if (last && !last.text.endsWith('\\.') && !/^\s*;/.test(editor.text.slice(last.end))) {
      editor.replace(last.end, last.end, ';');
    }
    const {text} = editor;
    const gap = text.trim() === '' ? '' : text.endsWith('\n') ? '\n' : '\n\n';
    const start = text.length + gap.length;
    editor.replace(text.length, text.length, `${gap}${sql}${sql.endsWith('\\.') ? '' : ';'}\n`);
    editor.goTo(start);
    if (run) {
      await this.#run(() => this.#split(start, editor.text.length));
    }
  }

  /** The statements in a part of the editor's text, as the server finds them: `{start, end, text}`. */
  async #split(from, to) {
    const sql = this.#editor.text.slice(from, to);
    const {statements} = await call('split', {sql});
    return statements.map(({start, end}) => ({start: from + start, end: from + end, text: sql.slice(start, end)}));
  }

  /** The selected statements, or else the one around or before the cursor. */
  async #selected() {
    const {start, end} = this.#editor.selection;
    if (start !== end) {
      return this.#split(start, end);
    }
    const all = await this.#split(0, this.#editor.text.length);
    return all.length === 0 ? [] : [all.findLast(statement => statement.start <= start) ?? all[0]];
  }

  #runCurrent() {
    return this.#run(() => this.#selected());
  }

  #runAll() {
    return this.#run(() => this.#split(0, this.#editor.text.length));
  }

  #explain() {
    return this.#run(async () => (await this.#selected()).slice(0, 1), true);
  }

  /** Runs the statements that a function chooses, one after the other until one fails. */
  async #run(choose, explain = false) {
    if (this.#progress.isBusy) {
      return;
    }
    this.#editor.mark(null);
    this.#results.replaceChildren();
    this.#results.setAttribute('aria-busy', 'true');
    let chosen = [];
    let done = 0;
    let close = this.#kept.splice(0);
    await this.#progress.during('Running', async cancelled => {
      chosen = await choose().catch(e => Promise.reject(new Error(`${e.message} Nothing was run.`)));
      this.#results.classList.toggle('many', chosen.length > 1);
      for (const statement of chosen) {
        cancelled.throwIfAborted();
        this.#show(statement, await this.#execute(statement, {explain, close}));
        close = [];
        done++;
      }
    }).catch(e => this.#fail(chosen[done], e));
    this.#kept.push(...close);
    this.#results.removeAttribute('aria-busy');
    if (chosen.length > 1) {
      this.#progress.tell(done < chosen.length ? `${done} of ${chosen.length} statements done` : `${done} statements done`);
    }
  }

  #execute(statement, options) {
    statement.request = this.#connection.nextRequest();
    this.#kept.push(statement.request);
    this.#history.add(statement.text);
    const message = {statement: statement.request, sql: statement.text, maxRows: FIRST_ROWS, ...options};
    return this.#progress.follow(statement.request, this.#connection.change('run', message));
  }

  #show({text, request}, answer) {
    const view = resultView(answer, this.#connection, request, text);
    this.#results.append(this.#results.classList.contains('many')
      ? h('article', {}, h('h3', {title: text.slice(0, 2000)}, text.slice(0, 200)), view)
      : view);
  }

  #fail(statement, error) {
    const report = error.uncertain && !error.answer ? this.#unanswered(statement, error) : this.#located(statement, error);
    this.#results.append(report);
    report.scrollIntoView({block: 'nearest'});
  }

  /** The server still knows the outcome of a statement whose answer was lost. */
  #unanswered(statement, {state, message}) {
    const findOut = async () => {
      report.remove();
      try {
        this.#show(statement, await this.#connection.outcome(statement.request));
      } catch (e) {
        this.#fail(statement, e);
      }
    };
    const transaction = this.#connection.transaction === 'none' ? '' : ' The transaction continues unless the page says that it is lost.';
    const report = errorBox({state, message: `${message} The statement may or may not have run.${transaction}`}, button('Find out', findOut));
    return report;
  }

  #located(statement, error) {
    if (error.offset === undefined) {
      return errorBox(error);
    }
    // An error at the end belongs to the last word.
    const lastWord = statement.text.search(/(?:[\p{L}\p{N}_$]+|\S)\s*$/u);
    const offset = statement.start + Math.min(error.offset, Math.max(0, lastWord));
    const line = this.#editor.text.slice(0, offset).split('\n').length;
    this.#editor.mark(offset);
    return errorBox({state: error.state, message: `line ${line}: ${error.message}`},
      button('Go to the place', () => this.#editor.goTo(offset)));
  }
}
