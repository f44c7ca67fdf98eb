/**
 * What an exercise is written with. {@link quorumbook.labs.kit.Exercise} is the place to start. The kit knows no lesson, no prompt and
 * no particular exercise. Its public types have these roles:
 *
 * <dl>
 *   <dt>Defining an exercise
 *   <dd>{@link Exercise}; {@link Claim} for a program, and {@link Precondition} for an experiment; {@link Question}, {@link AnswerType}
 *   <dt>Judging
 *   <dd>{@link Judge}, {@link Evidence}, {@link Verdicts}, {@link Failure}, {@link Prediction}, {@link Deadline}; the ready-made judges of
 *       {@link TreeChecks} and {@link Checks}; the views {@link Subtree}, {@link Actions} and {@link Elections}; {@link Message} and
 *       {@link Typos} for their texts
 *   <dt>Running scripts and workers
 *   <dd>{@link Trial}, {@link Worker}, {@link Call}; {@link WorkerGroup}, {@link ShareGroup} and {@link RecordHandler} for Kafka's
 *       consumers; {@link Measurement}
 *   <dt>Searching
 *   <dd>{@link Search}, {@link Case}, {@link Disturbance}; {@link Model}, {@link Polling} and {@link ReportOrder} for what must hold;
 *       {@link Idle} and {@link ConnectionErrors} for the usual waits; {@link Walk} for random sequences;
 *       {@link ConcurrentCalls} for linearizability; {@link ReportingGroup} and {@link BusyMember} for consumer groups;
 *       {@link SlowCreate}, {@link EarlyExpiry}, {@link CommonJvm} and {@link Database} for special cases
 *   <dt>The extended check
 *   <dd>{@link Recovery}, {@link ZooKeeperFaults}, {@link KafkaFaults}
 *   <dt>Points
 *   <dd>{@link PartialCredit}, {@link LastStep}
 *   <dt>Projects
 *   <dd>{@link Project}, {@link RunningSystem}
 *   <dt>Drills
 *   <dd>{@link Drill}, {@link Causes}, {@link Application}, {@link ApplicationLog}, {@link TopicService}
 *   <dt>Set-up steps
 *   <dd>{@link Znodes}, {@link Ensembles}, {@link Topics}, {@link Replication}, {@link KafkaConfigs}, {@link ServerConfig}, {@link Load}
 * </dl>
 */
@NullMarked
package quorumbook.labs.kit;

import org.jspecify.annotations.NullMarked;
