import {button, countText, h} from './dom.js';

const PAGE_ROWS = 1000;
const MOST_ROWS = 100_000;
const MOST_CHARACTERS = 200_000_000;

/**
 * The first rows of a result that the server keeps; bounded, so that the page stays quick. It fires
 * `change` when rows are added or replaced, or a request has failed.
 */
export class Rows extends EventTarget {
  /** The `{column, descending}` by which the server has sorted the result, or null. */
  order = null;
  /** The error of the last request, or null. */
  failure = null;
  /** Counts the changes of the rows. */
  version = 0;
  /** How many rows the whole result has, once that is known. */
  total = null;
  rows = [];
  #characters = 0;
  #queue = Promise.resolve();

  constructor(answer, connection, statement, sql) {
    super();
    Object.assign(this, {columns: answer.columns, connection, statement, sql});
    this.#add(answer);
  }

  /** Whether more rows exist and may be loaded. */
  get canLoad() {
    return this.more && this.rows.length < MOST_ROWS && this.#characters < MOST_CHARACTERS;
  }

  #add({rows, more, total}) {
    this.rows.push(...rows);
    this.#characters += rows.flat().reduce((sum, value) => sum + (value?.length ?? 4), 0);
    this.more = more;
    this.total = total ?? this.total;
    this.version++;
  }

  /** Makes requests after the earlier ones, so that no page arrives in another order than it was asked for. */
  #inTurn(work) {
    const done = this.#queue.then(work);
    this.#queue = done.then(() => null, error => error).then(failure => {
      this.failure = failure;
      this.dispatchEvent(new Event('change'));
    });
    return this.#queue.then(() => done);
  }

  #fetch(order, offset, maxRows = PAGE_ROWS) {
    return this.connection.call('fetch', {statement: this.statement, order, offset, maxRows});
  }

  /** Loads the next page. */
  next() {
    return this.#inTurn(async () => this.canLoad && this.#add(await this.#fetch(this.order, this.rows.length)));
  }

  /** Loads what is left, as far as the page keeps rows. */
  async loadRest() {
    while (this.canLoad) {
      await this.next();
    }
  }

  /** Has the server read all rows, in the order that is shown. */
  count() {
    return this.#inTurn(async () => {
      await this.#fetch(this.order, this.rows.length, 1);
      ({total: this.total} = await this.connection.call('count', {statement: this.statement}));
    });
  }

  /** Has the server sort all rows by a column: descending the second time, and as they came the third. */
  sortBy(column) {
    const again = this.order?.column === column;
    const order = again && this.order.descending ? null : {column, descending: again};
    return this.#inTurn(async () => {
      const page = await this.#fetch(order, 0);
      this.order = order;
      this.rows.length = 0;
      this.#characters = 0;
      this.#add(page);
    });
  }
}

/** How many rows a picture shows, and a button that loads the rest of them for it. */
export function restOf(result, shown, rebuild) {
  const all = result.total === null ? `${countText(result.rows.length)}+` : countText(result.total);
  const load = async event => {
    event.target.disabled = true;
    await result.loadRest().catch(() => {}); // The result's toolbar shows the error.
    rebuild();
  };
  return [
    h('span', {class: 'hint'}, `${countText(shown)} of ${all} rows`),
    result.canLoad ? button('Load the rest', load) : null,
  ];
}
