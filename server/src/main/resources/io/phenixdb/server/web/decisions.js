import {button, h, shortText, timeText} from './dom.js';
import {panel, showFailure, table} from './panels.js';

/** What automatic tuning has decided, with the measured gain and a way to undo it. */
export class DecisionPanel {
  #body = h('div', {class: 'panel-body'});
  #failure = h('div', {role: 'alert'});
  #shown = null;

  element = panel('Tuning decisions', h('div', {class: 'decisions'}, this.#failure, this.#body));

  async refresh(connection) {
    try {
      const rows = (await connection.rows('SELECT * FROM sys.decisions')).reverse();
      const key = JSON.stringify(rows);
      if (key !== this.#shown) { // A button must not be replaced under the pointer.
        this.#shown = key;
        this.#draw(rows, connection);
      }
    } catch (e) {
      this.#shown = null;
      showFailure(this.#body, e);
    }
  }

  #draw(rows, connection) {
    this.#body.replaceChildren(rows.length === 0
      ? h('p', {class: 'hint'}, 'None yet. ALTER SYSTEM SET auto_tune = on lets the database build its own indexes.')
      : table(['When', 'Outcome', 'Statement', 'Measured', 'Why', ''], rows.map(row => [
        row.decided_at.slice(0, 19).replace('T', ' '),
        row.outcome,
        h('code', {title: row.statement}, shortText(row.statement, 200)),
        row.millis_with === null ? '' : gainText(Number(row.millis_without), Number(row.millis_with)),
        shortText(row.reason, 300),
        row.undo === null ? '' : this.#undoButton(row.undo, connection),
      ])));
  }

  #undoButton(statement, connection) {
    const undo = button('Undo', async () => {
      undo.disabled = true;
      try {
        await connection.execute(statement);
        this.#failure.replaceChildren();
      } catch (e) {
        undo.disabled = false;
        showFailure(this.#failure, e);
      }
    }, {title: statement});
    return undo;
  }
}

function gainText(without, withIt) {
  const times = `${timeText(without)} without, ${timeText(withIt)} with`;
  return withIt > 0 && without > withIt ? `${(without / withIt).toFixed(1)} times as fast: ${times}` : times;
}
