import {bytesText, h} from './dom.js';

/** Lets the browser keep a file. */
export function download(blob, name) {
  const url = URL.createObjectURL(blob);
  h('a', {href: url, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/**
 * The whole of a result as a file, which the server writes. A proxy can make a broken response look
 * complete, so its length is compared with the server's count.
 */
export async function exported({connection, statement}, format, progress, cancelled) {
  let received = 0;
  const counter = new TransformStream({
    transform(part, next) {
      received += part.length;
      progress.advance(bytesText(received));
      next.enqueue(part);
    },
  });
  const incomplete = reason => new Error(`The download is incomplete, and nothing was saved. ${reason}`);
  let blob;
  try {
    const response = await connection.post('export', {statement, format}, {signal: cancelled});
    blob = await new Response(response.body.pipeThrough(counter), {headers: response.headers}).blob();
    if (!response.headers.has('Content-Disposition')) {
      throw new Error(JSON.parse(await blob.text()).error.message);
    }
  } catch (e) {
    cancelled.throwIfAborted();
    throw incomplete(e instanceof TypeError || e instanceof SyntaxError ? 'The connection was interrupted.' : e.message);
  }
  const {exportedBytes} = await connection.call('progress', {statement});
  if (exportedBytes !== blob.size) {
    throw incomplete('The connection was interrupted.');
  }
  return blob;
}
