@import quorumbook.labs.text.Texts
@import quorumbook.repl.i18n.Translator
@import quorumbook.repl.workbook.web.CheckView
@param quorumbook.repl.workbook.web.PageView page
<header id="heading" data-attempt="${page.attempt()}" data-failure="${page.failure()}" data-frames="${page.frames()}" data-language="${Translator.current().language()}">
    <h1>${page.title()}</h1>
    <code>${page.lessonId()}</code>
    <p id="obstacle">${page.obstacle()}</p>
    <nav hidden="${page.failure().isEmpty()}">
        <button type="button" data-view="failure">${Texts.of("The failing case")}</button>
        <button type="button" data-view="cluster">${Texts.of("Cluster and lesson")}</button>
        <a href="failure.html" download>${Texts.of("Save as a file")}</a>
    </nav>
</header>
@if(page.stage().isPresent())
    @template.web.stage(page.stage().get())
@else
    <main id="stage"><p class="placeholder">${page.placeholder()}</p></main>
@endif
<aside id="side" hidden="${page.lessonHtml().isEmpty() && !page.hasExercise()}">
    <section id="lesson" class="panel" aria-label="${Texts.of("Lesson")}">
        <div class="title"><h2>${Texts.of("Lesson")}</h2></div>
        <div class="content prose" tabindex="0" role="group" aria-label="${Texts.of("Lesson text")}">$unsafe{page.lessonHtml()}</div>
    </section>
    @if(page.check().isPresent())
        !{CheckView check = page.check().get();}
        <section id="check" class="panel" aria-label="${Texts.of("Last check")}">
            <div class="title"><h2>${Texts.of("Last check")}</h2><strong class="outcome ${check.outcome()}">${check.summary()}</strong></div>
            <ul class="content claims" tabindex="0" aria-label="${Texts.of("Claims")}">
                @for(CheckView.Claim claim : check.claims())
                    <li class="${claim.outcome()}">
                        <b role="img" aria-label="${claim.outcome()}">${claim.symbol()}</b>
                        <div>
                            ${claim.text()}
                            @if(claim.hasCase())
                                <button type="button" class="link" data-view="failure">${Texts.of("Step through the failing case")}</button>
                            @elseif(claim.frame().isPresent())
                                <button type="button" class="link" data-frame="${claim.frame().getAsLong()}">${Texts.of("Show this moment")}</button>
                            @endif
                            @if(!claim.details().isEmpty())
                                <dl>
                                    @for(var detail : claim.details())
                                        <dt>${detail.getKey()}</dt><dd>${detail.getValue()}</dd>
                                    @endfor
                                </dl>
                            @endif
                        </div>
                    </li>
                @endfor
            </ul>
        </section>
    @elseif(page.hasExercise())
        <section id="check" class="panel" aria-label="${Texts.of("Last check")}">
            <div class="title"><h2>${Texts.of("Last check")}</h2><span>${Texts.of("None yet. Type")} <code>/check</code>${Texts.of(".")}</span></div>
        </section>
    @endif
</aside>
