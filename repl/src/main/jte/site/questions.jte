@import quorumbook.labs.text.Texts
@param quorumbook.repl.site.ReferencePage page
@template.site.layout(at = page.location(), title = Texts.of("Common questions"), content = @`
<main id="content" class="prose single">
    <h1>${Texts.of("Common questions")}</h1>
    <p>${page.entries().isEmpty() ? Texts.of("This course has no entries for this page.") : Texts.of("Each lesson shows the answer on real servers.")}</p>
    @template.site.entries(page, "zookeeper", "ZooKeeper")
    @template.site.entries(page, "kafka", "Kafka")
</main>
`)
