@import gg.jte.Content
@import java.util.List
@import quorumbook.labs.text.Texts
@import quorumbook.repl.grading.report.Document
@import quorumbook.repl.grading.result.Engine
@import quorumbook.repl.i18n.Translator
@import quorumbook.repl.page.failure.FailurePage
@param String title
@param List<Engine> engines
@param Content body
@param boolean hasFailingCases = false
<%-- Without failing cases, the pages are well-formed XML too. --%>
<!DOCTYPE html>
<html lang="${Translator.current().language()}">
<head>
    <meta charset="utf-8"/>
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; @if(hasFailingCases)script-src 'sha256-${FailurePage.scriptHash()}'; @endif base-uri 'none'; form-action 'none'"/>
    <meta name="viewport" content="width=device-width, initial-scale=1"/>
    <meta name="referrer" content="no-referrer"/>
    <title>${title}</title>
    <style>$unsafe{Document.style()}</style>
    @if(hasFailingCases)
        <style>$unsafe{FailurePage.resource("failure.css")}</style>
        <script type="module">$unsafe{FailurePage.resource("failure.js")}</script>
    @endif
</head>
<body>
${body}
<footer>
    @for(var engine : engines)
        <p>${Texts.of("Judged by Quorumbook {0} with ZooKeeper {1}, Kafka {2}, and Kafka {3} on ZooKeeper, servers as {4}, sandbox: {5}, Java {6}.", engine.version(), engine.zookeeper(), engine.kafka(), engine.kafkaOnZooKeeper(), engine.runtime(), engine.sandbox(), engine.java())}</p>
    @endfor
</footer>
</body>
</html>
