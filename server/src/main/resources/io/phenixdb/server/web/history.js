import {openDialog} from './dialog.js';
import {button, h} from './dom.js';
import {withoutPasswords} from './storage.js';

const MOST = 200;
const MOST_CHARACTERS = 10_000;

/** The statements that a user has run in this browser, latest first and without passwords. */
export class History {
  #store;
  #onChoose;

  constructor(store, onChoose) {
    this.#store = store;
    this.#onChoose = onChoose;
  }

  /** Read each time, because another tab of the browser may have added some. */
  get #entries() {
    return this.#store.get('history', []);
  }

  /** A long statement is left out: its beginning alone could run, with another meaning. */
  add(sql) {
    if (sql.length <= MOST_CHARACTERS) {
      const text = withoutPasswords(sql);
      this.#store.set('history', [{sql: text, at: Date.now()}, ...this.#entries.filter(one => one.sql !== text)].slice(0, MOST));
    }
  }

  open() {
    const list = h('ul', {});
    const show = wanted => list.replaceChildren(...this.#entries
      .filter(entry => entry.sql.toLowerCase().includes(wanted.toLowerCase()))
      .map(entry => h('li', {}, button(entry.sql, () => {
        dialog.close();
        this.#onChoose(entry.sql);
      }, {class: 'plain', title: new Date(entry.at).toLocaleString()}))));
    const filter = h('input', {
      type: 'search',
      placeholder: 'Find a statement',
      'aria-label': 'Find a statement',
      onInput: () => show(filter.value),
    });
    show('');
    const dialog = openDialog('history', 'History',
      h('header', {}, filter,
        button('Forget all', () => {
          this.#store.remove('history');
          show('');
        }),
        button('Close', () => dialog.close())),
      this.#entries.length === 0 ? h('p', {class: 'hint'}, 'Nothing was run yet.') : null, list);
    dialog.addEventListener('click', event => event.target === dialog && dialog.close());
  }
}
