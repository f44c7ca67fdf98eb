// The teacher's answer to a learner who has shared their work.

const form = /** @type {HTMLFormElement | null} */ (document.getElementById('answer'));

form?.addEventListener('submit', async event => {
  event.preventDefault();
  const status = /** @type {HTMLElement} */ (document.getElementById('status'));
  const button = /** @type {HTMLButtonElement} */ (form.querySelector('button'));
  const input = /** @type {HTMLInputElement} */ (form.querySelector('input'));
  const { textOffline = '' } = form.dataset;
  button.disabled = true;
  try {
    const response = await fetch(form.action, { method: 'POST', body: input.value });
    status.textContent = await response.text();
    if (response.ok) form.reset();
  } catch {
    status.textContent = textOffline;
  }
  button.disabled = false;
});

// A program begins with its task, which may fill the panel.
document.querySelector('[data-error]')?.scrollIntoView({ block: 'center' });
