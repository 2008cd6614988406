package io.vedette.tests.simulation.workload;

import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Job queues: producers push unique jobs, workers move them with (B)LMOVE and take them by BLPOP.
 */
public final class QueueWorkload implements SimWorkload {
  private static final String TIMEOUT_SECONDS = "0.1";

  private final Scheduler scheduler;
  private final History history;
  private final List<String> keys;
  private final Map<String, SimOperation> pushes = new LinkedHashMap<>();
  private final List<SimOperation> pops = new ArrayList<>();

  public QueueWorkload(Scheduler scheduler, History history) {
    this(scheduler, history, SimWorkload.keyNames("queue", 4, scheduler.random()));
  }

  public QueueWorkload(Scheduler scheduler, History history, List<String> keys) {
    this.scheduler = scheduler;
    this.history = history;
    this.keys = keys;
  }

  static List<String> randomMove(String from, String to, RandomGenerator random) {
    return random.nextBoolean()
        ? List.of("LMOVE", from, to, "LEFT", "RIGHT")
        : List.of("BLMOVE", from, to, "LEFT", "RIGHT", TIMEOUT_SECONDS);
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public void start(SimRespConnection connection, Runnable done) {
    List<String> pair = scheduler.pick(keys, 2);
    String first = pair.get(0);
    Function<List<String>, SimOperation> send =
        command -> history.send(connection, List.of(command), List.of(), _ -> done.run());
    switch (scheduler.random().nextInt(8)) {
      case 0, 1, 2 -> {
        String job = "job" + pushes.size();
        pushes.put(job, send.apply(List.of("RPUSH", first, job)));
      }
      case 3 -> pops.add(send.apply(List.of("BLPOP", first, TIMEOUT_SECONDS)));
      case 4, 5 -> pops.add(send.apply(List.of("BLPOP", first, pair.get(1), TIMEOUT_SECONDS)));
      default -> send.apply(randomMove(first, pair.get(1), scheduler.random()));
    }
  }

  @Override
  public void check(Map<String, List<String>> lists, boolean isLossless) {
    List<String> jobs = new ArrayList<>();
    keys.forEach(key -> jobs.addAll(lists.get(key)));
    // If writes can be lost, a job whose pop was lost is rightly delivered again.
    for (SimOperation pop : pops) {
      if (isLossless && pop.outcome() == SimOutcome.EXECUTED) {
        jobs.add(pop.reply().items().getLast().text());
      }
    }
    Set<String> found = new HashSet<>();
    for (String job : jobs) {
      if (!found.add(job)) {
        history.report(SimViolation.Kind.DUPLICATED_JOB, pushes.get(job).toString());
      } else if (pushes.get(job).outcome() == SimOutcome.REJECTED) {
        history.report(SimViolation.Kind.REJECTED_WRITE_APPLIED, pushes.get(job).toString());
      }
    }
    List<SimOperation> missing =
        pushes.entrySet().stream()
            .filter(push -> !found.contains(push.getKey()))
            .map(Map.Entry::getValue)
            .filter(push -> push.outcome() == SimOutcome.EXECUTED)
            .toList();
    long unknownPops = pops.stream().filter(pop -> pop.outcome() == SimOutcome.UNKNOWN).count();
    if (isLossless && missing.size() > unknownPops) {
      history.report(
          SimViolation.Kind.LOST_JOB, missing + " are gone, with " + unknownPops + " unknown pops");
    }
  }
}
