import {separated} from './clipboard.js';
import {h} from './dom.js';

const ROW_HEIGHT = 26;
const LEAST_WIDTH = 7;
const MOST_WIDTH = 44;
/** Characters of a value that a cell shows; the panel below has all of it. */
const CELL_CHARACTERS = 300;

/**
 * Rows of a result as a table that draws only those in view. Arrow keys move, with Shift they
 * select, Ctrl-C copies. `onNeedRows` is called when the end comes near, `onCell(column, text)` when
 * another cell is current, `onSort(column)` when a header is pressed.
 * `onOpen(column, text)` is called for Enter or a double click on a value.
 */
export class Grid {
  #result;
  #columns;
  #rows;
  #widths;
  #onNeedRows;
  #onCell;
  #onSort;
  #onOpen;
  #body = h('div', {class: 'grid-body', role: 'rowgroup'});
  #current = {row: 0, column: 0};
  #anchor = {row: 0, column: 0};
  #frame = 0;

  constructor(result, {onNeedRows, onCell, onSort, onOpen}) {
    const {columns, rows} = result;
    this.#result = result;
    this.#columns = columns;
    this.#rows = rows;
    this.#onNeedRows = onNeedRows;
    this.#onCell = onCell;
    this.#onSort = onSort;
    this.#onOpen = onOpen;
    this.#widths = columns.map((column, i) => widthOf(column, rows, i));
    this.element = h('div', {
      class: 'grid',
      role: 'grid',
      tabIndex: 0,
      'aria-label': 'Rows of the result',
      'aria-colcount': columns.length,
      onScroll: () => this.#draw(),
      onKeydown: event => this.#key(event),
      onMousedown: event => this.#press(event),
      onMouseover: event => event.buttons === 1 && this.#press(event, true),
      onCopy: event => this.#copy(event),
    }, this.#header(), this.#body);
    new ResizeObserver(() => this.#draw()).observe(this.element);
    this.refresh();
  }

  #header() {
    return h('div', {class: 'grid-header', role: 'row'},
      h('span', {class: 'row-number', role: 'columnheader'}, '#'),
      this.#columns.map((column, i) => sized(this.#widths[i],
        h('span', {
          class: 'cell',
          role: 'columnheader',
          title: `${column.name} ${column.type}; a click sorts`,
          onClick: () => this.#onSort(i),
        }, h('b', {}, column.name), h('small', {}, column.type)))));
  }

  /** Draws again after rows were added or sorted. */
  refresh() {
    const {column, descending} = this.#result.order ?? {};
    this.element.querySelectorAll('.grid-header .cell').forEach((header, i) =>
      header.setAttribute('aria-sort', i !== column ? 'none' : descending ? 'descending' : 'ascending'));
    this.#body.style.height = `${this.#rows.length * ROW_HEIGHT}px`;
    this.element.setAttribute('aria-rowcount', this.#rows.length);
    this.#draw();
  }

  /** At most once a frame, however often the page scrolls. */
  #draw() {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => {
      const {scrollTop, clientHeight} = this.element;
      const first = Math.max(0, Math.floor(scrollTop / ROW_HEIGHT) - 5);
      const last = Math.min(this.#rows.length, first + Math.ceil(clientHeight / ROW_HEIGHT) + 12);
      const drawn = [];
      for (let row = first; row < last; row++) {
        drawn.push(this.#row(row));
      }
      this.#body.replaceChildren(...drawn);
      if (last + 100 > this.#rows.length) {
        this.#onNeedRows();
      }
    });
  }

  #row(row) {
    const element = h('div', {class: 'grid-row', role: 'row', 'aria-rowindex': row + 1},
      h('span', {class: 'row-number', role: 'rowheader'}, row + 1),
      this.#rows[row].map((value, column) => this.#cell(row, column, value)));
    element.style.top = `${row * ROW_HEIGHT}px`;
    return element;
  }

  #cell(row, column, value) {
    const kind = value === null ? 'null' : this.#columns[column].kind;
    const current = row === this.#current.row && column === this.#current.column;
    const selected = this.#isSelected(row, column);
    return sized(this.#widths[column], h('span', {
      class: `cell ${kind}${selected ? ' selected' : ''}${current ? ' current' : ''}`,
      role: 'gridcell',
      'aria-selected': selected ? 'true' : null,
      'data-row': row,
      'data-column': column,
    }, value === null ? 'NULL' : value.slice(0, CELL_CHARACTERS)));
  }

  #range() {
    const [a, b] = [this.#anchor, this.#current];
    return {
      rows: [Math.min(a.row, b.row), Math.max(a.row, b.row)],
      columns: [Math.min(a.column, b.column), Math.max(a.column, b.column)],
    };
  }

  #isSelected(row, column) {
    const {rows, columns} = this.#range();
    return row >= rows[0] && row <= rows[1] && column >= columns[0] && column <= columns[1];
  }

  #press(event, extend = event.shiftKey) {
    const cell = event.target.closest('[data-row]');
    if (cell) {
      this.#move(Number(cell.dataset.row), Number(cell.dataset.column), extend);
      if (event.type === 'mousedown') {
        window.addEventListener('mousedown', next => this.#pressAgain(next), {capture: true, once: true});
      }
    }
  }

  /** The first click redraws the cell and may move or cover it, so the second can land anywhere. */
  #pressAgain(event) {
    if (event.detail === 2) {
      event.preventDefault();
      event.stopPropagation();
      this.#open();
    }
  }

  #open() {
    const text = this.#rows[this.#current.row]?.[this.#current.column];
    if (typeof text === 'string') {
      this.#onOpen(this.#columns[this.#current.column], text);
    }
  }

  #move(row, column, extend) {
    this.#current = {
      row: Math.max(0, Math.min(this.#rows.length - 1, row)),
      column: Math.max(0, Math.min(this.#columns.length - 1, column)),
    };
    if (!extend) {
      this.#anchor = this.#current;
    }
    this.#show(this.#current);
    this.#draw();
    this.#onCell(this.#columns[this.#current.column],
      this.#rows[this.#current.row]?.[this.#current.column]);
  }

  #show({row, column}) {
    const header = this.element.firstChild.offsetHeight;
    const top = row * ROW_HEIGHT;
    const {scrollTop, clientHeight} = this.element;
    if (top < scrollTop) {
      this.element.scrollTop = top;
    } else if (top + ROW_HEIGHT > scrollTop + clientHeight - header) {
      this.element.scrollTop = top + ROW_HEIGHT - clientHeight + header;
    }
    this.element.querySelectorAll('.grid-header .cell')[column]
      ?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  }

  #key(event) {
    const {row, column} = this.#current;
    const page = Math.floor(this.element.clientHeight / ROW_HEIGHT) - 2;
    const far = event.ctrlKey || event.metaKey;
    const moves = {
      ArrowUp: [row - 1, column],
      ArrowDown: [row + 1, column],
      ArrowLeft: [row, column - 1],
      ArrowRight: [row, column + 1],
      PageUp: [row - page, column],
      PageDown: [row + page, column],
      Home: far ? [0, 0] : [row, 0],
      End: far ? [this.#rows.length - 1, this.#columns.length - 1] : [row, this.#columns.length - 1],
    };
    if (moves[event.key]) {
      event.preventDefault();
      this.#move(...moves[event.key], event.shiftKey);
    } else if (event.key === 'Enter' && !far) {
      event.preventDefault();
      this.#open();
    } else if (far && event.key === 'a') {
      event.preventDefault();
      this.#anchor = {row: 0, column: 0};
      this.#move(this.#rows.length - 1, this.#columns.length - 1, true);
    }
  }

  #copy(event) {
    if (this.#rows.length === 0) {
      return;
    }
    const {rows, columns} = this.#range();
    const part = this.#rows
      .slice(rows[0], rows[1] + 1)
      .map(row => row.slice(columns[0], columns[1] + 1));
    event.preventDefault();
    event.clipboardData.setData('text/plain',
      part.length === 1 && part[0].length === 1 ? part[0][0] ?? '' : separated(part, '\t'));
  }
}

function sized(characters, element) {
  element.style.width = `${characters}ch`;
  return element;
}

function widthOf(column, rows, index) {
  let width = column.name.length + 0.85 * column.type.length + 4;
  for (const row of rows.slice(0, 100)) {
    width = Math.max(width, (row[index]?.length ?? 4) + 3);
  }
  return Math.min(MOST_WIDTH, Math.max(LEAST_WIDTH, Math.ceil(width)));
}
