import {Drawing, legendOf} from './canvas.js';
import {coloursOf, grey, groupingColumn} from './colours.js';
import {button, countText, h, select, shortText} from './dom.js';
import {captionOf, elementColumns, elementsIn, labelsOf, propertyLines} from './elements.js';
import {Layout} from './layout.js';
import {chainOf, elements, endOf, Neighbours} from './neighbours.js';
import {restOf} from './rows.js';
import {fitted} from './vectors.js';

const MOST_NODES = 600;
/** Vertices that expanding others adds at most. */
const MOST_ADDED = 400;
const ADDED_AT_ONCE = 25;
const MOST_NAMED = 70;
const MOST_CAPTIONED_EDGES = 25;

const fromNames = /^(a|from|source|src|citing|start|parent)(_?id)?$/i;
const toNames = /^(b|to|target|dst|destination|cited|end|child)(_?id)?$/i;

/**
 * Columns that make a picture: `{values}`, with vertices, edges or paths as JSON, `{path}`, an array
 * of vertices a row, or `{from, to, apart}`, where `apart` says that the two columns name
 * different kinds of vertices; null when the result looks like no graph.
 */
export function findEdges({columns, rows, sql}) {
  if (rows.length === 0) {
    return null;
  }
  const values = elementColumns({columns, rows});
  if (values.length > 0) {
    return {values};
  }
  const path = columns.findIndex(
    (column, i) => column.kind === 'array' && elements(rows[0][i]).length > 1);
  if (path >= 0) {
    return {path};
  }
  const from = columns.findIndex(column => fromNames.test(column.name));
  const to = columns.findIndex((column, i) => i !== from && toNames.test(column.name));
  return from >= 0 && to >= 0 ? {from, to, apart: areApart({columns, sql}, from, to)} : null;
}

/** Whether the statement gives two columns' vertices different labels. */
function areApart({columns, sql}, from, to) {
  const labels = [from, to].map(column => endOf(sql, columns[column].name).label);
  return !labels.includes(null) && labels[0] !== labels[1];
}

/** The ends of the edges in two columns, as `Neighbours` takes them; null for other columns. */
function endsOf({columns, sql}, {from, to, apart}) {
  return from === undefined ? null : [from, to].map(column => {
    const end = endOf(sql, columns[column].name);
    return {...end, kind: apart ? end.label ?? columns[column].name : null};
  });
}

/** The `{vertices, edges}` of a row. Only JSON values tell more than the identifiers of vertices. */
function partOf(row, {values, path, from, to}, ends) {
  if (values) {
    const parts = values.map(i => elementsIn(row[i])).filter(Boolean);
    return {vertices: parts.flatMap(part => part.vertices), edges: parts.flatMap(part => part.edges)};
  }
  return ends ? chainOf([row[from], row[to]], ends) : chainOf(elements(row[path]));
}

/**
 * Nodes by name and the edges between them: of the first rows that have not too many nodes, then of
 * vertices that were expanded, whose edges in the picture are counted.
 */
function networkOf(result, state) {
  const ends = endsOf(result, state);
  const nodes = new Map();
  const edges = new Map();
  const namesIn = part => [...part.vertices.map(({id}) => id), ...part.edges.flatMap(edge => [edge.source, edge.destination])].map(String);
  const newIn = part => new Set(namesIn(part).filter(name => !nodes.has(name)));
  const add = part => {
    newIn(part).forEach(name => nodes.set(name, {name, caption: name, index: nodes.size, degree: 0, value: null}));
    for (const element of part.vertices.filter(vertex => vertex.labels)) {
      Object.assign(nodes.get(String(element.id)), {element, caption: captionOf(element)});
    }
    for (const edge of part.edges) {
      const [start, end] = [edge.source, edge.destination].map(id => nodes.get(String(id)));
      const key = JSON.stringify([start.index, end.index, edge.table, edge.id]);
      if (!edges.has(key)) {
        edges.set(key, [start, end, edge.labels ? labelsOf(edge) : null]);
        new Set([start, end]).forEach(node => node.degree++);
      }
    }
  };
  let used = 0;
  for (const row of result.rows) {
    const part = partOf(row, state, ends);
    if (nodes.size + newIn(part).size > MOST_NODES) {
      break;
    }
    add(part);
    used++;
    if (state.colour >= 0 && part.vertices.length > 0) {
      nodes.get(String(part.vertices.at(-1).id)).value ??= row[state.colour];
    }
  }
  for (const expansion of state.expanded.values()) {
    let added = 0;
    expansion.shown = 0;
    for (const part of expansion.edges) {
      const fresh = newIn(part).size;
      if (fresh === 0 || (added < expansion.added && nodes.size + fresh <= MOST_NODES + MOST_ADDED)) {
        add(part);
        expansion.shown++;
        added += Math.min(fresh, 1);
      }
    }
  }
  return {nodes: [...nodes.values()], edges: [...edges.values()], rows: used};
}

