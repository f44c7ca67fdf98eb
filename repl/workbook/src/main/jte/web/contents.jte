@import quorumbook.labs.text.Texts
@param quorumbook.repl.workbook.web.CourseState course
<div id="course">
    <label>${Texts.of("You have solved {0} of {1} exercises.", course.solved(), course.exercises())}
        <progress value="${course.solved()}" max="${Math.max(1, course.exercises())}"></progress></label>
    @if(!course.contents().syllabus().core().isEmpty())
        <p>${course.followsCorePath() ? Texts.of("You are following the core path, whose lessons are in bold.") : Texts.of("The lessons in bold are the core path, a short way through the course.")}</p>
        <button type="button" class="button" data-line="${course.followsCorePath() ? "/core off" : "/core"}">${course.followsCorePath() ? Texts.of("Take every lesson") : Texts.of("Follow the core path")}</button>
    @endif
    @template.book.contents(course.contents(), true)
</div>
