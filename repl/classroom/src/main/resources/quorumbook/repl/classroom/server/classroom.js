'use strict';

const dashboard = document.getElementById('dashboard');
const exercise = document.getElementById('exercise');
const message = document.getElementById('message');
const statusLine = document.getElementById('status');
const projector = new URLSearchParams(location.search).has('projector');
const dialog = document.querySelector('dialog');
const dialogContent = document.getElementById('dialog-content');
const dialogStatus = document.getElementById('dialog-status');
let events;

// Updates change only the nodes that differ, so focus, selection, scroll positions and open details stay.

function patch(node, wanted) {
  if (node.isEqualNode(wanted)) return;
  if (node.nodeType !== Node.ELEMENT_NODE) {
    node.nodeValue = wanted.nodeValue;
    return;
  }
  for (const name of node.getAttributeNames()) {
    if (name !== 'open' && !wanted.hasAttribute(name)) node.removeAttribute(name);
  }
  for (const { name, value } of wanted.attributes) {
    if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  patchChildren(node, wanted);
}

// Children with an id are matched by it, and the others by their position.
function patchChildren(parent, wantedParent) {
  const wantedIds = new Set([...wantedParent.children].map(child => child.id));
  const byId = new Map();
  for (const child of [...parent.children].filter(child => child.id)) {
    if (wantedIds.has(child.id)) byId.set(child.id, child);
    else child.remove();
  }
  let next = parent.firstChild;
  const removeNext = () => {
    const obsolete = next;
    next = next.nextSibling;
    obsolete.remove();
  };
  for (const wanted of [...wantedParent.childNodes]) {
    const match = wanted.id ? byId.get(wanted.id) : next && !next.id && next.nodeName === wanted.nodeName && next;
    if (!match) {
      parent.insertBefore(wanted, next);
      continue;
    }
    while (next !== match && !next.id) removeNext();
    if (next === match) next = next.nextSibling;
    else parent.insertBefore(match, next);
    patch(match, wanted);
  }
  while (next) removeNext();
}

// While the pointer is on a list, its entries keep their places, so that a click reaches the learner who was meant. A pointer that was
// left there must not hide news for long.
const HOLD_MILLIS = 20000;
let heldList = null;
let holdTimer;
let latestHtml = null;

function hold(list) {
  clearTimeout(holdTimer);
  if (list) holdTimer = setTimeout(() => hold(null), HOLD_MILLIS);
  if (list === heldList) return;
  heldList = null;
  dashboard.style.removeProperty('--rows-above');
  if (latestHtml !== null && !list?.isConnected) show(latestHtml);
  if (!list) return;
  heldList = list;
  const column = list.closest('#attention');
  const above = column ? [...column.children].indexOf(list.closest('.panel')) : 0;
  if (above > 0) dashboard.style.setProperty('--rows-above', getComputedStyle(column).gridTemplateRows.split(' ', above).join(' '));
}
document.addEventListener('pointermove', event => hold(event.target.closest?.('main :is(ol[id], tbody)') ?? null));
document.documentElement.addEventListener('pointerleave', () => hold(null));

// Changes the update, so that the held list keeps its entries and their order. New entries are added at its end.
function keepPlaces(update) {
  const updatedList = update.getElementById(heldList.id);
  const updated = new Map([...(updatedList?.children ?? [])].map(entry => [entry.id, entry]));
  const entries = [...heldList.children].map(entry => {
    // A row of the grid keeps its height, but a longer question would push the entries below it down.
    const next = (entry.matches('tr') && updated.get(entry.id)) || entry.cloneNode(true);
    next.inert = !updated.delete(entry.id);
    return next;
  });
  const panel = heldList.closest('.panel');
  const updatedPanel = update.getElementById(panel.id);
  if (heldList.matches('tbody')) {
    updatedList.replaceChildren(...entries, ...updated.values());
  } else if (updatedPanel) {
    // Another list of the panel may be above the held one, so only the title with its count is updated.
    const copy = panel.cloneNode(true);
    copy.querySelector('#' + heldList.id).replaceChildren(...entries, ...updated.values());
    copy.querySelector('h2').replaceWith(updatedPanel.querySelector('h2'));
    updatedPanel.replaceWith(copy);
  }
}

function show(html) {
  latestHtml = html;
  const focused = document.activeElement;
  const panel = focused.closest('.panel');
  const template = document.createElement('template');
  template.innerHTML = html;
  if (heldList?.isConnected) keepPlaces(template.content);
  patchChildren(dashboard, template.content);
  if (panel && document.activeElement !== focused) {
    (focused.isConnected ? focused : panel).focus({ preventScroll: true });
  }
}

function query(forProjector) {
  const parts = [];
  if (forProjector) parts.push('projector');
  if (exercise.value) parts.push('exercise=' + encodeURIComponent(exercise.value));
  return parts.length ? '?' + parts.join('&') : '';
}

function connect() {
  history.replaceState(null, '', './' + query(projector));
  document.getElementById('mode').href = './' + query(!projector);
  events?.close();
  // A browser allows six connections to a server, so hidden tabs must not hold one each.
  if (document.hidden) return;
  events = new EventSource('events' + query(projector));
  let latest = null;
  events.addEventListener('update', event => {
    if (!document.getElementById('offline').hidden) statusLine.textContent = dialogStatus.textContent = '';
    document.getElementById('offline').hidden = true;
    // A slow page skips to the latest content.
    if (latest === null) {
      requestAnimationFrame(() => {
        show(latest);
        latest = null;
      });
    }
    latest = event.data;
  });
  events.addEventListener('error', () => (document.getElementById('offline').hidden = false));
}

// Returns the response, or null after it has shown why the request failed.
async function request(method, path, body) {
  const status = dialog.open ? dialogStatus : statusLine;
  try {
    const response = await fetch(path, { method, body });
    status.textContent = response.ok ? '' : await response.text();
    return response.ok ? response : null;
  } catch {
    status.textContent = statusLine.dataset.textOffline;
    return null;
  }
}

let sending = false;
document.getElementById('announce').addEventListener('submit', async event => {
  event.preventDefault();
  if (sending) return;
  sending = true;
  const text = message.value;
  if (await request('POST', 'messages', text)) {
    if (message.value === text) message.value = '';
    statusLine.textContent = statusLine.dataset.textSent;
  }
  sending = false;
});
message.addEventListener('input', () => (statusLine.textContent = ''));

function openDialog() {
  dialogStatus.textContent = '';
  if (!dialog.open) dialog.showModal();
  dialogContent.querySelector('select, input, button').focus();
}

async function editLearner(id) {
  const response = await request('GET', 'learners/' + id);
  if (!response) return;
  dialogContent.innerHTML = await response.text();
  openDialog();
}

function answerHand(button) {
  dialogContent.replaceChildren(document.getElementById('answer-form').content.cloneNode(true));
  dialogContent.querySelector('h2').textContent = button.getAttribute('aria-label');
  dialogContent.querySelector('.question').textContent = button.nextElementSibling.textContent;
  dialogContent.querySelector('form').action = 'hands/' + button.dataset.answer;
  openDialog();
}

dialogContent.addEventListener('submit', async event => {
  event.preventDefault();
  if (sending) return;
  sending = true;
  const form = event.target;
  const body = form.elements.body?.value;
  const done = await request('POST', form.action, body);
  sending = false;
  if (done && form.id === 'answer') {
    dialog.close();
    statusLine.textContent = await done.text();
  } else if (done) {
    await editLearner(form.id === 'merge' ? body : (document.getElementById('chosen')?.value ?? 0));
    dialogStatus.textContent = statusLine.dataset.textSaved;
  }
});
dialogContent.addEventListener('change', event => {
  if (event.target.id === 'chosen') editLearner(event.target.value);
});
document.addEventListener('click', event => {
  const target = event.target.closest('[data-learner], [data-answer]');
  if (target?.dataset.answer) answerHand(target);
  else if (target && !projector) editLearner(target.dataset.learner);
});

dashboard.addEventListener('click', async event => {
  // On a touch screen, no pointer holds the list, so the second of two taps may be on the next learner.
  if (event.detail > 1) return;
  const target = event.target.closest('[data-lower], [data-raise], [data-exercise]');
  if (target?.dataset.lower) {
    const done = await request('DELETE', 'hands/' + target.dataset.lower);
    if (done) statusLine.textContent = await done.text();
  } else if (target?.dataset.raise) {
    request('PUT', 'hands/' + target.dataset.raise);
  } else if (target) {
    hold(null);
    exercise.value = exercise.value === target.dataset.exercise ? '' : target.dataset.exercise;
    connect();
  }
});
exercise.addEventListener('change', connect);
document.addEventListener('visibilitychange', connect);
connect();
