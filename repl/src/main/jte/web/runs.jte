@param java.util.List<quorumbook.repl.page.look.Run> runs
@for(var run : runs)<span data-ink="${run.ink()}">${run.text()}</span>@endfor