// @ts-check
// The input below the transcript: Enter, history and completion.

import { acceptCompletion, autocompletion, insertCompletionText, startCompletion } from '@codemirror/autocomplete';
import { history, historyKeymap, insertNewlineKeepIndent, standardKeymap } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, placeholder } from '@codemirror/view';
import { byId, element, hasChanged, onUpdate, request, workbook } from './page.js';
import { send, signal, stop } from './send.js';
import { lastEntry } from './transcript.js';

const labels = byId('input').dataset;
const hint = element('span');
const text = () => input.state.doc.toString();

/** Lines are sent one at a time, while the learner may already type the next. */
let queue = Promise.resolve();
/** Whether a line in the queue was entered for a program. It must not run as a command if that program ends first. */
let hasQueuedAnswer = false;
/** Changes when a line has been taken. So a line that is typed twice runs twice, and one that is sent again after a lost reply does not. */
let turn = crypto.randomUUID();
/** The line that this page sent last, and the entry that was the last before it. */
let sent = { text: '', after: '' };
/** @type {{entry: string, doc: import('@codemirror/state').Text} | undefined} */
let refused;
/** How far back in the history the input is, and the text that it had before. */
let recalled = { index: -1, draft: '' };
/** @type {import('@codemirror/autocomplete').CompletionResult | null} */
let completions = null;

/**
 * Undo brings back what the input had.
 * @param {string} insert
 * @param {number} [anchor] where a selection up to the end begins
 */
function setText(insert, anchor = insert.length) {
  input.dispatch({ changes: { from: 0, to: text().length, insert }, selection: { anchor, head: insert.length }, scrollIntoView: true });
}

/** @param {string} command is only copied, so that the learner reads it before running it */
export function suggest(command) {
  setText(command);
  input.focus();
}

export const focusInput = () => input.focus();

/** Sends the text up to the last line end, and removes it only once the workbook has taken it. */
async function sendLines() {
  const lines = text().slice(0, text().lastIndexOf('\n') + 1);
  if (!lines) return;
  const line = lines.replace(/\n+$/, '');
  const after = lastEntry()?.id ?? '';
  const kind = hasQueuedAnswer || 'readsLines' in workbook ? 'answer' : 'typed';
  const taken = line.trim() || kind === 'answer' ? await send(line, kind, { turn }) : undefined;
  if (taken) turn = crypto.randomUUID();
  if (!text().startsWith(lines)) return;
  byId('unfinished').hidden = !taken?.unfinished;
  if (taken?.unfinished) return;
  const rest = taken ? taken.rest : line;
  const hasTypedAhead = text() !== lines;
  input.dispatch({ changes: { from: 0, to: lines.length, insert: rest && hasTypedAhead ? `${rest}\n` : rest } });
  if (taken) noteSent(line, after);
}

/**
 * Enter was pressed inside the text. The new line stays there if the text is unfinished.
 * @param {string} head the text before the cursor
 * @param {string} tail the text after it
 */
async function sendAround(head, tail) {
  const isIntact = () => text().startsWith(`${head}\n`) && text().slice(head.length + 1).endsWith(tail);
  if (!isIntact()) return;
  const after = lastEntry()?.id ?? '';
  const taken = await send((head + tail).replace(/\n+$/, ''), 'typed', { turn });
  if (taken) turn = crypto.randomUUID();
  if (!isIntact()) return;
  byId('unfinished').hidden = !taken?.unfinished;
  if (!taken) {
    input.dispatch({ changes: { from: head.length, to: head.length + 1 } });
  } else if (!taken.unfinished) {
    setText(text().slice(head.length + 1, -tail.length));
    noteSent(head + tail, after);
  }
}

/**
 * @param {string} line
 * @param {string} after the id of the entry before it
 */
function noteSent(line, after) {
  sent = { text: line.trim(), after };
  recalled = { index: -1, draft: '' };
  restoreRefused();
}

/** It is selected, so that the next line can be typed over it. */
function restoreRefused() {
  const entry = lastEntry();
  const isOurs = entry?.id !== sent.after && entry?.querySelector('.typed')?.textContent === sent.text;
  if (!isOurs || entry?.dataset.state === 'RUNNING') return;
  if (entry?.dataset.state === 'REFUSED' && !text()) {
    setText(sent.text, 0);
    refused = { entry: entry.id, doc: input.state.doc };
  }
  sent = { text: '', after: '' };
}

function enter() {
  const whole = text();
  if (!whole.trim() && !('readsLines' in workbook)) {
    byId('main').click();
    return true;
  }
  hasQueuedAnswer ||= 'readsLines' in workbook;
  const at = hasQueuedAnswer ? whole.length : input.state.selection.main.to;
  input.dispatch({ changes: { from: at, insert: '\n' }, selection: { anchor: at + 1 }, scrollIntoView: true });
  enqueue(() => at === whole.length ? sendLines() : sendAround(whole.slice(0, at), whole.slice(at)));
  return true;
}

