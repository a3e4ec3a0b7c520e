import {button, countText, h} from './dom.js';

const PAGE_ROWS = 1000;
const MOST_ROWS = 100_000;
const MOST_CHARACTERS = 200_000_000;
/** The statement of the connection that counts; results have small numbers. */
const COUNTING = 900;

/** The rows of a result as far as they were read; bounded, so that the page stays quick. */
export class Rows {
  constructor(answer, connection, statement, sql) {
    this.sql = sql;
    /** How many rows the whole result has, once they were counted. */
    this.total = null;
    this.sorted = {column: -1, order: 'none'};
    this.asRead = null;
    this.columns = answer.columns;
    this.rows = answer.rows;
    this.more = answer.more;
    this.read = answer.rows.length;
    this.characters = lengthOf(answer.rows);
    this.connection = connection;
    this.statement = statement;
    this.reading = null;
    /** The pages after the first, for downloads; those that the grid does not keep are blobs. */
    this.pages = [];
    this.keptPages = 0;
    /** Why the rest cannot be read. A page may be lost with a request, so none is read after it. */
    this.failure = null;
    /** Called when more rows were read. */
    this.onChange = () => {};
  }

  get isFull() {
    return this.rows.length >= MOST_ROWS || this.characters >= MOST_CHARACTERS;
  }

  /** Reads the next page; concurrent calls share it. */
  next() {
    if (this.failure) {
      return Promise.reject(this.failure);
    }
    this.reading ??= this.connection.fetch(PAGE_ROWS, this.statement)
      .then(page => {
        if (page.offset !== this.read) {
          throw new Error('A page was lost.');
        }
        this.more = page.more;
        this.read += page.rows.length;
        if (this.isFull) {
          this.pages.push(new Blob([JSON.stringify(page.rows)]));
        } else {
          this.keptPages = this.pages.push(page.rows);
          this.rows.push(...page.rows);
          this.characters += lengthOf(page.rows);
        }
      })
      .catch(e => {
        this.failure = new Error(`The result is incomplete: run the statement again. ${e.message}`);
        throw this.failure;
      })
      .finally(() => {
        this.reading = null;
      });
    return this.reading;
  }

  /** All rows from the first to the last, in pages. */
  async *all() {
    let index = this.keptPages;
    yield this.rows.slice();
    while (index < this.pages.length || this.more) {
      if (index === this.pages.length) {
        await this.next();
      }
      const page = this.pages[index++];
      yield page instanceof Blob ? JSON.parse(await page.text()) : page;
    }
  }

  /** Reads what is left, as far as it is kept. */
  async readRest() {
    while (this.more && !this.isFull) {
      await this.next();
    }
  }

  get isQuery() {
    return /^\s*(SELECT|WITH|VALUES|TABLE)\b/i.test(this.sql);
  }

  /** Counts all rows of the result without reading them. */
  async count() {
    const counted = `SELECT COUNT(*) FROM (${this.sql}\n) AS counted`;
    const answer = await this.connection.run(counted, 1, COUNTING);
    this.total = Number(answer.rows[0][0]);
  }

  /**
   * Sorts the rows that are kept: by a column, the other way round at the second time, as they came
   * at the third. NULLs are last. Returns "ascending", "descending" or "none".
   */
  sortBy(column) {
    this.asRead ??= this.rows.slice();
    const again = this.sorted.column === column;
    const order = !again ? 'ascending' : {ascending: 'descending', descending: 'none', none: 'ascending'}[this.sorted.order];
    this.sorted = {column, order};
    const value = this.columns[column].kind === 'number' ? Number : text => text;
    const sign = order === 'descending' ? -1 : 1;
    const compare = (a, b) => {
      if (a[column] === null || b[column] === null) {
        return (a[column] === null) - (b[column] === null);
      }
      const [left, right] = [value(a[column]), value(b[column])];
      return left < right ? -sign : left > right ? sign : 0;
    };
    const rows = order === 'none' ? this.asRead : this.asRead.toSorted(compare);
    rows.forEach((row, i) => {
      this.rows[i] = row;
    });
    return order;
  }
}

function lengthOf(rows) {
  return rows.reduce((sum, row) => sum + row.reduce((all, value) => all + (value?.length ?? 4), 0), 0);
}

/** How many rows a picture shows, and a button that reads the rest of them for it. */
export function restOf(result, shown, rebuild) {
  const all = `${countText(result.read)}${result.more ? '+' : ''}`;
  const load = async event => {
    event.target.disabled = true;
    await result.readRest();
    result.onChange();
    rebuild();
  };
  return [
    h('span', {class: 'hint'}, `${countText(shown)} of ${all} rows`),
    result.more && !result.isFull ? button('Load the rest', load) : null,
  ];
}
