// @ts-check
// Gives the prompt the height that it needs. Keeps the newest output in sight, unless the learner has scrolled up to read.

import { byId, hasChanged, onUpdate, say, workbook } from './page.js';

const transcript = byId('transcript');
/** Where this script last scrolled to. */
let position = 0;
/** A change of the prompt's height also moves the text, which must not count as the learner's scrolling. */
let wasTouched = false;
for (const name of ['wheel', 'pointerdown', 'keydown']) transcript.addEventListener(name, () => { wasTouched = true; }, { passive: true });
/** Most commands answer with a text that is read from its beginning. Of a log, a pass or a program's output, the end matters. */
let showsBeginning = false;

export const lastEntry = () => /** @type {HTMLElement | null} */ (byId('progress').previousElementSibling);

/** What happens after a failed check has an entry of its own, and must not scroll the failure out of sight. */
function mainEntry() {
  const before = lastEntry()?.previousElementSibling;
  const followsFailure = before instanceof HTMLElement && 'listed' in before.dataset && !lastEntry()?.querySelector('.typed');
  return followsFailure ? before : lastEntry();
}

function scroll() {
  transcript.scrollTop = showsBeginning ? (mainEntry()?.offsetTop ?? 0) : transcript.scrollHeight;
  position = transcript.scrollTop;
  wasTouched = false;
}

const isFollowing = () => !wasTouched || Math.abs(transcript.scrollTop - position) < 2
  || transcript.scrollHeight - transcript.scrollTop < 1.5 * transcript.clientHeight;

const PADDING = 10;
let neededPixels = 0;

/** The style sheets limit the height. It does not shrink while an input runs, so that the panels move only once. */
function fit() {
  const shown = byId('earlier-inputs').hasAttribute('open') ? byId('earlier-inputs') : mainEntry();
  const output = (shown?.offsetHeight || byId('earlier-inputs').offsetHeight) + byId('progress').offsetHeight;
  const controls = byId('console').querySelectorAll(':scope > :not(#transcript, #checks), #result');
  const needed = [...controls].reduce((sum, each) => sum + each.getBoundingClientRect().height, output + PADDING);
  neededPixels = Math.max(needed, 'busy' in workbook ? neededPixels : 0);
  document.body.style.setProperty('--prompt', `${Math.ceil(neededPixels)}px`);
  transcript.style.setProperty('--output', `${output + PADDING / 2}px`);
}

/** A new result shows the evidence of its first failure, until a later input needs the room. */
function foldEvidence() {
  const entry = byId('result')?.dataset.entry;
  const isNewest = !byId('transcript').querySelector(`#${entry} ~ div .typed`);
  if (!hasChanged('evidence', `${entry} ${isNewest}`)) return;
  for (const [index, evidence] of byId('checks').querySelectorAll('details').entries()) evidence.open = isNewest && index === 0;
  byId('checks').scrollTop = 0;
}

let entryThatAsked = '';

onUpdate(() => {
  foldEvidence();
  fit();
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
  showsBeginning = 'listed' in entry.dataset || (isText && entry.offsetParent !== null && hasNewState && entry.dataset.state !== 'RUNNING');
  scroll();
});

new ResizeObserver(() => isFollowing() && scroll()).observe(transcript);
// Fitting resizes the transcript again, which an observer must leave to the next frame.
const sizes = new ResizeObserver(() => requestAnimationFrame(fit));
for (const id of ['transcript', 'input-row']) sizes.observe(byId(id));
byId('console').addEventListener('toggle', ({ target }) => {
  fit();
  if (target instanceof Element && target.matches('.folded[open]')) target.scrollIntoView({ block: 'nearest' });
}, { capture: true });