/** The colours of nodes: by a column, or else by their labels if they have any. */
function colouring({columns}, state, {nodes}) {
  const valueOf = state.colour >= 0 ? node => node.value : node => (node.element ? labelsOf(node.element) : null);
  const values = state.colour >= 0 || state.values ? nodes.map(valueOf) : [];
  const {colour, legend} = coloursOf(values, columns[state.colour]?.kind === 'number');
  return {colour: node => colour(valueOf(node)), legend};
}

/** Rows of a result as nodes and links. */
export function drawNetwork(result) {
  const found = findEdges(result);
  const state = {...found, colour: found.values ? -1 : groupingColumn(result), expanded: new Map()};
  const panel = h('div', {class: 'drawing-panel'});
  const rebuild = () => panel.replaceChildren(...view(result, state, rebuild));
  rebuild();
  return panel;
}

function view(result, state, rebuild) {
  const {columns} = result;
  let network = networkOf(result, state);
  let colours = colouring(result, state, network);
  const legend = h('div', {}, legendOf(colours.legend));
  let layout = new Layout(network.nodes, network.edges);
  let places = [];
  const size = h('span', {class: 'hint'});
  const neighbours = Neighbours.of(result, endsOf(result, state));
  const expansion = h('span', {class: 'hint expansion', role: 'status'},
    neighbours ? 'A click on a vertex shows its neighbours; so do the keys N, P and Enter.' : null);
  const drawing = new Drawing({
    label: '',
    points: () => places,
    about: i => aboutNode(network.nodes[i], state.expanded),
    onChoose: neighbours ? i => expand(network.nodes[i]) : null,
    paint: (pen, place) => paint(pen, places.map(place), network, colours.colour, drawing.found, state.expanded),
  });
  const tellSize = () => {
    const {nodes, edges} = network;
    size.textContent = `${countText(nodes.length)} vertices, ${countText(edges.length)} edges`;
    drawing.label = size.textContent;
  };
  const advance = () => {
    const until = performance.now() + 12;
    while (!layout.isDone && performance.now() < until) {
      layout.step();
    }
    places = fitted(network.nodes.map(node => [node.x, node.y]));
    drawing.draw();
    drawing.settled = layout.isDone;
    if (!layout.isDone) {
      requestAnimationFrame(advance);
    }
  };
  const expand = async node => {
    const {name, caption} = node;
    try {
      if (state.expanded.has(name)) {
        state.expanded.get(name).added += ADDED_AT_ONCE;
      } else {
        expansion.textContent = `Reading the neighbours of ${caption}...`;
        const found = await (state.values ? neighbours.elementsAround(node) : neighbours.edgesOf(name));
        state.expanded.set(name, {...found, added: ADDED_AT_ONCE});
      }
    } catch (e) {
      expansion.textContent = e.message;
      return;
    }
    const wasResting = layout.isDone;
    network = grown(network, networkOf(result, state), name);
    colours = colouring(result, state, network);
    legend.replaceChildren(legendOf(colours.legend));
    layout = new Layout(network.nodes, network.edges);
    tellSize();
    drawing.mark(network.nodes.findIndex(other => other.name === name));
    const {edges, shown, total} = state.expanded.get(name);
    const isFull = network.nodes.length >= MOST_NODES + MOST_ADDED;
    expansion.replaceChildren(
      `${caption}: ${countText(shown)} of ${countText(total)} edge${total === 1 ? '' : 's'}${isFull ? ', the picture is full' : ''} `,
      shown < edges.length && !isFull ? button('More', () => expand(node), {title: `More neighbours of ${caption}`}) : '');
    if (wasResting) {
      advance();
    }
  };
  tellSize();
  advance();
  const all = columns.flatMap((column, i) =>
    (column.kind === 'vector' || column.kind === 'array' || state.values?.includes(i) ? [] : [[i, column.name]]));
  const choose = key => value => {
    state[key] = Number(value);
    if (key !== 'colour') {
      state.expanded.clear(); // Its vertices may have had other names.
    }
    rebuild();
  };
  return [
    h('div', {class: 'drawing-bar'},
      state.from === undefined ? null : select('From', all, state.from, choose('from')),
      state.from === undefined ? null : select('To', all, state.to, choose('to')),
      state.from === undefined ? null : select('They name', [[0, 'one kind of vertex'], [1, 'two kinds']], Number(state.apart), choose('apart')),
      select('Colour', [[-1, state.values ? 'label' : 'none'], ...all], state.colour, choose('colour')),
      size, ...restOf(result, network.rows, rebuild), expansion),
    drawing.element,
    legend,
  ];
}

