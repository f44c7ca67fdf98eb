// @ts-check
// The workbook says what the main button runs. Before that, the button leads through what the reader has not seen yet.

import { byId, hasChanged, onUpdate, workbook } from './page.js';
import { send } from './send.js';

/** So many pixels of a block may be out of sight. */
const TOLERANCE = 12;
const MARGIN = 16;
/** The share of the text's height that one click scrolls at most. */
const PAGE = 0.8;

/** The turn in which the current part was opened. */
let firstTurn = workbook.turn;
let hasSeenEnd = false;
/** Stepping back in a finished figure does not hold the reader up again. */
const finished = new WeakSet();

/** @typedef {{label: string, take: () => void}} Step */

/**
 * Nothing if the block is in sight. Of one that is higher than the panel, the end counts.
 * @param {Element} block
 * @param {Element} [start] is not scrolled out of sight
 * @returns {Step | undefined}
 */
function scrollTowards(block, start) {
  const text = /** @type {Element} */ (block.closest('.content'));
  const panel = text.getBoundingClientRect();
  const { top, bottom } = block.getBoundingClientRect();
  const untilStart = start ? start.getBoundingClientRect().top - panel.top - 2 * MARGIN : Infinity;
  const below = Math.min(bottom - panel.bottom, untilStart);
  const above = Math.min(panel.top - top, -below - MARGIN);
  /** @param {number} by */
  const scroll = by => () => text.scrollBy({ top: by, behavior: matchMedia('(prefers-reduced-motion)').matches ? 'auto' : 'smooth' });
  if (below > TOLERANCE) return { label: 'down', take: scroll(below < panel.height ? below + MARGIN : PAGE * panel.height) };
  return above > TOLERANCE ? { label: 'up', take: scroll(-above) } : undefined;
}

/**
 * @param {Element} part
 * @returns {Step | undefined}
 */
function stepOfFigure(part) {
  for (const figure of part.querySelectorAll('step-figure')) {
    const forward = /** @type {HTMLElement} */ (figure.querySelector('[data-by="1"]'));
    if (forward.ariaDisabled === 'true') finished.add(figure);
    const isScrolledPast = forward.getBoundingClientRect().top < byId('lesson').getBoundingClientRect().top;
    if (finished.has(figure) || isScrolledPast) continue;
    const scroll = scrollTowards(figure);
    const take = () => {
      scroll?.take();
      forward.click();
    };
    return scroll?.label === 'down' ? scroll : { label: 'figure', take };
  }
  return undefined;
}

function goOnWithQuiz() {
  const card = byId('transcript').querySelector('.options button:enabled');
  if (card instanceof HTMLElement) card.focus();
  else send('', 'answer');
}

/** @returns {Step | undefined} */
function nextStep() {
  if ('quiz' in workbook) return { label: 'offer', take: goOnWithQuiz };
  const { slot, line } = byId('main').dataset;
  const part = byId(workbook.place ?? '');
  if (!part?.lastElementChild || line === '/restore') return undefined;
  if (!part.offsetParent) return slot ? { label: 'down', take: () => { document.body.dataset.view = 'lesson'; } } : undefined;
  // Whoever has begun to work is not sent back to read.
  const isWorking = workbook.turn !== firstTurn || part.querySelector('.output') || (line === '/check' && (byId('result') || workbook.program));
  const figure = isWorking ? undefined : stepOfFigure(part);
  if (figure) return figure;
  const block = slot ? byId(slot) : null;
  if (block instanceof HTMLFormElement && block.matches(':valid')) return scrollTowards(block) ?? { label: 'answer', take: () => block.requestSubmit() };
  if (block) return scrollTowards(block.querySelector('.input') ?? block);
  const task = line === '/edit' || line === '/task' || line === '/check' ? [...part.querySelectorAll('h2:not(.to-try *)')].at(-1) : undefined;
  const rest = scrollTowards(part.querySelector('.to-try')?.previousElementSibling ?? part.lastElementChild, task);
  hasSeenEnd ||= rest?.label !== 'down';
  // Predictions and examples may come before the task of a program that is not begun.
  return (isWorking && line !== '/edit') || hasSeenEnd ? undefined : rest;
}

function showLabel() {
  const label = nextStep()?.label ?? 'offer';
  if (hasChanged('label', label)) document.body.dataset.next = label;
  document.dispatchEvent(new Event('main-labelled'));
}

/** Returns false if it is time for the workbook's offer. */
export function leadOn() {
  const step = nextStep();
  step?.take();
  return Boolean(step);
}

for (const name of ['scroll', 'click', 'keydown', 'input']) {
  byId('lesson').addEventListener(name, () => requestAnimationFrame(showLabel), { capture: true, passive: true });
}
new ResizeObserver(showLabel).observe(byId('lesson'));

onUpdate(() => {
  if (hasChanged('place of the button', workbook.place)) {
    firstTurn = workbook.turn;
    hasSeenEnd = false;
  }
  // An answer has been accepted. After one that was refused, its field keeps the focus.
  if (hasChanged('slot', byId('main').dataset.slot) && document.activeElement?.closest('form.prediction')) byId('main').focus();
  // By then, a new part has been scrolled to.
  requestAnimationFrame(showLabel);
});
