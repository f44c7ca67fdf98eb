package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A script for {@code java-client} that needs no server. Its {@code read} returns the state that the other lines have made.
 *
 * @param testData the lines that change this state below the methods
 */
record RandomScript(List<String> lines, List<String> testData) {
    static final String CALL = "read(\"\")";

    /** A {@code #} stands for a random number, and a tilde for a line break. */
    private record Fragment(String setUp, String value, String testData) {}

    private static final List<Fragment> FRAGMENTS = List.of(
            new Fragment(
                    "var map = new TreeMap<String, Integer>()~map.put(\"a\", #)~map.put(\"a\", #)",
                    "map",
                    "map.clear();"),
            new Fragment("int n;~n = #;~n++;~int twice = 2 * n;~n++;", "n + \"/\" + twice", "n++;"),
            new Fragment(
                    "int[] cells = new int[3];~for (int i = 0; i < 2; i++) cells[i] = #;",
                    "Arrays.toString(cells)",
                    "Arrays.fill(cells, #);"),
            new Fragment("IntSupplier next;~next = () -> #;", "next.getAsInt()", "next = () -> -1;"),
            new Fragment(
                    "List<Integer> list = new ArrayList<>();~void fill(List<Integer> to) { to.add(#); }~fill(list);",
                    "list",
                    "fill(list);"),
            new Fragment(
                    "var text = new StringBuilder();~{ text.append(#); Thread.sleep(1); }",
                    "text",
                    "text.append(#).append('x');"),
            new Fragment(
                    "var base = new TreeSet<Integer>();~base.add(#);~var all = new TreeSet<Integer>();~base.forEach(all::add);",
                    "all",
                    "all.add(-1);"),
            new Fragment(
                    "Properties props = new Properties();~props.put(\"a\", #);~var first = new TreeMap<>(props);~"
                            + "Properties props = new Properties();~props.put(\"b\", #);~var second = new TreeMap<>(props);",
                    "first + \"/\" + second",
                    "second.clear();"),
            new Fragment(
                    "static final Deque<Integer> STACK = new ArrayDeque<>();~STACK.push(#);~static final int TOP = STACK.peek();",
                    "STACK + \"/\" + TOP",
                    "STACK.pop();"),
            new Fragment(
                    "class Box { int size; void grow() { size += #; } }~Box box = new Box();~box.grow();",
                    "box.size",
                    "box.size = -1;"),
            new Fragment(
                    "var one = new ArrayList<Integer>(); one.add(#);~var alias = one;~alias.add(#); alias.add(#);",
                    "one",
                    "alias.add(-1);"),
            new Fragment(
                    "var done = new CompletableFuture<Integer>();~Thread worker = new Thread(() -> { while (!done.isDone()) done.complete(#); });~"
                            + "worker.setDaemon(true);~worker.start();",
                    "done.get(1, TimeUnit.MINUTES)",
                    "done.obtrudeValue(-1);"));

    private static final List<String> LEFTOVERS = List.of(
            "System.out.println(#);",
            "var queue = new LinkedBlockingQueue<Integer>();~queue.add(#);~queue.take();",
            "var input = new StringReader(\"\");~input.close();");

    /** Any three consecutive seeds have all fragments between them. */
    static RandomScript of(long seed) {
        Random random = new Random(seed * 7919);
        List<Fragment> chosen = new ArrayList<>(FRAGMENTS);
        chosen.removeIf(each -> FRAGMENTS.indexOf(each) % 3 != seed % 3 && random.nextInt(8) > 0);
        Collections.shuffle(chosen, random);
        List<String> parts =
                new ArrayList<>(chosen.stream().map(Fragment::setUp).toList());
        parts.add(random.nextInt(parts.size() + 1), LEFTOVERS.get(random.nextInt(LEFTOVERS.size())));
        String values = chosen.stream().map(Fragment::value).collect(Collectors.joining(" + \" \" + "));
        int placeOfRead = random.nextInt(4) > 0 ? parts.size() : random.nextInt(parts.size());
        // Unlike JShell, the prompt runs none of the program's methods while one of them waits for a variable.
        while (parts.stream().skip(placeOfRead).anyMatch(each -> each.contains("void ") || each.contains("static "))) {
            placeOfRead++;
        }
        parts.add(placeOfRead, "String read(String path) throws Exception { return path + " + values + "; }");
        parts.add(random.nextInt(parts.size() + 1), "void put(String path, String value) {}");
        parts.add(CALL);
        List<String> testData = expand(chosen.stream().limit(seed % 2).map(Fragment::testData), random);
        parts.addAll(testData);
        return new RandomScript(expand(parts.stream(), random), testData);
    }

    private static List<String> expand(Stream<String> parts, Random random) {
        return parts.flatMap(each -> Stream.of(each.split("~")))
                .map(each ->
                        Pattern.compile("#").matcher(each).replaceAll(any -> String.valueOf(1 + random.nextInt(99))))
                .toList();
    }
}
