/** How many lines around the cursor are searched for the tables of its statement. */
const NEAR_LINES = 200;
const beforeTables = /\b(FROM|JOIN|INTO|UPDATE|TABLE|REFERENCES|ON)\s+$/i;

/** The source of the editor's suggestions: the names of a schema, and key words. */
export function completerOf(schema) {
  return {
    identifierRegexps: [/[\p{L}\p{N}_$]/u],
    triggerCharacters: ['.'],
    getCompletions(editor, session, cursor, word, give) {
      // A list that opens by itself has no selection, so that Enter begins a new line.
      editor.completer.autoSelect = !editor.completer.autoShown;
      if (/comment|string/.test(session.getTokenAt(cursor.row, cursor.column)?.type)) {
        give(null, []);
        return;
      }
      const line = session.getLine(cursor.row);
      const above = session.getLines(Math.max(0, cursor.row - NEAR_LINES), cursor.row).slice(0, -1);
      const before = [...above, line.slice(0, cursor.column - word.length)].join('\n').split(';').at(-1);
      const after = [line.slice(cursor.column), ...session.getLines(cursor.row + 1, cursor.row + NEAR_LINES)].join('\n').split(';')[0];
      const items = suggestions(before, after, word, schema)
        .filter(({value}) => value.toLowerCase().startsWith(word.toLowerCase()) && value !== word);
      give(null, [...Map.groupBy(items, item => item.value).values()].map(([item], rank) => ({...item, score: -rank})));
    },
  };
}

/** What may stand between two parts of a statement, best first. After `name.` it is that table's columns. */
function suggestions(before, after, word, schema) {
  const used = tablesIn(`${before} ${after}`, schema);
  const columns = tables => tables.flatMap(table => table.columns.map(column => ({value: column.label, meta: column.type})));
  const qualifier = before.match(/([\p{L}\p{N}_$]+)\.$/u)?.[1].toLowerCase();
  if (qualifier) {
    const inSchema = schema.tables.filter(table => table.schema === qualifier);
    return [
      ...columns(used.has(qualifier) ? [used.get(qualifier)] : []),
      ...inSchema.map(table => ({value: table.ownLabel, meta: table.type})),
    ];
  }
  const tables = schema.tables.map(table => ({value: table.label, meta: table.type}));
  const words = (names, meta) => names.map(name => ({value: word === word.toUpperCase() ? name.toUpperCase() : name, meta}));
  return [
    ...beforeTables.test(before) ? tables : [],
    ...columns([...new Set(used.values())]),
    ...words(schema.keywords, 'keyword'),
    ...words(schema.functions, 'function'),
    ...tables,
    ...schema.graphs.map(value => ({value, meta: 'graph'})),
  ];
}

/** The tables that a statement seems to name, by their names and aliases. */
function tablesIn(statement, schema) {
  const byName = new Map(schema.tables.toReversed().map(table => [table.name.toLowerCase(), table]));
  const words = statement.toLowerCase().split(/[^\p{L}\p{N}_$]+/u).filter(word => word !== 'as');
  const named = words.flatMap((word, i) => (byName.has(word) ? [[word, words[i + 1]]] : []));
  return new Map([
    ...named.toReversed().map(([name, alias]) => [alias, byName.get(name)]),
    ...named.map(([name]) => [name, byName.get(name)]),
  ]);
}
