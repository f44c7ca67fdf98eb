package quorumbook.repl.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.translation.CatalogueUpdate;
import quorumbook.repl.course.translation.CatalogueUpdate.Kind;
import quorumbook.repl.course.translation.Extractor;
import quorumbook.repl.file.Places;
import quorumbook.repl.i18n.Languages;

/** The command {@code translate}: creates or updates the translation catalogues of a language. */
@Command(
        name = "translate",
        description = "Create or update the gettext catalogues of a language.",
        mixinStandardHelpOptions = true,
        footer = {"", "Exit codes: 0 done, 1 a translation is invalid, 3 wrong usage or a broken file."})
final class TranslateCli implements Callable<Integer> {
    @Parameters(paramLabel = "LANGUAGE", description = "A language tag, such as zh or pt-BR.")
    private String language = "";

    @Option(names = "--check", description = "Write nothing, and list the missing and outdated entries.")
    private boolean checkOnly;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if (!language.matches("(?!en\\b)[a-z]{2,3}(-[A-Za-z0-9]{2,8})*")) {
            throw Usage.wrong(
                    spec, "Cannot translate into '%s'. Name a language such as zh or pt-BR.".formatted(language));
        }
        Places places = Places.ofThisUser();
        CourseContent content = CourseContent.of(places, Quorumbook.course(spec));
        List<Path> roots = content.languages().roots();
        Path folder = roots.get(roots.size() - 1).resolve(Languages.FOLDER).resolve(language);
        CatalogueUpdate update = new CatalogueUpdate(folder, Extractor.extract(content, places.home()));
        PrintWriter out = spec.commandLine().getOut();
        if (!checkOnly) {
            try {
                update.write();
            } catch (IOException e) {
                throw Usage.wrong(spec, "Cannot write to %s (%s).".formatted(folder, e));
            }
            out.println("The catalogues are in " + folder);
        }
        out.println((checkOnly ? update.report(Kind.values()) : update.entriesToUpdate()).strip());
        return update.findings(Kind.INVALID).isEmpty() ? 0 : 1;
    }
}