/** @param {() => Promise<void>} step */
function enqueue(step) {
  const sending = queue.then(step).catch(reportError);
  queue = sending;
  sending.then(() => { hasQueuedAnswer &&= queue !== sending; });
}

/** @param {1 | -1} by 1 goes to the older input */
function recall(by) {
  const { doc, selection } = input.state;
  if (doc.lineAt(selection.main.head).number !== (by > 0 ? 1 : doc.lines)) return false;
  const inputs = [...new Set([...byId('transcript').querySelectorAll('.typed')].map(each => each.textContent ?? '').reverse())];
  const index = recalled.index + by;
  if (index < -1 || index >= inputs.length) return false;
  recalled = { index, draft: recalled.index < 0 ? text() : recalled.draft };
  setText(inputs[index] ?? recalled.draft);
  return true;
}

async function complete() {
  const { doc, selection: { main: { head } } } = input.state;
  const response = await request('input-completions', { cursor: `${head}` }, text());
  /** @type {{from: number, text: string, finished: boolean, about: string}[]} */
  const found = response.ok ? JSON.parse(response.text) : [];
  if (doc !== input.state.doc || found.length === 0) return;
  const from = Math.min(...found.map(each => each.from));
  const options = found.map(each => {
    const label = doc.sliceString(from, each.from) + each.text;
    return { label, detail: each.about, apply: each.finished ? `${label} ` : label };
  });
  if (options.length === 1) {
    input.dispatch(insertCompletionText(input.state, options[0].apply, from, head));
  } else {
    completions = { from, options, validFor: word => word.startsWith(doc.sliceString(from, head)) };
    startCompletion(input);
  }
}

/** A list is for the text that it was requested for. */
function takeCompletions() {
  const taken = completions;
  completions = null;
  return taken;
}

/** In an empty input, Tab moves the focus as usual. For a program that reads lines, it is a character. */
function tab() {
  if (!text()) return false;
  if ('readsLines' in workbook) input.dispatch(input.state.replaceSelection('\t'));
  else if (!acceptCompletion(input)) complete();
  return true;
}

/** With a selection, the key copies as usual. */
function interrupt() {
  if (!input.state.selection.main.empty) return false;
  if (text() && !('busy' in workbook)) setText('');
  else stop();
  return true;
}

/** A line that has no line end yet is sent first. */
function endInput() {
  if (!('readsLines' in workbook)) return !text();
  if (text()) enter();
  enqueue(() => signal('end-input'));
  return true;
}

function takeOffer() {
  if (text()) return false;
  setText(byId('main').dataset.line ?? '');
  return true;
}

/** @type {EditorView} */
const input = new EditorView({
  parent: byId('input'),
  extensions: [
    EditorView.cspNonce.of(byId('modules').nonce ?? ''), EditorView.lineWrapping, history(), highlightSpecialChars(), placeholder(() => hint),
    EditorView.contentAttributes.of({ 'aria-label': labels.textLabel ?? '', tabindex: '0' }),
    EditorState.phrases.of({ Completions: labels.textCompletions ?? '' }),
    autocompletion({ override: [takeCompletions], activateOnTyping: false, icons: false, aboveCursor: true }),
    keymap.of([
      { key: 'Enter', run: enter, shift: insertNewlineKeepIndent },
      { key: 'Tab', run: tab },
      { key: 'ArrowUp', run: () => recall(1) },
      { key: 'ArrowDown', run: () => recall(-1) },
      { key: 'ArrowRight', run: takeOffer },
      { key: 'Ctrl-c', run: interrupt },
      { key: 'Ctrl-d', run: endInput },
      ...standardKeymap, ...historyKeymap,
    ]),
    EditorView.updateListener.of(({ state, transactions }) => {
      if (state.doc.lines === 1) byId('unfinished').hidden = true;
      if ('readsLines' in workbook && transactions.some(each => each.isUserEvent('input.paste'))) {
        hasQueuedAnswer = true;
        enqueue(sendLines);
      }
    }),
  ],
});

byId('enter').addEventListener('click', () => {
  input.focus();
  enter();
});

export const hasDraft = () => text() !== '';

document.addEventListener('main-labelled', () => {
  const label = byId('main').querySelector(`[data-for="${document.body.dataset.next}"]`)?.textContent;
  const offer = !label || 'busy' in workbook ? '' : labels.textOffer?.replace('{0}', label);
  const wanted = 'readsLines' in workbook ? '' : `${labels.textLabel} ${offer}`;
  if (hasChanged('hint', wanted)) hint.textContent = wanted;
});

onUpdate(() => {
  const hasMoved = hasChanged('place of the input', workbook.place);
  if (hasChanged('question', byId('question')?.textContent) && byId('question')) input.focus();
  // The learner has moved on by a click, and Enter must not run the refused line again. The history has it.
  if (refused?.doc === input.state.doc && (refused.entry !== lastEntry()?.id || hasMoved)) setText('');
  restoreRefused();
});
