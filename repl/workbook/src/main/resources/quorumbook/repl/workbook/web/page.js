// @ts-check
// What the modules of the live page share.

/** @param {string} id */
export const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** The state of the workbook, as of the last update. */
export const workbook = byId('heading').dataset;

/** @param {string | undefined} text is shown for a few seconds */
export const say = text => document.dispatchEvent(new CustomEvent('say', { detail: text }));

/** A quiz does not count, because any other input ends it. */
export const isBusy = () => 'busy' in workbook && !('quiz' in workbook);

export const isConnected = () => ['live', 'frozen'].includes(document.body.dataset.mode ?? '');

const TIMEOUT_MILLIS = 15_000;

/**
 * Sends nothing while the page is disconnected, because another program may have the port by then.
 * @param {string} path
 * @param {Record<string, string>} [query]
 * @param {string | URLSearchParams} [body] makes it a POST
 * @returns {Promise<{ok: boolean, status: number, text: string}>} the status is 0 if there is no answer
 */
export async function request(path, query, body) {
  const silence = { ok: false, status: 0, text: byId('message').dataset.textSilent ?? '' };
  if (!isConnected()) return silence;
  try {
    const method = body === undefined ? 'GET' : 'POST';
    const response = await fetch(`${path}?${new URLSearchParams(query)}`, { method, body, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    return { ok: response.ok, status: response.status, text: await response.text() };
  } catch {
    return silence;
  }
}

/**
 * @param {string} tag
 * @param {...(string | Node)} children strings stay text
 */
export function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/**
 * Keeps a text across a reload. A browser that blocks cookies also refuses its storage.
 * @param {string} key
 * @param {string} [text] replaces the stored one
 */
export function stored(key, text) {
  try {
    if (text !== undefined) sessionStorage.setItem(key, text);
    return sessionStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** What the last update had. */
const seen = new Map();

/**
 * @param {string} name
 * @param {unknown} value
 */
export function hasChanged(name, value) {
  const changed = seen.get(name) !== value;
  seen.set(name, value);
  return changed;
}

/** @param {() => void} listener */
export function onUpdate(listener) {
  document.addEventListener('page-updated', listener);
  // The first update may have come while the editor's modules were loading.
  if (document.body.dataset.mode) listener();
}
