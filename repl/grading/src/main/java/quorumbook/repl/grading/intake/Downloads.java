package quorumbook.repl.grading.intake;

import java.util.ArrayList;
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
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.intake.Identity.Site;

/** Recognizes the bulk download of a course site, such as Moodle, by its file names, and assigns its files to learners. */
final class Downloads {
    /** From Moodle's mod/assign/classes/downloader.php: a folder or file prefix per learner and plugin. The default group has no number. */
    private static final Pattern MOODLE = Pattern.compile("(?s)(.+?)(?:_(\\d+))?_assignsubmission_([a-z]+)(?:_(.*))?");

    /**
     * From Canvas's lib/content_zipper.rb: name, user id, and then the file's id and name, or a typed text. A group's name is in lower case
     * too, and may have underscores or end in a small number, as in {@code team_1}. Anonymous grading leaves out the name, and has five
     * characters in place of the user id.
     */
    private static final Pattern CANVAS = Pattern.compile("(?si)(?:(?<hidden>(?:late_)?anon_[a-z0-9]{5})"
            + "|(?<name>(?:[^_]+|(?-i:[^_A-Z]+(?:_(?!\\d+_)[^_A-Z]+){1,9}?))(?:_\\d\\d?(?=(?:_late)?_\\d{3,}_\\d+_))?)"
            + "(?<late>_late)?_(?<user>\\d+))_(?:(?<id>\\d+)_(?<file>.+)|(?<typed>(?:text|link)\\.html))");

    /** TITLE_USER_attempt_TIME_FILE, with the word "attempt" in the site's language. */
    private static final Pattern BLACKBOARD =
            Pattern.compile("(?s)(.+?_.+?)_[\\p{L}\\p{M} ]+_(\\d{4}(?:-\\d\\d){5})(?:_(.+)|\\.txt)");

    private static final Pattern GRADESCOPE = Pattern.compile("submission_\\d+");

    private final List<Item> entries;
    private final List<String> remarks = new ArrayList<>();
    private String title = "";

    /**
     * @param otherEntries entries that belong to no learner of the site
     * @param title the assignment's title, which only Blackboard's names have; otherwise empty
     */
    record Download(List<Upload> uploads, List<Item> otherEntries, List<String> remarks, String title) {}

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
                    .filter(item -> item.name().equals(GradescopeExport.FILE))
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
                                && !item.name().equals(GradescopeExport.FILE))
                        .toList(),
                remarks,
                title));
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

    private List<Upload> blackboardUploads() {
        Map<String, TreeMap<String, List<Item>>> attempts = new TreeMap<>();
        Map<Item, Matcher> names = matching(BLACKBOARD);
        names.forEach((item, name) -> attempts.computeIfAbsent(name.group(1), any -> new TreeMap<>())
                .computeIfAbsent(name.group(2), any -> new ArrayList<>())
                .add(item));
        Function<Item, Optional<String>> originalName = item ->
                Optional.ofNullable(Objects.requireNonNull(names.get(item)).group(3));
        Function<List<Item>, Optional<BlackboardReceipt>> receiptIn = items -> items.stream()
                .filter(item -> originalName.apply(item).isEmpty())
                .findFirst()
                .flatMap(BlackboardReceipt::read);

        List<Upload> uploads = new ArrayList<>();
        attempts.forEach((prefix, byTime) -> {
            Identity identity = receiptIn
                    .apply(byTime.lastEntry().getValue())
                    .flatMap(receipt -> receipt.author(prefix))
                    .orElseGet(() -> {
                        String user = withoutTitle(prefix, attempts.keySet());
                        return new Identity(user, Site.BLACKBOARD, "", user);
                    });
            title = prefix.substring(
                    0, Math.max(0, prefix.length() - identity.login().length() - 1));
            if (byTime.size() > 1) {
                remarks.add(Texts.of(
                        "{0} has {1} attempts. Each exercise counts from the last attempt that has it.",
                        identity.name(), byTime.size()));
            }
            byTime.forEach((time, items) -> {
                Optional<BlackboardReceipt> receipt = receiptIn.apply(items);
                SiteUpload attempt = new SiteUpload(
                        identity.login() + " " + time,
                        Arrival.parse(time, "uuuu-MM-dd-HH-mm-ss", Locale.ROOT)
                                .inZone(receipt.flatMap(BlackboardReceipt::zone)));
                for (Item item : items) {
                    Item file = originalName
                            .apply(item)
                            .<Item>map(name -> new RenamedItem(name, item))
                            .or(() -> receipt.flatMap(BlackboardReceipt::typedText))
                            // A receipt that cannot be read may have typed text, so it counts as an unread answer.
                            .orElse(new RenamedItem(receipt.isPresent() ? "receipt" : "receipt.html", item));
                    uploads.add(new Upload(
                            identity, identity.login(), item.name(), file, attempt, !time.equals(byTime.lastKey())));
                }
            });
        });
        return uploads;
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
        GradescopeExport export = GradescopeExport.read(metadata);
        List<Upload> uploads = new ArrayList<>();
        for (Item folder : matching(GRADESCOPE).keySet()) {
            List<Identity> members = new ArrayList<>(export.authors(folder.name()));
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
                        new SiteUpload(folder.name(), export.time(folder.name())),
                        false));
            }
        }
        return uploads;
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
