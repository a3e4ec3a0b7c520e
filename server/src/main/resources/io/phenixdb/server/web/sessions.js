import {confirmAction} from './dialog.js';
import {button, countText, h, shortText, timeText} from './dom.js';
import {panel, showFailure, table} from './panels.js';

const queries = {
  statements: `SELECT session_id, user_name, statement_text, elapsed_millis, rows_done, rows_total
    FROM sys.statements WHERE statement_text NOT LIKE '%FROM sys.statements%' ORDER BY elapsed_millis DESC`,
  waits: `SELECT session_id, user_name, application_name, state, in_transaction, waiting_for, blocked_by,
      TIMESTAMPDIFF(SECOND, waiting_since, LOCALTIMESTAMP) AS seconds
    FROM sys.sessions ORDER BY waiting_since`,
};

/** The statements that run and the sessions that wait, with buttons that end them. */
export class SessionPanels {
  #running = h('div', {class: 'panel-body'});
  #waits = h('div', {class: 'panel-body lock-waits'});

  elements = [panel('Running statements', this.#running), panel('Lock waits', this.#waits)];

  async refresh(connection) {
    for (const [element, query, draw] of [[this.#running, queries.statements, running], [this.#waits, queries.waits, waits]]) {
      try {
        element.replaceChildren(draw(await connection.rows(query), connection));
      } catch (e) {
        showFailure(element, e);
      }
    }
  }
}

function running(rows, connection) {
  // If this fails, the statement stays in the list.
  const cancel = id => connection.execute(`SELECT pg_cancel_backend(${Number(id)})`).catch(() => {});
  return rows.length === 0
    ? h('p', {class: 'hint'}, 'Nothing runs.')
    : table(['Session', 'User', 'For', 'Progress', 'Statement', ''], rows.map(row => [
      row.session_id,
      row.user_name || '-',
      timeText(Number(row.elapsed_millis)),
      row.rows_total ? `${Math.floor((100 * row.rows_done) / row.rows_total)} %` : countText(row.rows_done ?? 0),
      h('code', {title: row.statement_text}, shortText(row.statement_text, 300)),
      button('Cancel', () => cancel(row.session_id),
        {class: 'danger', 'aria-label': `Cancel the statement of session ${row.session_id}`}),
    ]));
}

function waits(sessions, connection) {
  const waiting = sessions.filter(row => row.waiting_for !== null);
  const byId = new Map(sessions.map(row => [String(row.session_id), row]));
  return waiting.length === 0
    ? h('p', {class: 'hint'}, 'No session waits for a lock.')
    : table(['Session', 'Waits for', 'For', 'Blocked by'], waiting.map(row => [
      sessionText(row),
      row.waiting_for,
      `${Math.max(0, row.seconds)} s`,
      h('div', {}, row.blocked_by.split(', ').filter(Boolean).map(id => blocker(id, byId.get(id), connection))),
    ]));
}

function sessionText(row) {
  const names = [row.user_name, row.application_name].filter(Boolean).join(', ');
  return names ? `${row.session_id} (${names})` : row.session_id;
}

/** A blocker that does not wait itself is the head of its chain. It stands out, and can be ended. */
function blocker(id, row, connection) {
  if (!row) {
    return h('div', {}, id === '0' ? 'a commit or background work' : `${id}, on another node`);
  }
  if (row.waiting_for !== null) {
    return h('div', {}, `${sessionText(row)}, waiting`);
  }
  const state = row.state === 'idle' && row.in_transaction === 'true' ? 'idle in transaction' : row.state;
  const end = () => confirmAction({
    title: `End session ${sessionText(row)}`,
    text: 'Its transaction is rolled back, its locks are released, and its client is disconnected.',
    action: 'End the session',
  }, () => connection.execute(`SELECT pg_terminate_backend(${Number(id)})`));
  return h('div', {}, h('b', {}, `${sessionText(row)}, ${state}`), ' ',
    button('End', end, {class: 'danger', 'aria-label': `End session ${id}`}));
}
