import {call, useLogin} from './api.js';
import {Connection} from './connection.js';
import {Dashboard} from './dashboard.js';
import {chosenDatabase, Databases, openDatabase} from './databases.js';
import {button, h} from './dom.js';
import {askForLogin} from './login.js';
import {Query} from './query.js';
import {Schema} from './schema.js';
import {ofBrowser, ofUser} from './storage.js';
import {Notice, transactionBadge} from './transaction.js';
import {acceptFiles} from './upload.js';

const themes = ['system', 'light', 'dark'];

function useTheme(theme) {
  document.documentElement.dataset.theme = theme;
  ofBrowser.set('theme', theme);
}

function themeButton() {
  const theme = () => document.documentElement.dataset.theme;
  const text = () => ({system: '◐', light: '☀', dark: '☾'})[theme()];
  const change = () => {
    useTheme(themes[(themes.indexOf(theme()) + 1) % themes.length]);
    control.textContent = text();
    control.title = `Colours: ${theme()}`;
  };
  const control = button(text(), change, {class: 'plain', title: 'Colours', 'aria-label': 'Colours'});
  return control;
}

/** Shows one of some views in an element, as the address says. Returns the links to them. */
function navigation(views, main) {
  const links = Object.keys(views).map(name =>
    h('a', {href: `#${name}`}, name[0].toUpperCase() + name.slice(1)));
  window.onhashchange = () => {
    const name = Object.hasOwn(views, location.hash.slice(1)) ? location.hash.slice(1) : 'query';
    if (main.firstChild !== views[name].element) {
      main.replaceChildren(views[name].element);
      views[name].start();
    }
    links.forEach(link => link.setAttribute('aria-current', link.hash === `#${name}` ? 'page' : 'false'));
  };
  return h('nav', {'aria-label': 'Views'}, links);
}

function showQuery() {
  location.hash = 'query';
  window.onhashchange();
  document.body.classList.remove('with-schema');
}

/** Tells what a lost session or login means, and logs in again where that needs no password. */
function followLogin(state, work, watch, notice) {
  let renewing = false;
  const onEnded = async reason => {
    work.lose(reason);
    watch.lose(reason);
    if (renewing) {
      return;
    }
    renewing = true;
    const now = await call('state').catch(() => null);
    renewing = false;
    if (now?.loggedIn && now.user === state.user) {
      useLogin(now, onEnded);
    } else if (now) {
      useLogin({}, () => {});
      document.body.replaceChildren(askForLogin(notice.text || reason));
    }
  };
  useLogin(state, onEnded);
  work.addEventListener('lost', ({detail}) => notice.show(detail, 'Continue', () => work.resume()));
  work.addEventListener('catalog', async () => {
    if (state.user === '' && (await call('state').catch(() => ({}))).open === false) {
      notice.show('The database now needs a login. This page keeps its session until you leave it.', 'Log in', () => location.reload());
    }
  });
}

async function logOut() {
  window.onbeforeunload = null;
  await call('logout');
  location.reload();
}

/** The page of somebody who is logged in. */
async function openConsole(state) {
  const [work, watch] = [new Connection(chosenDatabase()), new Connection(chosenDatabase())];
  const notice = new Notice();
  useLogin(state, () => {});
  const [{version}] = await watch.rows('SELECT VERSION() AS version');
  followLogin(state, work, watch, notice);
  const edit = (sql, run) => {
    showQuery();
    query.insert(sql, run);
  };
  const schema = new Schema(watch, sql => edit(sql, true));
  const query = new Query(work, schema, ofUser(state.user), acceptFiles(work, schema, sql => edit(sql, true)));
  const dashboard = new Dashboard(watch, state.superuser, sql => edit(sql, false));
  const databases = new Databases(state.main, work, watch);
  [work, watch].forEach(connection => connection.addEventListener('catalog', () => schema.load()));
  window.onpagehide = () => [work, watch].forEach(connection => connection.lose('The page was left.'));
  const main = h('main', {});
  const sidebar = button('☰', () => document.body.classList.toggle('with-schema'),
    {class: 'plain menu', 'aria-label': 'Tables', title: 'Tables'});
  document.body.replaceChildren(
    h('header', {class: 'top'}, sidebar,
      h('img', {src: 'logo.svg', alt: '', width: 24, height: 24}), h('h1', {title: version}, 'PhenixDB'),
      navigation({query, dashboard}, main), databases.element, transactionBadge(work),
      h('span', {class: 'user'}, state.user), themeButton(),
      state.user === '' ? null : button('Log out', logOut, {class: 'plain'})),
    notice.element,
    h('div', {class: 'page'}, schema.element, main));
  window.onhashchange();
  await Promise.all([schema.load(), databases.load()]);
  if (schema.isEmpty) {
    query.welcomeNewcomer();
  }
}

async function start() {
  try {
    const state = await call('state');
    await (state.loggedIn ? openConsole(state) : document.body.replaceChildren(askForLogin('')));
  } catch (e) {
    document.body.replaceChildren(h('main', {class: 'login-page'},
      h('p', {class: 'error', role: 'alert'}, e.message), button('Try again', () => location.reload()),
      chosenDatabase() === '' ? null : button('Open the main database', () => openDatabase('')),
      e.state === '08006' ? null : button('Log out', logOut)));
  }
}

useTheme(ofBrowser.get('theme', 'system'));
start();
