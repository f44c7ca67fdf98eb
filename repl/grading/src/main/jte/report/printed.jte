@param String title
@param String text
@if(!text.isEmpty())
    <details><summary>${title}</summary><pre tabindex="0" role="region" aria-label="${title}">${text}</pre></details>
@endif
