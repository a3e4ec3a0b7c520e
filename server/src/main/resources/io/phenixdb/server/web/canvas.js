import {h} from './dom.js';

const ZOOM_STEP = 1.15;

/**
 * A canvas with points that the mouse finds, zooms (wheel) and moves; the keys + - and the arrows do
 * the same. `paint(pen, place)` draws, `place([x, y])` gives pixels of a point of the unit square;
 * `points()` are those that can be found and `about(index)` the text that is shown for one. With
 * `onChoose(index)` a click chooses a point; the keys N and P go from one to the next, Enter chooses.
 */
export class Drawing {
  #canvas;
  #note = h('div', {class: 'drawing-note', role: 'status', hidden: true});
  #zoom = 1;
  #shift = [0, 0];
  #frame = 0;
  /** Pixels that the mouse has moved since its button went down. */
  #dragged = 0;

  constructor({label, paint, points, about, onChoose = null}) {
    this.paint = paint;
    this.points = points;
    this.about = about;
    this.onChoose = onChoose;
    this.found = -1;
    /** Whether the points have come to rest. */
    this.settled = true;
    this.#canvas = h('canvas', {
      role: 'img',
      'aria-label': label,
      tabIndex: 0,
      onMousedown: () => {
        this.#dragged = 0;
      },
      onMousemove: event => this.#moved(event),
      onClick: () => this.#dragged < 4 && this.#choose(),
      onMouseleave: () => this.#find(null),
      onWheel: event => {
        event.preventDefault();
        this.#scale(event.deltaY < 0 ? ZOOM_STEP : 1 / ZOOM_STEP, [event.offsetX, event.offsetY]);
      },
      onKeydown: event => this.#key(event),
    });
    this.element = h('div', {class: 'drawing'}, this.#canvas, this.#note);
    if (onChoose) {
      this.#canvas.setAttribute('aria-keyshortcuts', 'N P Enter');
    }
    new ResizeObserver(() => this.draw()).observe(this.element);
    // A canvas has to be drawn again in other colours. Its style makes their change a transition.
    this.#canvas.addEventListener('transitionend', () => this.draw());
  }

  /** Takes a point for the one that was found, as after its index has changed. */
  mark(index) {
    this.found = index;
    this.#note.textContent = this.about(index);
  }

  set label(text) {
    this.#canvas.setAttribute('aria-label', text);
  }

  #place([x, y]) {
    const {clientWidth: width, clientHeight: height} = this.element;
    const side = Math.min(width, height) - 48;
    return [
      width / 2 + (x - 0.5) * side * this.#zoom * Math.min(2, width / height) + this.#shift[0],
      height / 2 + (y - 0.5) * side * this.#zoom + this.#shift[1],
    ];
  }

  /** Draws at the next frame. */
  draw() {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => {
      const {clientWidth: width, clientHeight: height} = this.element;
      const density = window.devicePixelRatio || 1;
      this.#canvas.width = width * density;
      this.#canvas.height = height * density;
      const pen = this.#canvas.getContext('2d');
      pen.scale(density, density);
      this.paint(pen, point => this.#place(point));
      this.#canvas.dataset.drawn = String(this.points().length);
      this.#canvas.dataset.settled = String(this.settled);
    });
  }

  #scale(factor, [x, y] = [this.element.clientWidth / 2, this.element.clientHeight / 2]) {
    const centre = [this.element.clientWidth / 2, this.element.clientHeight / 2];
    this.#zoom *= factor;
    this.#shift = [x, y].map((at, i) => at - centre[i] - (at - centre[i] - this.#shift[i]) * factor);
    this.draw();
  }

  #key(event) {
    const moves = {ArrowLeft: [40, 0], ArrowRight: [-40, 0], ArrowUp: [0, 40], ArrowDown: [0, -40]};
    if (moves[event.key]) {
      event.preventDefault();
      this.#shift = this.#shift.map((one, i) => one + moves[event.key][i]);
      this.draw();
    } else if (event.key === '+' || event.key === '-') {
      this.#scale(event.key === '+' ? ZOOM_STEP : 1 / ZOOM_STEP);
    } else if (this.onChoose && !event.ctrlKey && !event.metaKey) {
      this.#keyOfPoints(event);
    }
  }

  #keyOfPoints(event) {
    const count = this.points().length;
    const step = {n: 1, p: -1}[event.key.toLowerCase()];
    if (step && count > 0) {
      const next = this.found < 0 && step < 0 ? count - 1 : (this.found + step + count) % count;
      this.#show(next, this.#place(this.points()[next]));
    } else if (event.key === 'Enter') {
      event.preventDefault();
      this.#choose();
    }
  }

  #choose() {
    if (this.onChoose && this.found >= 0) {
      this.onChoose(this.found);
    }
  }

  #moved(event) {
    if (event.buttons === 1) {
      this.#dragged += Math.abs(event.movementX) + Math.abs(event.movementY);
      this.#shift = [this.#shift[0] + event.movementX, this.#shift[1] + event.movementY];
      this.draw();
    }
    this.#find([event.offsetX, event.offsetY]);
  }

  #find(mouse) {
    let nearest = -1;
    let least = 12 * 12;
    if (mouse) {
      this.points().forEach((point, i) => {
        const [x, y] = this.#place(point);
        const distance = (x - mouse[0]) ** 2 + (y - mouse[1]) ** 2;
        if (distance < least) {
          [nearest, least] = [i, distance];
        }
      });
    }
    this.#show(nearest, mouse);
  }

  /** Marks a point, -1 for none, and shows its text beside a place. */
  #show(index, beside) {
    if (index !== this.found) {
      this.found = index;
      this.#note.hidden = index < 0;
      this.#note.textContent = index < 0 ? '' : this.about(index);
      this.draw();
    }
    if (beside) {
      this.#note.style.left = `${Math.min(beside[0] + 14, this.element.clientWidth - 260)}px`;
      this.#note.style.top = `${beside[1] + 14}px`;
      const overflow = beside[1] + 14 + this.#note.offsetHeight - this.element.clientHeight;
      this.#note.style.transform = overflow > 0 ? `translateY(${-overflow}px)` : '';
    }
  }
}

/** The legend of a drawing. */
export function legendOf(entries) {
  return h('ul', {class: 'legend'}, entries.map(([text, colour]) => {
    const dot = h('i', {});
    dot.style.background = colour;
    return h('li', {}, dot, text);
  }));
}
