import {h} from './dom.js';

/** Rows as lines of fields; those with separators, quotes or line ends are quoted (RFC 4180). */
export function separated(rows, separator) {
  const special = new RegExp(`[${separator};"\\r\\n]`);
  const field = value => {
    if (value === null) {
      return '';
    }
    return value === '' || special.test(value) ? `"${value.replaceAll('"', '""')}"` : value;
  };
  return rows.map(row => row.map(field).join(separator)).join('\r\n');
}

/** An apostrophe keeps a spreadsheet from computing a text. The numbers of a column of numbers stay. */
function inert(value, kind) {
  const number = kind === 'number' && /\d$/.test(value);
  return value !== null && !number && /^(\s*[=+\-@]|[\t\r])/.test(value) ? `'${value}` : value;
}

/** A row as a JSON object; numbers keep all their digits. */
function jsonRow(columns, row) {
  const fields = columns.map(({name, kind}, i) => {
    const value = row[i];
    const plain = value !== null && /\d$|^true$|^false$/.test(value) &&
      (kind === 'number' || kind === 'boolean');
    const nested = value !== null && (kind === 'vector' || kind === 'json');
    return `${JSON.stringify(name)}: ${plain || nested ? value : JSON.stringify(value)}`;
  });
  return `{${fields.join(', ')}}`;
}

/** The formats by the ending of their files; each makes text of a part of the rows. */
export const formats = {
  csv: {
    type: 'text/csv',
    begin: columns => separated([columns.map(column => inert(column.name))], ',') + '\r\n',
    rows: (columns, rows) =>
      separated(rows.map(row => row.map((value, i) => inert(value, columns[i].kind))), ',') + '\r\n',
    end: '',
  },
  json: {
    type: 'application/json',
    begin: () => '[',
    rows: (columns, rows, first) =>
      (first ? '\n' : ',\n') + rows.map(row => jsonRow(columns, row)).join(',\n'),
    end: '\n]\n',
  },
};

/** Makes a file of parts; `pages` gives lists of rows until there are no more. */
export async function exported(format, columns, pages) {
  const {type, begin, rows: text, end} = formats[format];
  const parts = [begin(columns)];
  let first = true;
  for await (const rows of pages) {
    if (rows.length > 0) {
      parts.push(new Blob([text(columns, rows, first)]));
      first = false;
    }
  }
  return new Blob([...parts, end], {type});
}

/** Lets the browser keep a file. */
export function download(blob, name) {
  const url = URL.createObjectURL(blob);
  h('a', {href: url, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
