@import quorumbook.labs.text.Texts
@import quorumbook.repl.workbook.web.TreeView
@param TreeView tree
<section id="tree" class="panel" aria-label="${Texts.of("Data (znodes)")}">
    <div class="title"><h2>${Texts.of("Data (znodes)")}</h2>@template.web.age(tree.age())</div>
    <div class="content" tabindex="0" role="group" aria-label="${Texts.of("Znode tree")}">
        <ul>
            @for(TreeView.Line line : tree.lines())
                <li style="--depth: ${line.depth()}" aria-level="${line.depth() + 1}">
                    <code class="name">${line.name()}</code>
                    @if(!line.data().isEmpty())<code class="value">${line.data()}</code>@endif
                    @if(!line.version().isEmpty())<small>${line.version()}</small>@endif
                    @if(!line.kind().isEmpty())<span class="tag owner">${line.kind()}</span>@endif
                    @if(!line.acl().isEmpty())<span class="tag">ACL ${line.acl()}</span>@endif
                    @if(!line.watchers().isEmpty())<span class="tag watchers">${line.watchers()}</span>@endif
                    @if(!line.more().isEmpty())<small>${line.more()}</small>@endif
                </li>
            @endfor
        </ul>
        @for(String note : tree.notes())
            <p class="note">${note}</p>
        @endfor
        @if(tree.watchAge().filter(age -> !age.text().isEmpty()).isPresent())
            <p class="note">${Texts.of("Watches:")} @template.web.age(tree.watchAge().get())</p>
        @endif
    </div>
</section>
