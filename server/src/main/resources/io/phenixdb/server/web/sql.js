/** A name as SQL text, whatever it contains. */
export function quotedName(name) {
  return `"${name.replaceAll('"', '""')}"`;
}

/** A string as SQL text. */
export function quotedText(value) {
  return `'${value.replaceAll("'", "''")}'`;
}
