import {button, h} from './dom.js';

const names = {
  none: ['Auto-commit', 'Each statement is committed on its own.'],
  open: ['In a transaction', 'Changes are not committed until COMMIT.'],
  failed: ['Transaction failed', 'It can only be rolled back.'],
  lost: ['Transaction lost', 'It has ended with its session.'],
};

/** The state of a connection's transaction. The browser asks before it leaves an open one. */
export function transactionBadge(connection) {
  const badge = h('span', {class: 'transaction', role: 'status'});
  const show = () => {
    badge.dataset.state = connection.transaction;
    [badge.textContent, badge.title] = names[connection.transaction];
    window.onbeforeunload = connection.transaction === 'open' ? event => event.preventDefault() : null;
  };
  connection.addEventListener('transaction', show);
  show();
  return badge;
}

/** A bar above the page for what the user must not miss. */
export class Notice {
  element = h('div', {class: 'notice', role: 'alert', hidden: true});

  /** Shows a text until its button is pressed. */
  show(text, action, onAction) {
    this.element.replaceChildren(h('p', {}, text), button(action, () => {
      this.element.hidden = true;
      onAction();
    }));
    this.element.hidden = false;
  }

  get text() {
    return this.element.hidden ? '' : this.element.firstChild.textContent;
  }
}
