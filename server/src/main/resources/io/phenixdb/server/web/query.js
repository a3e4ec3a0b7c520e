import {Completion} from './completion.js';
import {button, h} from './dom.js';
import {Editor} from './editor.js';
import {History} from './history.js';
import {statementAt, statements, tokens} from './lexer.js';
import {resultView} from './results.js';
import {Sheets} from './sheets.js';

const FIRST_ROWS = 500;
const MOST_OPEN_RESULTS = 30;
/** Each statement has a number of its own, above those of the sidebar's and the counting queries. */
const FIRST_STATEMENT = 10_000;
const EXPLAIN_ANALYZE = /^EXPLAIN[ \t]+ANALYZE(?=\s)(?!\s+VERBOSE)/i;
const AS_TREE = 'EXPLAIN (ANALYZE, FORMAT NATIVE)';
const PLAN_ONLY = 'EXPLAIN (FORMAT NATIVE)';
const changesSchema = /^\s*(CREATE|ALTER|DROP|COMMENT)\b/i;

const welcome = `-- Ctrl-Enter runs the statement at the cursor or what is selected, Ctrl-Shift-Enter all.
SELECT table_name, estimated_rows FROM sys.tables WHERE schema_name = 'main';
`;

const example = `CREATE TABLE city (id INT PRIMARY KEY, name VARCHAR, country VARCHAR, people INT, place VECTOR(2));
INSERT INTO city VALUES (1, 'Lagos', 'Nigeria', 15388000, '[3.4, 6.5]'), (2, 'Lima', 'Peru', 10882000, '[-77, -12]'),
  (3, 'Osaka', 'Japan', 2752000, '[135.5, 34.7]'), (4, 'Tokyo', 'Japan', 13960000, '[139.7, 35.7]');
-- the two cities nearest to Osaka
SELECT name, people FROM city WHERE id <> 3 ORDER BY place <-> (SELECT place FROM city WHERE id = 3) LIMIT 2;
`;

