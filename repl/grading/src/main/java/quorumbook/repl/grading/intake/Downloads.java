package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.grading.intake.Identity.Site;

/** Recognizes the bulk download of a course site, such as Moodle, by its file names, and assigns its files to learners. */
final class Downloads {
    /** From Moodle's mod/assign/classes/downloader.php: a folder or file prefix per learner and plugin. The default group has no number. */
    private static final Pattern MOODLE = Pattern.compile("(?s)(.+?)(?:_(\\d+))?_assignsubmission_([a-z]+)(?:_(.*))?");

    /**
     * From Canvas's lib/content_zipper.rb: name, user id, and then the file's id and name, or a typed text. A group's name may end in a
     * small number, as in {@code team_1}. Anonymous grading leaves out the name, and has five characters in place of the user id.
     */
    private static final Pattern CANVAS = Pattern.compile("(?si)(?:(?<hidden>(?:late_)?anon_[a-z0-9]{5})"
            + "|(?<name>[^_]+(?:_\\d\\d?(?=(?:_late)?_\\d{3,}_\\d+_))?)(?<late>_late)?_(?<user>\\d+))"
            + "_(?:(?<id>\\d+)_(?<file>.+)|(?<typed>(?:text|link)\\.html))");

    private static final Pattern BLACKBOARD =
            Pattern.compile("(?s)(.+)_attempt_(\\d{4}(?:-\\d\\d){5})(?:_(.+)|\\.txt)");
    private static final Pattern GRADESCOPE = Pattern.compile("submission_\\d+");
    private static final String METADATA = "submission_metadata.yml";
    private static final int MAX_METADATA_BYTES = 16 << 20;

    private final List<Item> entries;
    private final List<String> remarks = new ArrayList<>();

    /** @param otherEntries entries that belong to no learner of the site */
    record Download(List<Upload> uploads, List<Item> otherEntries, List<String> remarks) {}

    private Downloads(List<Item> entries) {
        this.entries = entries;
    }

    /** Reads a folder's entries as a download. Empty unless at least half of the names follow one site's pattern. */
    static Optional<Download> in(List<Item> entries) {
        return new Downloads(entries).read();
    }

    private Optional<Download> read() {
        if (mostNamesMatch(MOODLE)) {
            return download(MOODLE, moodleUploads());
        }
        if (mostNamesMatch(BLACKBOARD)) {
            return download(BLACKBOARD, blackboardUploads());
        }
        if (mostNamesMatch(GRADESCOPE)) {
            return entries.stream()
                    .filter(item -> item.name().equals(METADATA))
                    .findFirst()
                    .flatMap(file -> download(GRADESCOPE, gradescopeUploads(file)));
        }
        // hw_1_2_ana.zip and hw_1_2_ben.zip fit Canvas's pattern too, but Canvas never gives the same id to two files
        // of a user.
        boolean distinctIds = matching(CANVAS).values().stream()
                        .map(name -> name.group("hidden") + name.group("user") + "_" + name.group("id")
                                + name.group("typed"))
                        .distinct()
                        .count()
                == matching(CANVAS).size();
        return mostNamesMatch(CANVAS) && distinctIds ? download(CANVAS, canvasUploads()) : Optional.empty();
    }

    private boolean mostNamesMatch(Pattern pattern) {
        return !entries.isEmpty() && 2 * matching(pattern).size() >= entries.size();
    }

    private Map<Item, Matcher> matching(Pattern pattern) {
        Map<Item, Matcher> names = new LinkedHashMap<>();
        for (Item entry : entries) {
            Matcher name = pattern.matcher(entry.name());
            if (name.matches()) {
                names.put(entry, name);
            }
        }
        return names;
    }

    private Optional<Download> download(Pattern pattern, List<Upload> uploads) {
        return Optional.of(new Download(
                uploads,
                entries.stream()
                        .filter(item -> !pattern.matcher(item.name()).matches()
                                && !item.name().equals(METADATA))
                        .toList(),
                remarks));
    }

