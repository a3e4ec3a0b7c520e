import {errorBox, openDialog} from './dialog.js';
import {button, bytesText, countText, h} from './dom.js';
import {Mapping} from './mapping.js';
import {Progress} from './progress.js';
import {quotedName} from './sql.js';

/**
 * Lets the user load a file that is dropped on the page. Returns a button to choose one.
 *
 * @param onShow called with a query of the table that was loaded
 */
export function acceptFiles(connection, schema, onShow) {
  const open = file => file && !document.querySelector('dialog[open]') && new Upload(file, connection, schema, onShow).send();
  const take = event => {
    if (event.dataTransfer.types.includes('Files')) {
      event.preventDefault();
      event.stopPropagation();
      open(event.dataTransfer.files[0]);
    }
  };
  ['dragover', 'drop'].forEach(name => window.addEventListener(name, take, {capture: true}));
  const input = h('input', {
    type: 'file',
    hidden: true,
    'aria-label': 'File to load',
    onChange: () => {
      open(input.files[0]);
      input.value = '';
    },
  });
  return h('span', {}, input, button('Load a file', () => input.click(), {title: 'Load a CSV, JSON or Parquet file into a table'}));
}

/** The dialog that sends a file, shows what the server reads in it, and loads it. */
class Upload {
  #file;
  #connection;
  #schema;
  #onShow;
  #progress;
  #mapping;
  #dialog;
  #body = h('fieldset', {class: 'upload-body'});
  #failure = h('div', {});
  #load = button('Load', () => this.#step('Loading', () => this.#loadRows()), {class: 'primary', disabled: true});
  #steps = Promise.resolve();

  constructor(file, connection, schema, onShow) {
    this.#file = file;
    this.#connection = connection;
    this.#schema = schema;
    this.#onShow = onShow;
    this.#progress = new Progress(connection);
    this.#dialog = openDialog('upload', `Load ${file.name}`,
      h('header', {}, h('b', {}, file.name), h('span', {class: 'hint'}, bytesText(file.size))),
      this.#body, this.#failure,
      h('footer', {}, this.#progress.status, this.#progress.cancelButton, button('Close', () => this.#close()), this.#load));
    this.#dialog.addEventListener('cancel', event => {
      event.preventDefault();
      this.#close();
    });
  }

  /** What runs is cancelled first. The dialog then stays, to tell whether that came in time. */
  #close() {
    if (this.#progress.isBusy) {
      this.#progress.cancel();
      return;
    }
    this.#dialog.close();
    this.#connection.call('end-upload', {}).catch(() => {}); // The file also goes with the session.
  }

  /** Does some work after the earlier work, and shows its error. */
  #step(label, work) {
    this.#load.disabled = true;
    this.#steps = this.#steps.then(() => {
      this.#failure.replaceChildren();
      this.#dialog.setAttribute('aria-busy', 'true');
      return this.#progress.during(label, work);
    }).catch(e => this.#failure.replaceChildren(errorBox(e))).finally(() => {
      this.#dialog.removeAttribute('aria-busy');
      this.#load.disabled = !this.#mapping?.isComplete;
    });
  }

  send() {
    this.#step('Sending', async cancelled => {
      const {name, size} = this.#file;
      const {format, partBytes} = await this.#connection.call('begin-upload', {name, size});
      for (let offset = 0; offset < size; offset += partBytes) {
        cancelled.throwIfAborted();
        await this.#connection.call('upload', {offset}, {bytes: await this.#file.slice(offset, offset + partBytes).arrayBuffer()});
        this.#progress.advance(`${Math.floor(100 * offset / size)}% of ${bytesText(size)}`);
      }
      this.#mapping = new Mapping(name, format, this.#schema.tables,
        reread => this.#step('Reading', () => this.#preview(reread)));
      this.#body.append(this.#mapping.element);
      await this.#preview(true);
    });
  }

  /** @param reread whether the file's own columns may have changed */
  async #preview(reread) {
    const mapping = this.#mapping;
    const ask = request => {
      const statement = this.#connection.nextRequest();
      return this.#progress.follow(statement, this.#connection.call('preview', {...request, statement}));
    };
    mapping.showRows([]);
    if (reread) {
      mapping.setFields([]);
      mapping.setFields((await ask({...mapping.request, columns: []})).columns);
    }
    if (mapping.request.columns.length > 0) {
      mapping.showRows((await ask(mapping.request)).rows);
    }
  }

  async #loadRows() {
    const {request} = this.#mapping;
    const statement = this.#connection.nextRequest();
    this.#body.disabled = true;
    let answer;
    try {
      answer = await this.#progress.follow(statement, this.#connection.change('load', {...request, statement}));
    } catch (e) {
      e.message += e.uncertain ? '\nAll rows were loaded or none; look at the table before you try again.' : '\nNo row was loaded.';
      throw e;
    } finally {
      this.#body.disabled = false;
    }
    const table = [request.schema, request.table].filter(Boolean).map(quotedName).join('.');
    const commit = answer.transaction === 'open' ? ' They are part of the open transaction.' : '';
    this.#mapping = null;
    this.#load.replaceWith(button('Show the rows', () => {
      this.#close();
      this.#onShow(`SELECT * FROM ${table} LIMIT 1000`);
    }, {class: 'primary'}));
    this.#body.replaceChildren(h('p', {class: 'outcome', role: 'status'},
      `Loaded ${countText(answer.updateCount)} row${answer.updateCount === 1 ? '' : 's'} into ${request.table}.${commit}`));
    this.#schema.load();
  }
}
