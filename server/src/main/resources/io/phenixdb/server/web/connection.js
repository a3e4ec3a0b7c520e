import {call, post, SqlError} from './api.js';

const MOST_PAGE_ROWS = 10_000;
const CHANGES = ['run', 'load', 'outcome'];
/** The errors of a request that finds no session. Others come from running it. */
const NO_SESSION = ['08003', '28000', '57P01'];

/**
 * A session in a database, opened when it is first used. It fires `transaction` when the state of
 * its transaction changes, `catalog` when definitions may have changed, and `lost` when it has ended.
 */
export class Connection extends EventTarget {
  /** As the server has last reported it: none, open or failed. It is `lost` until `resume`. */
  transaction = 'none';
  #database;
  #id = null;
  #requests = 0;
  #catalog = null;
  /** The last request of the sessions that have ended. */
  #lastOfEnded = 0;
  /** Whether a request that may change data has had no answer. */
  #unanswered = false;
  /** The session is not opened before this has settled. */
  #pause = Promise.resolve();

  /** @param database its name, or empty for the main one */
  constructor(database) {
    super();
    this.#database = database;
  }

  /** A number for a request, by which it is repeated or cancelled and its result is read. */
  nextRequest() {
    return ++this.#requests;
  }

  async #open() {
    this.#id ??= this.#pause.then(() => call('connect', {database: this.#database})).then(answer => answer.connection);
    try {
      return await this.#id;
    } catch (e) {
      this.#id = null;
      throw new SqlError(e);
    }
  }

  /** Makes a call of the server on this connection. */
  async call(name, message, options) {
    const opening = this.#open();
    const id = this.#id;
    const connection = await opening;
    try {
      const answer = await call(name, {connection, ...message}, options);
      this.#follow(id, answer, CHANGES.includes(name) ? '' : undefined);
      return answer;
    } catch (e) {
      this.#follow(id, e.answer ?? {}, fateOf(name, e), e.state === '08003' ? undefined : e.message);
      throw e;
    }
  }

  /** Sends a message whose answer is a file. Returns the response. */
  async post(name, message, options) {
    return post(name, {connection: await this.#open(), ...message}, options);
  }

  #follow(id, {transaction, catalog, tag}, fate, reason) {
    if (id !== this.#id || !transaction) {
      return;
    }
    if (transaction === 'ended') {
      this.transaction = tag === 'COMMIT' ? 'none' : this.transaction;
      this.lose(reason, fate);
      return;
    }
    if (this.transaction !== 'lost') {
      this.#setTransaction(transaction);
    }
    if (catalog !== this.#catalog) {
      this.#catalog = catalog;
      this.dispatchEvent(new Event('catalog'));
    }
  }

  #setTransaction(state) {
    this.transaction = state;
    this.dispatchEvent(new Event('transaction'));
  }

  /**
   * Notes that the session has ended, and tells what that means.
   *
   * @param fate of the statement that has found it out: `unknown`, `not run`, or empty
   */
  lose(reason = 'The session has ended.', fate = this.#unanswered ? 'unknown' : '') {
    if (this.#id === null) {
      return;
    }
    this.leave();
    this.#lastOfEnded = this.#requests;
    this.#unanswered = false;
    const inTransaction = this.transaction !== 'none';
    const unless = fate === 'unknown' ? ', unless the last statement has committed it' : '';
    const sentences = [
      reason.replace(/^./, first => first.toUpperCase()).replace(/\.?$/, '.'),
      {'unknown': 'It is not known whether the last statement was completed.', 'not run': 'The last statement was not run.'}[fate],
      inTransaction ? `Your transaction was rolled back${unless}.` : 'No transaction was open.',
      'The settings and temporary tables of the session are gone.',
    ];
    this.#setTransaction(inTransaction ? 'lost' : 'none');
    this.dispatchEvent(new CustomEvent('lost', {detail: sentences.filter(Boolean).join(' ')}));
  }

  /** Lets statements run again after a transaction was lost. */
  resume() {
    this.#setTransaction('none');
  }

  /**
   * Makes a call that may change data. The server runs it at most once, however often it is sent.
   * The rest of a lost transaction is refused, because it would be committed on its own.
   */
  async change(name, message) {
    if (this.transaction === 'lost') {
      throw new SqlError({state: '25P02', message: 'Nothing was run, because the transaction is lost. Choose Continue above first.'});
    }
    return this.#answerTo(name, {statement: this.nextRequest(), ...message});
  }

  /** The answer to a change that has had none. Only the session that got the request knows it. */
  async outcome(statement) {
    if (statement <= this.#lastOfEnded) {
      throw new SqlError({state: '08007', message: 'The session has ended, so it is not known whether the statement was completed.'});
    }
    return this.#answerTo('outcome', {statement});
  }

  async #answerTo(name, message) {
    this.#unanswered = true;
    try {
      const answer = await this.call(name, message);
      this.#unanswered = false;
      return answer;
    } catch (e) {
      this.#unanswered &&= !e.answer && e.uncertain;
      throw e;
    }
  }

  /** Runs a statement of the page's own that returns no rows. */
  execute(sql) {
    return this.change('run', {sql, maxRows: 1});
  }

  /** The `columns` and all `rows` of a query of the page's own. */
  async read(sql) {
    const statement = this.nextRequest();
    const answer = await this.call('read', {sql, statement, maxRows: MOST_PAGE_ROWS});
    for (let more = answer.more; more;) {
      const page = await this.call('fetch', {statement, offset: answer.rows.length, maxRows: MOST_PAGE_ROWS});
      answer.rows.push(...page.rows);
      more = page.more;
    }
    if (answer.more) {
      await this.call('close', {close: [statement]});
    }
    return answer;
  }

  /** All rows of a query as objects. A session that has expired is opened again. */
  async rows(sql) {
    const {columns, rows} = await this.read(sql).catch(e => (e.state === '08003' ? this.read(sql) : Promise.reject(e)));
    return rows.map(row => Object.fromEntries(columns.map(({name}, i) => [name, row[i]])));
  }

  /** Runs an action, during which requests do not open a session. */
  paused(action) {
    const running = action();
    this.#pause = running.catch(() => {});
    return running;
  }

  /** Closes the session, which rolls its transaction back. */
  async leave() {
    const id = this.#id;
    this.#id = null;
    if (id !== null) {
      // A server that cannot be reached ends the session by its own time limit.
      await id.then(connection => post('disconnect', {connection}, {keepalive: true})).catch(() => {});
    }
  }
}

/** What an error says of its statement; undefined for a request that has none. */
function fateOf(name, error) {
  if (!CHANGES.includes(name)) {
    return undefined;
  }
  if (!NO_SESSION.includes(error.state)) {
    return '';
  }
  return error.uncertain || name === 'outcome' ? 'unknown' : 'not run';
}
