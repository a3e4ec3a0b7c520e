import {elementsIn} from './elements.js';
import {quotedName, quotedText} from './sql.js';

const MOST_EDGES = 600;

const word = '(?:"(?:[^"]|"")+"|[A-Za-z_]\\w*)';
const graphOf = new RegExp(`\\bGRAPH_TABLE\\s*\\(\\s*(?:(${word})\\s*\\.\\s*)?(${word})`, 'i');

/**
 * The neighbours of a picture's vertices, read from the property graph that its statement names.
 * Vertices are known by their identifiers, as JSON values and `VERTICES(p)` give them, or by the properties that
 * the two columns of ends show.
 */
export class Neighbours {
  #connection;
  #graph;
  #ends;
  #tables = null;

  /**
   * Of a result, or null when its statement names no graph.
   *
   * @param ends the `{property, label, kind}` of the two columns that are ends, or null when
   *     vertices are keys. A `kind` is a part of the names of that end's vertices.
   */
  static of({connection, sql}, ends) {
    const graph = sql.match(graphOf);
    return graph ? new Neighbours(connection, graph, ends) : null;
  }

  constructor(connection, [, schema, name], ends) {
    this.#connection = connection;
    this.#graph = {schema, name};
    this.#ends = ends;
  }

  /**
   * The `edges` of a vertex, each as `{vertices, edges}` and `MOST_EDGES` at most, and the `total` of
   * them. Edges between the same two vertices are one.
   */
  async edgesOf(vertex) {
    this.#tables ??= await this.#readTables();
    const sql = this.#statement(vertex);
    if (sql === null) {
      throw new Error(`The vertices of ${this.#graph.name} are not known by what the picture shows of them.`);
    }
    return this.#read(sql, row => (row.includes(null) ? [] : [this.#ends ? chainOf(row, this.#ends) : chainOf(elements(row[0]))]));
  }

  /** The same as JSON values, for a vertex of which the identifier is known, or also its `element`. */
  async elementsAround({name, element}) {
    this.#tables ??= await this.#readTables();
    const sql = `SELECT * FROM GRAPH_TABLE (${this.#graphName} MATCH (a${this.#lookup(name, element)})-[e]-(b)
      WHERE a ->> 'id' = ${quotedText(name)} COLUMNS (a, b, e))`;
    return this.#read(sql, row => {
      const [a, b, e] = row.map(elementsIn);
      return [{vertices: [...a.vertices, ...b.vertices], edges: e.edges}];
    });
  }

  /** A label and conditions on the key, by which an index finds a vertex; empty if they are unknown. */
  #lookup(name, element) {
    const several = new Set(this.#tables.map(known => known.element_table_alias)).size > 1;
    const valueOf = known => {
      if (element) {
        return known.element_table_alias === element.table ? element.properties[known.property_name] : null;
      }
      const key = several ? keyIn(name, known.element_table_alias) : name;
      return known.key_columns === known.property_expression && /^[\w.-]+$/.test(key ?? '') ? key : null;
    };
    const keys = this.#tables.filter(known =>
      known.key_columns.split(',').includes(known.property_expression) && typeof valueOf(known) === 'string');
    const conditions = keys.map(known => `a.${quotedName(known.property_name)} = ${quotedText(valueOf(known))}`);
    return keys.length === 0 ? '' : ` IS ${quotedName(keys[0].label_name)} WHERE ${conditions.join(' AND ')}`;
  }

  async #read(sql, partsOf) {
    const answer = await this.#connection.read(`${sql} LIMIT ${MOST_EDGES + 1}`);
    const edges = answer.rows.flatMap(partsOf);
    return {
      edges: edges.slice(0, MOST_EDGES),
      total: edges.length <= MOST_EDGES ? edges.length : await this.#count(sql),
    };
  }

  get #graphName() {
    const {schema, name} = this.#graph;
    return schema ? `${schema}.${name}` : name;
  }

  async #count(sql) {
    const [{edges}] = await this.#connection.rows(`SELECT COUNT(*) AS edges FROM (${sql}) AS e`);
    return Number(edges);
  }

  /** The vertex tables, a row for each label and property. */
  #readTables() {
    const {schema, name} = this.#graph;
    return this.#connection.rows(`
      SELECT t.element_table_alias, t.key_columns, p.label_name, p.property_name, p.property_expression, p.data_type
      FROM information_schema.pg_element_tables t JOIN information_schema.pg_properties p
        ON p.property_graph_schema = t.property_graph_schema AND p.property_graph_name = t.property_graph_name
        AND p.element_table_alias = t.element_table_alias
      WHERE t.element_table_kind = 'VERTEX' AND t.property_graph_name = ${quotedText(plain(name))}
        AND t.property_graph_schema = ${schema ? quotedText(plain(schema)) : 'CURRENT_SCHEMA'}`);
  }

  /** Both directions from each vertex table that may hold the vertex; null when there is none. */
  #statement(vertex) {
    const ends = this.#ends;
    const several = new Set(this.#tables.map(known => known.element_table_alias)).size > 1;
    if (several && ends?.some(end => end.label === null)) {
      throw new Error('The ends may be in any vertex table. Give both a label with IS, or return the path.');
    }
    const columns = ends
      ? `a.${quotedName(ends[0].property)} AS a, b.${quotedName(ends[1].property)} AS b`
      : 'VERTICES(p) AS edge';
    const parts = [0, 1].flatMap(side => this.#tables.flatMap(known => {
      const kind = ends ? ends[side].kind : several ? known.element_table_alias : null;
      const value = kind === null ? vertex : keyIn(vertex, kind);
      const isEnd = ends
        ? known.property_name === ends[side].property && known.label_name === (ends[side].label ?? known.label_name)
        : known.property_expression === known.key_columns;
      if (!isEnd || value === null || (isNumber(known.data_type) && !/^-?\d+(\.\d+)?$/.test(value))) {
        return [];
      }
      const variable = 'ab'[side];
      const patterns = [0, 1].map(end => (ends?.[end].label ? ` IS ${quotedName(ends[end].label)}` : ''));
      patterns[side] = ` IS ${quotedName(known.label_name)} WHERE ${variable}.${quotedName(known.property_name)} = ${quotedText(value)}`
        + (several && !ends ? ` AND VERTEX_ID(${variable}) = ${quotedText(vertex)}` : '');
      return [`SELECT * FROM GRAPH_TABLE (${this.#graphName} MATCH p = (a${patterns[0]})-[e]->(b${patterns[1]}) COLUMNS (${columns}))`];
    }));
    return parts.length === 0 ? null : parts.join(' UNION ');
  }
}

