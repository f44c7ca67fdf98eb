@import gg.jte.Content
@import java.util.List
@import quorumbook.repl.grading.report.Document
@import quorumbook.repl.grading.result.Engine
@param String title
@param List<Engine> engines
@param Content body
<%-- The pages are well-formed XML too. --%>
<!DOCTYPE html>
<html lang="en">
<head>
    <meta charset="utf-8"/>
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"/>
    <meta name="viewport" content="width=device-width, initial-scale=1"/>
    <meta name="referrer" content="no-referrer"/>
    <title>${title}</title>
    <style>$unsafe{Document.style()}</style>
</head>
<body>
${body}
<footer>
    @for(var engine : engines)
        <p>Judged by Quorumbook ${engine.version()} with ZooKeeper ${engine.zookeeper()}, Kafka ${engine.kafka()}, and Kafka ${engine.kafkaOnZooKeeper()} on ZooKeeper, servers as ${engine.runtime()}, sandbox: ${engine.sandbox()}, Java ${engine.java()}.</p>
    @endfor
</footer>
</body>
</html>
