package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.LearnerFiles;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.ide.IdeProject;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** The command {@code ide}: writes a Maven project for a learner's IDE. */
@Command(
        name = "ide",
        description = "Write a Maven project with a class for each programming exercise.",
        mixinStandardHelpOptions = true,
        footer = {"", "It adds what is missing, renews the libraries in pom.xml, and keeps your work."})
final class IdeCli implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR", description = "The folder of the project.")
    private Path folder = Path.of("");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        CourseContent content = Quorumbook.loadCourse(spec);
        IdeProject project = new IdeProject(folder);
        if (project.isUnrelatedMavenProject()) {
            throw Usage.wrong(
                    spec,
                    content.translator()
                            .text(Message.of("{0} holds another Maven project. Name a new folder.", folder)));
        }
        try (Translator.Scope ignored = content.translator().selectForThread()) {
            IdeProject.WriteResult written =
                    project.write(content, Places.ofThisUser().home());
            PlainScreen.ofStandardStreams().show(summary(written));
            return 0;
        } catch (IOException e) {
            throw Usage.wrong(
                    spec,
                    content.translator()
                            .text(Message.of(
                                    "Cannot write {0} ({1}). Name another folder.",
                                    folder, LearnerFiles.describeFailure(e))));
        }
    }

    private Page summary(IdeProject.WriteResult written) {
        Page.Builder page = Page.builder()
                .line(Span.good(Message.of(
                        "Solution classes in {0}: {1} written, {2} kept as they were.",
                        folder, written.createdClasses(), written.existingClasses())));
        switch (written.pom()) {
            case UNCHANGED -> {}
            case UPDATED ->
                page.line(Span.good("The client libraries in pom.xml were renewed. Reload the project in your IDE."));
            case NOT_POSSIBLE ->
                page.line(
                        Span.warning(
                                "The client libraries in pom.xml were not renewed, because its profiles \"installed\" and \"downloaded\" could not be read. If the project does not compile, rename pom.xml and run this command again."));
        }
        return page.line(
                        Span.plain(
                                "Open the folder in your IDE as a Maven project. Its README.md says how to check, debug and hand in."))
                .build();
    }
}
