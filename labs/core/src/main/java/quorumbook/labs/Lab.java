package quorumbook.labs;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Settling;

/**
 * One exercise as the machine sees it: its cluster, its values, its beginning, what to look at in the end, what to claim.
 * Extend the kit's {@code Exercise} instead of implementing this interface, which keeps working for existing courses.
 */
public interface Lab {
    /** The default of {@link #trafficMegabytes}. */
    int TRAFFIC_MEGABYTES = 128;

    LabId id();

    ClusterSpec cluster();

    /** The shape for an attempt with these values: the same for all, unless they say where its servers are to be found. */
    default ClusterSpec cluster(Given given) {
        return cluster();
    }

    /** What has to be done to servers in this exercise: where it cannot be, the exercise does not begin. */
    default Set<Capability> demands() {
        return Set.of();
    }

    /**
     * What {@code /config} may change in this exercise, at the prompt and in a submission. Return
     * {@link EditableSettings#ZOOKEEPER}, {@link EditableSettings#KAFKA} or {@link EditableSettings#NONE}, with any further
     * keys.
     */
    default EditableSettings editableSettings() {
        return EditableSettings.NONE;
    }

    /** The values of the attempt with that seed. */
    Given given(long seed);

    /** How many copies of the learner's own program the trial runs at once: their JVMs are started ahead. */
    default int programs() {
        return 0;
    }

    /**
     * The sandbox's limit on the traffic of one attempt, in which large requests to ZooKeeper count 16 times. The default is
     * 128. Override it if a right answer writes megabytes.
     */
    default int trafficMegabytes() {
        return TRAFFIC_MEGABYTES;
    }

    /**
     * The space that the trial needs on the servers' disk, if it is more than a few megabytes. With less, it is not run. Its
     * checks are then unknown, and name the limit.
     */
    default int diskMegabytes() {
        return 0;
    }

    /** The same for the files and connections that the trial has open at once. */
    default int openFiles() {
        return 0;
    }

    /**
     * The least time that an attempt takes.
     *
     * @deprecated nothing reads it; do not override it
     */
    @Deprecated
    default Floor floor() {
        return Floor.none();
    }

    /**
     * That part of {@link #prepare} which takes long and is the same for all values: it is done ahead on a spare cluster, while
     * nobody waits or looks. Leaves nothing that another exercise would notice.
     */
    default void warm(Bench bench) throws Exception {}

    /** Brings a clean cluster to where the exercise begins. */
    default void prepare(Bench bench) throws Exception {}

    /**
     * Brings what the server reads to where it looks for it, before the learner starts it: for a lab that leaves this to them.
     *
     * @throws quorumbook.labs.cluster.ClusterException if it may not be started from that
     */
    default void supply(Bench bench, NodeId server) {}

    /**
     * Whether a right answer is right for the values that the learner saw, and for no others: it is judged with these. Only for
     * a lab that draws no fault from its seed, since nobody is to choose those. An exercise with questions is always judged in
     * this way.
     */
    default boolean isForOneDraw() {
        return !questions().isEmpty();
    }

    /**
     * What the learner has made outside the cluster and is judged by, however they have made it: the text of each file, by its
     * name below the given {@code folder}.
     */
    default Map<String, String> files(Bench bench) {
        return Map.of();
    }

    /**
     * The only server that the {@code zk} command uses until {@code zk connect}. By default it chooses any, so name one if that
     * choice could give a submission another result than its author saw.
     */
    default Optional<NodeId> zkCommandServer() {
        return Optional.empty();
    }

    /** Whether no election is under way. Override it if the servers can have different lists of members. It must not wait. */
    default boolean hasSettled(Bench bench, Members members, Observation seen) {
        return Settling.isOver(members, seen);
    }

    /**
     * Whether the learner may go on, once {@code /await} has seen the servers settle. {@code /await} waits up to 20 s more for
     * it.
     */
    default boolean isAtRest(Bench bench) throws Exception {
        return true;
    }

    /**
     * For an exercise that judges whether the learner has waited: records the state of the servers, and tells whether
     * {@code /await} has nothing left to wait for. It is called before each saved command, and after each Kafka tool or Java
     * input. If it returns true, a hand-in has {@code /await} before that line, so one observation decides both the verdict and
     * the replay. Let the judge read what this records.
     */
    default boolean observeRest(Bench bench) throws InterruptedException {
        return false;
    }

