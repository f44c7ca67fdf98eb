@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.Enrolment
@param Enrolment enrolment
!{int open = enrolment.problems().size() + enrolment.unclearRows().size();}
@if(open > 0)
    <section id="to-check" class="panel" tabindex="0" aria-labelledby="to-check-title">
        <h2 id="to-check-title">${Texts.of("To check")} <span class="count stuck">${open}</span></h2>
        <ol id="doubt-list">
            @for(var problem : enrolment.problems())
                <li class="question failed">${problem}</li>
            @endfor
            @for(var doubt : enrolment.unclearRows())
                <li id="doubt-${doubt.learner()}">
                    <p class="person"><b><bdi>${doubt.name()}</bdi></b> <button data-learner="${doubt.learner()}" aria-label="${Texts.of("Edit {0}", doubt.name())}">${Texts.of("Edit")}</button></p>
                    <p class="detail">${doubt.reason()}</p>
                </li>
            @endfor
        </ol>
    </section>
@endif
@if(enrolment.notJoined().isPresent())
    <section id="not-joined" class="panel" tabindex="0" aria-labelledby="not-joined-title">
        <h2 id="not-joined-title">${Texts.of("Not joined")} <span class="count">${enrolment.notJoined().get().size()}</span></h2>
        <ul>
            @for(var name : enrolment.notJoined().get())
                <li class="person"><b><bdi>${name}</bdi></b></li>
            @endfor
        </ul>
    </section>
@endif
