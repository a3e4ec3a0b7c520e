/**
 * Makes an element: properties are set as such, `class`, `data-*`, `aria-*` and `role` as
 * attributes, functions named `on...` as listeners; children are nodes or texts, null for none.
 */
export function h(tag, properties, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (value === null || value === undefined) {
      continue;
    }
    if (typeof value === 'function') {
      element.addEventListener(name.slice(2).toLowerCase(), value);
    } else if (name === 'class' || name === 'role' || name === 'for' || name.includes('-')) {
      element.setAttribute(name, value);
    } else {
      element[name] = value;
    }
  }
  element.append(...children.flat().filter(child => child !== null && child !== undefined));
  return element;
}

/** A button whose text or title says what it does. */
export function button(text, onClick, properties = {}) {
  return h('button', {type: 'button', onClick, ...properties}, text);
}

/** A select element with options `[value, text]`. */
export function select(label, options, value, onChange) {
  const box = h('select', {'aria-label': label, onChange: () => onChange(box.value)},
    options.map(([key, text]) => h('option', {value: key}, text)));
  box.value = value;
  return h('label', {class: 'choice'}, label, box);
}

const units = ['B', 'kB', 'MB', 'GB', 'TB'];

/** Bytes as people read them. */
export function bytesText(bytes) {
  let value = Number(bytes);
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${value >= 100 || unit === 0 ? Math.round(value) : value.toFixed(1)}\u00a0${units[unit]}`;
}

/** A text that ends in an ellipsis if it has more than `most` characters. */
export function shortText(text, most) {
  return text.length > most ? `${text.slice(0, Math.max(0, most - 1))}…` : text;
}

/** A whole number with its thousands parted. */
export function countText(count) {
  return Math.round(Number(count)).toLocaleString('en');
}

/** Milliseconds as people read them. */
export function timeText(millis) {
  if (millis >= 1000) {
    return `${(millis / 1000).toFixed(2)}\u00a0s`;
  }
  return millis >= 10 ? `${Math.round(millis)}\u00a0ms` : `${millis.toFixed(2)}\u00a0ms`;
}
