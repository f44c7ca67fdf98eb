// @ts-check
// Sets up CodeMirror, and marks in it the line of the failing case's current step.

import { acceptCompletion, closeBrackets, closeBracketsKeymap, startCompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from '@codemirror/commands';
import { bracketMatching, codeFolding, foldEffect, indentOnInput, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { EditorState, Prec, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { javaSupport } from './java.js';
import { byId } from './page.js';

const DAY_MILLIS = 86_400_000;
const ESCAPE_MILLIS = 2000;
const nonce = EditorView.cspNonce.of(byId('modules').nonce ?? '');
export const editor = new EditorView({ parent: byId('editor'), extensions: [nonce, EditorView.editable.of(false)] });

/** @type {import('@codemirror/state').StateEffectType<import('@codemirror/view').DecorationSet>} */
const setMarks = StateEffect.define();
const marks = StateField.define({
  create: () => Decoration.none,
  update: (old, change) => change.effects.find(effect => effect.is(setMarks))?.value ?? old.map(change.changes),
  provide: field => EditorView.decorations.from(field),
});

/** The other keys need several cursors, or open a panel that is not translated. */
const findKeys = searchKeymap.filter(({ scope }) => scope?.includes('search-panel'));

/** CodeMirror's own texts in the page's language. Its placeholder is a dollar sign. */
function phrases() {
  const texts = [...byId('phrases').querySelectorAll('data')];
  return Object.fromEntries(texts.map(text => [text.value, text.textContent.replace('{0}', '$')]));
}

let edited = () => {};

/** @param {() => void} listener */
export function onEdit(listener) {
  edited = listener;
}

/** As at the prompt, Tab completes a word. Chinese input methods often take Ctrl-Space. */
function completeWord() {
  const { empty, head } = editor.state.selection.main;
  return acceptCompletion(editor) || (empty && /[\w.]/.test(editor.state.sliceDoc(Math.max(0, head - 1), head)) && startCompletion(editor));
}

/** CodeMirror does this only for an Escape that nothing else takes, and a completion takes it even before its list is shown. */
function letTabLeave() {
  editor.setTabFocusMode(ESCAPE_MILLIS);
  return false;
}

/**
 * Begins a new undo history, so that Undo cannot bring one exercise's text into another.
 * @param {string} lesson
 * @param {string} text
 * @param {number} line where the cursor begins
 */
export function openText(lesson, text, line) {
  editor.setState(EditorState.create({
    doc: text,
    extensions: [
      Prec.highest(keymap.of([{ key: 'Escape', run: letTabLeave }])),
      nonce, marks, javaSupport(lesson), history(), lineNumbers(), highlightActiveLineGutter(), highlightSpecialChars(),
      syntaxHighlighting(classHighlighter), indentUnit.of('    '), indentOnInput(), bracketMatching(), closeBrackets(),
      codeFolding(), search({ top: true }), keymap.of(findKeys),
      keymap.of([{ key: 'Tab', run: completeWord }, indentWithTab, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
      // The text is saved anyway, and the browser would offer to save the page.
      keymap.of([{ key: 'Mod-s', run: () => true }]),
      EditorView.lineWrapping,
      // The list of errors must not appear on top of the line that is being typed.
      EditorView.scrollMargins.of(() => ({ bottom: 80 })),
      // Editable text takes the focus anyway, but without a tabindex axe-core reports that no key can scroll it.
      EditorView.contentAttributes.of({ tabindex: '0', 'aria-labelledby': 'file', 'aria-describedby': 'keys' }),
      EditorState.phrases.of(phrases()),
      EditorView.updateListener.of(update => {
        if (!update.docChanged) return;
        edited();
        noteEarlierText();
      }),
    ],
  }));
  foldTask();
  moveToLine(line);
  markStep();
}

/** The lesson beside the editor has the task. A click opens the file's copy. */
function foldTask() {
  const task = /^(\/\/.*)\n(?:\/\/.*\n)+?\/\/ -{40,}/.exec(editor.state.doc.toString());
  if (task) editor.dispatch({ effects: foldEffect.of({ from: task[1].length, to: task[0].length }) });
}

/** @param {number} number if that line is a comment such as a TODO, the cursor goes before the code below it */
export function moveToLine(number) {
  const { doc } = editor.state;
  const wanted = doc.line(Math.max(1, Math.min(number, doc.lines)));
  let line = wanted;
  while (line.text.trimStart().startsWith('//') && line.number < doc.lines) line = doc.line(line.number + 1);
  const anchor = line === wanted ? line.to : line.to - line.text.trimStart().length;
  editor.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
}

/** @param {string} text what another editor has saved; Undo brings back the text before it */
export function replaceText(text) {
  const insert = editor.state.toText(text);
  editor.dispatch({
    changes: { from: 0, to: editor.state.doc.length, insert },
    selection: { anchor: Math.min(editor.state.selection.main.head, insert.length) },
    annotations: isolateHistory.of('full'),
  });
  foldTask();
  markStep();
}

/** The lines of this file in the failing case, which has the text that was checked. */
function checkedLines() {
  const name = [...byId('failure').querySelectorAll('.source h4')].find(each => each.textContent === byId('file').textContent);
  return [...(name?.nextElementSibling?.children ?? [])];
}

/** @param {string} text a checked text ends with the helpers that the program borrows; see SubmittedProgram.java */
function withoutHelpers(text) {
  return text.split('\n//// used by the program\n')[0].trimEnd();
}

function noteEarlierText() {
  const checked = checkedLines().map(line => line.textContent).join('\n');
  byId('earlier').hidden = !checked || withoutHelpers(checked) === withoutHelpers(editor.state.doc.toString());
}

/** After an edit, a line is marked only if it is unchanged, and is either in its place or the only one with its text. */
function markStep() {
  const { doc } = editor.state;
  const lines = doc.toJSON();
  const ranges = checkedLines().flatMap((line, index) => {
    if (!line.matches('[aria-current], .last')) return [];
    const text = line.textContent ?? '';
    const at = lines[index] === text ? index : lines.indexOf(text) === lines.lastIndexOf(text) ? lines.indexOf(text) : -1;
    return at < 0 ? [] : Decoration.line({ class: line.ariaCurrent ? 'step-line' : 'last-line' }).range(doc.line(at + 1).from);
  });
  const scroll = ranges.slice(0, 1).map(({ from }) => EditorView.scrollIntoView(from, { y: 'center' }));
  editor.dispatch({ effects: [setMarks.of(Decoration.set(ranges, true)), ...scroll] });
  noteEarlierText();
}

document.addEventListener('step-shown', markStep);
// The editor gets its final height only after the result is shown.
new ResizeObserver(() => editor.hasFocus || markStep()).observe(byId('editor'));

// Tab passes through the editor, until another key or a click shows that the learner wants to work in it.
editor.contentDOM.addEventListener('focus', ({ relatedTarget }) => relatedTarget && editor.setTabFocusMode(DAY_MILLIS));
editor.contentDOM.addEventListener('click', () => editor.setTabFocusMode(false));
