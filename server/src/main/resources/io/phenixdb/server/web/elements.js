/** Rows that are looked at to tell whether a column has graph elements. */
const SAMPLE_ROWS = 20;
const captionNames = [/^(name|title|caption|label)$/i, /name|title/i];

/**
 * The `{vertices, edges}` in the JSON text of a vertex, an edge or a path, or null for any other
 * value. Numbers become their texts, because an identifier may have more digits than a double.
 */
export function elementsIn(text) {
  if (!text?.startsWith('{')) {
    return null;
  }
  const value = JSON.parse(text, (key, parsed, {source} = {}) => (typeof parsed === 'number' ? source ?? String(parsed) : parsed));
  if (Array.isArray(value.vertices) && Array.isArray(value.edges)) {
    return value.vertices.length > 0 && value.vertices.every(isElement) && value.edges.every(isEdge) ? value : null;
  }
  if (isEdge(value)) {
    return {vertices: [], edges: [value]};
  }
  return isElement(value) ? {vertices: [value], edges: []} : null;
}

function isElement(value) {
  return typeof value?.table === 'string' && 'id' in value && Array.isArray(value.labels) && value.properties instanceof Object;
}

function isEdge(value) {
  return isElement(value) && 'source' in value && 'destination' in value;
}

/** The positions of the columns that have vertices, edges or paths. */
export function elementColumns({columns, rows}) {
  const sample = rows.slice(0, SAMPLE_ROWS);
  return columns.flatMap((column, i) => (column.kind === 'json' && sample.some(row => elementsIn(row[i])) ? [i] : []));
}

/** What a vertex is called in a picture: a property that looks like a name, or else its identifier. */
export function captionOf({id, properties}) {
  const texts = Object.entries(properties).filter(([, value]) => typeof value === 'string');
  const [, caption] = captionNames.map(names => texts.find(([name]) => names.test(name))).find(Boolean) ?? [];
  return caption ?? String(id);
}

/** The labels of an element, as in a pattern. */
export function labelsOf({labels}) {
  return labels.map(label => `:${label}`).join('');
}

/** A line for each of the first properties of an element. */
export function propertyLines({properties}) {
  return Object.entries(properties).filter(([, value]) => value !== null).slice(0, 8)
    .map(([name, value]) => `${name}: ${(typeof value === 'string' ? value : JSON.stringify(value)).slice(0, 60)}`);
}