    /**
     * Why the attempt cannot pass unless the learner starts over, in whole sentences. The prompt asks after a server command,
     * {@code /await}, {@code /cluster} and {@code /predict}, shows each reason once, and offers {@code /reset}. It is no part of a
     * verdict. Return a reason only if it is certain, and decide from the arguments alone, because the prompt waits for it.
     *
     * <p>Do not give away an answer. The prompt repeats the reason after {@code /check} and {@code /hint}. {@code check} and
     * {@code grade} never call this method, and a change to it leaves recordings current. If it throws, the exception goes to
     * {@code workbook.log}, and nothing is shown.
     *
     * @param history what the learner has done and answered so far
     * @param settled the servers now; empty unless they were seen to have settled since the last command that acted on them
     */
    default Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return Optional.empty();
    }

    /**
     * Looks at (and where the exercise says so: acts on) the cluster as the learner has left it, and returns everything
     * that the checks need. May be called again and again in one attempt and must not spoil the next call.
     */
    History trial(Bench bench) throws Exception;

    /**
     * Takes away what {@link #prepare} and whoever worked there have laid outside the cluster. For an attempt that nobody
     * comes back to, as a submission's is; a learner keeps their work.
     */
    default void clear(Bench bench) throws IOException {}

    List<Check> checks();

    /** Empty if the task spares no fault. It is not among {@link #checks()}; see {@link ExtendedCheck}. */
    default Optional<Check> extendedCheck() {
        return Optional.empty();
    }

    /** The ordinary checks, and then the extended one. */
    default List<Check> checksWithExtended() {
        return Stream.concat(checks().stream(), extendedCheck().stream()).toList();
    }

    /** The same checks, as they apply to this history. One that an earlier version of the trial recorded may need other judges. */
    default List<Check> checksFor(History history) {
        return checks();
    }

    /** Lines of figures from the last trial, such as a chart. They are shown above the verdict and are no part of it. */
    default List<String> measurements(History history) {
        return List.of();
    }

    /**
     * What the last trial measured for a question, whatever was answered. A check ends at the first wrong answer, so its verdict lacks
     * the results for the other questions. It is asked only after such a verdict, and only if every question has an answer.
     */
    default Optional<String> measuredResult(History history, String question) {
        return Optional.empty();
    }

    /**
     * Whether checks compare timings, so that unknown is the right verdict for any answer on a noisy machine. {@code grade}
     * then runs no other submission beside this one. Compare with a baseline from the same trial.
     */
    default boolean comparesTimings() {
        return false;
    }

    /** The questions that {@code /predict} answers, by id, with the words of the question. */
    default Map<String, String> questions() {
        return Map.of();
    }

    /**
     * Whether an answer has a form that can be judged, be it right or wrong. Any other answer is not locked in.
     */
    default boolean isReadable(Given given, String question, String answer) {
        return true;
    }

    /** An answer in a readable form, shown to a learner whose own was not. It should not give the right answer away. */
    default Optional<String> exampleAnswer(Given given, String question) {
        return Optional.empty();
    }

    /**
     * What has to be remembered of the cluster at the moment when the answer to {@code question} is sealed, so that a
     * judge can tell that it was sealed before the experiment.
     */
    default Map<String, String> situation(Bench bench, String question) throws Exception {
        return Map.of();
    }

    /**
     * Whether this answer of the history meets the deadline that the checks apply to its question. The prompt tells the learner
     * at once if it does not. It is no part of a verdict. It also asks before a server command that would pass the deadline
     * without an answer. A script is never asked.
     */
    default boolean isInTime(History history, Event.Predicted answer) {
        return true;
    }

    /**
     * The questions whose deadline this line of a tool or of Java would pass, so that the prompt can ask first. It is no part of a
     * verdict. For a command that acts on servers, the prompt uses {@link #isInTime}.
     */
    default List<String> questionsDueBefore(Given given, String input) {
        return List.of();
    }

    /** Why the prompt does not run that line of a Kafka tool now, and what to do first. A submission's lines always run. */
    default Optional<String> reasonToRefuseTool(Bench bench, String line) {
        return Optional.empty();
    }

    /** Whether the learner has run the experiment that answers the question. The prompt gives a later answer no tick. */
    default boolean isExperimentDone(Bench bench, String question) throws Exception {
        return false;
    }

    /** Whether a corrected answer earns the tick, because the learner looks it up or repeats the experiment with new values. */
    default boolean canBeAnsweredAgain(String question) {
        return false;
    }

    /** Empty if a grader judges as the prompt does, and all checks have equal shares. */
    default Optional<ScoringRun> scoringRun() {
        return Optional.empty();
    }
}
