// @ts-check
// Sends text to the workbook's prompt, which decides what it means.

import { byId, isBusy, request, say, workbook } from './page.js';
import { isSaved, synchronize } from './program.js';

/**
 * @param {string} text
 * @param {'typed' | 'clicked' | 'answer'} kind
 * @param {{slot?: string, turn?: string}} [origin] the example that the text comes from; and a key with which the same text runs only once
 * @returns {Promise<{unfinished: boolean, rest: string} | undefined>} nothing if the text was refused, which has then been explained
 */
export async function send(text, kind, { slot = '', turn = workbook.turn ?? '' } = {}) {
  const { place = '' } = workbook;
  // Commands use the saved file, so they must not run on older text than the editor shows.
  if (kind !== 'answer' && !isSaved() && !(await synchronize())) {
    say(byId('message').dataset.textUnsaved);
    return undefined;
  }
  const response = await request('input', { place, turn, kind, slot }, text);
  const taken = response.ok ? JSON.parse(response.text) : undefined;
  if (!taken) say(response.text);
  else say(taken.unfinished && kind === 'clicked' ? byId('message').dataset.textUnfinished : '');
  return taken;
}

/** While the page shows an input as running, its buttons still offer that input, even if the workbook has just finished it. */
export function refusesClick() {
  if (isBusy()) say(byId('message').dataset.textBusy);
  return isBusy();
}

/** @param {string} path "stop" or "end-input" */
export async function signal(path) {
  say((await request(path, {}, '')).text);
}

/** Stops the running input, or else the newest job. */
export function stop() {
  const newestJob = /** @type {HTMLElement | null} */ (byId('jobs').querySelector('li:last-child button'));
  if ('busy' in workbook) signal('stop');
  else newestJob?.click();
}
