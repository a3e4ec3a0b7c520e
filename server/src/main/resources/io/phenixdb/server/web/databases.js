import {call} from './api.js';
import {Connection} from './connection.js';
import {confirmAction} from './dialog.js';
import {button, h, select} from './dom.js';
import {quotedName} from './sql.js';

/** The database that the page's address names; empty for the main one. */
export function chosenDatabase() {
  return new URLSearchParams(location.search).get('database') ?? '';
}

/** Loads the page for a database; an empty name is the main one. */
export function openDatabase(name) {
  location.assign(name === '' ? './' : `?${new URLSearchParams({database: name})}`);
}

/** Shows the page's database, and lets the user choose another, make a branch, or drop it. */
export class Databases {
  element = h('div', {class: 'databases'});
  #main;
  #current;
  #work;
  #watch;

  constructor(main, work, watch) {
    this.#main = main;
    this.#current = chosenDatabase() || main;
    this.#work = work;
    this.#watch = watch;
  }

  async load() {
    const rows = await this.#watch.rows('SELECT datname FROM pg_catalog.pg_database WHERE datallowconn ORDER BY 1');
    const chooser = select('Database', rows.map(({datname}) => [datname, datname]), this.#current, name => {
      chooser.lastChild.value = this.#current; // The user may decline to leave a transaction.
      openDatabase(name === this.#main ? '' : name);
    });
    this.element.replaceChildren(chooser,
      button('Branch', () => this.#branch(), {title: `Make a copy of ${this.#current} in which to try statements`}),
      this.#current === this.#main ? '' : button('Drop', () => this.#drop(), {class: 'danger', title: `Delete ${this.#current}`}));
  }

  #branch() {
    confirmAction({
      title: `Branch ${this.#current}`,
      text: `The branch begins with what is committed in ${this.#current}. Changes in either do not reach the other.`,
      field: 'Name of the branch',
      action: 'Make the branch',
    }, async name => {
      await this.#watch.execute(`CREATE DATABASE ${quotedName(name)} TEMPLATE ${quotedName(this.#current)}`);
      openDatabase(name);
    });
  }

  #drop() {
    confirmAction({
      title: `Drop ${this.#current}`,
      text: `This deletes the database ${this.#current} with all of its rows, and cannot be undone.`,
      field: 'Enter its name to confirm',
      action: 'Drop the database',
    }, async name => {
      if (name !== this.#current) {
        throw new Error(`The name is not ${this.#current}.`);
      }
      if (this.#work.transaction !== 'none') {
        throw new Error('End the transaction first.');
      }
      // A database is dropped from another one, once it has no sessions.
      this.#work.lose('The session was closed to drop its database.');
      await this.#watch.paused(async () => {
        await this.#watch.leave();
        await call('disconnect-idle', {database: name});
        const outside = new Connection('');
        await outside.execute(`DROP DATABASE ${quotedName(name)}`).finally(() => outside.leave());
      });
      openDatabase('');
    });
  }
}