    /** Uses the name as the key, as Moodle's number differs in each assignment. Only anonymous or duplicate names get the number. */
    private List<Upload> moodleUploads() {
        Map<Item, Matcher> names = matching(MOODLE);
        Map<String, Set<String>> numbers = names.values().stream()
                .collect(Collectors.groupingBy(
                        name -> Names.folded(Names.key(name.group(1))),
                        TreeMap::new,
                        Collectors.mapping(Downloads::moodleNumber, Collectors.toSet())));
        List<Upload> uploads = new ArrayList<>();
        names.forEach((item, name) -> {
            Identity identity = new Identity(name.group(1), Site.MOODLE, moodleNumber(name), "");
            boolean needsNumber = identity.hidesName()
                    || numbers.getOrDefault(Names.folded(Names.key(name.group(1))), Set.of())
                                    .size()
                            > 1;
            String originalName = name.group(4) == null || name.group(4).isEmpty() ? name.group(3) : name.group(4);
            uploads.add(new Upload(
                    identity,
                    needsNumber ? name.group(1) + "_" + identity.id() : name.group(1),
                    item.name(),
                    new RenamedItem(originalName, item),
                    new SiteUpload(identity.id(), Arrival.UNKNOWN),
                    false));
        });
        return uploads;
    }

    private static String moodleNumber(Matcher name) {
        return Objects.requireNonNullElse(name.group(2), "");
    }

    private List<Upload> canvasUploads() {
        List<Upload> uploads = new ArrayList<>();
        matching(CANVAS).forEach((item, name) -> {
            String hidden = Objects.requireNonNullElse(name.group("hidden"), "");
            String anonymous = hidden.replaceFirst("(?i)^late_", "");
            boolean isLate = name.group("late") != null || !hidden.equals(anonymous);
            Identity identity = hidden.isEmpty()
                    ? new Identity(name.group("name"), Site.CANVAS, name.group("user"), "")
                    : new Identity(anonymous, Site.CANVAS, "", "");
            uploads.add(new Upload(
                    identity,
                    hidden.isEmpty() ? name.group("name") + "_" + identity.id() : anonymous,
                    item.name(),
                    new RenamedItem(Objects.requireNonNullElse(name.group("file"), name.group("typed")), item),
                    new SiteUpload(
                            Objects.requireNonNullElse(name.group("id"), ""),
                            new Arrival(isLate ? Arrival.Kind.MARKED_LATE : Arrival.Kind.MARKED_PUNCTUAL, "")),
                    false));
        });
        return uploads;
    }

    /** The names are TITLE_USER_attempt_TIME_FILE. Each attempt also has a receipt, a text file with the user's full name. */
    private List<Upload> blackboardUploads() {
        Map<String, TreeMap<String, List<Item>>> attempts = new TreeMap<>();
        Map<Item, Matcher> names = matching(BLACKBOARD);
        names.forEach((item, name) -> attempts.computeIfAbsent(name.group(1), any -> new TreeMap<>())
                .computeIfAbsent(name.group(2), any -> new ArrayList<>())
                .add(item));
        List<Upload> uploads = new ArrayList<>();
        attempts.forEach((prefix, byTime) -> {
            List<Item> latest = byTime.lastEntry().getValue();
            Function<Item, Optional<String>> originalName = item ->
                    Optional.ofNullable(Objects.requireNonNull(names.get(item)).group(3));
            Identity identity = latest.stream()
                    .filter(item -> originalName.apply(item).isEmpty())
                    .flatMap(receipt -> fromReceipt(receipt, prefix).stream())
                    .findFirst()
                    .orElseGet(() -> {
                        String user = withoutTitle(prefix, attempts.keySet());
                        return new Identity(user, Site.BLACKBOARD, "", user);
                    });
            if (byTime.size() > 1) {
                remarks.add("%s has %d attempts; the last one is graded.".formatted(identity.name(), byTime.size()));
            }
            byTime.forEach((time, items) -> items.forEach(item -> uploads.add(new Upload(
                    identity,
                    identity.login(),
                    item.name(),
                    new RenamedItem(originalName.apply(item).orElse("receipt"), item),
                    new SiteUpload(
                            identity.login() + " " + time, Arrival.parse(time, "uuuu-MM-dd-HH-mm-ss", Locale.ROOT)),
                    !time.equals(byTime.lastKey())))));
        });
        return uploads;
    }

