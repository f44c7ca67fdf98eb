// @ts-check
// Ranks search-index.js as the package quorumbook.repl.workbook.search does at the prompt, where the steps are explained.
// Change both together: SiteIT compares their results.

/**
 * @typedef {{section: number, text: string}} Passage
 * @typedef {{id: string, title: string, names: string, passages: Passage[]}} Lesson
 * @typedef {{names: string[], lessons: string[], ignored: boolean}} Subject
 * @typedef {{terms: string[], keys: string[], messages: string[], text: string, lesson: string}} Entry
 * @typedef {{spellings: string[], lessons: string[], pattern: RegExp}} Term
 * @typedef {{lesson: Lesson, names: string, passages: string[]}} LessonText
 */

const MAX_ENTRIES = 2;
const MAX_TERMS = 20;
const EXCERPT_LENGTH = 200;
const EXPLAINS_THE_ERROR = 300;
const TEACHES_A_TERM = 120;
const HAS_THE_PHRASE = 30;
const TERM_IN_TITLE = 20;
const ALL_TERMS_IN_A_PASSAGE = 3;
const MAX_PASSAGES = 10;

/** @type {{lessons: Lesson[], subjects: Subject[], entries: Entry[]}} */
const index = Reflect.get(globalThis, 'searchIndex');
const input = /** @type {HTMLInputElement} */ (document.getElementById('query'));
const summary = /** @type {HTMLElement} */ (document.getElementById('count'));
const results = /** @type {HTMLElement} */ (document.getElementById('results'));

/** @param {string} text */
const normalized = text => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ' ');
const texts = index.lessons.map(lesson => ({
  lesson, names: normalized(lesson.names), passages: lesson.passages.map(passage => normalized(passage.text)),
}));
const allText = texts.flatMap(text => [text.names, ...text.passages]).join('\n');
const subjectNames = index.subjects.flatMap(subject => subject.names).sort((one, other) => other.length - one.length)
  .map(name => name.replaceAll(' ', '[ -]?') + (/[a-z]$/.test(name) ? `${name.length > 4 ? '(?:e?s)?' : ''}(?![.$-]?[a-z0-9_])` : ''))
  .join('|');
const tokens = new RegExp(`(${subjectNames})|([a-z0-9_]+(?:[.$-][a-z0-9_]+){0,20})|(?:(?!${subjectNames})[^\\P{L}a-z]){1,40}`, 'gu');

/** @param {string} query */
function findEntries(query) {
  const names = (query.match(/\w+(?:[.$]\w+){0,20}/g) ?? []).filter(word => !/^[A-Za-z][a-z]*$/.test(word))
    .map(word => /exception$/i.test(word) ? word.replace(/.*[.$]/, '') : word);
  const named = [query.replace(/=.*/, ''), ...names]
    .map(name => name.toLowerCase().replace(/[^a-z0-9]/g, '').replace(/exception$/, ''))
    .flatMap(key => index.entries.filter(entry => entry.keys.includes(key)));
  const quoted = index.entries.filter(entry => entry.messages.some(message => query.toLowerCase().includes(message.toLowerCase())));
  return [...new Set([...named, ...quoted])].slice(0, MAX_ENTRIES);
}

/** @param {string[]} spellings @param {string[]} lessons @returns {Term} */
function termOf(spellings, lessons = []) {
  const longestFirst = [...spellings].sort((one, other) => other.length - one.length);
  return { spellings, lessons, pattern: new RegExp(longestFirst.map(each => /^[a-z]/.test(each) ? `(?<![a-z])${each}[a-z]*` : each).join('|')) };
}

/** @param {string} word @returns {Term[]} */
function termsOfWord(word) {
  const name = normalized(word.endsWith('exception') ? word.replace(/.*[.$]/, '') : word).trim();
  if (!name) return [];
  const stem = name.replace(/(?<=[a-z]{4})(?:ing|ed|es|s)$/, '');
  const whole = termOf([stem, stem.replaceAll(' ', '')]);
  if (whole.pattern.test(allText)) return [whole];
  return word.includes('-') ? word.split('-').flatMap(termsOfWord) : [termOf([stem.replace(/(?<=[a-z])exception$/, '')])];
}

/** @param {string} text */
function termsOfUnspaced(text) {
  const pieces = [];
  let start = 0;
  for (let end = 1; end <= text.length; end++) {
    if (end === text.length || !allText.includes(text.slice(start, end + 1))) {
      if (end - start > 1) pieces.push(text.slice(start, end));
      start = end;
    }
  }
  return (pieces.length > 0 ? pieces : [text]).map(piece => termOf([piece]));
}

/** @param {RegExpMatchArray} token */
function termsOfToken([text, subjectName, word]) {
  if (!subjectName) return word ? termsOfWord(word) : termsOfUnspaced(text);
  const name = text.replace(/[ -]/g, '');
  const [subject] = [name, name.replace(/s$/, ''), name.replace(/es$/, '')]
    .flatMap(form => index.subjects.filter(each => each.names.some(known => known.replaceAll(' ', '') === form)));
  return !subject || subject.ignored ? [] : [termOf(subject.names, subject.lessons)];
}

