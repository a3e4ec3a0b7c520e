import {h} from './dom.js';

const {ace} = window;
const {Mode} = ace.require('ace/mode/pgsql');
const {Autocomplete} = ace.require('ace/autocomplete');

// The page's security policy forbids inline styles, so it links Ace's style sheet.
ace.config.set('useStrictCSP', true);

/** The editor Ace, with positions as offsets in its text. */
export class Editor {
  element = h('div', {class: 'editor'});
  #ace;
  #unmark = () => {};

  /** @param completer gives Ace the suggestions */
  constructor(completer) {
    this.#ace = ace.edit(this.element, {
      theme: {cssClass: 'ace-phenix'},
      behavioursEnabled: false,
      enableBasicAutocompletion: [completer],
      enableLiveAutocompletion: [completer],
      liveAutocompletionThreshold: 2,
      enableKeyboardAccessibility: true,
      enableMobileMenu: false,
      showFoldWidgets: false,
      showPrintMargin: false,
      textInputAriaLabel: 'SQL statements',
    });
    // These load files that are not served.
    this.#ace.commands.removeCommands(['showSettingsMenu', 'openCommandPalette', 'gotoline', 'goToNextError', 'goToPreviousError']);
    this.#ace.renderer.setScrollMargin(6, 6);
    // The gutter's buttons for folds and annotations are unused, and have no names.
    this.#ace.renderer.on('afterRender', () => this.element.querySelectorAll('.ace_gutter-cell [tabindex]')
      .forEach(unused => unused.removeAttribute('tabindex')));
    this.#ace.on('change', () => this.#unmark());
    Autocomplete.for(this.#ace).exactMatch = true;
  }

  /** A text with its own history of changes. */
  newDocument(text, onChange) {
    const document = ace.createEditSession(text, new Mode());
    document.setOptions({useWorker: false, newLineMode: 'unix', tabSize: 2});
    document.on('change', onChange);
    return document;
  }

  show(document) {
    this.#ace.setSession(document);
  }

  focus() {
    this.#ace.focus();
  }

  closeSuggestions() {
    this.#ace.completer.detach();
  }

  get text() {
    return this.#ace.getValue();
  }

  /** The `{start, end}` of the selection, which are equal for a cursor. */
  get selection() {
    const {start, end} = this.#ace.getSelectionRange();
    const {doc} = this.#ace.session;
    return {start: doc.positionToIndex(start), end: doc.positionToIndex(end)};
  }

  #range(start, end) {
    const {doc} = this.#ace.session;
    return ace.Range.fromPoints(doc.indexToPosition(start), doc.indexToPosition(end));
  }

  replace(start, end, text) {
    this.#ace.session.replace(this.#range(start, end), text);
  }

  /** Puts the cursor at an offset, and scrolls there. */
  goTo(offset) {
    this.#ace.selection.setRange(this.#range(offset, offset));
    this.#ace.renderer.scrollCursorIntoView();
    this.focus();
  }

  /** Marks the word at an offset as wrong until the text changes; null removes the mark. */
  mark(offset) {
    this.#unmark();
    if (offset === null) {
      return;
    }
    const {session} = this.#ace;
    const [word] = this.text.slice(offset).match(/^(?:[\p{L}\p{N}_$]+|.?)/u);
    const range = this.#range(offset, offset + word.length);
    const marker = session.addMarker(range, 'wrong', 'text');
    this.#unmark = () => session.removeMarker(marker);
    this.#ace.renderer.scrollCursorIntoView(range.start, 0.5);
  }
}

/** SQL as elements in the editor's colours. */
export function highlighted(sql) {
  const session = ace.createEditSession(sql, new Mode());
  const lines = Array.from({length: session.getLength()}, (_, row) => session.getTokens(row)
    .map(({type, value}) => h('span', {class: `ace_${type.split('.').join(' ace_')}`}, value)));
  session.destroy();
  return h('span', {class: 'ace-phenix'}, lines.flatMap((line, row) => (row === 0 ? line : ['\n', ...line])));
}
