import {button, h} from './dom.js';
import {ofBrowser, withoutPasswords} from './storage.js';

const PREFIX = 'sheet.';

/**
 * The texts of the editor, one a tab. Each is stored on its own, without passwords, so that the
 * browser's tabs do not overwrite one another's.
 */
export class Sheets {
  element = h('div', {class: 'sheets', role: 'tablist', 'aria-label': 'Statements'});
  #warning = h('span', {class: 'warning', role: 'alert'});
  /** By their stored names: `{name, created, document}`. */
  #sheets = new Map();
  #current;
  #editor;
  #store;
  #reading = false;

  /** @param first the text for who has stored none */
  constructor(editor, store, first) {
    this.#editor = editor;
    this.#store = store;
    adoptSharedSheets(store);
    store.names().forEach(key => this.#read(key));
    if (this.#sheets.size === 0) {
      this.#open(`${PREFIX}0`, {name: 'Query 1', created: 0, text: first});
    }
    store.onChange(key => {
      this.#read(key);
      this.#show(this.#current);
    });
    this.#show(store.get('current'));
  }

  #open(key, {name, created, text}) {
    const document = this.#editor.newDocument(text, () => this.#reading || this.#save(key));
    this.#sheets.set(key, {name, created, document});
  }

  /** Takes over what is stored. A sheet that is deleted elsewhere stays here while it is shown. */
  #read(key) {
    const stored = key.startsWith(PREFIX) ? this.#store.get(key) : undefined;
    const sheet = this.#sheets.get(key);
    if (stored && sheet) {
      sheet.name = stored.name;
      this.#reading = true;
      if (withoutPasswords(sheet.document.getValue()) !== stored.text) {
        sheet.document.getDocument().setValue(stored.text);
      }
      this.#reading = false;
    } else if (stored) {
      this.#open(key, stored);
    } else if (key !== this.#current) {
      this.#sheets.delete(key);
    }
  }

  #save(key) {
    const {name, created, document} = this.#sheets.get(key);
    const saved = this.#store.set(key, {name, created, text: withoutPasswords(document.getValue())});
    this.#warning.textContent = saved ? '' : `The browser has no room to save ${name}.`;
  }

  get #keys() {
    return [...this.#sheets.keys()].sort((a, b) => this.#sheets.get(a).created - this.#sheets.get(b).created);
  }

  #choose(key) {
    this.#show(key);
    this.#store.set('current', this.#current);
    this.#editor.focus();
  }

  #add() {
    const numbers = [...this.#sheets.values()].map(({name}) => Number(/^Query (\d+)$/.exec(name)?.[1] ?? 0));
    const key = `${PREFIX}${Date.now()}-${Math.random()}`;
    this.#save(this.#current);
    this.#open(key, {name: `Query ${Math.max(...numbers) + 1}`, created: Date.now(), text: ''});
    this.#save(key);
    this.#choose(key);
  }

  #remove(key) {
    const before = this.#keys[this.#keys.indexOf(key) - 1];
    this.#sheets.delete(key);
    this.#store.remove(key);
    this.#choose(before);
  }

  #rename(key, tab) {
    const sheet = this.#sheets.get(key);
    const field = h('input', {
      value: sheet.name,
      'aria-label': 'Name of the tab',
      onBlur: () => {
        sheet.name = field.value.trim().slice(0, 60) || sheet.name;
        this.#save(key);
        this.#show(key);
      },
      onKeydown: event => event.key === 'Enter' && field.blur(),
    });
    tab.replaceWith(field);
    field.select();
  }

  /** Shows a sheet, or the first if there is no such one. */
  #show(wanted) {
    this.#current = this.#sheets.has(wanted) ? wanted : this.#keys[0];
    this.#editor.show(this.#sheets.get(this.#current).document);
    this.element.replaceChildren(
      ...this.#keys.map(key => this.#tab(key)),
      button('+', () => this.#add(), {class: 'plain', title: 'Another tab', 'aria-label': 'Another tab'}),
      this.#warning);
  }

  #tab(key) {
    const {name} = this.#sheets.get(key);
    const chosen = key === this.#current;
    const tab = button(name, () => chosen || this.#choose(key), {
      role: 'tab',
      'aria-selected': String(chosen),
      title: 'A double click gives it a name',
      onDblclick: () => this.#rename(key, tab),
    });
    const close = !chosen || this.#sheets.size === 1 ? null :
      button('×', () => this.#remove(key), {class: 'plain', title: `Delete ${name}`, 'aria-label': `Delete ${name}`});
    return h('span', {class: 'sheet'}, tab, close);
  }
}

/** Release 0.5.0 stored one list for all users. It goes to the first who opens the page. */
function adoptSharedSheets(store) {
  const adopted = ofBrowser.get('sheets', [])
    .every(({name, text}, i) => store.set(PREFIX + i, {name, created: i, text: withoutPasswords(text)}));
  if (adopted) {
    ['sheets', 'sheet', 'draft', 'history'].forEach(name => ofBrowser.remove(name));
  }
}