/** @param {string} query */
function termsOf(query) {
  const errors = (query.match(/[A-Z]\w*Exception|[A-Z]+(?:_[A-Z]+)+/g) ?? [])
    .flatMap(error => termsOfWord(error.toLowerCase())).filter(term => term.pattern.test(allText));
  const terms = errors.length > 0 ? errors : [...query.toLowerCase().matchAll(tokens)].flatMap(termsOfToken);
  return [...new Map(terms.map(term => [`${term.spellings}|${term.lessons}`, term])).values()].slice(0, MAX_TERMS);
}

/** @param {Term[]} terms @param {string} passage */
const count = (terms, passage) => terms.filter(term => term.pattern.test(passage)).length;

/** @param {LessonText} text @param {Term[]} terms @param {string} phrase @param {Entry[]} entries */
function score({ lesson, names, passages }, terms, phrase, entries) {
  let sum = entries.some(entry => entry.lesson === lesson.id) ? EXPLAINS_THE_ERROR : 0;
  for (const { lessons, pattern } of terms) {
    sum += lessons.includes(lesson.id) ? Math.floor(TEACHES_A_TERM / (1 + lessons.indexOf(lesson.id))) : 0;
    sum += pattern.test(names) ? TERM_IN_TITLE : 0;
    sum += Math.min(MAX_PASSAGES, passages.filter(passage => pattern.test(passage)).length);
  }
  sum += names.includes(phrase) ? HAS_THE_PHRASE : 0;
  sum += passages.some(passage => passage.includes(phrase)) ? HAS_THE_PHRASE : 0;
  return sum + ALL_TERMS_IN_A_PASSAGE * Math.min(MAX_PASSAGES, passages.filter(passage => count(terms, passage) === terms.length).length);
}

/** @param {Term[]} terms @param {string} phrase @param {Entry[]} entries */
function findLessons(terms, phrase, entries) {
  const matches = texts.map(text => ({
    text,
    terms: terms.filter(term => term.lessons.includes(text.lesson.id) || [text.names, ...text.passages].some(each => term.pattern.test(each))).length,
  }));
  const needed = entries.length === 0 ? Math.max(...matches.map(match => match.terms)) : terms.length;
  return matches.filter(match => match.terms === needed && 2 * needed > terms.length)
    .map(({ text }) => ({ text, score: score(text, terms, phrase, entries) }))
    .sort((one, other) => other.score - one.score).map(match => match.text);
}

/** @param {string} tag @param {object} properties @param {(Node | string)[]} children */
function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/** @param {Entry} entry */
function entryItem(entry) {
  const text = entry.text.split('`').map((piece, position) => position % 2 ? element('code', {}, piece) : piece);
  const links = index.lessons.filter(lesson => lesson.id === entry.lesson)
    .map(lesson => element('a', { href: `lessons/${lesson.id}.html` }, (results.dataset.textLesson ?? '').replace('{0}', () => lesson.title)));
  return element('li', { className: 'entry' }, element('strong', {}, entry.terms.join(', ')), element('p', {}, ...text, ' ', ...links));
}

/** The text around the first match, with all matches marked. @param {string} text @param {Term[]} terms */
function excerpt(text, terms) {
  const pattern = new RegExp(`(${terms.map(term => term.pattern.source).join('|')})`);
  const from = Math.max(0, normalized(text).search(pattern) - EXCERPT_LENGTH / 4);
  const shown = (from > 0 ? '…' : '') + text.slice(from, from + EXCERPT_LENGTH) + (from + EXCERPT_LENGTH < text.length ? '…' : '');
  let end = 0;
  return normalized(shown).split(pattern).map((piece, position) => {
    end += piece.length;
    const original = shown.slice(end - piece.length, end);
    return position % 2 ? element('mark', {}, original) : original;
  });
}

/** @param {LessonText} text @param {Term[]} terms */
function lessonItem({ lesson, passages }, terms) {
  const counts = passages.map(passage => count(terms, passage));
  const { section, text } = lesson.passages[counts.indexOf(Math.max(...counts))] ?? { section: 0, text: '' };
  const href = `lessons/${lesson.id}.html${section > 0 ? `#section-${section}` : ''}`;
  return element('li', {}, element('a', { href }, lesson.title), element('p', {}, ...excerpt(text, terms)));
}

function search() {
  const query = input.value.normalize('NFKC').trim();
  const entries = findEntries(query);
  const terms = termsOf(query);
  const items = [...entries.map(entryItem), ...findLessons(terms, normalized(query).trim(), entries).map(text => lessonItem(text, terms))];
  const { textEmpty = '', textNone = '', textFound = '' } = summary.dataset;
  summary.textContent = !query ? textEmpty : items.length === 0 ? textNone : textFound.replace('{0}', String(items.length));
  results.replaceChildren(...items);
}

input.value = new URLSearchParams(location.search).get('q') ?? '';
input.addEventListener('input', search);
// At file://, Back loads the page again, and restores the field only after this script has run.
addEventListener('pageshow', () => setTimeout(search));
input.focus();
search();
