import {call} from './api.js';
import {button, h} from './dom.js';

/** Asks for user and password until the server lets somebody in. */
export function askForLogin(onDone) {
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
        onDone(await call('login', {user: user.value, password: password.value}));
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
  return h('main', {class: 'login-page'}, form);
}
