// Searches the sections in search-index.js for substrings, which needs no spaces between words.

const MAX_RESULTS = 50;
const EXCERPT_LENGTH = 200;
const input = document.getElementById('query');
const count = document.getElementById('count');
const sections = searchIndex.map(section => ({
  section, title: `${section.page} ${section.heading}`.trim().toLowerCase(), text: section.text.toLowerCase(),
}));

/** 0 unless the section has `needed` of the words. A title counts more than the text, and a short title more than a long one. */
function score({ title, text }, words, needed) {
  const scores = words.map(word =>
    (title.includes(word) ? 5 + 10 * word.length / title.length : 0) + Math.min(4, text.split(word).length - 1));
  const phrase = words.length > 1 && `${title} ${text}`.includes(words.join(' ')) ? 8 : 0;
  return scores.filter(Boolean).length < needed ? 0 : scores.reduce((sum, each) => sum + each, phrase);
}

function find(words, needed = words.length) {
  return sections.map(each => ({ ...each, score: score(each, words, needed) }))
    .filter(each => each.score > 0).sort((one, other) => other.score - one.score);
}

/** For a Chinese phrase, or a pasted line with punctuation, that occurs nowhere as it was typed. */
function splitIntoWords(query) {
  if (!Intl.Segmenter) return [];
  const pieces = [...new Intl.Segmenter(document.documentElement.lang, { granularity: 'word' }).segment(query)];
  return pieces.filter(piece => piece.isWordLike).map(piece => piece.segment.replace(/.*[.$](?=\w+exception$)/, ''));
}

function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function result({ section, text }, words) {
  const first = Math.min(...words.map(word => text.indexOf(word)).filter(at => at >= 0));
  const from = Number.isFinite(first) ? Math.max(0, first - EXCERPT_LENGTH / 4) : 0;
  const excerpt = (from > 0 ? '…' : '') + section.text.slice(from, from + EXCERPT_LENGTH) + (from + EXCERPT_LENGTH < text.length ? '…' : '');
  const pattern = new RegExp(`(${words.map(word => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})`, 'i');
  const link = element('a', section.heading ? `${section.page} › ${section.heading}` : section.page);
  link.href = section.address;
  return element('li', link, element('p', ...excerpt.split(pattern).map((piece, index) => index % 2 ? element('mark', piece) : piece)));
}

function search() {
  const query = input.value.trim().toLowerCase();
  let words = query.split(/\s+/).filter(Boolean);
  if (find(words).length === 0) words = splitIntoWords(query);
  let found = find(words);
  // A whole question has words, such as "why", that its answer lacks.
  if (found.length === 0) found = find(words, Math.floor(words.length / 2) + 1);
  const { textEmpty, textNone, textFound } = count.dataset;
  count.textContent = !query ? textEmpty : found.length === 0 ? textNone : textFound.replace('{0}', found.length);
  document.getElementById('results').replaceChildren(...found.slice(0, MAX_RESULTS).map(each => result(each, words)));
}

input.value = new URLSearchParams(location.search).get('q') ?? '';
input.addEventListener('input', search);
input.focus();
search();
