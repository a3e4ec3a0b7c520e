/** An error that the server reports: SQLSTATE, message and, where known, its place in the text. */
export class SqlError extends Error {
  constructor({state, message, line, column}) {
    super(message);
    this.state = state;
    this.line = line;
    this.column = column;
  }
}

let onLoginNeeded = () => {};

/** Says what to do when the server asks for a login. */
export function whenLoginIsNeeded(action) {
  onLoginNeeded = action;
}

/** Calls the server; throws a SqlError for what it refuses. */
export async function call(name, message = {}, options = {}) {
  let response;
  try {
    response = await fetch(`api/${name}`, {
      method: 'POST',
      headers: {'Content-Type': 'application/json'},
      body: JSON.stringify(message),
      ...options,
    });
  } catch (e) {
    throw new SqlError({state: '08006', message: 'The server does not answer. Is it running?'});
  }
  if (!response.headers.get('Content-Type')?.startsWith('application/json')) {
    throw new SqlError({state: '08006', message: (await response.text()).slice(0, 500)});
  }
  const answer = await response.json();
  if (response.status === 401 && name !== 'login') {
    onLoginNeeded();
  }
  if (answer.error) {
    throw new SqlError(answer.error);
  }
  return answer;
}

/** A connection to the database, opened when it is first used. */
export class Connection {
  #id = null;
  #queries = 0;

  async #open() {
    this.#id ??= call('connect').then(answer => answer.connection);
    try {
      return await this.#id;
    } catch (e) {
      this.#id = null;
      throw e;
    }
  }

  async #call(name, message) {
    const connection = await this.#open();
    try {
      return await call(name, {connection, ...message});
    } catch (e) {
      if (e.state === '08003' || e.state === '28000' || e.state === '08006') {
        this.#id = null;
      }
      throw e;
    }
  }

  /** Runs a statement: `columns`, `rows`, `more` and `updateCount`, `warnings`, `micros`. */
  run(sql, maxRows = 1000, statement = 1) {
    return this.#call('run', {sql, maxRows, statement});
  }

  /** The next rows of a statement: `rows` and `more`. */
  fetch(maxRows, statement = 1) {
    return this.#call('fetch', {maxRows, statement});
  }

  close(statement) {
    return this.#call('close', {statement});
  }

  cancel(statement = 1) {
    return this.#call('cancel', {statement});
  }

  /** How far a running statement is: `done` and `total` rows. The total is -1 if it is unknown. */
  progress(statement) {
    return this.#call('progress', {statement});
  }

  /** All rows of a query as objects, up to a limit; an expired connection is opened again. */
  async rows(sql, most = 10000) {
    const statement = 1000 + (this.#queries++ % 1000); // Several may run at a time.
    const read = () => this.run(sql, Math.min(most, 10000), statement);
    const answer = await read().catch(e => {
      if (e.state === '08003') {
        return read();
      }
      throw e;
    });
    while (answer.more && answer.rows.length < most) {
      const page = await this.fetch(Math.min(most - answer.rows.length, 10000), statement);
      answer.rows.push(...page.rows);
      answer.more = page.more;
    }
    if (answer.more) {
      await this.close(statement);
    }
    const names = answer.columns.map(column => column.name);
    return answer.rows.map(row => Object.fromEntries(names.map((name, i) => [name, row[i]])));
  }

  /** Tells the server that the page goes away. */
  async leave() {
    if (this.#id !== null) {
      const connection = await this.#id;
      this.#id = null;
      await call('disconnect', {connection}, {keepalive: true});
    }
  }
}
