import {openDialog} from './dialog.js';
import {button, countText, h} from './dom.js';
import {download} from './download.js';
import {highlighted} from './editor.js';

/** More matches than these are counted but not marked. */
const MOST_MARKS = 1000;

/** A value as it is best read. */
export function readable(text, kind) {
  return kind === 'json' ? indented(text) : text;
}

/** Works on tokens, because JSON.parse would round large numbers and drop repeated keys. */
function indented(json) {
  let depth = 0;
  const line = () => `\n${'  '.repeat(depth)}`;
  return json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, token => {
    switch (token) {
      case '{':
      case '[':
        depth++;
        return token + line();
      case '}':
      case ']':
        depth--;
        return line() + token;
      case ',':
        return token + line();
      case ':':
        return ': ';
      default:
        return token.trim();
    }
  });
}

/** Shows a long text in a dialog, where it can be searched. Copy and Save give it unchanged. */
export function openViewer(title, text, kind) {
  const shown = readable(text, kind);
  const content = h('pre', {tabIndex: 0, 'aria-label': title});
  const status = h('span', {class: 'count', role: 'status'});
  let current = 0;
  const scrollToMatch = () => {
    const marks = content.querySelectorAll('mark');
    marks.forEach((mark, i) => mark.classList.toggle('current', i === current % marks.length));
    content.querySelector('mark.current')?.scrollIntoView({block: 'center'});
  };
  const draw = () => {
    current = 0;
    if (find.value === '') {
      content.replaceChildren(kind === 'sql' ? highlighted(shown) : shown);
      status.textContent = `${countText(text.length)} characters`;
      return;
    }
    const matches = [...shown.matchAll(new RegExp(find.value.replace(/[^\w\s]/g, '\\$&'), 'gi'))];
    content.replaceChildren(...marked(shown, matches.slice(0, MOST_MARKS)));
    status.textContent = `${countText(matches.length)} match${matches.length === 1 ? '' : 'es'}`;
    scrollToMatch();
  };
  const find = h('input', {
    type: 'search',
    placeholder: 'Find',
    'aria-label': 'Find',
    onInput: draw,
    onKeydown: event => {
      if (event.key === 'Enter') {
        current++;
        scrollToMatch();
      }
    },
  });
  const extension = {json: 'json', sql: 'sql'}[kind] ?? 'txt';
  draw();
  const dialog = openDialog('viewer', title,
    h('header', {}, h('b', {}, title), status, find,
      button('Copy', () => navigator.clipboard.writeText(text)),
      button('Save', () => download(new Blob([text]), `value.${extension}`)),
      button('Close', () => dialog.close())),
    content);
}

function marked(text, matches) {
  const parts = [];
  let end = 0;
  for (const match of matches) {
    parts.push(text.slice(end, match.index), h('mark', {}, match[0]));
    end = match.index + match[0].length;
  }
  return [...parts, text.slice(end)];
}
