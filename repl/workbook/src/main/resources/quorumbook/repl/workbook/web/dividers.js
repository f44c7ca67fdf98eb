// @ts-check
// Lets the learner move the lines between the panels. The style sheets arrange them, and each arrangement keeps its own sizes.

import { stored } from './page.js';

const main = /** @type {HTMLElement} */ (document.querySelector('main'));
const SMALLEST_PIXELS = 130;
const KEY_PIXELS = 24;
const COLUMNS = { tracks: 'grid-template-columns', along: 'grid-column', across: 'grid-row', less: 'ArrowLeft', more: 'ArrowRight' };
const ROWS = { tracks: 'grid-template-rows', along: 'grid-row', across: 'grid-column', less: 'ArrowUp', more: 'ArrowDown' };

/** @type {Map<string, string>} the sizes that the learner has chosen, by arrangement and axis */
const chosen = new Map();

class Divider {
  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.axis = element.getAttribute('aria-orientation') === 'vertical' ? COLUMNS : ROWS;
    /** How many columns or rows come before it. */
    this.after = Number(element.dataset.after);
    element.addEventListener('pointerdown', event => element.setPointerCapture(event.pointerId));
    // WebKit would select the text that a drag passes over.
    element.addEventListener('mousedown', event => {
      event.preventDefault();
      element.focus();
    });
    element.addEventListener('pointermove', event => this.drag(event));
    element.addEventListener('keydown', event => this.press(event));
    element.addEventListener('dblclick', () => this.choose(''));
  }

  get arrangement() {
    return `${this.axis.tracks} ${getComputedStyle(main).gridTemplateAreas}`;
  }

  /** In pixels. */
  get sizes() {
    return getComputedStyle(main).getPropertyValue(this.axis.tracks).split(' ').map(Number.parseFloat);
  }

  /** @param {PointerEvent} event */
  drag(event) {
    if (!this.element.hasPointerCapture(event.pointerId)) return;
    const { x, y, width, height } = this.element.getBoundingClientRect();
    this.move(this.axis === COLUMNS ? event.clientX - x - width / 2 : event.clientY - y - height / 2);
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const pixels = { [this.axis.less]: -KEY_PIXELS, [this.axis.more]: KEY_PIXELS, Home: -Infinity, End: Infinity }[event.key];
    if (pixels) this.move(pixels);
    else if (event.key === 'Enter') this.choose('');
    else if (!event.key.startsWith('Arrow')) return;
    // Elsewhere, the arrow keys step through the cluster's past.
    event.stopPropagation();
    event.preventDefault();
  }

  /** @param {number} pixels */
  move(pixels) {
    const { sizes, after } = this;
    // In a small window, a panel may already be smaller than a divider may make it.
    const spareBehind = Math.max(0, sizes[after] - SMALLEST_PIXELS);
    const allowed = Math.max(SMALLEST_PIXELS - sizes[after - 1], Math.min(pixels, spareBehind));
    sizes[after - 1] += allowed;
    sizes[after] -= allowed;
    // As shares, so that they follow the window.
    this.choose(sizes.map(size => `minmax(0, ${size}fr)`).join(' '));
  }

  /** @param {string} tracks empty for those of the style sheet */
  choose(tracks) {
    chosen.set(this.arrangement, tracks);
    stored(this.arrangement, tracks);
    this.place();
  }

  /** For each row or column that it crosses, whether it has different panels on its two sides. */
  separations() {
    const rows = [...getComputedStyle(main).gridTemplateAreas.matchAll(/"(.*?)"/g)].map(row => row[1].split(' '));
    const crossed = this.axis === COLUMNS ? rows : rows[0].map((_, column) => rows.map(row => row[column]));
    return crossed.map(areas => areas[this.after - 1] !== areas[this.after]);
  }

  place() {
    const { element, axis, after } = this;
    main.style.setProperty(axis.tracks, chosen.get(this.arrangement) ?? stored(this.arrangement) ?? '');
    const [before, behind] = this.sizes.slice(after - 1);
    element.hidden = !(getComputedStyle(main).display === 'grid' && before > 0 && behind > 0);
    if (element.hidden) return;
    const separations = this.separations();
    element.style.setProperty(axis.along, `${after + 1} / span 1`);
    element.style.setProperty(axis.across, `${separations.indexOf(true) + 1} / ${separations.lastIndexOf(true) + 2}`);
    element.setAttribute('aria-valuenow', String(Math.round(100 * before / (before + behind))));
  }
}

const dividers = [...main.querySelectorAll('hr.divider')].map(element => new Divider(/** @type {HTMLElement} */ (element)));

function placeAll() {
  for (const divider of dividers) divider.place();
}

// Each change of the arrangement resizes a panel. Placing may resize it again, which an observer must leave to the next frame.
const panels = new ResizeObserver(() => requestAnimationFrame(placeAll));
for (const panel of main.querySelectorAll(':scope > :not(.divider)')) panels.observe(panel);
new MutationObserver(placeAll).observe(document.body, { attributeFilter: ['data-view'] });
