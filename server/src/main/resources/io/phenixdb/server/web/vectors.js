import {Drawing, legendOf} from './canvas.js';
import {coloursOf, groupingColumn} from './colours.js';
import {h, select, shortText} from './dom.js';
import {restOf} from './rows.js';

const MOST_POINTS = 3000;
const ITERATIONS = 60;

/**
 * The two directions in which points vary most (principal component analysis): power iteration on
 * the covariance, which is never written down; the second one is kept orthogonal to the first.
 * Returns the points in these coordinates and the share of the variance that each explains.
 * Costs 2 * ITERATIONS * points * dimensions multiplications.
 */
export function project(vectors) {
  const dimension = vectors[0].length;
  const mean = new Float64Array(dimension);
  for (const vector of vectors) {
    vector.forEach((value, i) => {
      mean[i] += value / vectors.length;
    });
  }
  const centred = vectors.map(vector => Float64Array.from(vector, (value, i) => value - mean[i]));
  const total = centred.reduce((sum, vector) => sum + dot(vector, vector), 0) || 1;
  const axes = [];
  const shares = [];
  for (let axis = 0; axis < 2; axis++) {
    let direction = normalised(Float64Array.from({length: dimension}, (_, i) => Math.sin(i * (axis + 1) + 1)), axes);
    for (let i = 0; i < ITERATIONS; i++) {
      const next = new Float64Array(dimension);
      for (const vector of centred) {
        const weight = dot(vector, direction);
        for (let j = 0; j < dimension; j++) {
          next[j] += weight * vector[j];
        }
      }
      direction = normalised(next, axes);
    }
    axes.push(direction);
    shares.push(centred.reduce((sum, vector) => sum + dot(vector, direction) ** 2, 0) / total);
  }
  return {points: centred.map(vector => axes.map(axis => dot(vector, axis))), shares};
}

function dot(a, b) {
  let sum = 0;
  for (let i = 0; i < a.length; i++) {
    sum += a[i] * b[i];
  }
  return sum;
}

/** Of length 1 and orthogonal to the others; no direction at all stays zero. */
function normalised(vector, others) {
  for (const other of others) {
    const along = dot(vector, other);
    vector.forEach((value, i) => {
      vector[i] = value - along * other[i];
    });
  }
  const length = Math.sqrt(dot(vector, vector)) || 1;
  return vector.map(value => value / length);
}

/** Points scaled into the unit square. */
export function fitted(points) {
  const bounds = [0, 1].map(axis => {
    const values = points.map(point => point[axis]);
    const least = values.reduce((a, b) => Math.min(a, b), Infinity);
    const most = values.reduce((a, b) => Math.max(a, b), -Infinity);
    return [least, most - least || 1];
  });
  return points.map(point => point.map((value, axis) => (value - bounds[axis][0]) / bounds[axis][1]));
}

/** Rows of a result as points: vectors near one another lie near one another. */
export function drawVectors(result) {
  const {columns} = result;
  const vectorColumns = columns.flatMap((column, i) => (column.kind === 'vector' ? [i] : []));
  const state = {vector: vectorColumns[0], colour: groupingColumn(result)};
  const panel = h('div', {class: 'drawing-panel'});
  const rebuild = () => panel.replaceChildren(...view(result, state, vectorColumns, rebuild));
  rebuild();
  return panel;
}

function view(result, state, vectorColumns, rebuild) {
  const {columns} = result;
  const numbers = row => row[state.vector]?.slice(1, -1).split(',').map(Number) ?? [NaN];
  const rows = result.rows.slice(0, MOST_POINTS).filter(row => numbers(row).every(Number.isFinite));
  if (rows.length === 0) {
    return [h('p', {class: 'hint'}, 'No vector here has finite numbers alone.')];
  }
  const {points, shares} = project(rows.map(numbers));
  const placed = fitted(points);
  const {colour, legend} = state.colour < 0
    ? coloursOf([], false)
    : coloursOf(rows.map(row => row[state.colour]), columns[state.colour].kind === 'number');
  const drawing = new Drawing({
    label: `${rows.length} vectors of ${columns[state.vector].name} as points`,
    points: () => placed,
    about: i => rows[i]
      .flatMap((value, j) => (columns[j].kind === 'vector' ? [] : [`${columns[j].name}: ${shortText(value ?? 'NULL', 60)}`]))
      .join('\n'),
    paint: (pen, place) => {
      placed.forEach((point, i) => {
        const [x, y] = place(point);
        pen.beginPath();
        pen.arc(x, y, i === drawing.found ? 7 : 4, 0, 2 * Math.PI);
        pen.fillStyle = colour(state.colour < 0 ? null : rows[i][state.colour]);
        pen.globalAlpha = i === drawing.found ? 1 : 0.75;
        pen.fill();
      });
    },
  });
  const names = indexes => indexes.map(i => [i, columns[i].name]);
  const others = names(columns.flatMap((column, i) => (column.kind === 'vector' ? [] : [i])));
  const choose = key => value => {
    state[key] = Number(value);
    rebuild();
  };
  const percent = share => `${Math.round(share * 100)} %`;
  return [
    h('div', {class: 'drawing-bar'},
      vectorColumns.length > 1 ? select('Vectors', names(vectorColumns), state.vector, choose('vector')) : null,
      select('Colour', [[-1, 'none'], ...others], state.colour, choose('colour')),
      h('span', {class: 'hint'},
        `the two directions of most variance (${percent(shares[0])} and ${percent(shares[1])})`),
      ...restOf(result, rows.length, rebuild)),
    drawing.element,
    legendOf(legend),
  ];
}