/** The editor with its results. */
export class Query {
  #connection;
  #schema;
  #running = null;
  #next = FIRST_STATEMENT;
  /** The numbers of the results that may have rows left, the oldest first. */
  #open = [];
  #results = h('section', {class: 'results', 'aria-label': 'Results'},
    h('p', {class: 'hint empty'}, 'Results appear here.'));
  #status = h('span', {class: 'status', role: 'status'});
  #cancel = button('Cancel', () => this.cancel(), {class: 'danger', disabled: true, title: 'Esc'});

  constructor(connection, schema) {
    this.#connection = connection;
    this.#schema = schema;
    this.editor = new Editor('');
    const sheets = new Sheets(this.editor, welcome);
    this.history = new History(sql => this.insert(sql));
    const completion = new Completion(this.editor, () => schema);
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
    this.element = h('div', {class: 'query', onKeydown: event => this.#key(event, completion)},
      h('div', {class: 'toolbar'},
        button('▶ Run', () => this.runCurrent(), {class: 'primary', title: 'Ctrl-Enter'}),
        button('Run all', () => this.runAll(), {title: 'Ctrl-Shift-Enter'}),
        button('Explain', () => this.explain(), {title: 'Show the plan of the statement at the cursor without running it'}),
        this.#cancel,
        button('History', () => this.history.open(), {title: 'Ctrl-H'}),
        this.#status),
      sheets.element, this.editor.element, divider, this.#results, this.history.element);
  }

  /** For who finds no table: an example, ready to be run. */
  welcomeNewcomer() {
    if (this.#next === FIRST_STATEMENT && this.#running === null) {
      this.#results.replaceChildren(h('div', {class: 'hint empty newcomer'},
        h('p', {}, 'This database has no tables yet.'),
        button('Make an example', () => {
          this.editor.replace(0, this.editor.text.length, example);
          this.runAll();
        }, {class: 'primary', title: 'Four cities, and which are near one another'})));
    }
  }

  #resize(pixels) {
    const element = this.editor.element;
    element.style.flexBasis = `${Math.max(60, element.offsetHeight + pixels)}px`;
  }

  #key(event, completion) {
    const command = event.ctrlKey || event.metaKey;
    if (command && event.key === 'Enter') {
      event.preventDefault();
      completion.close();
      event.shiftKey ? this.runAll() : this.runCurrent();
    } else if (event.key === 'Escape' && this.#running) {
      this.cancel();
    } else if (command && event.key === 'h') {
      event.preventDefault();
      this.history.open();
    }
  }

  /** Puts a statement behind the others, goes there and runs it when asked to. */
  insert(sql, run = false) {
    const {text} = this.editor;
    const gap = text.trim() === '' ? '' : text.endsWith('\n') ? '\n' : '\n\n';
    this.editor.replace(text.length, text.length, `${gap}${sql};\n`);
    const start = text.length + gap.length;
    this.editor.area.setSelectionRange(start, start);
    if (run) {
      this.runCurrent();
    }
  }

  #selected() {
    const {area, text} = this.editor;
    const {selectionStart: start, selectionEnd: end} = area;
    if (start !== end) {
      return statements(text.slice(start, end)).map(one => ({...one, start: one.start + start}));
    }
    const current = statementAt(text, start);
    return current ? [current] : [];
  }

  runCurrent() {
    return this.#run(this.#selected());
  }

  runAll() {
    return this.#run(statements(this.editor.text));
  }

  explain() {
    return this.#run(this.#selected().slice(0, 1).map(one => {
      const offset = afterExplain(one.text);
      return {...one, start: one.start + offset, text: `${PLAN_ONLY} ${one.text.slice(offset)}`, added: PLAN_ONLY.length + 1};
    }));
  }

  async cancel() {
    if (this.#running !== null) {
      this.#status.textContent = 'Cancelling...';
      await this.#connection.cancel(this.#running);
    }
  }

  /** Runs statements one after the other until one fails. */
  async #run(chosen) {
    if (this.#running !== null || chosen.length === 0) {
      return;
    }
    this.editor.mark(null);
    this.#running = this.#next;
    this.#cancel.disabled = false;
    const timers = this.#showProgress();
    this.#results.replaceChildren();
    this.#results.setAttribute('aria-busy', 'true');
    let done = 0;
    try {
      await this.#closeResults(0);
      for (const statement of chosen) {
        this.#running = this.#next++;
        await this.#closeResults(MOST_OPEN_RESULTS - 1);
        this.#open.push(this.#running);
        const answer = await this.#execute(statement);
        if (!answer.more) {
          this.#open.pop();
        }
        this.#show(statement, answer, chosen.length > 1);
        done++;
      }
      this.#status.textContent = chosen.length > 1 ? `${done} statements done` : '';
    } catch (e) {
      this.#fail(chosen[done], e);
    } finally {
      timers.forEach(timer => clearInterval(timer));
      this.#running = null;
      this.#cancel.disabled = true;
      this.#results.removeAttribute('aria-busy');
      if (chosen.slice(0, done).some(one => changesSchema.test(one.text))) {
        this.#schema.load();
      }
    }
  }

  /** Keeps the time and the rows of the running statement in the status line; returns its timers. */
  #showProgress() {
    const begun = performance.now();
    let rows = '';
    const ask = async () => {
      // The statement itself reports a lost connection.
      const {done, total} = await this.#connection.progress(this.#running).catch(() => ({}));
      rows = total > 0 ? `, ${Math.floor(100 * done / total)}% of ${total.toLocaleString('en')} rows` : '';
    };
    const show = () => {
      this.#status.textContent = `Running... ${((performance.now() - begun) / 1000).toFixed(1)} s${rows}`;
    };
    return [setInterval(ask, 1000), setInterval(show, 100)];
  }

  /** Closes all but the latest results, because open ones keep old versions of rows alive. */
  async #closeResults(kept) {
    for (const statement of this.#open.splice(0, Math.max(0, this.#open.length - kept))) {
      await this.#connection.close(statement);
    }
  }

  #execute(statement) {
    this.history.add(statement.text.slice(statement.added ?? 0));
    const sql = statement.text.replace(EXPLAIN_ANALYZE, AS_TREE);
    if (sql !== statement.text) {
      statement.added = sql.length - statement.text.length;
    }
    return this.#connection.run(sql, FIRST_ROWS, this.#running);
  }

  #show(statement, answer, many) {
    const view = resultView(answer, this.#connection, this.#running, statement.text);
    this.#results.append(many
      ? h('article', {}, h('h3', {title: statement.text}, statement.text.slice(0, 200)), view)
      : view);
    this.#results.classList.toggle('many', many);
  }

  #fail(statement, error) {
    this.#status.textContent = '';
    const offset = error.line ? offsetOf(this.editor.text, statement, error) : null;
    const line = offset === null ? 0 : this.editor.text.slice(0, offset).split('\n').length;
    const report = h('div', {class: 'error', role: 'alert'},
      h('b', {}, error.state ?? 'Error'),
      h('pre', {}, line === 0 ? error.message : `line ${line}: ${error.message}`),
      offset === null ? null : button('Go to the place', () => {
        this.editor.area.focus();
        this.editor.area.setSelectionRange(offset, offset);
        this.editor.mark(offset);
      }));
    this.#results.append(report);
    report.scrollIntoView({block: 'nearest'});
    this.editor.mark(offset);
  }
}

/** Where a statement begins after an EXPLAIN and its options, of which ANALYZE would run it. */
function afterExplain(text) {
  const words = tokens(text).filter(token => token.type !== 'space' && token.type !== 'comment');
  const is = (i, pattern) => pattern.test(words[i]?.text ?? '');
  let next = 0;
  while (is(next, /^(EXPLAIN|ANALY[SZ]E|VERBOSE)$/i)) {
    next++;
    if (is(next, /^\($/) && !is(next + 1, /^(\(|SELECT|WITH|VALUES|TABLE|FROM)$/i)) {
      next = Math.max(next, words.findIndex((word, i) => i > next && word.text === ')') + 1);
    }
  }
  return words[next]?.start ?? text.length;
}

/** Where in the editor an error lies: its line and column count from the statement's start. */
function offsetOf(text, {start, added = 0}, {line, column}) {
  let offset = start;
  for (let i = 1; i < line; i++) {
    offset = text.indexOf('\n', offset) + 1;
  }
  return Math.max(start, offset + column - 1 - (line === 1 ? added : 0));
}