function aboutNode({name, caption, element, degree, value}, expanded) {
  const total = expanded.has(name) ? ` of ${countText(expanded.get(name).total)}` : '';
  const details = element ? [labelsOf(element), ...propertyLines(element)] : [];
  return [caption, `${degree}${total} edges`, ...details, ...(value === null ? [] : [value])].join('\n');
}

/** A network whose nodes stay where they were; new ones begin around the one that brought them. */
function grown(before, network, name) {
  const known = new Map(before.nodes.map(node => [node.name, node]));
  const {x, y} = known.get(name);
  network.nodes.forEach((node, i) => {
    const old = known.get(node.name);
    node.x = old?.x ?? x + 0.05 * Math.cos(i);
    node.y = old?.y ?? y + 0.05 * Math.sin(i);
  });
  return network;
}

function paint(pen, places, {nodes, edges}, colour, found, expanded) {
  const style = getComputedStyle(document.documentElement);
  const near = new Set(found < 0 ? [] : [found]);
  pen.lineWidth = 1;
  pen.font = '11px system-ui, sans-serif';
  pen.textAlign = 'center';
  pen.fillStyle = style.getPropertyValue('--text');
  for (const [a, b, caption] of edges) {
    const touched = a.index === found || b.index === found;
    if (touched) {
      near.add(a.index).add(b.index);
    }
    pen.strokeStyle = style.getPropertyValue(touched ? '--accent' : '--line-strong');
    arrow(pen, places[a.index], places[b.index], radiusOf(b));
    if (caption && (touched || edges.length <= MOST_CAPTIONED_EDGES)) {
      const [[x1, y1], [x2, y2]] = [places[a.index], places[b.index]];
      pen.fillText(shortText(caption, 24), x1 + 0.6 * (x2 - x1), y1 + 0.6 * (y2 - y1) + 12);
    }
  }
  nodes.forEach((node, i) => {
    const [x, y] = places[i];
    pen.globalAlpha = found < 0 || near.has(i) ? 1 : 0.3;
    pen.fillStyle = colour(node) ?? grey;
    pen.beginPath();
    pen.arc(x, y, radiusOf(node), 0, 2 * Math.PI);
    pen.fill();
    if (expanded.has(node.name)) {
      pen.strokeStyle = style.getPropertyValue('--text');
      pen.stroke();
    }
    if (nodes.length <= MOST_NAMED || near.has(i)) {
      pen.fillStyle = style.getPropertyValue('--text');
      pen.fillText(shortText(node.caption, 24), x, y - radiusOf(node) - 4);
    }
  });
}

function radiusOf(node) {
  return Math.min(11, 2.5 + Math.sqrt(node.degree));
}

function arrow(pen, [x1, y1], [x2, y2], gap) {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const [x, y] = [x2 - gap * Math.cos(angle), y2 - gap * Math.sin(angle)];
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x, y);
  for (const side of [-0.4, 0.4]) {
    pen.moveTo(x, y);
    pen.lineTo(x - 6 * Math.cos(angle + side), y - 6 * Math.sin(angle + side));
  }
  pen.stroke();
}
