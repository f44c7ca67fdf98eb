// @ts-check
// Keeps the address and the open lesson equal. A link, a bookmark, Back and Forward all only change the address.

import { byId, isBusy, onUpdate, workbook } from './page.js';
import { send, signal } from './send.js';

const LESSON = /^#([\w-]+\/[\w-]+)(?:\/(\d{1,4}))?$/;
const PLAYGROUND = '#playground';
const BUSY_MILLIS = 1500;

const shown = () => 'playground' in workbook ? PLAYGROUND : `#${workbook.lesson}/${workbook.part}`;
/** @param {string} hash */
const lessonIn = hash => hash.match(LESSON)?.[1] ?? hash;

const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
/** The address that the workbook is still to open. A reload shows where the workbook is, even if the terminal has moved on. */
let wanted = load?.type === 'reload' ? '' : location.hash;
/**
 * The turn in which the last address was sent, until the workbook has opened it.
 * @type {string | undefined}
 */
let sentIn;
/** Whether the history already has an entry for the lesson that is shown next. */
let hasEntry = true;
let busyTimer = 0;

/**
 * Returns the command that leads there, or nothing if the page already has that place.
 * @param {string} hash
 */
function approach(hash) {
  if (hash === PLAYGROUND) return 'playground' in workbook ? '' : '/play';
  const [, lesson, part = ''] = hash.match(LESSON) ?? [];
  if (!lesson) return '';
  if (lesson === workbook.lesson) {
    if ('playground' in workbook) return '/back';
    const text = byId('lesson').querySelectorAll('.part')[Number(part || workbook.part) - 1];
    text?.scrollIntoView();
    if (text) return '';
  }
  return `/goto ${lesson} ${part}`.trim();
}

async function synchronize() {
  if (isBusy() || sentIn === workbook.turn) return;
  const command = approach(wanted);
  wanted = '';
  if (command) {
    sentIn = workbook.turn;
    if (await send(command, 'clicked')) return;
  }
  sentIn = undefined;
  if (!hasEntry && lessonIn(location.hash) !== lessonIn(shown())) history.pushState(null, '', shown());
  else if (location.hash !== shown()) history.replaceState(history.state, '', shown());
  hasEntry = false;
}

/** A consumer would keep the prompt busy for ever. */
function offerToStop() {
  if (!isBusy() || sentIn !== undefined || !approach(wanted)) return;
  if (confirm(byId('message').dataset.textLeave)) {
    signal('stop');
  } else {
    wanted = '';
    history.pushState(null, '', shown());
  }
}

// It comes before any update can see the new address, which hashchange does not.
addEventListener('popstate', ({ state }) => {
  const isOtherTab = state?.view && lessonIn(location.hash) === lessonIn(shown());
  if (isOtherTab) byId('tabs').dispatchEvent(new CustomEvent('returned', { detail: state.view }));
  wanted = isOtherTab ? '' : location.hash;
  hasEntry = true;
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  clearTimeout(busyTimer);
  busyTimer = setTimeout(offerToStop, BUSY_MILLIS);
  synchronize();
});

document.addEventListener('click', event => {
  const link = event.target instanceof Element ? event.target.closest('a') : null;
  if (link && link.origin !== location.origin) link.target = '_blank';
  if (!link || lessonIn(link.hash) !== lessonIn(shown())) return;
  // The history has one entry for each visit to a lesson.
  event.preventDefault();
  link.closest('dialog')?.close();
  location.replace(link.hash);
});

onUpdate(synchronize);
