import {button, countText, h} from './dom.js';

const ASK_MILLIS = 1000;
const SHOW_MILLIS = 100;

/** A status line and a Cancel button for the requests of a connection, one at a time. */
export class Progress {
  status = h('span', {class: 'status', role: 'status'});
  cancelButton = button('Cancel', () => this.cancel(), {class: 'danger', disabled: true});
  #connection;
  #stop = null;
  #detail = '';

  constructor(connection) {
    this.#connection = connection;
  }

  get isBusy() {
    return this.#stop !== null;
  }

  /** Shows a text until the next work begins. */
  tell(text) {
    this.status.textContent = text;
  }

  /** Shows beside the time how far the work is. */
  advance(text) {
    this.#detail = `, ${text}`;
  }

  /** Does some work, whose argument is the signal of Cancel. Cancelled work fails with 57014. */
  async during(label, work) {
    const begun = performance.now();
    const stop = this.#stop = new AbortController();
    const show = () => this.tell(stop.signal.aborted ? 'Cancelling...' :
      `${label}... ${((performance.now() - begun) / 1000).toFixed(1)} s${this.#detail}`);
    const timer = setInterval(show, SHOW_MILLIS);
    this.#detail = '';
    this.cancelButton.disabled = false;
    try {
      return await work(stop.signal);
    } finally {
      clearInterval(timer);
      this.#stop = null;
      this.cancelButton.disabled = true;
      this.tell('');
    }
  }

  /** Awaits the answer to a request, shows its rows meanwhile, and passes Cancel on to the server. */
  async follow(statement, answer) {
    const {signal} = this.#stop;
    // The request itself reports a lost connection.
    const ask = name => this.#connection.call(name, {statement}).catch(() => ({}));
    const cancel = () => ask('cancel');
    const timer = setInterval(async () => {
      // A cancel can overtake its request, so it is repeated.
      const {done, total} = await (signal.aborted ? cancel() : ask('progress'));
      if (total > 0 || done > 0) {
        this.advance(total > 0 ? `${Math.floor(100 * done / total)}% of ${countText(total)} rows` : `${countText(done)} rows`);
      }
    }, ASK_MILLIS);
    signal.addEventListener('abort', cancel);
    try {
      return await answer;
    } finally {
      clearInterval(timer);
      signal.removeEventListener('abort', cancel);
    }
  }

  cancel() {
    this.#stop?.abort(Object.assign(new Error('Cancelled.'), {state: '57014'}));
  }
}