    /** Parses a Blackboard receipt, whose first line is "Name: Ana Example (aexample)", with the label in the site's language. */
    private static Optional<Identity> fromReceipt(Item receipt, String prefix) {
        try {
            String first = SavedText.decode(receipt.bytes(SubmittedText.MAX_BYTES))
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
            Matcher line = Pattern.compile("[^:：]{1,40}[:：]\\s*(.{1,200}) \\(([^()]{1,100})\\)")
                    .matcher(first);
            return line.matches() && prefix.endsWith("_" + line.group(2))
                    ? Optional.of(new Identity(line.group(1), Site.BLACKBOARD, "", line.group(2)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Extracts USER from TITLE_USER. Both may contain underscores, so the title is found as the common prefix of all names. */
    private static String withoutTitle(String prefix, Set<String> all) {
        int end = prefix.lastIndexOf('_');
        while (end > 0) {
            String title = prefix.substring(0, end + 1);
            if (all.stream().allMatch(other -> other.startsWith(title))) {
                break;
            }
            end = prefix.lastIndexOf('_', end - 1);
        }
        return prefix.substring(end + 1);
    }

    /** A group's submission counts for each of its members. */
    private List<Upload> gradescopeUploads(Item metadata) {
        Map<Object, Object> submissions = new HashMap<>();
        try {
            LoadSettings settings = LoadSettings.builder()
                    .setCodePointLimit(MAX_METADATA_BYTES)
                    .setMaxAliasesForCollections(100_000)
                    .build();
            // Some downloads have a line of three dots after a submission. In YAML that ends the document, although
            // more submissions follow.
            String text = SavedText.decode(metadata.bytes(MAX_METADATA_BYTES)).replaceAll("(?m)^\\.\\.\\.\\h*$", "");
            for (Object document : new Load(settings).loadAllFromString(text)) {
                if (document instanceof Map<?, ?> read) {
                    submissions.putAll(read);
                }
            }
        } catch (IOException | YamlEngineException e) {
            remarks.add(METADATA + " cannot be read, so learners are named after their folders. Download it again.");
        }
        List<Upload> uploads = new ArrayList<>();
        for (Item folder : matching(GRADESCOPE).keySet()) {
            List<Identity> members = new ArrayList<>();
            if (submissions.get(folder.name()) instanceof Map<?, ?> submission
                    && submission.get(":submitters") instanceof List<?> submitters) {
                for (Object each : submitters) {
                    if (each instanceof Map<?, ?> member) {
                        members.add(new Identity(
                                text(member, ":name"), Site.GRADESCOPE, text(member, ":sid"), text(member, ":email")));
                    }
                }
            }
            if (members.isEmpty()) {
                members.add(new Identity(folder.name(), Site.GRADESCOPE, "", ""));
            }
            for (Identity member : members) {
                String key = Stream.of(member.login(), member.id(), member.name())
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse(folder.name());
                uploads.add(new Upload(
                        member,
                        key,
                        members.size() == 1 ? folder.name() : key,
                        folder,
                        new SiteUpload(folder.name(), createdAt(submissions.get(folder.name()))),
                        false));
            }
        }
        return uploads;
    }

    private static Arrival createdAt(@Nullable Object submission) {
        return submission instanceof Map<?, ?> fields
                ? Arrival.parse(
                        text(fields, ":created_at").replaceFirst("\\.\\d+", ""), "uuuu-MM-dd HH:mm:ss XXX", Locale.ROOT)
                : Arrival.UNKNOWN;
    }

    private static String text(Map<?, ?> member, String field) {
        Object value = member.get(field);
        return value instanceof String || value instanceof Number ? value.toString() : "";
    }

    /** Whether Quorumbook's first release, which made a key from an upload's file name, could have given this key to this learner. */
    static boolean wasKeyOf(Identity identity, String key) {
        return switch (identity.site()) {
            case MOODLE -> key.matches(Pattern.quote(Names.key(identity.name())) + "_\\d+_assignsubmission_file_?");
            case CANVAS -> key.matches("(?i)[^_]+(_late)?_" + Pattern.quote(identity.id()) + "_\\d+_.+");
            case BLACKBOARD ->
                key.matches(".+_" + Pattern.quote(Names.key(identity.login())) + "_attempt_\\d{4}(-\\d\\d){5}_.+");
            case GRADESCOPE, NONE, CLASSROOM -> false;
        };
    }
}