/**
 * The `property` behind a result's column, as in `COLUMNS (a.name AS a)` and perhaps renamed outside
 * of it, and the `label` that the pattern gives its variable, or null.
 */
export function endOf(sql, column) {
  const aliases = [...sql.matchAll(new RegExp(`(${word})\\s*\\.\\s*(${word})\\s+(?:AS\\s+)?(${word})`, 'gi'))]
    .map(match => match.slice(1).map(plain));
  let [variable, property] = [null, column];
  for (let renamed = 0; renamed < 3; renamed++) {
    [variable, property] = aliases.findLast(([, from, to]) => to === property && from !== property) ?? [variable, property];
  }
  const label = [...sql.matchAll(new RegExp(`\\(\\s*(${word})\\s*(?::|\\sIS\\s)\\s*(${word})\\s*(?:\\)|WHERE\\b)`, 'gi'))]
    .find(match => plain(match[1]) === variable)?.[2];
  return {property, label: label ? plain(label) : null};
}

/** Vertices with some values, and an edge from each to the next. A value is named with the kind of its end. */
export function chainOf(values, ends = []) {
  const names = values.flatMap((value, i) => (value === null ? [] : [ends[i]?.kind ? `${ends[i].kind}(${value})` : value]));
  return {vertices: names.map(id => ({id})), edges: names.slice(1).map((destination, i) => ({source: names[i], destination}))};
}

/** The elements of an array's text, those that are texts without their quotes. */
export function elements(array) {
  return [...(array ?? '').matchAll(/"((?:[^"\\]|\\.)*)"|[^,{}]+/gs)]
    .map(([all, inQuotes]) => inQuotes?.replace(/\\(.)/gs, '$1') ?? all);
}

/** The key in an identifier such as `person(1)`, or null if it is of another table. */
function keyIn(identifier, table) {
  return identifier.startsWith(`${table}(`) ? identifier.slice(table.length + 1, -1) : null;
}

function isNumber(type) {
  return /^(\w*INT|INTEGER|DECIMAL|NUMERIC|DOUBLE|REAL|FLOAT)\b/i.test(type);
}

function plain(name) {
  return name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name.toLowerCase();
}
