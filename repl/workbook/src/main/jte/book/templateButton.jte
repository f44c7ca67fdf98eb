@param String label
<button type="button" class="button template">${label}</button>
