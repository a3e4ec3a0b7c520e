/** The waits before the attempts of a call. Every call can be repeated without harm. */
const ATTEMPT_DELAYS_MILLIS = [0, 250, 1000];
const PASSING_STATUSES = [429, 502, 503, 504];

/**
 * An error with its SQLSTATE and, where known, its `offset` in the statement. `answer` is what the
 * server has sent, if anything. `uncertain` says that an attempt may have arrived unanswered.
 */
export class SqlError extends Error {
  constructor({state, message, offset}, answer = null, uncertain = false) {
    super(message);
    Object.assign(this, {state, offset, answer, uncertain});
  }
}

/** The user of this page, and the process of the server that has let it in. */
let login = {};
let onLoginEnded = () => {};

/** Ties the following calls to a login, and says what to do with the reason when that ends. */
export function useLogin({user, server}, onEnded) {
  login = {user, server};
  onLoginEnded = onEnded;
}

/** Sends a message once, with bytes if there are any. Returns the response. */
export function post(name, message, {bytes, ...options} = {}) {
  const json = JSON.stringify({user: name === 'login' ? undefined : login.user, ...message});
  return fetch(bytes ? `api/${name}?message=${encodeURIComponent(json)}` : `api/${name}`, {
    method: 'POST',
    headers: {'Content-Type': bytes ? 'application/octet-stream' : 'application/json'},
    body: bytes ?? json,
    ...options,
  });
}

/** Calls the server, and again if no answer comes. Throws a SqlError for what fails. */
export async function call(name, message = {}, options = {}) {
  let uncertain = false;
  let problem;
  for (const delay of ATTEMPT_DELAYS_MILLIS) {
    if (delay > 0) {
      await new Promise(resolve => setTimeout(resolve, delay));
    }
    const {status, answer, text} = await attempt(name, message, options);
    if (answer) {
      return checked(answer, status === 401 && name !== 'login', uncertain);
    }
    problem = text?.slice(0, 500) || 'The server does not answer.';
    uncertain ||= !status || status >= 500;
    if (status && !PASSING_STATUSES.includes(status)) {
      break;
    }
  }
  throw new SqlError({state: '08006', message: problem}, null, uncertain);
}

async function attempt(name, message, options) {
  try {
    const response = await post(name, message, options);
    return response.headers.get('Content-Type')?.startsWith('application/json')
      ? {status: response.status, answer: await response.json()}
      : {status: response.status, text: await response.text()};
  } catch (e) {
    return {};
  }
}

function checked(answer, loginEnded, uncertain) {
  const restarted = login.server !== undefined && answer.server !== login.server;
  if (restarted && (loginEnded || answer.transaction === 'ended')) {
    answer.error = {state: '57P01', message: 'The server has restarted.'};
  }
  if (loginEnded) {
    answer.transaction = 'ended';
    // The caller's connection notes its loss first, since it knows the fate of its statement.
    setTimeout(() => onLoginEnded(answer.error.message));
  }
  if (answer.error) {
    throw new SqlError(answer.error, answer, uncertain);
  }
  return answer;
}
