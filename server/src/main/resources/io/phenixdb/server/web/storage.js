const password = /(\bPASSWORD(?:\s|\/\*.*?\*\/|--.*)*)(?:E'(?:[^'\\]|\\.|'')*'?|(?:U&|N)?'(?:[^']|'')*'?|(\$\w*\$)[\s\S]*?(?:\2|$))/gi;

/** A text as it may be stored. What stands for a password is no SQL, so it cannot become one. */
export function withoutPasswords(sql) {
  return sql.replace(password, '$1<password>');
}

/** Values that the browser stores under a prefix. Without its leave, nothing is stored. */
class Store {
  #prefix;

  constructor(prefix) {
    this.#prefix = prefix;
  }

  get(name, otherwise) {
    return attempt(() => JSON.parse(localStorage.getItem(this.#prefix + name))) ?? otherwise;
  }

  /** Returns whether there was room. */
  set(name, value) {
    return attempt(() => localStorage.setItem(this.#prefix + name, JSON.stringify(value)) ?? true) ?? false;
  }

  remove(name) {
    attempt(() => localStorage.removeItem(this.#prefix + name));
  }

  names() {
    return (attempt(() => Object.keys(localStorage)) ?? [])
      .filter(key => key.startsWith(this.#prefix)).map(key => key.slice(this.#prefix.length));
  }

  /** Tells a listener the name of each value that another tab of the browser changes. */
  onChange(listener) {
    window.addEventListener('storage', ({key}) => key?.startsWith(this.#prefix) && listener(key.slice(this.#prefix.length)));
  }
}

function attempt(access) {
  try {
    return access();
  } catch (e) {
    return null; // Private windows and full stores.
  }
}

/** What all users of this browser share. */
export const ofBrowser = new Store('phenix.');

/** What only one user of the database sees in this browser. */
export function ofUser(user) {
  return new Store(`phenix.${JSON.stringify(user)}.`);
}
