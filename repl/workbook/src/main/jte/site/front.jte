@import quorumbook.labs.text.Texts
@import quorumbook.lessons.Syllabus
@import quorumbook.repl.site.Location
@import quorumbook.repl.site.Site
@param quorumbook.repl.site.SiteRenderer.FrontPage page
!{Location at = page.location(); Site site = at.site();}
@template.site.layout(at = at, title = Texts.of("Learn ZooKeeper and Kafka on real clusters"), head = @`
<meta name="description" content="${quorumbook.repl.i18n.Translator.current().text(Texts.of("Learn ZooKeeper and Kafka on real clusters"))}">
<link rel="stylesheet" href="${at.asset("failure.css")}">
<script defer src="${at.asset("failure.js")}"></script>
`, content = @`
<main id="content" class="front">
    <section class="hero">
        <h1>${site.content().customFolder().isPresent() ? site.name() : Texts.of("Learn ZooKeeper and Kafka on real clusters")}</h1>
        <p>${Texts.of("Read a short lesson, and type commands and Java at one prompt. Quorumbook then kills servers and drops replies while your code runs, and shows the steps that break it.")}</p>
        <p class="actions">
            <a class="button primary" href="#start">${Texts.of("Run it yourself")}</a>
            <a class="button" href="${at.to(site.syllabus().first())}">${Texts.of("Read the first lesson")}</a>
        </p>
    </section>
    @if(page.failure().isPresent())
        <section class="showcase" aria-labelledby="showcase">
            <h2 id="showcase">${Texts.of("This code works until something fails")}</h2>
            <p>${page.failure().get().introduction()} ${Texts.of("The check found this case on a real server. Step through it with the buttons or the arrow keys.")}
                <a href="${at.to(page.lesson())}">${Texts.of("Lesson: {0}", site.title(page.lesson()))}</a></p>
            <div class="case" data-first="0">$unsafe{page.failure().get().page().fragment()}</div>
        </section>
    @endif
    <section id="start" class="start">
        <h2>${Texts.of("Run it yourself")}</h2>
        <p>${Texts.of("You need a JDK 17 or newer. Docker is optional, and the servers run on your own machine.")}</p>
        <ol>
            <li>
                @if(site.repository().isPresent())
                    <p>${Texts.of("Get the workbook and start it:")}</p>
                    <pre tabindex="0"><code>git clone ${site.repository().get()} quorumbook
cd quorumbook &amp;&amp; ${site.startCommand()}</code></pre>
                @else
                    <p>${Texts.of("Start the workbook in its folder:")}</p>
                    <pre tabindex="0"><code>${site.startCommand()}</code></pre>
                @endif
            </li>
            <li>
                <p>${Texts.of("It opens the first lesson. To choose one, type at its prompt:")}</p>
                <pre tabindex="0"><code>/goto ${site.syllabus().shortName(page.lesson())}</code></pre>
            </li>
        </ol>
        <p>${Texts.of("To work in your browser, with the lesson beside an editor, start it like this:")} <code>${site.startCommand()} --web</code></p>
    </section>
    <section id="lessons" class="contents">
        <h2>${Texts.of("All lessons")}</h2>
        <p>${Texts.of("Lessons: {0}. Exercises with checks: {1}.", site.syllabus().lessons().size(), site.exercises())}
            @if(!site.syllabus().core().isEmpty())${Texts.of("The short path through the course is in bold.")}@endif</p>
        @for(Syllabus.Track track : site.syllabus().tracks())
            <h3>${Texts.of(track.title())}</h3>
            <div class="chapters">
                @for(Syllabus.Chapter chapter : track.chapters())
                    <div class="chapter">
                        @if(chapter.title().isPresent())<h4>${Texts.of(chapter.title().get())}</h4>@endif
                        <ol>
                            @for(Syllabus.Entry entry : chapter.entries())
                                <li class="${site.syllabus().core().contains(entry.id()) ? "core" : null}"><a href="${at.to(entry.id())}">${site.title(entry.id())}</a>
                                    @if(entry.minutes().isPresent())<small>${Texts.of("{0} min", entry.minutes().getAsInt())}</small>@endif</li>
                            @endfor
                        </ol>
                    </div>
                @endfor
            </div>
        @endfor
    </section>
</main>
`)
