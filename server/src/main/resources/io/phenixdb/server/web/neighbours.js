import {elementsIn} from './elements.js';

const MOST_EDGES = 600;
/** The statement of the connection that reads neighbours; results have small numbers. */
const READING = 901;

const word = '(?:"(?:[^"]|"")+"|[A-Za-z_]\\w*)';
const graphOf = new RegExp(`\\bGRAPH_TABLE\\s*\\(\\s*(?:(${word})\\s*\\.\\s*)?(${word})`, 'i');

/**
 * The neighbours of a picture's vertices, read from the property graph that its statement names.
 * Vertices are known by their identifiers, as JSON values and `VERTICES(p)` give them, or by the properties that
 * the two columns of ends show.
 */
export class Neighbours {
  #connection;
  #sql;
  #graph;
  #ends;
  #tables = null;

  /**
   * Of a result, or null when its statement names no graph.
   *
   * @param ends the names of the two columns that are ends, or null when vertices are keys
   */
  static of({connection, sql}, ends) {
    const graph = sql.match(graphOf);
    return graph ? new Neighbours(connection, sql, graph, ends) : null;
  }

  constructor(connection, sql, [, schema, name], ends) {
    this.#connection = connection;
    this.#sql = sql;
    this.#graph = {schema, name};
    this.#ends = ends?.map(column => propertyOf(sql, column));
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
    return this.#read(sql, row => {
      const names = row.length === 1 ? elements(row[0]) : row;
      return names.includes(null) ? [] : [chainOf(names)];
    });
  }

  /** The same as JSON values, for a vertex of which the identifier is known, or also its `element`. */
  async elementsAround({name, element}) {
    this.#tables ??= await this.#readTables();
    const sql = `SELECT * FROM GRAPH_TABLE (${this.#graphName} MATCH (a${this.#lookup(name, element)})-[e]-(b)
      WHERE a ->> 'id' = ${text(name)} COLUMNS (a, b, e))`;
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
    const conditions = keys.map(known => `a.${quoted(known.property_name)} = ${text(valueOf(known))}`);
    return keys.length === 0 ? '' : ` IS ${quoted(keys[0].label_name)} WHERE ${conditions.join(' AND ')}`;
  }

  async #read(sql, partsOf) {
    const answer = await this.#connection.run(`${sql} LIMIT ${MOST_EDGES + 1}`, MOST_EDGES + 1, READING);
    await this.#connection.close(READING);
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
      WHERE t.element_table_kind = 'VERTEX' AND t.property_graph_name = ${text(plain(name))}
        AND t.property_graph_schema = ${schema ? text(plain(schema)) : 'CURRENT_SCHEMA'}`);
  }

  /** Both directions from each vertex table that may hold the vertex; null when there is none. */
  #statement(vertex) {
    const columns = this.#ends
      ? `a.${quoted(this.#ends[0])} AS a, b.${quoted(this.#ends[1])} AS b`
      : 'VERTICES(p) AS edge';
    const match = (from, to) =>
      `SELECT * FROM GRAPH_TABLE (${this.#graphName} MATCH p = (a${from})-[e]->(b${to}) COLUMNS (${columns}))`;
    const qualified = !this.#ends && new Set(this.#tables.map(known => known.element_table_alias)).size > 1;
    const value = known => (qualified ? keyIn(vertex, known.element_table_alias) : vertex);
    const condition = (variable, known) => ` IS ${quoted(known.label_name)} WHERE ${variable}.${quoted(known.property_name)} = ${text(value(known))}`
      + (qualified ? ` AND VERTEX_ID(${variable}) = ${text(vertex)}` : '');
    const isEnd = end => known => (this.#ends
      ? known.property_name === this.#ends[end]
      : known.property_expression === known.key_columns);
    const holds = known => value(known) !== null && (!isNumber(known.data_type) || /^-?\d+(\.\d+)?$/.test(value(known)));
    const parts = [
      ...this.#tables.filter(isEnd(0)).filter(holds).map(known => match(condition('a', known), '')),
      ...this.#tables.filter(isEnd(1)).filter(holds).map(known => match('', condition('b', known))),
    ];
    return parts.length === 0 ? null : parts.join(' UNION ');
  }
}

/** The property behind a result's column: `COLUMNS (a.name AS a)`, perhaps renamed outside of it. */
function propertyOf(sql, column) {
  let name = column;
  for (let renamed = 0; renamed < 3; renamed++) {
    const alias = new RegExp(`\\.\\s*(${word})\\s+(?:AS\\s+)?(${word})`, 'gi');
    const source = [...sql.matchAll(alias)]
      .filter(([, from, to]) => plain(to) === name && plain(from) !== name)
      .map(([, from]) => plain(from))
      .at(-1);
    if (source === undefined) {
      break;
    }
    name = source;
  }
  return name;
}

/** Vertices with some identifiers, and an edge from each to the next. */
export function chainOf(names) {
  return {vertices: names.map(id => ({id})), edges: names.slice(1).map((destination, i) => ({source: names[i], destination}))};
}

/** The elements of an array's text, those that are texts without their quotes. */
export function elements(array) {
  return [...(array ?? '').matchAll(/"((?:[^"\\]|\\.)*)"|[^,{}]+/gs)]
    .map(([all, quotedText]) => quotedText?.replace(/\\(.)/gs, '$1') ?? all);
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

function quoted(name) {
  return `"${name.replaceAll('"', '""')}"`;
}

function text(value) {
  return `'${value.replaceAll("'", "''")}'`;
}
