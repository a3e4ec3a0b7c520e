import {call} from './api.js';
import {chosenDatabase} from './databases.js';
import {button, h} from './dom.js';

/**
 * Asks for user and password until the server lets somebody in, and then loads the page again.
 *
 * @param reason why the last login has ended, or empty
 */
export function askForLogin(reason) {
  const message = h('p', {class: 'error', role: 'alert', hidden: true});
  const user = h('input', {name: 'user', autocomplete: 'username'});
  const password = h('input', {name: 'password', type: 'password', autocomplete: 'current-password'});
  const enter = button('Log in', null, {type: 'submit', class: 'primary'});
  const form = h('form', {
    class: 'login',
    onSubmit: async event => {
      event.preventDefault();
      enter.disabled = true;
      try {
        await call('login', {user: user.value, password: password.value, database: chosenDatabase()});
        location.reload();
      } catch (e) {
        message.hidden = false;
        message.textContent = e.message;
        password.value = '';
        password.focus();
      } finally {
        enter.disabled = false;
      }
    },
  },
  h('img', {src: 'logo.svg', alt: '', width: 48, height: 48}), h('h1', {}, 'PhenixDB'),
  h('label', {}, 'User', user), h('label', {}, 'Password', password), message, enter);
  requestAnimationFrame(() => user.focus());
  return h('main', {class: 'login-page'}, reason ? h('p', {class: 'notice', role: 'alert'}, reason) : null, form);
}
