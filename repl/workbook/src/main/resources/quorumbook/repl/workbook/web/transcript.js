// @ts-check
// Keeps the newest output in sight, unless the learner has scrolled up to read.

import { byId, hasChanged, onUpdate, say, workbook } from './page.js';

const transcript = byId('transcript');
/** Where this script last scrolled to. */
let position = 0;
/** Most commands answer with a text that is read from its beginning. Of a log, a pass or a program's output, the end matters. */
let showsBeginning = false;

export const lastEntry = () => /** @type {HTMLElement | null} */ (byId('progress').previousElementSibling);

/** What happens after a failed check has an entry of its own, and must not scroll the failure out of sight. */
function mainEntry() {
  const before = lastEntry()?.previousElementSibling;
  const followsFailure = before instanceof HTMLElement && before.contains(byId('result')) && !lastEntry()?.querySelector('.typed');
  return followsFailure ? before : lastEntry();
}

function scroll() {
  transcript.scrollTop = showsBeginning ? (mainEntry()?.offsetTop ?? 0) : transcript.scrollHeight;
  position = transcript.scrollTop;
}

const isFollowing = () => Math.abs(transcript.scrollTop - position) < 2
  || transcript.scrollHeight - transcript.scrollTop < 1.5 * transcript.clientHeight;

let entryThatAsked = '';

onUpdate(() => {
  if (hasChanged('section', byId('earlier-inputs').lastElementChild?.id)) byId('earlier-inputs').removeAttribute('open');
  const entry = mainEntry();
  if (!entry) return;
  const notice = entry === lastEntry() ? '' : lastEntry()?.lastElementChild?.textContent;
  if (hasChanged('notice', notice) && notice) say(notice);
  if ('readsLines' in workbook) entryThatAsked = entry.id;
  const isNewTurn = hasChanged('turn', `${workbook.turn} ${entry.id}`);
  const hasNewState = hasChanged('state', `${entry.id} ${entry.dataset.state}`);
  const hasGrown = hasChanged('output', `${entry.textContent?.length} ${byId('progress').childElementCount}`);
  if (!isNewTurn && !((hasNewState || hasGrown) && isFollowing())) return;
  const isText = /^\/(?!check|logs).*$/.test(entry.querySelector('.typed')?.textContent ?? '') && entry.id !== entryThatAsked;
  showsBeginning = entry.contains(byId('result')) || (isText && entry.offsetParent !== null && hasNewState && entry.dataset.state !== 'RUNNING');
  scroll();
});

new ResizeObserver(() => isFollowing() && scroll()).observe(transcript);
