/**
 * Rows as lines of fields for a spreadsheet. Those with separators, quotes or line ends are quoted
 * (RFC 4180), and an apostrophe keeps a text from being evaluated.
 */
export function separated(rows, separator) {
  const special = /[,;\t"\r\n]/;
  const field = value => {
    if (value === null) {
      return '';
    }
    const formula = /^'*(\s*[=+\-@]|[\t\r])/.test(value) && !/^-[\d.]+(e[-+]?\d+)?$/i.test(value);
    const text = formula ? `'${value}` : value;
    return text === '' || special.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return rows.map(row => row.map(field).join(separator)).join('\r\n');
}
