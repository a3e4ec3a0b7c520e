import {quotedName} from './sql.js';

const SYSTEM_SCHEMAS = ['sys', 'information_schema', 'pg_catalog'];
const OWN = `NOT IN (${SYSTEM_SCHEMAS.map(name => `'${name}'`).join(', ')})`;
const RELATIONS = 'pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace';

const queries = {
  tables: `SELECT schema_name, table_name, table_type, estimated_rows FROM sys.tables
    WHERE table_type <> 'PROPERTY GRAPH' ORDER BY 1, 2`,
  columns: `SELECT schema_name, table_name, column_name, type_name, column_size, decimal_digits, nullable
    FROM sys.columns WHERE schema_name ${OWN} ORDER BY 1, 2, ordinal_position`,
  primaryKeys: `SELECT schema_name, table_name, column_name FROM sys.primary_keys`,
  keys: `SELECT n.nspname AS schema_name, c.relname AS table_name, k.conname AS name,
      pg_get_constraintdef(k.oid) AS definition
    FROM ${RELATIONS} JOIN pg_catalog.pg_constraint k ON k.conrelid = c.oid
    WHERE k.contype IN ('p', 'u', 'f') AND n.nspname ${OWN} ORDER BY k.contype <> 'p', k.contype DESC, 3`,
  indexes: `SELECT schema_name, table_name, index_name, index_kind, is_unique FROM sys.indexes
    WHERE index_kind <> 'KEY' ORDER BY 1, 2, 3`,
  triggers: `SELECT n.nspname AS schema_name, c.relname AS table_name, t.tgname AS name,
      pg_get_triggerdef(t.oid) AS definition
    FROM ${RELATIONS} JOIN pg_catalog.pg_trigger t ON t.tgrelid = c.oid WHERE NOT t.tgisinternal ORDER BY 3`,
  partitions: `SELECT n.nspname AS schema_name, c.relname AS table_name, m.nspname AS parent_schema, p.relname AS parent
    FROM ${RELATIONS} JOIN pg_catalog.pg_inherits i ON i.inhrelid = c.oid
      JOIN pg_catalog.pg_class p ON p.oid = i.inhparent JOIN pg_catalog.pg_namespace m ON m.oid = p.relnamespace
    WHERE c.relispartition AND p.relkind = 'p'`,
  sequences: `SELECT n.nspname AS schema_name, c.relname AS name FROM ${RELATIONS}
    WHERE c.relkind = 'S' AND NOT EXISTS (SELECT 1 FROM pg_catalog.pg_depend d WHERE d.objid = c.oid AND d.deptype = 'i')
    ORDER BY 1, 2`,
  routines: `SELECT p.oid, n.nspname AS schema_name, p.proname AS name,
      pg_get_function_identity_arguments(p.oid) AS arguments
    FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = p.pronamespace
    WHERE n.nspname ${OWN} AND p.prokind IN ('f', 'p')
      AND NOT EXISTS (SELECT 1 FROM pg_catalog.pg_depend d WHERE d.objid = p.oid AND d.deptype = 'e')
    ORDER BY 2, 3, 4`,
  graphs: `SELECT property_graph_schema AS schema_name, property_graph_name AS name
    FROM information_schema.property_graphs ORDER BY 1, 2`,
  functions: `SELECT DISTINCT LOWER(function_name) AS function_name FROM sys.functions ORDER BY 1`,
  keywords: 'SELECT word, catcode FROM pg_get_keywords() ORDER BY 1',
};

/** Key words that PostgreSQL does not have. */
const ownKeywords = ['destination', 'distance', 'edge', 'graph', 'graph_table', 'properties', 'property', 'shortest', 'tier', 'vector', 'vertex'];

const sized = new Set(['vector', 'char', 'varchar', 'varbinary']);

function typeText({type_name: name, column_size: size, decimal_digits: digits}) {
  const type = name.toLowerCase();
  if (type === 'decimal') {
    return `decimal(${size}, ${digits})`;
  }
  return sized.has(type) && Number(size) > 0 && Number(size) < 2 ** 31 - 1 ? `${type}(${size})` : type;
}

/**
 * A function that gives an object's names: as it is shown with and without its schema, and as a
 * statement names it whatever the search path is.
 */
function namesBeside(reservedWords) {
  const shortest = name => (/^[a-z_][a-z0-9_]*$/.test(name) && !reservedWords.has(name) ? name : quotedName(name));
  return (schema, name) => ({
    schema,
    name,
    ownLabel: shortest(name),
    label: (schema === 'main' ? '' : `${shortest(schema)}.`) + shortest(name),
    qualified: `${quotedName(schema)}.${quotedName(name)}`,
  });
}

/**
 * Reads the objects of the database: `tables`, `graphs`, `sequences`, `routines`, and the names of
 * all `functions` and `keywords`. The `definition` of an object is a function that reads its statements.
 */
export async function readCatalog(connection) {
  const read = {};
  for (const [name, sql] of Object.entries(queries)) {
    read[name] = await connection.rows(sql);
  }
  const names = namesBeside(new Set(read.keywords.filter(row => 'RT'.includes(row.catcode)).map(row => row.word)));
  const text = async sql => Object.values((await connection.rows(sql))[0]).at(-1)?.trimEnd() ?? '';
  const shown = (kind, {schema_name: schema, name}) => {
    const object = names(schema, name);
    return {...object, definition: async () => [await text(`SHOW CREATE ${kind} ${object.qualified}`)]};
  };
  return {
    tables: tablesOf(read, names, text),
    graphs: read.graphs.map(row => shown('PROPERTY GRAPH', row)),
    sequences: read.sequences.map(row => shown('SEQUENCE', row)),
    routines: read.routines.map(row => ({
      label: `${names(row.schema_name, row.name).label}(${row.arguments})`,
      definition: async () => [await text(`SELECT pg_get_functiondef(${Number(row.oid)})`)],
    })),
    functions: read.functions.map(row => row.function_name),
    keywords: [...read.keywords.map(row => row.word), ...ownKeywords],
  };
}

function tablesOf(read, names, text) {
  const keyOf = row => names(row.schema_name, row.table_name).qualified;
  const parts = ['columns', 'primaryKeys', 'keys', 'indexes', 'triggers', 'partitions']
    .map(name => Map.groupBy(read[name], keyOf));
  return read.tables.map(row => {
    const table = names(row.schema_name, row.table_name);
    const [columns, primaryKey, keys, indexes, triggers, [partition]] =
      parts.map(part => part.get(table.qualified) ?? []);
    return {
      ...table,
      type: row.table_type.toLowerCase(),
      rows: row.estimated_rows,
      isOfSystem: SYSTEM_SCHEMAS.includes(table.schema),
      parent: partition ? names(partition.parent_schema, partition.parent).qualified : null,
      columns: columns.map(column => ({
        name: column.column_name,
        label: names(table.schema, column.column_name).ownLabel,
        type: typeText(column),
        key: primaryKey.some(key => key.column_name === column.column_name),
        required: column.nullable === '0',
      })),
      keys,
      indexes,
      triggers,
      definition: async () => {
        const kind = row.table_type === 'VIEW' && !partition ? 'VIEW' : 'TABLE';
        const statements = [await text(`SHOW CREATE ${kind} ${table.qualified}`)];
        for (const index of partition ? [] : indexes) {
          statements.push(await text(`SHOW CREATE INDEX ${names(table.schema, index.index_name).qualified}`));
        }
        return [...statements, ...triggers.map(trigger => trigger.definition)];
      },
    };
  });
}
