@import quorumbook.labs.text.Texts
@import quorumbook.repl.classroom.view.RecordedCase
@param RecordedCase page
@template.classroom.problem(title = Texts.of("A recorded case"), problem = page.problem(), header = @`
    <h1>${Texts.of("A recorded case")}</h1>
    <code>${page.exercise().id()}</code>
    <p>${Texts.of(page.mistake().why())}</p>
    <form action="case">
        <input type="hidden" name="exercise" value="${page.exercise().id()}">
        <select name="answer" aria-label="${Texts.of("The course's wrong answers")}">
            @for(var each : RecordedCase.mistakes(page.exercise()))
                <option selected="${each.equals(page.mistake())}">${each.name()}</option>
            @endfor
        </select>
        <label><input type="checkbox" name="code" checked="${page.showsCode()}"> ${Texts.of("with its code, which may give the solution away")}</label>
        <button>${Texts.of("Show")}</button>
    </form>
`)
