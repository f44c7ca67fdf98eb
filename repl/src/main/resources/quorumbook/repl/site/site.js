// Keeps predictions, and has the keyboard's shortcuts. Lessons, hints and questions can be read without it.

/** Storage may be switched off, and predictions then last until the page is left. */
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

function showPrediction(form, answer) {
  const button = form.querySelector('button');
  const status = form.querySelector('.locked');
  form.elements.answer.readOnly = answer !== null;
  button.textContent = answer === null ? button.dataset.textLock : button.dataset.textChange;
  status.hidden = answer === null;
  if (answer === null) return;
  form.elements.answer.value = answer;
  status.querySelector('code').textContent = `/predict ${form.dataset.question} ${answer}`;
  for (let next = form.nextElementSibling; next?.matches('.example'); next = next.nextElementSibling) {
    next.querySelector('.result')?.setAttribute('open', '');
  }
}

for (const form of document.querySelectorAll('.prediction')) {
  const key = `quorumbook/${form.closest('main').dataset.lesson}/${form.dataset.question}`;
  showPrediction(form, withStorage(storage => storage.getItem(key)));
  form.addEventListener('submit', event => {
    event.preventDefault();
    const answer = form.elements.answer.readOnly ? null : form.elements.answer.value.trim();
    withStorage(storage => answer === null ? storage.removeItem(key) : storage.setItem(key, answer));
    showPrediction(form, answer);
  });
}

document.addEventListener('keydown', event => {
  if (event.key === '/' && !event.target.matches('input') && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    document.getElementById('query').focus();
  }
  // Outside the failing case, these keys scroll the page.
  if (['Home', 'End'].includes(event.key) && !event.target.closest('.failure')) event.stopPropagation();
}, { capture: true });

const side = document.querySelector('.side');
if (side) side.scrollTop = side.querySelector('[aria-current]').offsetTop - side.clientHeight / 2;
